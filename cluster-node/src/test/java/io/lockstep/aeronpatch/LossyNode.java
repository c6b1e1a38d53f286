package io.lockstep.aeronpatch;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CatchupPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.FragmentHandler;
import io.lockstep.node.ExchangeNode;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.lockstep.aeronpatch.InterruptedRebuildTest.executor;
import static io.lockstep.aeronpatch.Reflection.method;
import static io.lockstep.aeronpatch.Reflection.read;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/** Makes a running node lose chosen consensus messages, and pauses its consensus thread. */
final class LossyNode
{
    private static final int NONE = -1;

    final int id;
    final ExchangeNode node;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NewLeadershipTermDecoder newTerm = new NewLeadershipTermDecoder();
    private final Queue<DirectBuffer> injected = new ConcurrentLinkedQueue<>();
    private final ConsensusModule module;
    private final ConsensusModule.Context context;
    private final ElectionInternals election;
    private final LogPositionReader log;
    private volatile IntPredicate isLost = (templateId) -> false;
    private volatile int ignoredLeaderId = NONE;
    private volatile FragmentHandler unguarded;
    private volatile boolean isPaused;
    private volatile boolean isResumed;
    private FragmentHandler guards;
    private Consumer<DirectBuffer> receiver;

    LossyNode(final ExchangeNode node) throws Exception
    {
        this.node = node;
        id = node.configuration().nodeId();
        module = (ConsensusModule)read(node, "consensusModule");
        context = module.context();
        election = new ElectionInternals(module);
        log = new LogPositionReader(module);
        executor(node).run(this::filterMessages);
    }

    private void filterMessages()
    {
        // A delivered message passes all guards, also if it follows a position that bypasses them.
        election.intercept((next) -> guards = next);
        election.interceptor().addForAllMessages((next) -> (buffer, offset, length, frame) ->
        {
            final int templateId = header.wrap(buffer, offset).templateId();
            final boolean isIgnoredLeader = NewLeadershipTermDecoder.TEMPLATE_ID == templateId &&
                ignoredLeaderId == newTerm.wrapAndApplyHeader(buffer, offset, header).leaderMemberId();
            if (!isIgnoredLeader && !isLost.test(templateId))
            {
                (null == unguarded ? next : unguarded).onFragment(buffer, offset, length, frame);
            }
            receiver = (message) -> guards.onFragment(message, 0, message.capacity(), frame);
            receiveNow();
        });
    }

    /** Delivers the messages that await the node's next one. Call it on the consensus thread. */
    void receiveNow()
    {
        for (DirectBuffer message = injected.poll(); null != message; message = injected.poll())
        {
            receiver.accept(message);
        }
    }

    /** Starts a prepared cluster. The leader is first in the result. */
    static List<LossyNode> startAll(final TestCluster cluster, final int nodeCount) throws Exception
    {
        cluster.leaderTimeout(Duration.ofSeconds(5));
        IntStream.range(0, nodeCount).forEach(cluster::start);
        final int leaderId = cluster.awaitReady();
        final List<LossyNode> nodes = new ArrayList<>();
        for (int i = 0; i < nodeCount; i++)
        {
            nodes.add(new LossyNode(cluster.node((leaderId + i) % nodeCount)));
        }
        return nodes;
    }

    /** Replaces the types of messages that are lost. */
    void loses(final Integer... templateIds)
    {
        isLost = Set.of(templateIds)::contains;
    }

    /** @param isLost tests a message's template id, on the consensus thread. */
    void losesIf(final IntPredicate isLost)
    {
        this.isLost = isLost;
    }

    /** As in release 0.7.0, no guard sees the messages, and the wait for a commit position has no timeout. */
    void dropGuards() throws ReflectiveOperationException
    {
        final Object guard = read(node, "takeoverGuard");
        final Field leaderHeardNs = Reflection.field(guard.getClass(), "leaderHeardNs");
        executor(node).runAfterEachCycle(
            () -> assertDoesNotThrow(() -> leaderHeardNs.setLong(guard, System.nanoTime())));
        unguarded = (FragmentHandler)read(read(module, "conductor"), "consensusAdapter");
    }

    /** The positions that the peers have reported no longer count. Call it on the consensus thread. */
    void forgetPeerPositions()
    {
        Arrays.stream(election.members()).forEach((member) -> member.logPosition(0));
    }

    void restartElection() throws Exception
    {
        executor(node).run(() -> election.restart("for the test"));
    }

