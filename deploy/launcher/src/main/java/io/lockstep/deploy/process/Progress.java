package io.lockstep.deploy.process;

import java.io.PrintStream;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Prints progress messages with the time since the command began: {@code [ 3.2s] kafka ready on 9093}. Thread-safe. */
public final class Progress
{
    private final PrintStream out;
    private final long beginNs = System.nanoTime();

    public Progress(final PrintStream out)
    {
        this.out = out;
    }

    public synchronized void say(final String text)
    {
        out.println(String.format(Locale.ROOT, "[%5.1fs] %s", elapsedMs() / 1000.0, text));
        out.flush();
    }

    public long elapsedMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
    }
}
