package io.lockstep.deploy.process;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Runs an action under a shutdown hook that cleans up on Ctrl-C or SIGTERM. Unlike in {@link AbortShutdownHook}, the
 * hook first interrupts the action and waits for it to end, so that action and clean-up do not modify files
 * concurrently. Thread-safe.
 */
public final class CleanUpShutdownHook
{
    private static final long END_TIMEOUT_S = 10;

    private CleanUpShutdownHook()
    {
    }

    /**
     * Runs the action. If the JVM begins to shut down meanwhile, this method never returns.
     *
     * @param cleanUp runs on the hook's thread.
     * @param action must end soon after an interrupt, as waits in {@link Await} and {@link Foreground} do.
     */
    public static <T> T during(final Runnable cleanUp, final Supplier<T> action)
    {
        final Thread caller = Thread.currentThread();
        final CountDownLatch ended = new CountDownLatch(1);
        final Thread hook = new Thread(() -> interrupt(caller, ended, cleanUp), "clean-up");
        AbortShutdownHook.add(hook);
        try
        {
            return action.get();
        }
        finally
        {
            ended.countDown();
            if (!AbortShutdownHook.remove(hook))
            {
                awaitEndOfProgram();
            }
        }
    }

    private static void interrupt(final Thread caller, final CountDownLatch ended, final Runnable cleanUp)
    {
        System.err.println("lockstep: interrupted");
        caller.interrupt();
        try
        {
            // The wait is bounded, so that a hung action cannot keep its child processes alive.
            ended.await(END_TIMEOUT_S, TimeUnit.SECONDS);
            cleanUp.run();
        }
        catch (final InterruptedException | RuntimeException ex)
        {
            System.err.println("lockstep: cannot clean up: " + ex.getMessage());
        }
    }

    private static void awaitEndOfProgram()
    {
        while (true)
        {
            // Clear the interrupt flag, or park would return immediately.
            Thread.interrupted();
            LockSupport.park();
        }
    }
}
