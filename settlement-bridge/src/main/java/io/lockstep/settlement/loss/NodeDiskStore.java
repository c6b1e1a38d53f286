package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.restore.RecordedSegment;
import io.lockstep.restore.RecordedSegment.Frame;
import io.lockstep.sbe.EventStream;
import io.lockstep.sbe.archive.EventFile;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.source.SettlementEvent;

import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The events in the data directory of a stopped node. A damaged event leaves a gap. Single-threaded. */
final class NodeDiskStore implements FileStore
{
    private static final int INDEX_INTERVAL = 1_024;

    private final Path dataDir;
    /** The first frame of each segment, by its event. */
    private final NavigableMap<Long, Frame> starts = new TreeMap<>();
    /** Frames that a read has passed, so that a binary search scans each segment once. */
    private final NavigableMap<Long, Frame> index = new TreeMap<>();
    private final long chainId;
    private SinkPosition last = SinkPosition.EMPTY;

    /** @param assumedChainId counts if the node has deleted its first event, which names the exchange. */
    NodeDiskStore(final Path dataDir, final long assumedChainId)
    {
        this.dataDir = dataDir;
        RecordedSegment.list(dataDir.resolve("archive"), EventStream.STREAM_ID)
            .forEach((segment) -> segment.first(0).ifPresent((frame) -> starts.put(eventSeq(frame), frame)));
        index.putAll(starts);
        chainId = starts.containsKey(1L) ?
            new EventView().wrap(starts.get(1L).payload(), 0).genesis().chainId() : assumedChainId;
        if (!starts.isEmpty())
        {
            read(starts.lastKey(), (event) ->
            {
                last = SinkPosition.after(event);
                return true;
            });
        }
    }

    private static long eventSeq(final Frame frame)
    {
        return EventFile.eventSeqOf(frame.payload(), 0);
    }

    private static long hash(final Frame frame)
    {
        return EventFile.hashOf(frame.payload(), 0, frame.payload().capacity());
    }

    @Override
    public String name()
    {
        return "the node data in " + dataDir;
    }

    @Override
    public SinkPosition last()
    {
        return last;
    }

    @Override
    public Stream<Checkpoint> fileStarts()
    {
        return starts.descendingMap().values().stream().map((frame) -> new Checkpoint(eventSeq(frame), 0, hash(frame)));
    }

    @Override
    public long firstSeq()
    {
        return starts.firstKey();
    }

    @Override
    public void read(final long fromSeq, final Predicate<SettlementEvent> handler)
    {
        final long position = null == index.floorKey(fromSeq) ? 0 : index.floorEntry(fromSeq).getValue().position();
        final long[] nextSeq = {fromSeq};
        final Predicate<Frame> isLast = (frame) ->
        {
            final long eventSeq = eventSeq(frame);
            if (0 == eventSeq % INDEX_INTERVAL)
            {
                index.put(eventSeq, frame);
            }
            if (eventSeq < nextSeq[0])
            {
                return false;
            }
            nextSeq[0] = eventSeq + 1;
            return !handler.test(
                new SettlementEvent(eventSeq, frame.endPosition(), hash(frame), chainId, frame.payload().byteArray()));
        };
        for (final Frame start : starts.tailMap(Objects.requireNonNullElse(starts.floorKey(fromSeq), 0L)).values())
        {
            if (start.segment().find(Math.max(position, start.position()), isLast).isPresent())
            {
                return;
            }
        }
    }
}
