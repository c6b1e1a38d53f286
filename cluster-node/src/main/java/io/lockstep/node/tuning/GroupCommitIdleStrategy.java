package io.lockstep.node.tuning;

import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.locks.LockSupport;

/**
 * Group commit for the archive: pauses after every duty cycle, busy or not, so that one fsync covers all data that
 * arrives meanwhile. When several nodes share a disk, one fsync per command and recording saturates the device and
 * delays orders.
 */
final class GroupCommitIdleStrategy implements IdleStrategy
{
    private final long pauseNs;

    /** @param pauseNs the pause between duty cycles; positive. */
    GroupCommitIdleStrategy(final long pauseNs)
    {
        this.pauseNs = pauseNs;
    }

    @Override
    public void idle(final int workCount)
    {
        LockSupport.parkNanos(pauseNs);
    }

    @Override
    public void idle()
    {
        LockSupport.parkNanos(pauseNs);
    }

    @Override
    public void reset()
    {
    }

    @Override
    public String alias()
    {
        return "group-commit";
    }

    @Override
    public String toString()
    {
        return "GroupCommitIdleStrategy{pauseNs=" + pauseNs + '}';
    }
}
