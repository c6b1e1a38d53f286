package io.lockstep.node;

import io.lockstep.service.status.ChainHashHistory;
import io.lockstep.util.StoppableLoop;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Detects replica divergence by comparing this node's event chain hashes with those of its peers. The state machine is
 * deterministic, so a difference means a memory, disk or software fault. This node stops if a majority agrees on
 * another hash. The monitor also tracks the peers' log positions.
 * <p>
 * Unreachable peers are ignored.
 */
final class DivergenceMonitor extends StoppableLoop
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final NodeConfiguration configuration;
    private final ChainHashHistory own;
    private final Runnable onDifference;
    private final Runnable onDivergence;
    /** Indexed by node id; null for this node and for peers that have not answered yet. */
    private final AtomicReferenceArray<Long> logPositions;
    private volatile long agreedEventSeq;
    private boolean isReported;
    private volatile boolean hasDiverged;

    /**
     * @param own this node's chain hashes.
     * @param onDifference called on every poll for each hash that differs from a peer's.
     * @param onDivergence called when this node must stop.
     */
    DivergenceMonitor(
        final NodeConfiguration configuration, final ChainHashHistory own, final Runnable onDifference,
        final Runnable onDivergence)
    {
        super("chain-watch");
        this.configuration = configuration;
        this.own = own;
        this.onDifference = onDifference;
        this.onDivergence = onDivergence;
        logPositions = new AtomicReferenceArray<>(configuration.members().size());
    }

    @Override
    public void start()
    {
        if (configuration.members().size() > 1)
        {
            super.start();
        }
    }

    /** The last event up to which all nodes are known to agree. */
    long agreedEventSeq()
    {
        return agreedEventSeq;
    }

    /** Whether this node must stop because a majority agrees on another hash. */
    boolean hasDiverged()
    {
        return hasDiverged;
    }

    /** The lowest log position last reported by a peer; 0 until every peer has answered once. */
    long slowestLogPosition()
    {
        long slowest = Long.MAX_VALUE;
        for (int id = 0; id < logPositions.length(); id++)
        {
            if (id != configuration.nodeId())
            {
                final Long position = logPositions.get(id);
                slowest = Math.min(slowest, null == position ? 0 : position);
            }
        }
        return slowest;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            final Map<Integer, Map<Long, Long>> others = new TreeMap<>();
            for (int id = 0; id < configuration.members().size(); id++)
            {
                if (id != configuration.nodeId())
                {
                    others.put(id, read(id));
                }
            }
            if (!isStopped())
            {
                compare(others);
            }
            pause(INTERVAL_NS);
        }
    }

    /** @param others each peer's hashes by eventSeq; empty for a peer that does not answer. */
    void compare(final Map<Integer, Map<Long, Long>> others)
    {
        for (final Map.Entry<Long, Long> mark : own.after(agreedEventSeq).entrySet())
        {
            final long eventSeq = mark.getKey();
            final Map<Long, Integer> votes = new HashMap<>();
            others.values().stream().map((marks) -> marks.get(eventSeq)).filter((hash) -> null != hash)
                .forEach((hash) -> votes.merge(hash, 1, Integer::sum));
            final int equal = votes.getOrDefault(mark.getValue(), 0);
            votes.remove(mark.getValue());
            if (!votes.isEmpty())
            {
                onDifference.run();
            }
            if (votes.values().stream().anyMatch((count) -> count > (others.size() + 1) / 2))
            {
                NodeLog.LOG.error("node {} diverges from the majority at eventSeq={}; stopping. Its memory, disk or " +
                    "software is faulty. Keep its data.dir for analysis, and restart it with an empty one",
                    configuration.nodeId(), eventSeq);
                hasDiverged = true;
                onDivergence.run();
                return;
            }
            if (!votes.isEmpty() && !isReported)
            {
                NodeLog.LOG.error(
                    "chain hash diverges at eventSeq={}; no majority against this node, continuing", eventSeq);
                isReported = true;
            }
            if (equal == others.size())
            {
                agreedEventSeq = eventSeq;
            }
        }
    }

    private Map<Long, Long> read(final int id)
    {
        final String text = PeerHttpClient.get(configuration.members().get(id), "/chain?after=" + agreedEventSeq);
        if (text.isEmpty())
        {
            return Map.of();
        }
        final int endOfLine = text.indexOf('\n');
        logPositions.set(id, Long.valueOf(text.substring(0, endOfLine)));
        return PeerHttpClient.numbers(text.substring(endOfLine + 1));
    }

    @Override
    public void close()
    {
        stop();
    }
}
