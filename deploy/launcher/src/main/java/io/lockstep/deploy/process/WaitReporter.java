package io.lockstep.deploy.process;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Periodically prints the reason for a long wait. Not thread-safe. */
public final class WaitReporter
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<String> out;
    private final long intervalNs;
    private long saidNs = System.nanoTime();

    public WaitReporter(final Consumer<String> out)
    {
        this(out, INTERVAL_NS);
    }

    WaitReporter(final Consumer<String> out, final long intervalNs)
    {
        this.out = out;
        this.intervalNs = intervalNs;
    }

    /**
     * Prints the reason if the interval has elapsed. Call it on every poll.
     *
     * @param reason evaluated only when a message is due; empty if the wait is over.
     */
    public void on(final Supplier<String> reason)
    {
        final long nowNs = System.nanoTime();
        if (nowNs - saidNs >= intervalNs)
        {
            saidNs = nowNs;
            final String text = reason.get();
            if (!text.isEmpty())
            {
                out.accept("still waiting for " + text);
            }
        }
    }
}
