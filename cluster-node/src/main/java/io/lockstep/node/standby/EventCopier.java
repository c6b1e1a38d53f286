package io.lockstep.node.standby;

import io.aeron.Aeron;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.node.DetachedArchive;
import io.lockstep.node.NodeConfiguration.Member;
import io.lockstep.node.integrity.HistoryFetcher;
import io.lockstep.node.storage.EventRecordings;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.Recording;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Extends the local recording of the events from the nodes' archives, which hold the same bytes at the same positions.
 * It blocks only to list a node's recordings. Single-threaded.
 */
final class EventCopier
{
    private static final Logger LOG = LoggerFactory.getLogger(EventCopier.class);
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final DetachedArchive host;
    private final AeronArchive local;
    private final boolean defersHistory;
    private long recordingId;
    private long replicationId = Aeron.NULL_VALUE;
    private long replicationEnd;
    private long lastPosition;
    private long progressNs;
    private int failures;

    /** The state of a copy. */
    enum Result
    {
        COPYING,
        DONE,
        /** The nodes have deleted the events that follow the local ones. */
        GONE
    }

    private record Source(Member node, Recording recording)
    {
    }

    /** @param defersHistory whether a new recording begins with the segment of the local snapshot. */
    EventCopier(final DetachedArchive host, final AeronArchive local, final boolean defersHistory)
    {
        this.defersHistory = defersHistory;
        this.host = host;
        this.local = local;
        recordingId = EventRecordings.newestId(local);
    }

    /** The end of the local events; -1 if there are none. */
    long position()
    {
        if (Aeron.NULL_VALUE == recordingId)
        {
            recordingId = EventRecordings.newestId(local);
        }
        return Aeron.NULL_VALUE == recordingId ? Aeron.NULL_VALUE : local.getMaxRecordedPosition(recordingId);
    }

    /** Advances the copy. Call it with the same target until it is no longer copying. */
    Result copyTo(final long target, final List<Member> nodes)
    {
        final long position = position();
        if (Aeron.NULL_VALUE != replicationId && !hasEnded(position))
        {
            return Result.COPYING;
        }
        if (position >= target)
        {
            return Result.DONE;
        }
        if (nodes.isEmpty() || isRecording())
        {
            return Result.COPYING;
        }
        final List<Member> order = new ArrayList<>(nodes);
        Collections.rotate(order, failures);
        try
        {
            return start(position, target, order);
        }
        catch (final AeronException ex)
        {
            LOG.warn("retrying the copy of the events: {}", ex.getMessage());
            failures++;
            return Result.COPYING;
        }
    }

    private boolean hasEnded(final long position)
    {
        if (position != lastPosition)
        {
            lastPosition = position;
            progressNs = System.nanoTime();
        }
        if (position < replicationEnd)
        {
            if (System.nanoTime() - progressNs < STALL_NS)
            {
                return false;
            }
            LOG.warn("the copy of the events has stalled at position {}; trying another node", position);
            failures++;
        }
        stop();
        return true;
    }

    private Result start(final long position, final long target, final List<Member> nodes)
    {
        final Source source = Aeron.NULL_VALUE == position ? longest(nodes) : continuing(position, nodes);
        if (null == source)
        {
            return Aeron.NULL_VALUE == position ? Result.COPYING : Result.GONE;
        }
        if (source.recording.startPosition() >= target)
        {
            return Result.DONE;
        }
        if (Aeron.NULL_VALUE == position && leaveHistoryOut(source.node, source.recording, target))
        {
            return Result.COPYING;
        }
        replicationEnd = source.recording.isActive() ? target : Math.min(target, source.recording.stopPosition());
        lastPosition = position;
        progressNs = System.nanoTime();
        replicationId = local.replicate(
            source.recording.id(),
            AeronArchive.Configuration.controlStreamId(),
            new ChannelUriStringBuilder()
                .media(CommonContext.UDP_MEDIA).endpoint(source.node.archiveEndpoint()).build(),
            new ReplicationParams().dstRecordingId(recordingId).stopPosition(replicationEnd)
                .replicationChannel(host.storage().replicationChannel()));
        return Result.COPYING;
    }

    /** Marks the events that are left to the background. Returns whether it has begun the recording. */
    private boolean leaveHistoryOut(final Member node, final Recording source, final long target)
    {
        final Path dataDir = host.storage().dataDir();
        final long wanted = firstPositionOfNodes();
        final long first = defersHistory && Long.MAX_VALUE != wanted ?
            Math.min(target - 1, HistoryFetcher.snapshotEventPosition(dataDir)) : 0;
        final long start = AeronArchive.segmentFileBasePosition(source.startPosition(),
            Math.max(source.startPosition(), first), EventStream.TERM_LENGTH, source.segmentLength());
        if (Math.max(start, source.startPosition()) > wanted)
        {
            new HistoryMarker(dataDir).write(wanted);
        }
        if (start > source.startPosition())
        {
            try (AeronArchive remote = host.connect(node, CONNECT_TIMEOUT_NS))
            {
                recordingId =
                    EventRecordings.beginCopy(remote, source.id(), start, local, host.storage().replicationChannel());
            }
        }
        return Aeron.NULL_VALUE != recordingId;
    }

    /** Includes the events that a node has yet to fetch. Nodes of release 0.7.0 do not answer, and serve no frames. */
    private long firstPositionOfNodes()
    {
        return HistoryMarker.positions(host.storage().askPeers(HistoryMarker.PAGE)).stream().min(Long::compare)
            .orElse(Long.MAX_VALUE);
    }

    /** A node that was rebuilt may lack events that the others still have. */
    private Source longest(final List<Member> nodes)
    {
        return nodes.stream().flatMap(this::recordings).filter((source) -> source.recording.isActive())
            .min(Comparator.comparingLong((source) -> source.recording.startPosition())).orElse(null);
    }

    private Source continuing(final long position, final List<Member> nodes)
    {
        return nodes.stream().flatMap(this::recordings).filter((source) -> source.recording.continues(position))
            .findFirst().orElse(null);
    }

    private Stream<Source> recordings(final Member node)
    {
        try (AeronArchive archive = host.connect(node, CONNECT_TIMEOUT_NS))
        {
            return EventRecordings.list(archive).stream().map((each) -> new Source(node, each));
        }
    }

    /** Deletes the segments that all of these nodes have deleted. */
    void purge(final List<Member> nodes)
    {
        final long kept = Math.min(firstPositionOfNodes(), nodes.stream().flatMap(this::recordings)
            .mapToLong((source) -> source.recording.startPosition()).min().orElse(0));
        if (kept < position())
        {
            final SegmentFiles files = SegmentFiles.of(
                local, recordingId, host.storage().dataDir().resolve(StorageContext.ARCHIVE_FOLDER));
            final long start = files.beginOfFile(Math.max(kept, files.startPosition()));
            if (start > files.startPosition())
            {
                local.purgeSegments(recordingId, start);
                LOG.info("the events now start at position {}, as on the nodes", start);
            }
        }
    }

    boolean isRecording()
    {
        return Aeron.NULL_VALUE != position() && AeronArchive.NULL_POSITION == local.getStopPosition(recordingId);
    }

    void stop()
    {
        if (Aeron.NULL_VALUE != replicationId)
        {
            local.tryStopReplication(replicationId);
            replicationId = Aeron.NULL_VALUE;
        }
    }
}
