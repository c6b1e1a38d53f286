package io.lockstep.gateway.simulation;

import io.lockstep.client.SimulatedLink;
import io.lockstep.gateway.model.ModelListener;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.OpenExchangeEncoder;
import io.lockstep.sbe.client.StandbyAckEncoder;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.SimulatedNode;
import io.lockstep.service.SimulatedNode.Entry;
import io.lockstep.service.SimulatedNode.Entry.Kind;
import io.lockstep.service.session.Principal;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three real replicas and a standby's position, over a seeded log that stands in for Raft. */
final class SimulatedCluster implements ModelListener
{
    static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private static final long SESSION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int STEPS_PER_TICK = 4;
    private static final long RESTORE_ID_GAP = 10_000_000;

    /** What really happened: the model of the leader's events, and what follows from them. */
    ReadModel truth;
    final Map<Long, Long> filledQuantities = new HashMap<>();
    final List<String> doubledOrders = new ArrayList<>();
    long nowNs = SimulatedNode.START_NS;
    int restoreCount;

    private final SplittableRandom random;
    private final SimulatedNode[] nodes = new SimulatedNode[3];
    private final List<Entry> log = new ArrayList<>();
    private final Deque<Entry> uncommitted = new ArrayDeque<>();
    private final List<SimulatedLink> links = new ArrayList<>();
    private final Map<Long, Long> accountSeqs = new HashMap<>();
    private final Set<String> placedOrders = new HashSet<>();
    private final Set<String> tradedOrders = new HashSet<>();
    private final Set<String> renewedOrders = new HashSet<>();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private SimulatedNode leader;
    private long electionEndNs;
    private long lastSessionId;
    private long staffSessionId;
    private int standbyCount;

    SimulatedCluster(final SplittableRandom random)
    {
        this.random = random;
        start();
        SimulatedNode.SET_UP.forEach((message) -> commit(entry(Kind.MESSAGE, staffSessionId, message)));
        standbyCount = log.size();
    }

    private void start()
    {
        Arrays.fill(nodes, null);
        truth = new ReadModel();
        truth.listen(this);
        Stream.of(accountSeqs, filledQuantities).forEach(Map::clear);
        Stream.of(placedOrders, tradedOrders).forEach(Set::clear);
        elect(0);
        leader.sessionIds().forEach((sessionId) -> commit(entry(Kind.CLOSE, sessionId, null)));
        staffSessionId = ++lastSessionId;
        commit(entry(Kind.OPEN, staffSessionId, Principal.of("staff", "ADMIN,CASHIER,NODE", "").encode()));
    }

    SimulatedNode leader()
    {
        return leader;
    }

    long accountSeq(final long accountId)
    {
        return accountSeqs.getOrDefault(accountId, 0L);
    }

    /** Such a retry may place the order again, but only if it has closed without a trade. */
    void onNewRequestTime(final long accountId, final String clientOrderId)
    {
        renewedOrders.add(accountId + clientOrderId);
    }

    SimulatedLink newLink(final String roles, final String accounts)
    {
        final SimulatedLink link = new SimulatedLink(Principal.of("key" + links.size(), roles, accounts).encode(),
            (sessionId, message) -> uncommitted.add(entry(Kind.MESSAGE, sessionId, message)), this::hasLeader);
        links.add(link);
        return link;
    }

    private Entry entry(final Kind kind, final long sessionId, final byte[] bytes)
    {
        return new Entry(kind, sessionId, bytes, nowNs);
    }

    private Entry fromStaff(final MessageEncoderFlyweight message)
    {
        return entry(Kind.MESSAGE, staffSessionId, Arrays.copyOf(buffer.byteArray(), message.limit()));
    }

    private boolean hasLeader()
    {
        return 0 == electionEndNs;
    }

    void send(final long sessionId, final byte[] message)
    {
        links.stream().filter((link) -> sessionId == link.openSessionId).forEach((link) -> link.inFlight.add(message));
    }

