package io.lockstep.settlement.verify;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.source.ChainProbe;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Checks that all nodes have recorded the same events. They keep recording while they are read, so the end is fixed
 * first, at the furthest node's position. Every node that is not excluded must reach it. Single-threaded.
 */
final class NodesCheck
{
    private static final int FRAGMENT_LIMIT = 256;
    private static final int PROGRESS_EVENTS = 256;
    private static final long IDLE_NS = 200_000;

    private final Check agree = new Check("nodes agree");
    private final Map<Integer, NodeEventSource> nodes = new TreeMap<>();
    private final Map<Integer, StreamCheck> streams = new LinkedHashMap<>();
    private final Map<Integer, Long> starts = new HashMap<>();
    /** The first event that was compared of each node that lacks earlier ones. */
    private final Map<Integer, Long> lateSeqs = new TreeMap<>();
    private final EventView view = new EventView();
    private final Set<Integer> leftOut;
    private final long silenceNs;
    private final long rangeBytes;
    private final long lastSeq;
    private final Consumer<String> progress;
    private CheckpointFolder checkpoints;
    /** The checkpoint at which the check has begun, or null. */
    private CheckpointFolder.Found resumed;
    private long firstWantedSeq;
    /**
     * One range ends with the command of this event, so that the stores need not be read for the events up to there.
     */
    private long cutSeq;
    private long bytesRead;
    private long eventsRead;
    private CheckpointFolder.Mark lastMark;
    private boolean isAtCommandEnd;
    private long end;
    private long position;
    private EventModel model = new EventModel();
    private StreamCheck truth;
    private NodeEventSource truthNode;

    /** Reads the whole stream as one range. */
    NodesCheck(final List<? extends NodeEventSource> all, final Set<Integer> leftOut, final long silenceNs)
    {
        this(all, leftOut, silenceNs, Long.MAX_VALUE, Long.MAX_VALUE, (text) ->
        {
        });
    }

    /**
     * @param all the nodes, ordered by id.
     * @param leftOut ids of the nodes to exclude.
     * @param silenceNs timeout for a node that delivers no event before the end.
     * @param rangeBytes length of a range of events, which bounds memory use.
     * @param lastSeq no range starts after this event.
     * @param progress called now and then while events are read.
     */
    NodesCheck(
        final List<? extends NodeEventSource> all,
        final Set<Integer> leftOut,
        final long silenceNs,
        final long rangeBytes,
        final long lastSeq,
        final Consumer<String> progress)
    {
        this.rangeBytes = rangeBytes;
        this.lastSeq = lastSeq;
        this.progress = progress;
        for (int id = 0; id < all.size(); id++)
        {
            if (!leftOut.contains(id))
            {
                nodes.put(id, all.get(id));
            }
        }
        this.leftOut = new TreeSet<>(leftOut);
        this.silenceNs = silenceNs;
    }

    /** Lets the first range begin after the newest usable checkpoint that precedes an event. */
    void useCheckpoints(final CheckpointFolder folder, final long beforeSeq)
    {
        checkpoints = folder;
        firstWantedSeq = beforeSeq;
    }

    /** Returns the first event that is read. Valid after {@link #next()}. */
    long firstSeq()
    {
        return null == resumed ? 1 : resumed.mark().last().eventSeq() + 1;
    }

    void endRangeAt(final long eventSeq)
    {
        cutSeq = eventSeq;
    }

    /**
     * Saves the model after the last range, if that ends a command. It drops the range's expected rows.
     *
     * @return the file, or null.
     */
    Path saveCheckpoint() throws IOException
    {
        if (null == checkpoints || !isAtCommandEnd)
        {
            return null;
        }
        lastMark = new CheckpointFolder.Mark(truth.chainId(), truth.checkpoint(), model.timeNs(truth.size()));
        model.beginRange();
        return checkpoints.save(lastMark, model);
    }

    /** Loads the newest checkpoint instead of reading a range. Returns false if there is none. */
    boolean loadCheckpoint()
    {
        findEnd();
        if (null == resumed)
        {
            return false;
        }
        final int id = streams.keySet().iterator().next();
        truth = streams.get(id);
        truthNode = nodes.get(id);
        model = firstModel();
        lastMark = resumed.mark();
        return true;
    }

