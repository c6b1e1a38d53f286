package io.lockstep.node.backup;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.lockstep.aeronpatch.DamagedFileException;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.node.integrity.EventChainScanner;
import io.lockstep.node.storage.EventRecordings;
import io.lockstep.sbe.EventStream;
import io.lockstep.util.Recording;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Reads old events from whichever node has them, and fails over to the others. Not thread-safe. */
public final class NodeEventSource implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(NodeEventSource.class);
    private static final int ROUNDS = 4;
    private static final long ROUND_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    /** A node cannot purge what it replays, so no replay is long. */
    private static final long MAX_REPLAY_LENGTH = 1L << 30;

    private final List<Supplier<AeronArchive>> nodes;
    private final String channel;
    private final List<Holder> holders = new ArrayList<>();
    private EventReplay replay;

    private record Holder(Supplier<AeronArchive> node, Recording recording)
    {
    }

    /** Reads from a replay. It is called again, with another node's, if it finds damage or the replay fails. */
    interface Reader<T>
    {
        T read(EventReplay replay) throws IOException;
    }

    /** All nodes that answer have purged the position. */
    static final class PurgedException extends IOException
    {
        private static final long serialVersionUID = 1;

        PurgedException(final long position)
        {
            super("the nodes have purged the events at position " + position);
        }
    }

    /**
     * @param nodes each connects to a node's archive.
     * @param channel on which this process receives replays.
     */
    public NodeEventSource(final List<Supplier<AeronArchive>> nodes, final String channel)
    {
        this.nodes = nodes;
        this.channel = channel;
    }

    /** Asks the nodes anew where their events begin. */
    List<Long> startPositions()
    {
        holders.clear();
        for (final Supplier<AeronArchive> node : nodes)
        {
            try (AeronArchive archive = node.get())
            {
                EventRecordings.list(archive).stream().reduce((older, newer) -> newer)
                    .ifPresent((recording) -> holders.add(new Holder(node, recording)));
            }
            catch (final AeronException ex)
            {
                LOG.warn("a node does not answer: {}", ex.getMessage());
            }
        }
        return holders.stream().map((holder) -> holder.recording.startPosition()).toList();
    }

    /**
     * Whether the nodes' next event continues the hash chain of a segment. If so, the segment and all earlier events
     * belong to the nodes' history.
     */
    boolean continues(final EventSegment segment) throws IOException
    {
        final long end = segment.end() + EventStream.MTU_LENGTH;
        return read(segment.end(), end, end, (frames) ->
        {
            final DirectBuffer block = frames.nextBlock();
            return !RecordedFrames.isPadding(block, 0) && EventChainScanner.follows(segment.lastHash(), block, 0);
        });
    }

    /** @param readAheadTo up to where the next calls will continue this one. */
    <T> T read(final long from, final long to, final long readAheadTo, final Reader<T> reader) throws IOException
    {
        Exception failure = null;
        for (int round = 0; round < ROUNDS; round++)
        {
            for (final Holder holder : holders.stream().filter((it) -> it.recording.continues(from)).toList())
            {
                try
                {
                    if (null == replay || !replay.continuesWith(from, to))
                    {
                        close();
                        replay = new EventReplay(holder.node.get(), holder.recording.id(), from,
                            Math.min(readAheadTo, to + MAX_REPLAY_LENGTH), channel);
                    }
                    return reader.read(replay);
                }
                catch (final AeronException | IllegalStateException | DamagedFileException ex)
                {
                    LOG.warn("retrying the events at position {}: {}", from, ex.getMessage());
                    failure = ex;
                    close();
                    holders.remove(holder);
                }
            }
            LockSupport.parkNanos(round * ROUND_INTERVAL_NS);
            final List<Long> starts = startPositions();
            if (!starts.isEmpty() && starts.stream().allMatch((start) -> start > from))
            {
                throw new PurgedException(from);
            }
        }
        throw new IOException("no node serves the events at position " + from, failure);
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(replay);
        replay = null;
    }
}
