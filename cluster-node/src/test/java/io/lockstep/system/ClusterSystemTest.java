package io.lockstep.system;

import io.lockstep.core.ExchangeEvents;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.client.SetFeesEncoder;
import io.lockstep.sbe.client.StateHashReportDecoder;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.service.ExchangeClusteredService;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three real nodes stay identical through the failure of one or all of them. */
@Tag("system")
@Timeout(90)
class ClusterSystemTest
{
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;
    private static final int NODES = 3;
    private static final int EVENTS_PER_TRADE = 3;
    private static final long EXPIRES_AFTER_NS = 500_000_000L;

    private int orderCount;

    /** A sell that rests and a buy that fills it; the number of the last event. */
    private long trade(final TestTrading trading)
    {
        final String id = "o-" + ++orderCount;
        trading.limit(1001, Side.SELL, PRICE, QUANTITY, id);
        final List<DirectBuffer> replies = trading.limit(1002, Side.BUY, PRICE, QUANTITY, id);
        final ExecutionReportDecoder report = TestClient.report(replies.getLast());
        assertEquals(OrderStatus.FILLED, report.orderStatus());
        return report.eventSeq();
    }

    /** Nothing is sent while an order waits for its end; the timer of the log brings it on every node. */
    private static void expireByTimer(final TestCluster cluster, final TestTrading trading)
    {
        final ExecutionReportDecoder first = TestClient.report(trading.query(1001, "o-1"));
        final ExecutionReportDecoder placed = TestClient.report(trading.limitUntil(
            1001, Side.SELL, PRICE, QUANTITY, first.clusterTimeNs() + EXPIRES_AFTER_NS, "expires").get(0));
        assertEquals(OrderStatus.NEW, placed.orderStatus());
        cluster.awaitEvent(placed.eventSeq() + 1);
        final ExecutionReportDecoder ended = TestClient.report(trading.query(1001, "expires"));
        assertEquals(OrderStatus.EXPIRED, ended.orderStatus());
        assertEquals(CloseReason.GTD_EXPIRED, ended.closeReason());
    }

    private static StateHashReportDecoder assertSameOnAll(final TestCluster cluster, final TestTrading trading)
    {
        final StateHashReportDecoder report = TestClient.stateHashReport(trading.stateHash());
        cluster.awaitEvent(report.eventSeq());
        final List<byte[]> expected = cluster.recordedEvents(0);
        assertEquals(report.eventSeq(), expected.size(), "one recorded event per number");
        for (int i = 0; i < NODES; i++)
        {
            assertEquals(report.stateHash(), cluster.node(i).status().stateHash(), "state hash of node " + i);
            assertEquals(report.logPosition(), cluster.node(i).status().stateHashLogPosition());
            assertFalse(cluster.node(i).hasFailed(), "failure of node " + i);
            assertEquals(cluster.node(0).status().chainHash(), cluster.node(i).status().chainHash());
            final List<byte[]> actual = cluster.recordedEvents(i);
            assertEquals(expected.size(), actual.size(), "events of node " + i);
            for (int event = 0; event < actual.size(); event++)
            {
                final int eventSeq = event + 1;
                assertArrayEquals(expected.get(event), actual.get(event), () -> "event " + eventSeq);
            }
        }
        return report;
    }

    @Test
    void shouldStayTheSameWhateverHappensToANode()
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            trade(trading);
            expireByTimer(cluster, trading);
            assertSameOnAll(cluster, trading);

            final int killed = cluster.awaitReady();
            final long beforeKill = trade(trading);
            cluster.kill(killed);
            assertEquals(beforeKill + EVENTS_PER_TRADE, trade(trading), "events go on where they were");
            cluster.start(killed);
            cluster.awaitReady();
            assertSameOnAll(cluster, trading);

            // A new session: a leader does not know the principals of sessions that were opened under another.
            assertTrue(cluster.connect(TestPrincipals.ADMIN).requestSnapshot());
            awaitSnapshot(cluster);
            trade(trading);
            final int follower = (cluster.awaitReady() + 1) % NODES;
            cluster.stop(follower);
            trade(trading);
            // Nodes that send datagrams of different sizes work together, since they are reconfigured one by one.
            cluster.sendDatagramsOf(8_192);
            cluster.start(follower);
            cluster.awaitReady();
            assertSameOnAll(cluster, trading);