    /** All other types of messages are lost, until {@link #loses} is called. */
    void hearsOnly(final Integer... templateIds)
    {
        final Set<Integer> heard = Set.of(templateIds);
        isLost = (templateId) -> !heard.contains(templateId);
    }

    /** During a takeover, acknowledgements fall short by a length that shrinks with each. Returns that length. */
    AtomicLong hearsAcksAdvanceByteByByte(final long length) throws Exception
    {
        final AtomicLong withheld = new AtomicLong(length);
        final AppendPositionDecoder ack = new AppendPositionDecoder();
        final MutableDirectBuffer copy = new ExpandableArrayBuffer();
        executor(node).run(() -> election.intercept((next) -> (buffer, offset, messageLength, frame) ->
        {
            copy.putBytes(0, buffer, offset, messageLength);
            if (AppendPositionDecoder.TEMPLATE_ID == header.wrap(buffer, offset).templateId() &&
                isElected() && withheld.get() > 0)
            {
                new AppendPositionEncoder().wrap(copy, MessageHeaderDecoder.ENCODED_LENGTH).logPosition(
                    ack.wrapAndApplyHeader(buffer, offset, header).logPosition() - withheld.decrementAndGet());
            }
            next.onFragment(copy, 0, messageLength, frame);
        }));
        return withheld;
    }

    /** A waiting follower repeats its acknowledgement once in each heartbeat interval. */
    long heartbeatsInTakeoverTimeout()
    {
        return AbandonedTakeoverGuard.takeoverTimeoutNs(context) / context.leaderHeartbeatIntervalNs();
    }

