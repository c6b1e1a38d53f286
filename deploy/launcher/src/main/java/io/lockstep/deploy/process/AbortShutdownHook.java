package io.lockstep.deploy.process;

import java.util.function.Supplier;

/** Runs an action under a shutdown hook that undoes it on Ctrl-C or SIGTERM. Thread-safe. */
public final class AbortShutdownHook
{
    private AbortShutdownHook()
    {
    }

    /** @param undo runs on the hook's thread, possibly while the action is still running. */
    public static <T> T during(final Runnable undo, final Supplier<T> action)
    {
        final Thread hook = new Thread(undo, "abort");
        try
        {
            add(hook);
        }
        catch (final CommandFailure ex)
        {
            undo.run();
            throw ex;
        }
        try
        {
            return action.get();
        }
        finally
        {
            remove(hook);
        }
    }

    /** @throws CommandFailure if the JVM is already shutting down. */
    static void add(final Thread hook)
    {
        try
        {
            Runtime.getRuntime().addShutdownHook(hook);
        }
        catch (final IllegalStateException ex)
        {
            throw new CommandFailure("interrupted", ex);
        }
    }

    /** Returns false if the JVM is already shutting down, in which case the hook runs. */
    static boolean remove(final Thread hook)
    {
        try
        {
            return Runtime.getRuntime().removeShutdownHook(hook);
        }
        catch (final IllegalStateException ex)
        {
            return false;
        }
    }
}
