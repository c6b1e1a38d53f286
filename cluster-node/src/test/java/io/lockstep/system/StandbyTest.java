package io.lockstep.system;

import io.lockstep.aeronpatch.UncommittedLogTruncator;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.metrics.testing.Scraped;
import io.lockstep.node.BackupPreparer;
import io.lockstep.node.PeerHttpClient;
import io.lockstep.node.standby.StandbyPromoter;
import io.lockstep.node.standby.StandbyState;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestStandby;
import io.lockstep.testing.TestTrading;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A standby follows a cluster through failures, a new cluster starts from its copy, and the old one is closed. */
@Tag("system")
@Tag("slow")
@Timeout(300)
class StandbyTest
{
    private static final int NODES = 3;
    private static final long PRICE = 5_000_000;
    private static final long QUANTITY = 10_000;
    private static final int MESSAGE_BYTES = 16_000;
    /** More than a segment of the log. */
    private static final int MESSAGES = 4_300;

    @Test
    void shouldFollowThroughFailuresAndHandOverToANewSite() throws Exception
    {
        try (TestCluster old = TestCluster.launch(NODES); TestStandby standby = new TestStandby(old))
        {
            final TestClient client = old.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            trading.limit(1001, Side.SELL, PRICE, QUANTITY, "before the snapshot");
            Await.until("the new standby sets the fence", () -> old.node(0).status().isFenced());
            standby.awaitLog();
            standby.copySnapshot(client);

            final int source = standby.status().sourceId();
            old.kill(source);
            trading.limit(1001, Side.SELL, PRICE, QUANTITY, "without the source");
            standby.awaitLog();
            awaitWithdrawal(trading, "after-the-failover");
            standby.stop();
            trading.limit(1002, Side.BUY, PRICE, QUANTITY, "without the standby");
            assertNull(trading.withdraw(1002, TestTrading.USDT, 1, "held-back"));
            standby.start();
            awaitWithdrawal(trading, "held-back");
            standby.awaitLog();
            assertEquals(1, Scraped.from(standby.metricsUrl()).value("lockstep_standby_state{state=\"FOLLOWING\"}"));

            final List<String> lines = new ArrayList<>();
            final Path replica = StandbyPromoter.promote(standby.configuration(), lines::add);

            assertTrue(lines.getLast().contains("holds its log up to the closure"), lines.toString());
            final List<byte[]> events = old.recordedEvents(old.awaitReady());
            assertNull(trading.withdraw(1002, TestTrading.USDT, 1, "held-back"), "a promoted standby acknowledges");
            assertStartsWithAllEvents(replica, events);
        }
    }

