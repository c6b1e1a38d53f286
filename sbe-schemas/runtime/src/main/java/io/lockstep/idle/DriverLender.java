package io.lockstep.idle;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Decides which thread runs a media driver: the driver's own, or an agent's thread that has borrowed it. Exactly one
 * thread runs it at a time, and each hand-over safely publishes the driver's state to the next thread.
 * <p>
 * Every loan ends after a fixed time. An agent that blocks or dies therefore stalls the network for at most that long,
 * and the driver's own thread notices when the driver is closed.
 */
final class DriverLender
{
    private static final int OWNED = 0;
    /** Lent, but no thread runs the driver at the moment. */
    private static final int FREE = 1;
    private static final int BORROWED = 2;

    private final AtomicInteger state = new AtomicInteger(OWNED);
    private final Sleeper driver;
    private final BooleanSupplier needsOwner;
    private volatile Thread owner;
    private volatile boolean isWanted;
    private volatile boolean hasTermEnded;

    /**
     * @param driver on which a borrower sleeps.
     * @param needsOwner whether the driver must run on its own thread. Call {@link #alertOwner} when it becomes true.
     */
    DriverLender(final Sleeper driver, final BooleanSupplier needsOwner)
    {
        this.driver = driver;
        this.needsOwner = needsOwner;
    }

    /** Whether a thread has asked for the driver since the last loan began, and may have it. */
    boolean isWanted()
    {
        return isWanted && !needsOwner.getAsBoolean();
    }

    /**
     * Lends the driver, and blocks its own thread until it has the driver back.
     *
     * @param wakeBorrower runs once the driver can be borrowed.
     */
    void lend(final long termNs, final Runnable wakeBorrower)
    {
        owner = Thread.currentThread();
        isWanted = false;
        hasTermEnded = false;
        state.set(FREE);
        wakeBorrower.run();
        if (!needsOwner.getAsBoolean())
        {
            // A spurious return only shortens the term.
            LockSupport.parkNanos(termNs);
        }
        hasTermEnded = true;
        while (!state.compareAndSet(FREE, OWNED))
        {
            driver.wake();
            LockSupport.parkNanos(termNs);
        }
    }

    /** Takes the driver until {@link #giveBack}, or else asks for the next loan and returns false. */
    boolean tryBorrow()
    {
        if (!hasTermEnded && !needsOwner.getAsBoolean() && state.compareAndSet(FREE, BORROWED))
        {
            return true;
        }
        if (!isWanted)
        {
            isWanted = true;
        }
        return false;
    }

    void giveBack()
    {
        state.set(FREE);
        if (hasTermEnded || needsOwner.getAsBoolean())
        {
            isWanted = true;
            LockSupport.unpark(owner);
        }
    }

    /** Ends a loan early. Any thread may call this. */
    void alertOwner()
    {
        if (OWNED != state.get())
        {
            LockSupport.unpark(owner);
        }
    }
}