    /** Returns the mark of the checkpoint that was saved or loaded last. */
    CheckpointFolder.Mark lastMark()
    {
        return lastMark;
    }

    /** Returns the newest checkpoint of another folder that belongs to the recorded history, or null. */
    CheckpointFolder.Found newestOf(final CheckpointFolder folder) throws IOException
    {
        return folder.newest((mark) -> mark.equals(lastMark) || mark.last().position() < end,
            (mark) -> mark.equals(lastMark) ? null : mismatch(truthNode, mark));
    }

    private static String mismatch(final NodeEventSource node, final CheckpointFolder.Mark mark)
    {
        return ChainProbe.mismatch((chainId, from, handler) -> node.open(from, handler), mark.last());
    }

    /** Returns what was read from all nodes, for the report. */
    String reads()
    {
        return eventsRead + " events of " + bytesRead + " bytes";
    }

    /** Returns whether the last range ended before the nodes' recordings. */
    boolean isCut()
    {
        return position < end;
    }

    /** Reads and compares the next range of events. Returns whether another range follows. */
    boolean next()
    {
        if (streams.isEmpty())
        {
            findEnd();
        }
        else
        {
            model.beginRange();
            streams.values().forEach(StreamCheck::beginRange);
        }
        final long mark = Math.min(end, rangeBytes > Long.MAX_VALUE - position ? end : position + rangeBytes);
        if (end > 0)
        {
            final long untilSeq = streams.values().iterator().next().size() < cutSeq ? cutSeq : lastSeq;
            streams.forEach((id, stream) ->
            {
                if (!skipsWholeRange(id, stream))
                {
                    read(id, stream, mark, untilSeq);
                }
            });
        }
        if (null == truth)
        {
            agree.fail("no node could be read to its end");
            return false;
        }
        for (final StreamCheck stream : streams.values())
        {
            if (stream != truth)
            {
                truth.compare(stream, agree);
            }
        }
        position = truth.position();
        return position < end && truth.size() < lastSeq && agree.isOk();
    }

    /** A replaced node begins with the tail of its events. It is compared from there on. */
    private boolean skipsWholeRange(final int id, final StreamCheck stream)
    {
        if (null == truth || stream == truth || stream.position() >= starts.get(id) ||
            stream.size() + 1 != truth.firstSeq())
        {
            return false;
        }
        stream.skipTo(starts.get(id), truth);
        lateSeqs.put(id, stream.size() + 1);
        return stream.size() == truth.size();
    }

    /** Fixes the end at the furthest node's position. That node is read first, as the reference for the others. */
    private void findEnd()
    {
        final Map<Integer, Long> ends = new TreeMap<>();
        nodes.forEach((id, node) ->
        {
            try
            {
                final long recorded = node.recordedPosition();
                starts.put(id, node.startPosition());
                ends.put(id, recorded);
            }
            catch (final Exception ex)
            {
                agree.fail("node " + id + " does not answer: " + ex.getMessage());
            }
        });
        end = ends.values().stream().mapToLong(Long::longValue).max().orElse(0);
        final List<Integer> ids = ends.keySet().stream().sorted(Comparator.comparing(ends::get).reversed()).toList();
        resumed = null == checkpoints || ids.isEmpty() ? null : findCheckpoint(ids);
        final CheckpointFolder.Mark mark =
            null == resumed ? new CheckpointFolder.Mark(0, Checkpoint.START, 0) : resumed.mark();
        position = mark.last().position();
        holdersFirst(ids, position).forEach(
            (id) -> streams.put(id, new StreamCheck("node " + id, mark.chainId(), mark.last())));
    }

    /** Returns the ids, with the nodes that lack the events after this position sorted last. */
    private List<Integer> holdersFirst(final List<Integer> ids, final long from)
    {
        return ids.stream().sorted(Comparator.comparing((id) -> starts.get(id) > from)).toList();
    }

    private CheckpointFolder.Found findCheckpoint(final List<Integer> ids)
    {
        return UncheckedIo.get(() ->
        {
            // A checkpoint is verified with the event after it, so it must lie before the end.
            return checkpoints.newest(
                (mark) -> mark.last().position() < end && mark.last().eventSeq() < firstWantedSeq,
                (mark) -> mismatch(nodes.get(holdersFirst(ids, mark.last().position()).get(0)), mark));
        });
    }