    @Test
    void shouldCloseTheOldSiteWhenItComesBack() throws Exception
    {
        try (TestCluster old = TestCluster.launch(1); TestStandby standby = new TestStandby(old))
        {
            final TestTrading trading = new TestTrading(old.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            standby.awaitLog();
            // No backup response names the first of these two terms.
            standby.stop();
            for (int i = 0; i < 2; i++)
            {
                old.stop(0);
                old.start(0);
                old.awaitReady();
            }
            standby.start();
            standby.awaitLog();
            old.kill(0);
            standby.await("the lag grows", (status) -> StandbyState.CUT_OFF == status.state() && status.lagMs() > 500);
            standby.stop();

            final Path replica = StandbyPromoter.promote(standby.configuration(), System.out::println);

            assertEquals(UncommittedLogTruncator.terms(old.dataDir(0).resolve("cluster").toFile()),
                UncommittedLogTruncator.terms(replica.resolve("cluster").toFile()));
            standby.start();
            old.start(0);
            standby.await("the old site is closed", (status) -> 1 == status.nodes() && 0 == status.openNodes());
            assertEquals(
                1, Scraped.from(standby.metricsUrl()).value("lockstep_standby_old_site_nodes{closed=\"true\"}"));
            assertEquals(ClosureReason.SUPERSEDED, old.node(0).status().closure());

            // The new cluster takes over the old one's addresses.
            old.kill(0);
            old.wipe(0);
            StandbyPromoter.promoteInto(standby.configuration(), old.dataDir(0), null, System.out::println);
            // The command is repeated after a crash before its last step.
            Files.delete(replica.resolveSibling("successor"));
            StandbyPromoter.promoteInto(standby.configuration(), old.dataDir(0), null, System.out::println);
            old.start(0);
            old.awaitReady();
            standby.stop();
            standby.start();
            standby.await("promoted", (status) -> StandbyState.PROMOTED == status.state());
            new TestTrading(old.connect(TestPrincipals.GATEWAY)).stateHash();
            assertEquals(0, standby.status().nodes(), "nodes that count as the old site's");
        }
    }

    /** A copy that is catching up is written long after it was last complete. Earlier releases noted no time. */
    @ParameterizedTest
    @CsvSource({"true, last known to be complete", "false, last written"})
    void shouldKeepItsLagAcrossARestart(final boolean isNoted, final String age) throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1); TestStandby standby = new TestStandby(cluster))
        {
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            standby.awaitLog();
            cluster.kill(0);
            standby.await("the lag grows", (status) -> 0 == status.nodes() && status.lagMs() > 2_000);
            final long lagMs = standby.status().lagMs();
            standby.stop();
            final Path dataDir = standby.configuration().dataDir();
            for (final String segment : standby.segments())
            {
                Files.setLastModifiedTime(dataDir.resolve("replica/archive/" + segment), FileTime.from(Instant.now()));
            }

            standby.start();
            assertTrue(standby.status().lagMs() >= lagMs, "the lag has shrunk without a leader");

            standby.stop();
            if (!isNoted)
            {
                Files.delete(dataDir.resolve("complete-at"));
            }
            final List<String> said = new ArrayList<>();
            StandbyPromoter.promote(standby.configuration(), said::add);
            assertTrue(said.toString().contains(age), said::toString);
        }
    }

    @Test
    void shouldPurgeItsLogAndCopyAnewWhenTheNodesHavePurgedTheirs() throws Exception
    {
        try (TestCluster old = TestCluster.launch(1); TestStandby standby = new TestStandby(old))
        {
            final TestClient client = old.connect(TestPrincipals.GATEWAY);
            final TestTrading trading = new TestTrading(client);
            trading.setUp();
            standby.awaitLog();
            fillLog(client, trading);
            standby.copySnapshot(client);
            standby.copySnapshot(client);
            Await.until("the standby purges its log", () -> !standby.segments().contains("0-0.rec"));
            assertTrue(standby.segments().contains("0-67108864.rec"), standby.segments().toString());

            standby.stop();
            fillLog(client, trading);
            for (int i = 0; i < 2; i++)
            {
                final long before = old.node(0).snapshotCount();
                Await.until("a snapshot is accepted", client::requestSnapshot);
                Await.until("snapshot", () -> old.node(0).snapshotCount() > before);
            }
            Await.until("the node purges its log", () -> Stream.of(old.dataDir(0).resolve("archive").toFile().list())
                .noneMatch((name) -> name.endsWith("-67108864.rec")));
            standby.start();
            new TestTrading(old.connect(TestPrincipals.GATEWAY)).limit(1001, Side.SELL, PRICE, QUANTITY, "last");
            standby.awaitLog();
            assertEquals(0,
                standby.configuration().dataDir().toFile().list((dir, name) -> name.startsWith("before-")).length);

            final List<byte[]> events = old.recordedEvents(0);
            old.kill(0);
            assertStartsWithAllEvents(StandbyPromoter.promote(standby.configuration(), System.out::println), events);
        }
    }

    /** With a restart, the new cluster's term is lower than the lost one's. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void shouldKeepItsCopyWhenTheClusterHasLostItsLog(final boolean wasRestarted, final boolean isStandbyDown)
        throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1); TestStandby standby = new TestStandby(cluster))
        {
            if (wasRestarted)
            {
                cluster.stop(0);
                cluster.start(0);
                cluster.awaitReady();
            }
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            standby.awaitLog();
            cluster.stop(0);
            cluster.wipe(0);
            if (isStandbyDown)
            {
                // The restart reads the copy's final position.
                standby.stop();
                standby.start();
                standby.await("the copy is open", (status) -> status.logPosition() > 0);
            }
            else
            {
                cluster.start(0);
                standby.await("the standby notices", (status) -> StandbyState.DIVERGED == status.state());
            }
            final long position = standby.status().logPosition();
            if (isStandbyDown)
            {
                standby.stop();
                cluster.start(0);
            }

            final TestTrading trading = new TestTrading(cluster.connect(TestPrincipals.GATEWAY));
            trading.setUp();
            for (int i = 0; cluster.node(0).status().logPosition() <= position; i++)
            {
                trading.limit(1001, Side.SELL, PRICE, QUANTITY, "other" + i);
            }
            standby.stop();
            standby.start();

            standby.await("the standby remembers", (status) -> StandbyState.DIVERGED == status.state());
            assertEquals(position, standby.status().logPosition());
            assertTrue(standby.status().notReadyReason().contains("promote"), "the copy has what the cluster lost");

            cluster.stop(0);
            final List<String> said = new ArrayList<>();
            StandbyPromoter.promote(standby.configuration(), said::add);
            assertTrue(said.toString().contains("WARNING: the cluster was restored or replaced"), said::toString);
        }
    }

    @Test
    void shouldBeCutOffBesideALeaderWithoutAQuorum()
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.leaderTimeout(Duration.ofMinutes(2));
            IntStream.range(0, NODES).forEach(cluster::start);
            final int leader = cluster.awaitReady();
            try (TestStandby standby = new TestStandby(cluster))
            {
                new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
                standby.awaitLog();
                awaitTickAge(standby, leader, "\\d{1,3}");

                IntStream.range(0, NODES).filter((node) -> node != leader).forEach(cluster::kill);

                standby.await("it is cut off, although connected to the leader", (status) ->
                    StandbyState.CUT_OFF == status.state() && leader == status.sourceId() && status.lagMs() > 3_000);
                assertTrue(cluster.node(leader).isReady(), "the leader has not timed out");
                awaitTickAge(standby, leader, "\\d{4,}");
            }
        }
    }

    private static void awaitTickAge(final TestStandby standby, final int nodeId, final String pattern)
    {
        Await.until("tickAgeMs matches " + pattern, () ->
            PeerHttpClient.get(standby.configuration().nodes().get(nodeId), "/status")
            .matches("(?s).*\"tickAgeMs\":" + pattern + ",.*"));
    }

    /** A cluster of one node plays node 0: a leader of another history, in a later term, that never times out. */
    @Test
    void shouldFollowAndFenceBesideALeaderOfAnEarlierCluster() throws IOException
    {
        try (TestCluster earlier = TestCluster.launch(1); TestCluster cluster = TestCluster.launch(NODES))
        {
            cluster.stop(0);
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            while (termId(earlier) <= termId(cluster))
            {
                earlier.stop(0);
                earlier.start(0);
            }
            final String stray = members(earlier)[0];
            final String[] all = {stray, members(cluster)[1], members(cluster)[2]};

            try (TestStandby standby = standbyOf(cluster, stray))
            {
                standby.await("it polls", (status) -> 1 == status.nodes() && StandbyState.SEEDING == status.state());
                assertCopiesNothing(standby, StandbyState.SEEDING);
            }
            try (TestStandby standby = standbyOf(cluster, all))
            {
                standby.awaitLog();
            }
            lengthenLog(earlier);
            try (TestStandby standby = standbyOf(cluster, stray))
            {
                standby.await("it polls", (status) -> 1 == status.nodes() && status.logPosition() > 0);
                assertCopiesNothing(standby, StandbyState.CUT_OFF);
            }
            try (TestStandby standby = standbyOf(cluster, all))
            {
                standby.awaitLog();
                assertPromotionCloses(cluster, standby, "holds its log up to the closure");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, holds its log up to the closure", "true, WARNING: the last leader that answered may have"})
    void shouldCloseALeaderWhosePeersDoNotAnswer(final boolean isWiped, final String summary) throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1); TestStandby standby = new TestStandby(cluster))
        {
            lengthenLog(cluster);
            standby.awaitLog();
            standby.stop();
            if (isWiped)
            {
                cluster.stop(0);
                cluster.wipe(0);
                cluster.start(0);
                cluster.awaitReady();
            }
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();

            try (TestStandby oneOfThree = standbyOf(cluster, members(cluster)))
            {
                oneOfThree.stop();
                assertPromotionCloses(cluster, oneOfThree, summary);
            }
        }
    }

    private static void assertCopiesNothing(final TestStandby standby, final StandbyState state)
    {
        final long lagMs = standby.status().lagMs();
        standby.await("the lag grows for several polls", (status) ->
        {
            assertEquals(List.of(state, -1), List.of(status.state(), status.sourceId()));
            return status.lagMs() > lagMs + 1_000;
        });
    }

    /** Makes the log longer than another cluster's ticks make theirs. */
    private static void lengthenLog(final TestCluster cluster)
    {
        final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
        for (int i = 0; i < 20; i++)
        {
            client.send(new UnsafeBuffer(new byte[MESSAGE_BYTES]), MESSAGE_BYTES);
        }
        new TestTrading(client).setUp();
    }

    private static long termId(final TestCluster cluster)
    {
        return cluster.node(cluster.awaitReady()).status().leadershipTermId();
    }

    private static String[] members(final TestCluster cluster)
    {
        return cluster.properties(0).getProperty("cluster.members").split(",");
    }

    /** A standby of three nodes, of which only these answer. */
    private static TestStandby standbyOf(final TestCluster cluster, final String... members)
    {
        final Properties properties = TestStandby.properties(cluster);
        properties.setProperty("cluster.members",
            Stream.concat(Stream.of(members), Stream.generate(() -> "127.0.0.1:" + cluster.freePort()))
            .distinct().limit(NODES).collect(Collectors.joining(",")));
        return new TestStandby(cluster, properties);
    }

    private static void assertPromotionCloses(
        final TestCluster cluster, final TestStandby standby, final String summary) throws IOException
    {
        final List<String> said = new ArrayList<>();
        StandbyPromoter.promote(standby.configuration(), said::add);

        assertTrue(said.toString().contains(summary), said::toString);
        assertEquals(summary.contains("WARNING"), said.toString().contains("WARNING"), said::toString);
        assertEquals(ClosureReason.SUPERSEDED, cluster.node(cluster.awaitReady()).status().closure());
    }

    private static void awaitWithdrawal(final TestTrading trading, final String transferId)
    {
        Await.until(transferId, () -> RejectCode.NONE == trading.withdraw(1002, TestTrading.USDT, 1, transferId));
    }

    /** Starts one node at other addresses. */
    private static void assertStartsWithAllEvents(final Path replica, final List<byte[]> events) throws IOException
    {
        try (TestCluster next = TestCluster.prepare(1))
        {
            BackupPreparer.prepare(replica, next.dataDir(0), System.out::println);
            next.start(0);
            next.awaitReady();
            next.awaitEvent(events.size());
            assertArrayEquals(events.toArray(), next.recordedEvents(0).subList(0, events.size()).toArray());
        }
    }

    private static void fillLog(final TestClient client, final TestTrading trading)
    {
        final UnsafeBuffer garbage = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
        garbage.setMemory(0, MESSAGE_BYTES, (byte)0x55);
        for (int i = 0; i < MESSAGES; i++)
        {
            client.send(garbage, MESSAGE_BYTES);
        }
        trading.stateHash();
    }
}
