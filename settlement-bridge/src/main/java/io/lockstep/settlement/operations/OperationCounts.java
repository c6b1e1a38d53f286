package io.lockstep.settlement.operations;

/** Counts the operations answered since the process started. Written by one thread; readable from any. */
public final class OperationCounts
{
    private volatile long applied;
    private volatile long rejected;
    private volatile long waiting;

    void waiting(final long records)
    {
        waiting = records;
    }

    /** Returns the consumer lag of this bridge's partitions at the last poll. */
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
            rejected = rejected + 1;
        }
    }

    /** Returns the number of applied operations, including duplicates. */
    public long applied()
    {
        return applied;
    }

    public long rejected()
    {
        return rejected;
    }
}
