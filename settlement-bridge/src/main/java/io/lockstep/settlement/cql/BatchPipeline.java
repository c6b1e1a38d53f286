package io.lockstep.settlement.cql;

import io.lockstep.settlement.source.SettlementEvent;

import java.util.List;

/**
 * Writes batches of events, two at a time: the next is mapped and sent while the previous is in flight. A batch's
 * progress is recorded only after its rows and the previous progress are acknowledged. One thread runs it.
 */
final class BatchPipeline
{
    /** Supplies consecutive events. */
    interface Source
    {
        /**
         * Returns the batch that is due, or an empty list.
         *
         * @param isBusy whether a batch is in flight. A partial batch then keeps growing.
         */
        List<SettlementEvent> poll(boolean isBusy) throws Exception;

        /** Waits until a batch may be due, and at most for a fraction of a second. */
        void idle() throws InterruptedException;
    }

    /** Turns batches of events into statements. */
    interface Target
    {
        /**
         * Sends the rows that are due. Returns null if there was nothing to do.
         *
         * @param batch may be empty.
         * @param isLast whether no row may be held back.
         */
        Progress send(List<SettlementEvent> batch, boolean isLast, StatementRunner runner) throws InterruptedException;
    }

    /** Records a batch as stored. */
    interface Progress
    {
        void send(StatementRunner runner) throws InterruptedException;
    }

    private final Source source;
    private final Target target;
    private final StatementRunner runner;
    private volatile boolean isFinishing;

    BatchPipeline(final Source source, final Target target, final StatementRunner runner)
    {
        this.source = source;
        this.target = target;
        this.runner = runner;
    }

    /** Lets {@link #run} return once all that it has read is stored. Any thread may call this. */
    void finish()
    {
        isFinishing = true;
    }

    boolean isFinishing()
    {
        return isFinishing;
    }

    void run() throws Exception
    {
        Progress previous = null;
        StatementRunner previousRunner = null;
        while (!Thread.interrupted())
        {
            final boolean isLast = isFinishing;
            final List<SettlementEvent> batch = isLast ? List.of() : source.poll(null != previous);
            final StatementRunner current = runner.sibling();
            final Progress sent = batch.isEmpty() && null != previous ? null : target.send(batch, isLast, current);
            if (null != previous)
            {
                previousRunner.await();
                previous.send(current);
                if (null == sent)
                {
                    current.await();
                }
            }
            else if (null == sent && isLast)
            {
                return;
            }
            else if (null == sent)
            {
                source.idle();
            }
            previous = sent;
            previousRunner = current;
        }
        throw new InterruptedException();
    }
}