    private EventModel firstModel()
    {
        final EventModel first = new EventModel();
        if (null != resumed)
        {
            UncheckedIo.get(() -> checkpoints.restore(resumed, first)).onPossibleFill();
        }
        return first;
    }

    private void read(final int id, final StreamCheck stream, final long mark, final long untilSeq)
    {
        final NodeEventSource node = nodes.get(id);
        final boolean isFirst = null == truth;
        final EventModel ownModel = isFirst ? firstModel() : stream == truth ? model : null;
        final boolean[] isDone = {false};
        try (EventSource.Tail tail = node.open(stream.checkpoint(),
            (buffer, offset, length, eventSeq, endPosition, chainHash) ->
            {
                if (!isDone[0])
                {
                    eventsRead++;
                    bytesRead += length;
                    stream.onEvent(buffer, offset, length, endPosition);
                    if (null != ownModel)
                    {
                        ownModel.onEvent(buffer, offset);
                        isAtCommandEnd = 0 != view.wrap(buffer, offset).header().lastOfCommand();
                    }
                    // A range ends at a command boundary, so that no transfer is half applied.
                    isDone[0] = stream.position() >= end ||
                        (stream.position() >= mark || stream.size() >= untilSeq) &&
                        0 != view.wrap(buffer, offset).header().lastOfCommand();
                    if (0 == eventSeq % PROGRESS_EVENTS)
                    {
                        progress.accept("node " + id + ", event " + eventSeq + ", " + 100 * endPosition / end + " %");
                    }
                }
            }))
        {
            pollUntil(tail, () -> isDone[0] ? Long.MAX_VALUE : stream.position(), Long.MAX_VALUE);
            if (!isDone[0] && !tail.lastProblem().isEmpty())
            {
                agree.fail("node " + id + " delivers nothing after event " + stream.size() + tail.lastProblem());
            }
        }
        catch (final Exception ex)
        {
            agree.fail("node " + id + " cannot be read: " + ex.getMessage());
        }
        if (isFirst && isDone[0])
        {
            truth = stream;
            truthNode = node;
            model = ownModel;
        }
    }

    /** Polls until {@code progress} reaches {@code mark}, or no event arrives within the timeout. */
    private void pollUntil(final EventSource.Tail tail, final LongSupplier progress, final long mark)
    {
        long heardNs = System.nanoTime();
        long last = progress.getAsLong();
        while (last < mark && System.nanoTime() - heardNs < silenceNs)
        {
            // Connecting and keep-alives also count as work, but only events reset the timeout.
            final int workCount = tail.poll(FRAGMENT_LIMIT);
            if (progress.getAsLong() > last)
            {
                last = progress.getAsLong();
                heardNs = System.nanoTime();
            }
            else if (0 == workCount)
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    /** Returns the last recorded eventSeq, reading past the verified range only until {@code wanted} is found. */
    long recordedEvent(final long wanted) throws Exception
    {
        final long[] seen = {truth.size()};
        if (wanted > seen[0])
        {
            try (EventSource.Tail tail = truthNode.open(truth.checkpoint(),
                (buffer, offset, length, eventSeq, endPosition, chainHash) -> seen[0] = eventSeq))
            {
                pollUntil(tail, () -> seen[0], wanted);
            }
        }
        return seen[0];
    }

    /** Returns the reasons why no node could be read. */
    String failures()
    {
        return agree.reasons();
    }

    private static String names(final Set<Integer> ids)
    {
        return (1 == ids.size() ? "node " : "nodes ") +
            ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Returns the summary line's suffix that names the excluded nodes, or an empty string. */
    String notChecked()
    {
        return leftOut.isEmpty() ? "" : ", NOT checked: " + names(leftOut);
    }

    /** Returns the reference stream, or null if no node could be read. */
    StreamCheck truth()
    {
        return truth;
    }

    EventModel model()
    {
        return model;
    }

    List<Check> checks()
    {
        final List<Check> checks = new ArrayList<>();
        streams.values().forEach((stream) -> checks.addAll(stream.checks()));
        agree.note((null == truth ? "" : "up to event " + truth.size() + " of ") + names(nodes.keySet()) +
            lateSeqs.keySet().stream().map((id) -> ", node " + id + " only from event " + lateSeqs.get(id))
            .collect(Collectors.joining()) + notChecked());
        checks.add(agree);
        return checks;
    }
}
