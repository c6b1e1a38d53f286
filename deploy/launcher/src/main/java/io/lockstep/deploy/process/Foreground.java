package io.lockstep.deploy.process;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a child process to completion, and terminates it if this JVM shuts down first. Thread-safe. */
public final class Foreground
{
    private static final long END_TIMEOUT_S = 10;

    private Foreground()
    {
    }

    /**
     * Runs a program and returns its exit code.
     *
     * @param name used in error messages.
     * @param timeoutMs after which the program is killed.
     * @throws CommandFailure if the program cannot be started or times out.
     */
    public static int run(final String name, final ProcessBuilder builder, final long timeoutMs)
    {
        try
        {
            final Process process = builder.start();
            return AbortShutdownHook.during(() -> end(process), () -> await(name, process, timeoutMs));
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot run " + name + ": " + ex.getMessage(), ex);
        }
    }

    /** Runs a tool on this process's input and output, for as long as any may take, and returns its exit code. */
    public static int attached(final String name, final List<String> command)
    {
        return run(name, new ProcessBuilder(command).inheritIO(), TimeUnit.HOURS.toMillis(12));
    }

    private static int await(final String name, final Process process, final long timeoutMs)
    {
        try
        {
            if (process.waitFor(timeoutMs, TimeUnit.MILLISECONDS))
            {
                return process.exitValue();
            }
            throw new CommandFailure(name + " did not exit within " + timeoutMs / 1000 + " s");
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", ex);
        }
        finally
        {
            kill(process);
        }
    }

    /** Sends SIGTERM before SIGKILL, so that the program can delete its temporary files. */
    private static void end(final Process process)
    {
        process.destroy();
        awaitEnd(process);
        kill(process);
    }

    private static void kill(final Process process)
    {
        process.destroyForcibly();
        awaitEnd(process);
    }

    /** Waits uninterruptibly. */
    private static void awaitEnd(final Process process)
    {
        process.onExit().completeOnTimeout(process, END_TIMEOUT_S, TimeUnit.SECONDS).join();
    }
}
