package io.lockstep.settlement.operations;

/**
 * How many records were answered since the process began. Written by one thread, read by any.
 */
public final class OperationCounts
{
    private volatile long applied;
    private volatile long refused;
    private volatile long waiting;

    void waiting(final long records)
    {
        waiting = records;
    }

    /**
     * @return unanswered records in this bridge's partitions, at the last poll.
     */
    public long waiting()
    {
        return waiting;
    }

    void add(final OperationAnswer answer)
    {
        if (answer.isApplied())
        {
            applied = applied + 1;
        }
        else
        {
            refused = refused + 1;
        }
    }

    /**
     * @return operations that the exchange has applied, now or before.
     */
    public long applied()
    {
        return applied;
    }

    /**
     * @return operations that were refused.
     */
    public long refused()
    {
        return refused;
    }
}
