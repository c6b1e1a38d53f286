package io.lockstep.node;

import io.lockstep.service.status.ServiceStatus;
import io.lockstep.status.NodeStatus;
import io.lockstep.util.StoppableLoop;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Detects replica divergence by comparing this node's event chain hashes with those of its peers. The state machine is
 * deterministic, so a difference means a memory, disk or software fault. This node stops if a majority agrees on
 * another hash. The monitor also feeds the {@link ChainQuorum}, and tracks the peers' log positions.
 * <p>
 * Unreachable peers are ignored.
 */
final class DivergenceMonitor extends StoppableLoop
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** A catch-up can end the confirmation at any time. */
    private static final long CONFIRMED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long UNCONFIRMED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeConfiguration configuration;
    private final ServiceStatus status;
    private final ChainQuorum quorum;
    private final Listener listener;
    /** Indexed by node id; null for this node and for peers that have not answered yet. */
    private final AtomicReferenceArray<Long> logPositions;
    private final Set<Integer> peersOfThisHistory = new HashSet<>();
    private volatile long agreedEventSeq;
    private boolean isReported;
    private volatile boolean hasDiverged;
    private boolean hasAnyPeerAnswered;

    /** The node, as the monitor's thread sees it. */
    interface Listener
    {
        void onPeerPosition(int nodeId, long logPosition);

        /** The node must stop. */
        void onDivergence();
    }

    DivergenceMonitor(final NodeConfiguration configuration, final ServiceStatus status, final Listener listener)
    {
        super("chain-watch");
        this.configuration = configuration;
        this.status = status;
        this.listener = listener;
        quorum = new ChainQuorum(configuration.members().size());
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

    ChainQuorum quorum()
    {
        return quorum;
    }

    /** Whether a majority has this node's chain hash. */
    boolean isConfirmed()
    {
        return quorum.isConfirmed() && !hasDiverged;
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
        long nextPollNs = System.nanoTime();
        while (!isStopped())
        {
            final boolean isDue = System.nanoTime() - nextPollNs >= 0;
            if (isDue || quorum.isPending() && !isReported)
            {
                final Map<Integer, Map<Long, Long>> others = poll(this::readCheckpoints);
                compareCheckpoints(others);
                // Without start.requires.peers, the status ports may be closed between the nodes.
                if (!hasAnyPeerAnswered && 0 == configuration.peers().required() && quorum.isPending())
                {
                    NodeLog.LOG.warn("no peer's status port answers, so the chain hashes are not compared");
                    others.keySet().forEach(quorum::onIncomparable);
                }
            }
            if (isDue)
            {
                compare(poll(this::read));
                nextPollNs = System.nanoTime() + INTERVAL_NS;
            }
            pause(quorum.isConfirmed() ? CONFIRMED_INTERVAL_NS : UNCONFIRMED_INTERVAL_NS);
        }
    }

    private Map<Integer, Map<Long, Long>> poll(final IntFunction<Map<Long, Long>> reader)
    {
        final Map<Integer, Map<Long, Long>> others = new TreeMap<>();
        for (int id = 0; id < configuration.members().size() && !isStopped(); id++)
        {
            if (id != configuration.nodeId())
            {
                others.put(id, reader.apply(id));
            }
        }
        return isStopped() ? Map.of() : others;
    }

    /** Compares at once, because a lost host delays the next peer's answer. */
    private Map<Long, Long> readCheckpoints(final int id)
    {
        try
        {
            final Map<Long, Long> other = PeerHttpClient.numbers(PeerHttpClient.require(
                configuration.members().get(id), ChainQuorum.PAGE + "?upto=" + status.logPosition()));
            hasAnyPeerAnswered = true;
            if (!quorum.compare(id, status.tickMarks().at(other.keySet()), other))
            {
                status.onDifference();
            }
            return other;
        }
        catch (final FileNotFoundException ex)
        {
            hasAnyPeerAnswered = true;
            // A node that waits to start has no status either.
            final NodeStatus peer = PeerHttpClient.status(configuration.members().get(id));
            if (peer.hasAnswered() && !peer.servesCheckpoints())
            {
                quorum.onIncomparable(id);
            }
        }
        catch (final IOException ex)
        {
            NodeLog.LOG.debug("no checkpoints from node {}", id, ex);
        }
        return Map.of();
    }

    /** @param others each peer's hashes by log position; empty for a peer that does not answer. */
    void compareCheckpoints(final Map<Integer, Map<Long, Long>> others)
    {
        status.tickMarks()
            .at(others.values().stream().flatMap((marks) -> marks.keySet().stream()).collect(Collectors.toSet()))
            .forEach((position, hash) -> judge("log position ", position, hash, others));
    }

    /** @param others each peer's hashes by eventSeq; empty for a peer that does not answer. */
    void compare(final Map<Integer, Map<Long, Long>> others)
    {
        for (final Map.Entry<Long, Long> mark : status.chainMarks().after(agreedEventSeq).entrySet())
        {
            final List<Long> hashes = judge("eventSeq=", mark.getKey(), mark.getValue(), others);
            final int equal = Collections.frequency(hashes, mark.getValue());
            if (equal < hashes.size())
            {
                status.onDifference();
            }
            if (equal == configuration.members().size() - 1)
            {
                agreedEventSeq = mark.getKey();
            }
        }
    }

    /** Stops the node if a majority agrees on another hash at this checkpoint. Returns the peers' hashes. */
    private List<Long> judge(
        final String keyName, final Long key, final Long own, final Map<Integer, Map<Long, Long>> others)
    {
        final List<Long> hashes = others.values().stream().map((marks) -> marks.get(key)).filter(Objects::nonNull)
            .toList();
        if (hasDiverged || hashes.stream().allMatch(own::equals))
        {
            return hashes;
        }

        if (hashes.stream().anyMatch(
            (hash) -> !own.equals(hash) && 2 * Collections.frequency(hashes, hash) > configuration.members().size()))
        {
            NodeLog.LOG.error("node {} diverges from the majority at {}{}; stopping. Its memory, disk or software is " +
                "faulty. Keep its data.dir for analysis, and restart it with an empty one",
                configuration.nodeId(), keyName, key);
            hasDiverged = true;
            listener.onDivergence();
        }
        else if (!isReported)
        {
            NodeLog.LOG.error("chain hash diverges at {}{}; no majority against this node, continuing", keyName, key);
            isReported = true;
        }
        return hashes;
    }

    private Map<Long, Long> read(final int id)
    {
        final String text = PeerHttpClient.get(configuration.members().get(id), "/chain?after=" + agreedEventSeq);
        if (text.isEmpty())
        {
            peersOfThisHistory.remove(id);
            return Map.of();
        }
        final int endOfLine = text.indexOf('\n');
        logPositions.set(id, Long.valueOf(text.substring(0, endOfLine)));
        // A peer that missed a restore reports a position of the old log. Its restored log would look rolled back.
        if (peersOfThisHistory.contains(id) || NodeStorage.hasSameHistory(configuration, id))
        {
            peersOfThisHistory.add(id);
            listener.onPeerPosition(id, logPositions.get(id));
        }
        return PeerHttpClient.numbers(text.substring(endOfLine + 1));
    }

    @Override
    public void close()
    {
        stop();
    }
}
