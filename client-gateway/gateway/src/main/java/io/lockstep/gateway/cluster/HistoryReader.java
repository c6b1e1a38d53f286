package io.lockstep.gateway.cluster;

import io.lockstep.gateway.model.ReadModel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Reads the events before a snapshot, while the gateway already serves what the snapshot has. When it has nearly come
 * up with the gateway's model, its own model is ready to take that one's place. It runs on a thread of its own, half of
 * the time at most.
 */
final class HistoryReader implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(HistoryReader.class);
    private static final int EVENT_LIMIT = 256;
    /** So many events the gateway's thread reads in a few milliseconds. */
    private static final long NEAR = 500;
    private static final long PAUSE_NS = 1_000_000;
    private static final int ROUNDS_PER_LOOK = 100;

    /** How it is. */
    enum State
    {
        /** It reads. */
        READING,
        /** The rest is for the gateway's thread. */
        NEAR,
        /** What is older cannot be read. */
        FAILED
    }

    private final ReadModel model;
    private final EventFeed tail;
    private final LongSupplier gatewayEventSeq;
    private final LongPredicate fitsHeap;
    private final Thread thread = new Thread(this::run, "history-reader");
    private volatile State state = State.READING;
    private volatile boolean isClosed;

    /**
     * @param model           to read on.
     * @param tail            that delivers to the model.
     * @param gatewayEventSeq last event of the gateway's model.
     * @param fitsHeap        whether a second model of so many bytes fits beside the gateway's.
     */
    HistoryReader(
        final ReadModel model, final EventFeed tail, final LongSupplier gatewayEventSeq, final LongPredicate fitsHeap)
    {
        this.fitsHeap = fitsHeap;
        this.model = model;
        this.tail = tail;
        this.gatewayEventSeq = gatewayEventSeq;
        thread.setDaemon(true);
        thread.start();
    }

    State state()
    {
        return state;
    }

    /** Read on, for who has seen that it is {@link State#NEAR}. */
    int poll(final int eventLimit)
    {
        try
        {
            return tail.poll(eventLimit);
        }
        catch (final RuntimeException ex)
        {
            fail(ex);
            return 0;
        }
    }

    private void fail(final RuntimeException cause)
    {
        LOGGER.warn("orders and trades from before the snapshot are not read: {}", cause.getMessage());
        state = State.FAILED;
    }

    private void run()
    {
        int rounds = 0;
        try
        {
            while (!isClosed && model.eventSeq() + NEAR < gatewayEventSeq.getAsLong())
            {
                final long beginNs = System.nanoTime();
                final int work = tail.poll(EVENT_LIMIT);
                LockSupport.parkNanos(0 == work ? PAUSE_NS : System.nanoTime() - beginNs);
                if (0 == ++rounds % ROUNDS_PER_LOOK && !fitsHeap.test(model.heapBytes()))
                {
                    throw new IllegalStateException("the heap is too small for a second model");
                }
            }
            state = State.NEAR;
        }
        catch (final RuntimeException ex)
        {
            fail(ex);
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        try
        {
            thread.join();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        tail.close();
    }
}