            final int wiped = (cluster.awaitReady() + 1) % NODES;
            cluster.stop(wiped);
            cluster.wipe(wiped);
            trade(trading);
            cluster.start(wiped);
            cluster.awaitReady();
            assertSameOnAll(cluster, trading);
        }
    }

    @Test
    void shouldCancelTheOrdersOfATraderThatIsGone()
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            final TestClient leaving = cluster.connect(TestPrincipals.LEAVING_1002);
            final ExecutionReportDecoder placed =
                TestClient.report(new TestTrading(leaving).limit(1002, Side.BUY, PRICE, QUANTITY, "left").get(0));
            assertEquals(OrderStatus.NEW, placed.orderStatus());
            leaving.close();

            cluster.awaitEvent(placed.eventSeq() + 1);
            final ExecutionReportDecoder ended = TestClient.report(trading.query(1002, "left"));
            assertEquals(OrderStatus.CANCELED, ended.orderStatus());
            assertEquals(CloseReason.DISCONNECT, ended.closeReason());
            assertSameOnAll(cluster, trading);
        }
    }

    @Test
    void shouldStopTheNodeThatDiffersAndGoOnWithoutIt()
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final int odd = (cluster.awaitReady() + 1) % NODES;
            cluster.stop(odd);
            cluster.start(odd, (status) -> new ExchangeClusteredService(status, ClusterSystemTest::withAnotherGenesis));
            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            Await.until("the odd node stops", () ->
            {
                trade(trading);
                return cluster.node(odd).hasFailed();
            });
            for (int i = 0; i < NODES; i++)
            {
                assertEquals(odd == i, cluster.node(i).hasFailed(), "failure of node " + i);
                assertEquals(odd == i, Files.exists(cluster.dataDir(i).resolve("differs-from-others")), "mark of " + i);
            }
            cluster.stop(odd);
            cluster.wipe(odd);
            cluster.start(odd);
            cluster.awaitReady();
            assertSameOnAll(cluster, trading);
        }
    }

    /** A node that begins with another event than the others, as one does that has a fault. */
    private static ExchangeEvents withAnotherGenesis(final ExchangeEvents events)
    {
        return (ExchangeEvents)Proxy.newProxyInstance(
            ExchangeEvents.class.getClassLoader(), new Class<?>[]{ExchangeEvents.class}, (proxy, method, args) ->
            {
                if ("onGenesis".equals(method.getName()))
                {
                    events.onGenesis(TestTrading.CHAIN_ID + 1);
                    return null;
                }
                return method.invoke(events, args);
            });
    }

    @Test
    void shouldComeBackTheSameWhenAllNodesStop()
    {
        try (TestCluster cluster = TestCluster.launch(NODES))
        {
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            trading.limit(1001, Side.SELL, PRICE, 3 * QUANTITY, "resting");
            trading.limit(1002, Side.BUY, PRICE, QUANTITY, "part");
            assertEquals(
                RejectCode.NONE, trading.setFees(3, SetFeesEncoder.instrumentIdNullValue(), 0, 500));
            assertEquals(RejectCode.NONE, trading.updateAccount(1002, 3, AccountStatus.ACTIVE, Bool.FALSE).code());
            assertEquals(
                RejectCode.NONE, trading.holdWithdrawal(1001, TestTrading.BTC, TestTrading.ONE, "w-1").code());
            assertTrue(client.requestSnapshot());
            awaitSnapshot(cluster);
            trading.limit(1002, Side.BUY, PRICE, QUANTITY, "part-2");
            final StateHashReportDecoder before = assertSameOnAll(cluster, trading);

            for (int i = 0; i < NODES; i++)
            {
                cluster.stop(i);
            }
            cluster.sendDatagramsOf(8_192);
            for (int i = 0; i < NODES; i++)
            {
                cluster.start(i);
            }
            cluster.awaitReady();
            final StateHashReportDecoder after = assertSameOnAll(cluster, trading);
            assertEquals(before.stateHash(), after.stateHash());
            assertEquals(before.eventSeq() + 1, after.eventSeq(), "a repeated order emits nothing");
            assertEquals(RejectCode.NONE, trading.deposit(1001, TestTrading.BTC, 10_000 * TestTrading.ONE, "dep-1"));
            final ExecutionReportDecoder order = TestClient.report(trading.query(1001, "resting"));
            assertEquals(OrderStatus.PARTIALLY_FILLED, order.orderStatus());
            assertEquals(QUANTITY, order.leavesQuantity());
            final long lastSeq = assertSameOnAll(cluster, trading).eventSeq();
            assertEquals(after.eventSeq() + 1, lastSeq, "a repeated deposit emits nothing");
            final CommandResultDecoder settled = trading.completeWithdrawal(1001, "w-1", Bool.TRUE);
            assertEquals(RejectCode.NONE, settled.code());
            assertEquals(lastSeq + 1, settled.eventSeq(), "what was held before is settled now");
            assertSameOnAll(cluster, trading);
        }
    }

    private static void awaitSnapshot(final TestCluster cluster)
    {
        for (int i = 0; i < NODES; i++)
        {
            final int nodeId = i;
            Await.until("snapshot of node " + i, () -> cluster.node(nodeId).snapshotCount() > 0);
        }
    }
}