    /** The node receives the canvass after its next message. */
    void receivesCanvass(final LossyNode from, final long logTermId, final long position, final long termId)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTermId).logPosition(position).leadershipTermId(termId).followerMemberId(from.id)
            .protocolVersion(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION);
        injected.add(buffer);
    }

    /** The node receives the acknowledgement after its next message. */
    void receivesAck(final LossyNode from, final long position, final long termId, final int flags)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        new AppendPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .leadershipTermId(termId).logPosition(position).followerMemberId(from.id).flags((short)flags);
        injected.add(buffer);
    }

    /** The node receives the request after its next message, and replays its log to that port of the loopback. */
    void receivesCatchUpRequest(final LossyNode from, final long position, final long termId, final int port)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        new CatchupPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .leadershipTermId(termId).logPosition(position).followerMemberId(from.id)
            .catchupEndpoint("127.0.0.1:" + port);
        injected.add(buffer);
    }

    /** The node receives the commit position after its next message. */
    void receivesCommit(final LossyNode from, final long position, final long termId)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        new CommitPositionEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .leadershipTermId(termId).logPosition(position).leaderMemberId(from.id);
        injected.add(buffer);
    }

    ElectionState stateAfterReceipt() throws Exception
    {
        return afterReceipt(this::state);
    }

    long commitPositionAfterReceipt() throws Exception
    {
        // The running duty cycle may have read the recorded position already, so a whole one must follow.
        stateAfterReceipt();
        return afterReceipt(this::commitPosition);
    }

    /** Reads a value after the duty cycle that has read the last of those messages. */
    private <T> T afterReceipt(final Supplier<T> reader) throws Exception
    {
        final CompletableFuture<T> value = new CompletableFuture<>();
        runOnce(injected::isEmpty, () -> value.complete(reader.get()));
        return value.get();
    }

    /** From now on, each leader seems to announce this term. */
    void hearsLeadersAnnounce(final long termId) throws Exception
    {
        final MutableDirectBuffer copy = new ExpandableArrayBuffer();
        executor(node).run(() -> election.intercept((next) -> (buffer, offset, length, frame) ->
        {
            copy.putBytes(0, buffer, offset, length);
            if (NewLeadershipTermDecoder.TEMPLATE_ID == header.wrap(buffer, offset).templateId())
            {
                new NewLeadershipTermEncoder().wrap(copy, MessageHeaderDecoder.ENCODED_LENGTH).leadershipTermId(termId);
            }
            next.onFragment(copy, 0, length, frame);
        }));
    }

    /** Returns a set that collects the terms which that node reports from now on. */
    Set<Long> termsCanvassedBy(final LossyNode from) throws Exception
    {
        final Set<Long> termIds = ConcurrentHashMap.newKeySet();
        final CanvassPositionDecoder canvass = new CanvassPositionDecoder();
        executor(node).run(() -> election.intercept((next) -> (buffer, offset, length, frame) ->
        {
            if (CanvassPositionDecoder.TEMPLATE_ID == header.wrap(buffer, offset).templateId() &&
                from.id == canvass.wrapAndApplyHeader(buffer, offset, header).followerMemberId())
            {
                termIds.add(canvass.leadershipTermId());
            }
            next.onFragment(buffer, offset, length, frame);
        }));
        return termIds;
    }

    /** The node does not hear that the other one leads. */
    void ignoresLeader(final LossyNode leader)
    {
        ignoredLeaderId = leader.id;
    }

    void hearsEveryLeader()
    {
        ignoredLeaderId = NONE;
    }

    /** The leader does not step down while its followers are silent. */
    void keepQuorum() throws ReflectiveOperationException
    {
        executor(node).runAfterEachCycle(() -> Arrays.stream(election.members())
            .forEach((member) -> member.timeOfLastAppendPositionNs(context.clusterClock().timeNanos())));
    }

    /** The node still votes and follows. */
    void stopStanding() throws Exception
    {
        standsWhile(() -> false);
    }

    void standsWhile(final BooleanSupplier condition) throws ReflectiveOperationException
    {
        CandidacyGuard.install(module, executor(node), condition);
    }

    /** The consensus thread stops before it reads the votes, as on a host that is starved of CPU. */
    void pauseAfterItsRequests() throws ReflectiveOperationException
    {
        final Object adapter = read(read(module, "conductor"), "consensusAdapter");
        final Method poll = method(adapter.getClass(), "poll", int.class);
        runOnce(() -> ElectionState.CANDIDATE_BALLOT == state() &&
            Arrays.stream(election.members()).allMatch(ClusterMember::isBallotSent), () ->
            {
                pause();
                // One duty cycle reads only a few messages. The ballot would time out before the votes are among them.
                assertDoesNotThrow(() -> poll.invoke(adapter, Integer.MAX_VALUE));
            });
    }

    void pauseOnce(final BooleanSupplier condition) throws ReflectiveOperationException
    {
        runOnce(condition, this::pause);
    }

    private void pause()
    {
        isPaused = true;
        Await.until("the node is resumed", () ->
        {
            // Aeron closes a client that is silent for 10 s.
            context.aeron().conductorAgentInvoker().invoke();
            return isResumed;
        });
    }

    /** Runs on the consensus thread, after the first duty cycle that meets the condition. */
    void runOnce(final BooleanSupplier condition, final Runnable action) throws ReflectiveOperationException
    {
        final AtomicBoolean hasRun = new AtomicBoolean();
        executor(node).runAfterEachCycle(() ->
        {
            if (!hasRun.get() && condition.getAsBoolean())
            {
                hasRun.set(true);
                action.run();
            }
        });
    }

    boolean isPaused()
    {
        return isPaused;
    }

    void resume()
    {
        isResumed = true;
    }

    /** Returns false if the node does not lead. */
    boolean resign()
    {
        return assertDoesNotThrow(
            () -> ((ConsensusInternals)read(read(node, "leaderMover"), "consensus")).resign("for the test"));
    }

    ElectionState state()
    {
        return ElectionState.get(context.electionStateCounter());
    }

    boolean isElected()
    {
        return Cluster.Role.LEADER.code() == context.clusterNodeRoleCounter().get() && ElectionState.CLOSED != state();
    }

    boolean isLeading()
    {
        return Cluster.Role.LEADER.code() == context.clusterNodeRoleCounter().get() && ElectionState.CLOSED == state();
    }

    boolean isAwaitingCommit()
    {
        return assertDoesNotThrow(() -> ((AbandonedTakeoverGuard)read(node, "takeoverGuard")).isAwaitingCommit());
    }

    long termId()
    {
        return context.leadershipTermIdCounter().get();
    }

    long votedTermId()
    {
        return context.nodeStateFile().candidateTerm().candidateTermId();
    }

    long commitPosition()
    {
        return context.commitPositionCounter().get();
    }

    /** Call it on the consensus thread. */
    long recordedTermId()
    {
        return context.recordingLog().findLastTerm().leadershipTermId;
    }

    /** Valid for a leader. */
    long publishedPosition()
    {
        return log.appendedPosition();
    }

    /** Valid outside an election. */
    long recordedPosition()
    {
        return log.recordedPosition().get();
    }

    /** Valid during an election. */
    long notifiedCommitPosition()
    {
        return election.notifiedCommitPosition();
    }

    /** Valid during an election. */
    long appendedPosition()
    {
        return election.appendPosition();
    }
}
