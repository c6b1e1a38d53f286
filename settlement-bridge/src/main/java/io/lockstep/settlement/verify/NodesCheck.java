package io.lockstep.settlement.verify;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.settlement.source.ChainProbe;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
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
    private static final long IDLE_NS = 200_000;

    private final Check agree = new Check("nodes agree");
    private final Map<Integer, NodeEventSource> nodes = new TreeMap<>();
    private final Map<Integer, StreamCheck> streams = new LinkedHashMap<>();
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
     * @param progress called for each event read.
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

    /** Saves the model after the last range, if that ends a command. It drops the range's expected rows. */
    void saveCheckpoint() throws IOException
    {
        if (null != checkpoints && isAtCommandEnd)
        {
            final CheckpointFolder.Mark mark =
                new CheckpointFolder.Mark(truth.chainId(), truth.checkpoint(), model.timeNs(truth.size()));
            model.beginRange();
            checkpoints.save(mark, model);
        }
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
            streams.forEach((id, stream) -> read(id, stream, mark));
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

    /** Fixes the end at the furthest node's position. That node is read first, as the reference for the others. */
    private void findEnd()
    {
        final Map<Integer, Long> ends = new TreeMap<>();
        nodes.forEach((id, node) ->
        {
            try
            {
                ends.put(id, node.recordedPosition());
            }
            catch (final Exception ex)
            {
                agree.fail("node " + id + " does not answer: " + ex.getMessage());
            }
        });
        end = ends.values().stream().mapToLong(Long::longValue).max().orElse(0);
        final List<Integer> ids = ends.keySet().stream().sorted(Comparator.comparing(ends::get).reversed()).toList();
        resumed = null == checkpoints || ids.isEmpty() ? null : findCheckpoint(nodes.get(ids.get(0)));
        final CheckpointFolder.Mark mark =
            null == resumed ? new CheckpointFolder.Mark(0, Checkpoint.START, 0) : resumed.mark();
        position = mark.last().position();
        ids.forEach((id) -> streams.put(id, new StreamCheck("node " + id, mark.chainId(), mark.last())));
    }

    private CheckpointFolder.Found findCheckpoint(final NodeEventSource node)
    {
        return UncheckedIo.get(() ->
        {
            // Only a later event can prove a checkpoint.
            return checkpoints.newest(
                (mark) -> mark.last().position() < end && mark.last().eventSeq() < firstWantedSeq,
                (mark) -> ChainProbe.mismatch((chainId, from, handler) -> node.open(from, handler), mark.last()));
        });
    }

    private EventModel firstModel()
    {
        return UncheckedIo.get(() ->
            null == resumed ? new EventModel() : checkpoints.restore(resumed, new EventModel()));
    }

    private void read(final int id, final StreamCheck stream, final long mark)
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
                    stream.onEvent(buffer, offset, length, endPosition);
                    if (null != ownModel)
                    {
                        ownModel.onEvent(buffer, offset);
                        isAtCommandEnd = 0 != view.wrap(buffer, offset).header().lastOfCommand();
                    }
                    // A range ends at a command boundary, so that no transfer is half applied.
                    isDone[0] = stream.position() >= end || (stream.position() >= mark || stream.size() >= lastSeq) &&
                        0 != view.wrap(buffer, offset).header().lastOfCommand();
                    progress.accept("node " + id + ", event " + eventSeq + ", " + 100 * endPosition / end + " %");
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
            notChecked());
        checks.add(agree);
        return checks;
    }
}
