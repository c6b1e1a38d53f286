package io.lockstep.settlement.source;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.function.ObjIntConsumer;

/** Supplies the event stream: from the cluster, or from a test. */
@FunctionalInterface
public interface EventSource
{
    /**
     * Starts a tail after a checkpoint.
     *
     * @param chainId the chain of the consumer's data, or 0 if it has none.
     * @param handler called from {@link Tail#poll(int)}.
     */
    Tail open(long chainId, Checkpoint checkpoint, EventHandler handler) throws Exception;

    /** Returns a checkpoint of the current history at or shortly before an event, if one is known. It may block. */
    default Checkpoint checkpointUpTo(final long eventSeq)
    {
        return Checkpoint.START;
    }

    /**
     * Passes on the records of the nodes' newest whole snapshot, each with the offset of its SBE message header. It
     * blocks, and begins again with another node's if one fails.
     *
     * @return false if the nodes have none.
     */
    default boolean readSnapshot(final ObjIntConsumer<DirectBuffer> handler)
    {
        return false;
    }

    /** Returns a new idle strategy, for the lifetime of one thread that polls this source. */
    default IdleStrategy newIdleStrategy()
    {
        return new SleepingMillisIdleStrategy(1);
    }

    /** A subscription to the event stream. Single-threaded. */
    interface Tail extends AutoCloseable
    {
        /** Delivers at most {@code limit} events, and returns the work count. */
        int poll(int limit);

        /** Returns the id of the node that is being read. */
        int currentNode();

        /** Returns the suffix of a timeout's message that says why the tail last left a node, or an empty string. */
        default String lastProblem()
        {
            return "";
        }

        /** Returns why a node that answers cannot supply the next event, or null. */
        default String refusal()
        {
            return null;
        }

        @Override
        void close();
    }
}
