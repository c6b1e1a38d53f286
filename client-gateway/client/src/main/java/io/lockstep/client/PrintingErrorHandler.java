package io.lockstep.client;

import io.aeron.exceptions.AeronException;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/** The default error handler. A reconnect fails every second, so it prints a repeated error once a minute. */
final class PrintingErrorHandler implements ErrorHandler
{
    private static final long REPEAT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final PrintStream out;
    private final NanoClock clock;
    private String lastKind;
    private long printedNs;

    PrintingErrorHandler()
    {
        this(System.err, SystemNanoClock.INSTANCE);
    }

    PrintingErrorHandler(final PrintStream out, final NanoClock clock)
    {
        this.out = out;
        this.clock = clock;
    }

    @Override
    public synchronized void onError(final Throwable error)
    {
        // Ignore numbers when comparing errors, because Aeron's messages contain ids and positions that differ in each
        // attempt.
        final String kind = error.toString().replaceAll("[0-9]+", "");
        if (kind.equals(lastKind) && clock.nanoTime() - printedNs < REPEAT_INTERVAL_NS)
        {
            return;
        }
        lastKind = kind;
        printedNs = clock.nanoTime();
        out.print("lockstep client: ");
        if (error instanceof AeronException || error instanceof SessionLostException)
        {
            out.println(error);
        }
        else
        {
            error.printStackTrace(out);
        }
    }
}
