package io.lockstep.gateway.checkpoint;

import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.util.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Backfills history: it replays the events before a snapshot into a second model, while the gateway already serves from
 * the snapshot. Once the second model has nearly caught up, it can replace the first. Runs on its own thread, at half a
 * core at most, and saves its progress as the gateway saves its own model.
 */
final class HistoryBackfiller implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(HistoryBackfiller.class);
    private static final int EVENT_LIMIT = 256;
    /**
     * The lag, in events, at which the agent's thread takes over the replay. It can read this many in a few
     * milliseconds.
     */
    static final long NEAR = 500;
    private static final long PAUSE_NS = 1_000_000;
    private static final int POLLS_PER_HEAP_CHECK = 100;

    enum State
    {
        READING,
        /** Nearly caught up; the agent's thread reads the rest. */
        NEAR,
        /** The older events cannot be read. */
        FAILED
    }

    private final ReadModel model;
    private final EventFeed tail;
    private final LongSupplier gatewayEventSeq;
    private final LongPredicate fitsHeap;
    private final EventRecorder recorder;
    private final Thread thread = Threads.daemon("history-reader", this::run);
    private final Runnable save;
    private long savedEventSeq;
    private long lastSaveNs;
    private volatile State state = State.READING;
    private volatile boolean isClosed;

    /**
     * @param model the second model, which {@code tail} feeds.
     * @param gatewayEventSeq supplies the last event of the gateway's model.
     * @param fitsHeap whether a second model of the given bytes fits beside the gateway's.
     * @param recorder follows the second model. The backfill pauses while it is full.
     * @param save saves the second model. It is called between commands.
     */
    HistoryBackfiller(
        final ReadModel model,
        final EventFeed tail,
        final LongSupplier gatewayEventSeq,
        final LongPredicate fitsHeap,
        final EventRecorder recorder,
        final Runnable save)
    {
        this.save = save;
        this.savedEventSeq = model.eventSeq();
        this.recorder = recorder;
        this.fitsHeap = fitsHeap;
        this.model = model;
        this.tail = tail;
        this.gatewayEventSeq = gatewayEventSeq;
        thread.start();
    }

    State state()
    {
        return state;
    }

    /** Reads further events on the caller's thread. The agent may call it only after seeing {@link State#NEAR}. */
    int poll(final int eventLimit)
    {
        try
        {
            return State.FAILED == state || recorder.isFull() ? 0 : tail.poll(eventLimit);
        }
        catch (final RuntimeException ex)
        {
            fail(ex);
            return 0;
        }
    }

    private void fail(final RuntimeException cause)
    {
        LOGGER.warn("cannot backfill the history before the snapshot: {}", cause.getMessage());
        state = State.FAILED;
    }

    private void run()
    {
        int rounds = 0;
        long nextSaveNs = System.nanoTime() + ModelSaver.INTERVAL_NS;
        try
        {
            while (!isClosed && State.READING == state && model.eventSeq() + NEAR < gatewayEventSeq.getAsLong())
            {
                final long beginNs = System.nanoTime();
                if (beginNs - nextSaveNs >= 0)
                {
                    saveProgress();
                    nextSaveNs = beginNs + Math.max(ModelSaver.INTERVAL_NS, ModelSaver.PAUSE_FACTOR * lastSaveNs);
                }
                final int work = poll(EVENT_LIMIT);
                LockSupport.parkNanos(0 == work ? PAUSE_NS : System.nanoTime() - beginNs);
                if (0 == ++rounds % POLLS_PER_HEAP_CHECK && !fitsHeap.test(model.heapBytes()))
                {
                    throw new IllegalStateException("the heap is too small for a second model");
                }
            }
            state = State.READING == state ? State.NEAR : state;
        }
        catch (final RuntimeException ex)
        {
            fail(ex);
        }
    }

    private void saveProgress()
    {
        final long beginNs = System.nanoTime();
        int work = 1;
        while (work > 0 && !model.isAtCommandBoundary())
        {
            work = poll(1);
        }
        if (State.FAILED != state && model.isAtCommandBoundary() && 0 == model.versionGapCount() &&
            model.eventSeq() != savedEventSeq)
        {
            save.run();
            savedEventSeq = model.eventSeq();
            lastSaveNs = System.nanoTime() - beginNs;
        }
    }

    /** For a shutdown. If the last save was slow, the previous file is kept instead. */
    void stopAndSave()
    {
        stop();
        if (State.FAILED != state && lastSaveNs <= ModelSaver.MAX_LAST_NS)
        {
            saveProgress();
        }
    }

    private void stop()
    {
        isClosed = true;
        LockSupport.unpark(thread);
        Threads.join(thread);
    }

    @Override
    public void close()
    {
        stop();
        tail.close();
    }
}