    /** Call it after the clients have polled. The network and the commits each lag by a few steps. */
    void step()
    {
        if (hasLeader())
        {
            links.forEach(this::supervise);
            if (0 == nowNs / STEP_NS % STEPS_PER_TICK)
            {
                uncommitted.add(entry(Kind.TICK, 0, null));
            }
            for (int count = random.nextInt(12); count > 0 && !uncommitted.isEmpty(); count--)
            {
                commit(uncommitted.remove());
            }
            if (0 == random.nextInt(10))
            {
                standbyCount = log.size();
                uncommitted.add(fromStaff(new StandbyAckEncoder().wrapAndApplyHeader(buffer, 0, header)
                    .logPosition(SimulatedNode.logPosition(standbyCount))));
            }
        }
        else if (nowNs >= electionEndNs)
        {
            elect(random.nextInt(nodes.length));
        }
        links.forEach((link) -> link.deliver(random.nextInt(20)));
        nowNs += STEP_NS;
    }

    private void supervise(final SimulatedLink link)
    {
        if (link.isConnecting(nowNs))
        {
            link.onLeader(++lastSessionId);
            uncommitted.add(entry(Kind.OPEN, lastSessionId, link.principal));
        }
        else if (0 != link.openSessionId && nowNs - link.lastPollNs > SESSION_TIMEOUT_NS)
        {
            uncommitted.add(entry(Kind.CLOSE, link.openSessionId, null));
            link.onClosed();
        }
    }

    private void commit(final Entry entry)
    {
        log.add(entry);
        leader.apply(entry);
        readEvents();
    }

    private void readEvents()
    {
        while (truth.eventSeq() < leader.eventCount())
        {
            truth.apply(leader.event(truth.eventSeq() + 1), 0);
        }
    }

    /** Loses the end of the log, and the replies in flight. The start of the rest is committed without any reply. */
    void failOver()
    {
        if (hasLeader())
        {
            leader.lead(null);
            for (int count = random.nextInt(uncommitted.size() + 1); count > 0; count--)
            {
                commit(uncommitted.remove());
            }
            uncommitted.clear();
            links.forEach((link) -> link.inFlight.clear());
            electionEndNs = nowNs + TimeUnit.MILLISECONDS.toNanos(random.nextBoolean() ? 200 : random.nextInt(7_000));
        }
    }

    private void elect(final int index)
    {
        final boolean isFailover = null != nodes[0];
        nodes[index] = null == nodes[index] ? new SimulatedNode() : nodes[index];
        final SimulatedNode next = nodes[index];
        log.subList(next.appliedCount(), log.size()).forEach(next::apply);
        assertTrue(!isFailover || leader.chainHash() == next.chainHash(), "the replicas have diverged");
        leader = next;
        electionEndNs = 0;
        for (final SimulatedLink link : links)
        {
            if (isFailover && leader.sessionIds().contains(link.openSessionId))
            {
                link.onLeader(link.openSessionId);
            }
            else
            {
                link.onClosed();
            }
        }
        leader.lead(this::send);
        commit(entry(Kind.TERM, 0, null));
    }

    /** Promotes the standby, and opens without corrections. All that the standby lacks is lost. */
    void restore()
    {
        restoreCount++;
        log.subList(standbyCount, log.size()).clear();
        uncommitted.clear();
        lastSessionId += RESTORE_ID_GAP;
        start();
        commit(fromStaff(new CloseExchangeEncoder().wrapAndApplyHeader(buffer, 0, header)
            .reason(ClosureReason.RESTORE).idFloor(lastSessionId)));
        commit(fromStaff(new BeginEpochEncoder().wrapAndApplyHeader(buffer, 0, header).tokenDigest(1)));
        commit(fromStaff(new OpenExchangeEncoder().wrapAndApplyHeader(buffer, 0, header)));
        standbyCount = log.size();
    }

    @Override
    public void onAccountSeq(final long accountId, final long accountSeq)
    {
        accountSeqs.put(accountId, accountSeq);
    }

    @Override
    public void onOrder(final OrderInfo order, final OrderChange change)
    {
        final String name = order.accountId() + order.clientOrderId();
        if (OrderChange.ACCEPTED == change && !placedOrders.add(name) &&
            (tradedOrders.contains(name) || !renewedOrders.contains(name)))
        {
            doubledOrders.add(order.clientOrderId());
        }
    }

    @Override
    public void onFill(final OrderInfo order, final AccountTrade fill)
    {
        tradedOrders.add(order.accountId() + order.clientOrderId());
        filledQuantities.merge(order.accountId(), fill.trade().quantity(), Long::sum);
    }
}
