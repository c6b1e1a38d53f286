package io.lockstep.node;

import io.lockstep.node.PeerChainReader.Chain;
import io.lockstep.node.PeerChainReader.Checkpoints;
import io.lockstep.node.PeerChainReader.Contact;
import io.lockstep.node.PeerChainReader.Reading;
import io.lockstep.service.status.ServiceStatus;
import io.lockstep.util.StoppableLoop;
import io.lockstep.util.Threads;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Detects replica divergence by comparing this node's event chain hashes with those of its peers. The state machine is
 * deterministic, so a difference means a memory, disk or software fault. This node stops if a majority agrees on
 * another hash. The monitor also feeds the {@link ChainQuorum}, and tracks the peers' log positions.
 * <p>
 * Each peer is read on a thread of its own, so that a lost host delays no other peer's answer. The monitor's thread
 * compares the answers.
 */
final class DivergenceMonitor extends StoppableLoop
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** Short even while the node is confirmed, because a catch-up can revoke the confirmation at any time. */
    private static final long CONFIRMED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long UNCONFIRMED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final NodeConfiguration configuration;
    private final ServiceStatus status;
    private final ChainQuorum quorum;
    private final Listener listener;
    /** Indexed by node id; null for this node and for peers that have not answered yet. */
    private final AtomicReferenceArray<Long> logPositions;
    private final List<Peer> peers;
    private final Map<Integer, Map<Long, Long>> lastCheckpoints = new HashMap<>();
    private final Map<Integer, Map<Long, Long>> lastChains = new HashMap<>();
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

    private static final class Peer
    {
        private final int nodeId;
        private final PeerChainReader reader;
        private boolean isDue;
        private boolean isAsked;
        private boolean wasAskedSinceJoin;

        Peer(final NodeConfiguration configuration, final int nodeId)
        {
            this.nodeId = nodeId;
            reader = new PeerChainReader(configuration, nodeId);
        }
    }

    private record Answer(Peer peer, boolean wasPending, Reading reading)
    {
    }

    DivergenceMonitor(final NodeConfiguration configuration, final ServiceStatus status, final Listener listener)
    {
        super("chain-watch");
        this.configuration = configuration;
        this.status = status;
        this.listener = listener;
        quorum = new ChainQuorum(configuration.members().size());
        logPositions = new AtomicReferenceArray<>(configuration.members().size());
        peers = IntStream.range(0, configuration.members().size()).filter((id) -> id != configuration.nodeId())
            .mapToObj((id) -> new Peer(configuration, id)).toList();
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
        final ExecutorService readers = Executors.newCachedThreadPool((task) -> Threads.daemon("chain-reader", task));
        try
        {
            final CompletionService<Answer> answers = new ExecutorCompletionService<>(readers);
            long nextPollNs = System.nanoTime();
            while (!isStopped())
            {
                if (System.nanoTime() - nextPollNs >= 0)
                {
                    peers.forEach((peer) -> peer.isDue = true);
                    nextPollNs = System.nanoTime() + INTERVAL_NS;
                }
                peers.forEach((peer) -> ask(peer, answers));
                takeAnswers(answers, quorum.isConfirmed() ? CONFIRMED_INTERVAL_NS : UNCONFIRMED_INTERVAL_NS);
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final ExecutionException ex)
        {
            throw new IllegalStateException("cannot read a peer's chain hashes", ex.getCause());
        }
        finally
        {
            readers.shutdown();
        }
    }

    private void ask(final Peer peer, final CompletionService<Answer> answers)
    {
        final boolean isPending = quorum.isPending();
        if (peer.isAsked || !peer.isDue && (!isPending || isReported))
        {
            return;
        }

        final boolean needsChain = peer.isDue;
        peer.isDue = false;
        peer.isAsked = true;
        answers.submit(() -> new Answer(peer, isPending, needsChain ?
            peer.reader.checkpointsAndChain(status.logPosition(), agreedEventSeq) :
            peer.reader.checkpointsUpTo(status.logPosition())));
    }

    private void takeAnswers(final CompletionService<Answer> answers, final long durationNs)
        throws InterruptedException, ExecutionException
    {
        final long deadlineNs = System.nanoTime() + durationNs;
        Future<Answer> answer = answers.poll(durationNs, TimeUnit.NANOSECONDS);
        while (null != answer && !isStopped())
        {
            onAnswer(answer.get());
            answer = answers.poll(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        confirmWithoutPeers();
    }

    private void onAnswer(final Answer answer)
    {
        final Peer peer = answer.peer();
        peer.isAsked = false;
        peer.wasAskedSinceJoin |= answer.wasPending();
        onCheckpoints(peer.nodeId, answer.reading().checkpoints());
        if (null != answer.reading().chain())
        {
            onChain(peer.nodeId, answer.reading().chain());
        }
    }

    private void onCheckpoints(final int nodeId, final Checkpoints checkpoints)
    {
        final Map<Long, Long> hashes = checkpoints.hashes();
        hasAnyPeerAnswered |= Contact.NONE != checkpoints.contact();
        if (Contact.INCOMPARABLE == checkpoints.contact())
        {
            quorum.onIncomparable(nodeId);
        }
        else if (!quorum.compare(nodeId, status.tickMarks().at(hashes.keySet()), hashes))
        {
            status.onDifference();
        }
        lastCheckpoints.put(nodeId, hashes);
        compareCheckpoints(lastCheckpoints);
    }

    private void onChain(final int nodeId, final Chain chain)
    {
        if (null != chain.logPosition())
        {
            logPositions.set(nodeId, chain.logPosition());
        }
        // Ignore the position of a peer that missed a restore. It belongs to the old log, so the restored log would
        // look rolled back.
        if (chain.hasSameHistory())
        {
            listener.onPeerPosition(nodeId, chain.logPosition());
        }
        lastChains.put(nodeId, chain.hashes());
        compare(lastChains);
    }

    /**
     * Confirms the node if no peer answers and start.requires.peers is 0, because the status ports may then be closed
     * between the nodes.
     */
    private void confirmWithoutPeers()
    {
        if (!hasAnyPeerAnswered && 0 == configuration.peers().required() && quorum.isPending() &&
            peers.stream().allMatch((peer) -> peer.wasAskedSinceJoin))
        {
            NodeLog.LOG.warn("no peer's status port answers, so the chain hashes are not compared");
            peers.forEach((peer) -> quorum.onIncomparable(peer.nodeId));
        }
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

    @Override
    public void close()
    {
        stop();
    }
}
