package io.lockstep.gateway.checkpoint;

import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import io.aeron.logbuffer.FragmentHandler;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.gateway.checkpoint.BackfillWindow.Start;
import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventArchive;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.sbe.archive.EventFileName;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.util.Recording;
import io.lockstep.util.UncheckedIo;
import org.agrona.collections.MutableReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

import static io.lockstep.sbe.EventStream.TERM_LENGTH;

/**
 * Finds the position of a timestamp in a node's event recording, by a binary search over the first event of each Aeron
 * term. Its methods block.
 */
public final class EventLocator
{
    private static final Logger LOGGER = LoggerFactory.getLogger(EventLocator.class);
    private static final int REPLAY_STREAM_ID = EventStream.STREAM_ID + 1;
    /**
     * The search stops once its imprecision adds at most 1/16 to the events that must be replayed after the target
     * time.
     */
    private static final int TOLERANCE_DIVISOR = 16;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long POLL_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /**
     * The pause between probes, because each replay keeps a log buffer allocated on the node for some seconds after it
     * ends.
     */
    private static final long PROBE_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final SnapshotFetcher nodes;
    private final String responseHost;
    private final Path eventArchive;

    /** The first event of a term. */
    record Probe(Checkpoint after, long timeNs)
    {
    }

    /** @param eventArchive null for none. */
    public EventLocator(final SnapshotFetcher nodes, final String responseHost, final Path eventArchive)
    {
        this.eventArchive = eventArchive;
        this.nodes = nodes;
        this.responseHost = responseHost;
    }

    /** A start shortly before a cluster time, or else the oldest one. Null once it is stopped. */
    public Start locate(final long timeNs, final BooleanSupplier isStopped)
    {
        // Keep the probes across nodes. All nodes have the same events at the same positions, so the search can
        // continue on another node after a failure.
        final Map<Long, Probe> probes = new HashMap<>();
        return nodes.ask("locate an event", isStopped, (archive) ->
        {
            final Recording events = Recording.list(archive, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID)
                .stream().filter(Recording::isActive).max(Comparator.comparingLong(Recording::id))
                .orElseThrow(() -> new AeronException("it records no events"));
            final long firstTerm = (events.startPosition() + TERM_LENGTH - 1) / TERM_LENGTH;
            final long endPosition = archive.getRecordingPosition(events.id());
            if (endPosition <= events.startPosition())
            {
                throw new AeronException("it has no event yet");
            }
            final LongFunction<Probe> probe = (term) -> probes.computeIfAbsent(term, (key) ->
                read(archive, events.id(), Math.max(events.startPosition(), term * TERM_LENGTH), endPosition));
            final long lastTerm = (endPosition - 1) / TERM_LENGTH;
            final Start start = search(Math.min(firstTerm, lastTerm), lastTerm, timeNs, probe);
            return start.isClipped() && null != eventArchive && firstTerm <= lastTerm ?
                searchArchive(new EventArchive(eventArchive), firstTerm, probe.apply(firstTerm), timeNs) : start;
        });
    }

    /**
     * Searches the event archive backwards from a node's oldest term, doubling the step each time. This is needed, for
     * example, after a restore, while the node does not have its older events yet.
     */
    static Start searchArchive(final EventArchive archive, final long endTerm, final Probe end, final long timeNs)
    {
        try
        {
            for (long count = 1; true; count *= 2)
            {
                final List<EventFileName> files = List.copyOf(
                    archive.historyAfterLastGap(Math.max(0, endTerm - count), endTerm, end.after().chainHash()));
                final long firstTerm = endTerm - files.size();
                final LongFunction<Probe> probes = (term) -> endTerm == term ? end :
                    firstOf(UncheckedIo.get(() -> archive.read(files.get((int)(term - firstTerm)))));
                if (files.size() < count || probes.apply(firstTerm).timeNs() <= timeNs)
                {
                    return search(firstTerm, endTerm, timeNs, probes);
                }
            }
        }
        catch (final IOException | UncheckedIOException ex)
        {
            LOGGER.warn("the backfill begins with the nodes' oldest event for now: {}", ex.getMessage());
            return new Start(end.after(), true);
        }
    }

    private static Probe firstOf(final EventFile file)
    {
        file.next();
        return new Probe(new Checkpoint(file.name().firstSeq(), file.position(), file.name().firstHash()),
            new EventView().wrap(file.buffer(), file.offset()).header().clusterTimeNs());
    }

    static Start search(final long firstTerm, final long lastTerm, final long timeNs, final LongFunction<Probe> probes)
    {
        final Probe oldest = probes.apply(firstTerm);
        final boolean isClipped = oldest.timeNs() > timeNs;
        Probe found = oldest;
        long low = firstTerm;
        long high = isClipped ? low : lastTerm + 1;
        while (high - low > Math.max(1, (lastTerm - high) / TOLERANCE_DIVISOR))
        {
            final long middle = (low + high) >>> 1;
            final Probe probe = probes.apply(middle);
            if (probe.timeNs() <= timeNs)
            {
                low = middle;
                found = probe;
            }
            else
            {
                high = middle;
            }
        }
        return 1 == found.after().eventSeq() ? new Start(Checkpoint.START, false) : new Start(found.after(), isClipped);
    }

    Probe read(final AeronArchive archive, final long recordingId, final long position, final long endPosition)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final MutableReference<Probe> probe = new MutableReference<>();
        try (Subscription subscription = archive.context().aeron().addSubscription(
            "aeron:udp?endpoint=" + responseHost + ":0|rejoin=false", REPLAY_STREAM_ID))
        {
            while (null == subscription.tryResolveChannelEndpointPort())
            {
                pause(deadlineNs);
            }
            final int sessionId = (int)archive.startReplay(
                recordingId, position, Math.min(EventStream.MTU_LENGTH, endPosition - position),
                subscription.tryResolveChannelEndpointPort(), REPLAY_STREAM_ID);
            final FragmentHandler handler = (buffer, offset, length, frame) ->
            {
                if (sessionId == frame.sessionId())
                {
                    final EventHeaderDecoder header = new EventView().wrap(buffer, offset).header();
                    final long hash = buffer.getLong(offset + length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN);
                    probe.set(new Probe(new Checkpoint(header.eventSeq(), frame.position(), hash),
                        header.clusterTimeNs()));
                }
            };
            while (null == probe.get())
            {
                subscription.poll(handler, 1);
                archive.checkForErrorResponse();
                pause(deadlineNs);
            }
        }
        LockSupport.parkNanos(PROBE_PAUSE_NS);
        return probe.get();
    }

    private static void pause(final long deadlineNs)
    {
        if (Thread.currentThread().isInterrupted() || deadlineNs - System.nanoTime() < 0)
        {
            throw new TimeoutException("the replay of an event timed out");
        }
        LockSupport.parkNanos(POLL_PAUSE_NS);
    }
}
