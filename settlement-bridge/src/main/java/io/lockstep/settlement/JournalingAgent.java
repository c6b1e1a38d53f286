package io.lockstep.settlement;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.EventHandler;
import io.lockstep.client.HistoryMark;
import io.lockstep.client.TailHaltedException;
import io.lockstep.client.event.EventView;
import io.lockstep.metrics.Histogram;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.journal.JournalDamagedException;
import io.lockstep.settlement.sink.EventLogger;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.util.StoppableLoop;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Copies the cluster's event stream into the journal. Only this thread appends to, discards or purges the journal.
 * <p>
 * The tail resumes after the journal's last event or, if the journal is empty, after the lowest sink position. If the
 * cluster cannot continue from there, the tail starts at event 1, which carries the chain id. If that fails too, the
 * tail halts.
 */
final class JournalingAgent extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(JournalingAgent.class);
    private static final int FRAGMENT_LIMIT = 256;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PURGE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * If no new event confirms the journal, purging waits this long. The nodes may reject the journal meanwhile, and it
     * is then set aside complete.
     */
    private static final long UNCONFIRMED_PURGE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long WAIT_FOR_SINKS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WAIT_FOR_SINKS_STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Start positions, in the order in which they are tried. */
    private enum Start
    {
        /** After the last event of the journal. */
        JOURNAL,
        /** After the lowest sink position. */
        SINKS,
        /** Before event 1. */
        BEGINNING
    }

    private final EventSource source;
    private final IdleStrategy idleStrategy;
    private final EventJournal journal;
    private final List<SinkStatus> sinks;
    private final AtomicReference<String> damage = new AtomicReference<>();
    private final EventView view = new EventView();
    private final EventHandler handler = this::onEvent;
    private HistoryMark mark;
    private Start start = Start.JOURNAL;
    private long chainId;
    private volatile int node = -1;
    private volatile SinkPosition position = SinkPosition.EMPTY;
    private volatile long receivedMs;
    private volatile long lagMs;
    private volatile long eventTimeMs;
    private final Histogram eventAges = new Histogram();
    private volatile String error = "";
    private volatile boolean halted;

    /** @param sinks the status of each sink. Within its limit, the journal keeps the events that one lacks. */
    JournalingAgent(final EventSource source, final EventJournal journal, final List<SinkStatus> sinks)
    {
        super("tail");
        this.source = source;
        idleStrategy = source.newIdleStrategy();
        this.journal = journal;
        this.sinks = sinks;
    }

    /**
     * Makes the agent record each event in the history mark. Call it before the start. An empty mark starts at the
     * journal's last event.
     */
    JournalingAgent markingIn(final HistoryMark historyMark)
    {
        mark = historyMark;
        if (journal.lastEventSeq() > 0)
        {
            mark.beginAt(journal.last());
        }
        return this;
    }

    /** Requests that the journal be discarded and fetched again. Callable from any thread. */
    void journalDamaged(final String reason)
    {
        damage.compareAndSet(null, reason);
    }

    int node()
    {
        return node;
    }

    SinkPosition position()
    {
        return position;
    }

    long journaledEventSeq()
    {
        return journal.lastEventSeq();
    }

    long journalBytes()
    {
        return journal.diskBytes();
    }

    long receivedMs()
    {
        return receivedMs;
    }

    long lagMs()
    {
        return lagMs;
    }

    /** Returns the epoch timestamp of the last received event, or 0 before the first. */
    long eventTimeMs()
    {
        return eventTimeMs;
    }

    Histogram eventAges()
    {
        return eventAges;
    }

    String error()
    {
        return error;
    }

    boolean isHalted()
    {
        return halted;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            try
            {
                follow(choose());
            }
            catch (final TailHaltedException ex)
            {
                onHalted(ex);
            }
            catch (final JournalDamagedException | InternalError ex)
            {
                // The JVM may report the SIGBUS of a full disk only after the append has returned.
                journalDamaged(String.valueOf(ex.getMessage()));
            }
            catch (final Exception ex)
            {
                if (!isStopped())
                {
                    error = ex.toString();
                    LOG.warn("tail will be restarted: {}", ex.toString());
                    pause(RETRY_NS);
                }
            }
            catch (final Throwable ex)
            {
                LOG.error("ALARM tail failed", ex);
                error = ex.toString();
                halted = true;
                return;
            }
        }
    }

    private SinkPosition choose()
    {
        final String reason = damage.getAndSet(null);
        if (null != reason)
        {
            LOG.warn("journal discarded: {}", reason);
            journal.discard();
            // Start from the sinks' positions: after an undo, the nodes can continue from those.
            start = Start.SINKS;
            halted = false;
        }
        if (journal.lastEventSeq() > 0)
        {
            start = Start.JOURNAL;
            return new SinkPosition(journal.chainId(), journal.last());
        }
        if (Start.BEGINNING == start)
        {
            return SinkPosition.EMPTY;
        }
        start = Start.SINKS;
        return lowestOfSinks();
    }

    /**
     * Waits for the sinks to open, and returns their lowest position. A sink that misses the timeout later reads its
     * older events from the nodes.
     */
    private SinkPosition lowestOfSinks()
    {
        final long deadlineNs = System.nanoTime() + WAIT_FOR_SINKS_NS;
        while (!isStopped() && System.nanoTime() - deadlineNs < 0 &&
            sinks.stream().anyMatch((sink) -> null == sink.position() && SinkStatus.State.HALTED != sink.state()))
        {
            pause(WAIT_FOR_SINKS_STEP_NS);
        }
        final SinkPosition lowest = lowestKnown();
        return null == lowest ? SinkPosition.EMPTY : lowest;
    }

    /**
     * Ignores sinks without a position, so that a store that is down does not send the tail back to event 1, which the
     * nodes may have deleted.
     */
    private SinkPosition lowestKnown()
    {
        return lowest(sinks.stream().filter((sink) -> null != sink.position()).toList());
    }

    /** Returns the lowest acknowledged position, or null if a position is unknown or the chains differ. */
    static SinkPosition lowest(final List<SinkStatus> sinks)
    {
        return lowest(sinks, SinkStatus::position);
    }

    /** Like {@link #lowest(List)}, for the positions that survive a crash of the stores. */
    static SinkPosition lowestSynced(final List<SinkStatus> sinks)
    {
        return lowest(sinks, SinkStatus::synced);
    }

    private static SinkPosition lowest(
        final List<SinkStatus> sinks, final Function<SinkStatus, SinkPosition> positionOf)
    {
        SinkPosition lowest = null;
        for (final SinkStatus sink : sinks)
        {
            final SinkPosition position = positionOf.apply(sink);
            if (null == position)
            {
                return null;
            }
            if (null != lowest && 0 != lowest.chainId() && 0 != position.chainId() &&
                lowest.chainId() != position.chainId())
            {
                return null;
            }
            if (null == lowest || position.eventSeq() < lowest.eventSeq())
            {
                lowest = position;
            }
        }
        return lowest;
    }

    private void follow(final SinkPosition from) throws Exception
    {
        LOG.info("tail starts after event {}, position {}, from {}",
            from.eventSeq(), from.checkpoint().position(), start);
        chainId = from.chainId();
        position = from;
        final long startNs = System.nanoTime();
        long purgeNs = startNs;
        try (EventSource.Tail tail = source.open(from.chainId(), from.checkpoint(), handler))
        {
            while (!isStopped() && null == damage.get() && !isSinkLeftBehind(from))
            {
                final int workCount = tail.poll(FRAGMENT_LIMIT);
                if (workCount > 0)
                {
                    journal.wakeReaders();
                }
                idleStrategy.idle(workCount);
                node = tail.currentNode();
                if (System.nanoTime() - purgeNs > 0 &&
                    (position != from || System.nanoTime() - startNs > UNCONFIRMED_PURGE_NS))
                {
                    purgeNs = System.nanoTime() + PURGE_INTERVAL_NS;
                    purge();
                }
            }
        }
    }

    /**
     * Whether a rebuild or a reset has moved a sink before the start of a journal that is still empty. The sink would
     * wait for the exchange's next event, so the tail starts again, at that sink's position.
     */
    private boolean isSinkLeftBehind(final SinkPosition from)
    {
        final SinkPosition lowest = 0 == journal.lastEventSeq() ? lowestKnown() : null;
        return null != lowest && lowest.eventSeq() < from.eventSeq();
    }

    private void purge()
    {
        final SinkPosition lowest = lowestSynced(sinks);
        if (null != lowest && lowest.eventSeq() > 0)
        {
            journal.purge(lowest.eventSeq());
        }
        journal.evict();
    }

    private void onHalted(final TailHaltedException ex)
    {
        error = ex.getMessage();
        if (null != mark)
        {
            mark.doubt();
        }
        if (Start.JOURNAL == start && journal.lastEventSeq() > 0)
        {
            final Path folder = journal.setAside();
            LOG.warn("journal {}, because the nodes do not continue it: {}",
                null == folder ? "in memory discarded" : "set aside in " + folder + " for lockstep loss record", error);
        }
        else if (Start.SINKS == start)
        {
            LOG.warn("the nodes' recording does not continue from the sinks' position; replaying from event 1: {}",
                error);
            start = Start.BEGINNING;
        }
        else
        {
            LOG.error("ALARM tail halted: {}", error);
            halted = true;
            while (!isStopped() && null == damage.get())
            {
                pause(RETRY_NS);
            }
        }
    }

    private void onEvent(
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final long eventSeq,
        final long endPosition,
        final long chainHash)
    {
        view.wrap(buffer, offset);
        if (1 == eventSeq && GenesisRecordedDecoder.TEMPLATE_ID == view.templateId())
        {
            chainId = view.genesis().chainId();
        }
        journal.append(buffer, offset, length, eventSeq, endPosition, chainHash, chainId);
        if (null != mark)
        {
            final Checkpoint before = position.checkpoint();
            mark.onEvent(buffer, offset, eventSeq, chainHash, before.position(), before.chainHash());
        }
        final long nowMs = System.currentTimeMillis();
        receivedMs = nowMs;
        eventTimeMs = TimeUnit.NANOSECONDS.toMillis(view.header().clusterTimeNs());
        lagMs = nowMs - eventTimeMs;
        eventAges.record(TimeUnit.MILLISECONDS.toNanos(nowMs) - view.header().clusterTimeNs());
        position = new SinkPosition(chainId, new Checkpoint(eventSeq, endPosition, chainHash));
        error = "";
        EventLogger.received(view);
    }
}
