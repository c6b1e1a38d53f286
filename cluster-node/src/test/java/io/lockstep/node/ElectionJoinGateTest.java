package io.lockstep.node;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.net.StatusServer;
import io.lockstep.node.integrity.CatchUpMarker;
import io.lockstep.restore.CreationMarker;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the start gate against stub peers that only serve status pages. */
@Tag("system")
@Timeout(60)
class ElectionJoinGateTest
{
    private static final int NODES = 3;
    private static final int LOOKS = 6;

    private final AtomicBoolean isStopping = new AtomicBoolean();
    private final List<HttpServer> others = new ArrayList<>();

    @AfterEach
    void stopAll()
    {
        isStopping.set(true);
        others.forEach((server) -> server.stop(0));
    }

    private static NodeConfiguration configuration(final TestCluster cluster, final int nodeId)
    {
        final Properties properties = cluster.properties(nodeId);
        properties.remove("http.port");
        properties.setProperty("start.requires.peers", "2");
        return NodeConfiguration.of(properties);
    }

    private CompletableFuture<Boolean> start(final NodeConfiguration configuration)
    {
        return start(configuration, Long.MAX_VALUE);
    }

    private CompletableFuture<Boolean> start(final NodeConfiguration configuration, final long timeoutNs)
    {
        return CompletableFuture.supplyAsync(
            () -> pass(configuration, timeoutNs), (task) -> new Thread(task, "gate").start());
    }

    private boolean pass(final NodeConfiguration configuration, final long timeoutNs)
    {
        try (NodeStorage storage = new NodeStorage(configuration))
        {
            return ElectionJoinGate.pass(configuration, storage, timeoutNs, isStopping::get);
        }
    }

    private static void giveLog(final NodeConfiguration configuration) throws IOException
    {
        try (TestCluster other = TestCluster.launch(1))
        {
            new TestTrading(other.connect(TestPrincipals.GATEWAY)).setUp();
            other.stop(0);
            Files.move(other.dataDir(0), configuration.dataDir());
        }
    }

    /** In place of a node somebody who says how far it is, and counts how often that was asked. */
    private AtomicInteger serve(final NodeConfiguration.Member member, final String standing) throws IOException
    {
        return serve(member, ElectionJoinGate.PAGE, standing);
    }

    private AtomicInteger serve(
        final NodeConfiguration.Member member, final String page, final String text) throws IOException
    {
        final AtomicInteger asked = new AtomicInteger();
        final HttpServer server = HttpServer.create(
            new InetSocketAddress(member.host(), URI.create("http://" + member.httpEndpoint()).getPort()), 0);
        server.createContext(page, (exchange) ->
        {
            asked.incrementAndGet();
            StatusServer.respond(exchange, 200, "text/plain", text + "\n");
        });
        server.start();
        others.add(server);
        return asked;
    }

    private static List<String> standings(final String text)
    {
        return Arrays.stream(text.split(" ")).map((standing) -> standing.replace("-", "")).toList();
    }

    /** The others, from the left to the right: one that does not answer is a dash. */
    @ParameterizedTest
    @CsvSource({
        // A loss of power, or the first start.
        "2, starts starts, true",
        "2, starts -,      false",
        // A node crashed, and the others elect.
        "2, runs runs,     false",
        "2, leads runs,    true",
        // Two crashed, so the third cannot lead before they are back.
        "2, runs starts,   true",
        "2, runs -,        false",
        // A machine is lost for good.
        "1, runs -,        true",
        "1, starts -,      true",
        "1, - -,           false",
        // Five nodes.
        "3, runs runs runs starts,   false",
        "3, runs runs starts starts, true",
        "3, runs runs leads -,       true",
        "4, runs runs leads -,       false"})
    void shouldOpenWhenOneLeadsOrNoneCan(final int required, final String standings, final boolean isOpen)
    {
        assertEquals(isOpen, ElectionJoinGate.isOpen(required, standings(standings)));
    }

    @Test
    void shouldNotPassForANodeWithALogAtItsFirstStart()
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            final CompletableFuture<Boolean> gate = start(configuration);
            String first = "";
            while (first.isEmpty() && !gate.isDone())
            {
                first = PeerHttpClient.get(configuration.self(), ElectionJoinGate.PAGE).trim();
            }
            isStopping.set(true);
            assertFalse(gate.join());
            assertEquals(ElectionJoinGate.EMPTY, first);
        }
    }

    /** No peer serves a status here, so none is a confirmed leader. */
    @ParameterizedTest
    @CsvSource({
        "0.7, false, empty empty, true",
        "0.8, false, empty empty, false",
        "0.8, true,  empty empty, true",
        "0.8, true,  runs empty,  false"})
    void shouldCreateAClusterWithTheLatestDefaultsOnlyInAMarkedFolder(
        final String defaults, final boolean isMarked, final String standings, final boolean mayStart)
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.configure(Map.of("defaults", defaults));
            final NodeConfiguration configuration = configuration(cluster, 0);
            try (NodeStorage storage = new NodeStorage(configuration))
            {
                if (isMarked)
                {
                    new CreationMarker(configuration.dataDir()).mark();
                }
                final String obstacle = new DataGate(configuration, storage).poll(standings(standings), true);
                assertEquals(mayStart, null == obstacle, obstacle);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        // The first start.
        "true,  empty empty,    true,  false",
        "false, empty empty,    false, false",
        // The silent peer may have a log.
        "true,  empty -,        true,  true",
        "true,  - -,            true,  true",
        // A peer may lack committed entries, and must not win by this node's vote.
        "true,  runs empty,     false, false",
        "true,  starts empty,   false, false",
        "true,  damaged empty,  false, false",
        "true,  runs -,         false, false",
        "true,  starts starts,  false, false",
        "true,  leads empty,    false, false"})
    void shouldLetAnEmptyNodeStartWithoutALeaderOnlyIfNoPeerHasALog(
        final boolean createsCluster, final String standings, final boolean mayStart, final boolean isInDoubt)
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            cluster.configure(Map.of("start.creates.cluster", Boolean.toString(createsCluster)));
            final NodeConfiguration configuration = configuration(cluster, 0);
            try (NodeStorage storage = new NodeStorage(configuration))
            {
                final DataGate gate = new DataGate(configuration, storage);
                final String obstacle = gate.poll(standings(standings), true);
                assertEquals(mayStart, null == obstacle, obstacle);
                if (mayStart)
                {
                    gate.onStart(standings(standings));
                }
                else
                {
                    assertTrue(obstacle.contains("lockstep restore"), obstacle);
                }
                assertEquals(isInDoubt, new CatchUpMarker(configuration.dataDir()).exists());
            }
        }
    }

    @Test
    void shouldKeepAnEmptyNodeOutWhileItsPeerRestarts() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            final AtomicInteger asked = serve(configuration.members().get(1), ElectionJoinGate.RUNS);
            serve(configuration.members().get(2), ElectionJoinGate.STARTS);
            final CompletableFuture<Boolean> gate = start(configuration, 0);
            Await.until("the node has looked again and again", () -> gate.isDone() || asked.get() >= LOOKS);
            assertFalse(gate.isDone());
            assertEquals("empty\n", PeerHttpClient.get(configuration.self(), ElectionJoinGate.PAGE));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "- -,             false",
        "runs -,          true",
        "starts -,        true",
        // They cannot reach each other, and each of them could lead with this node.
        "runs runs,       true",
        "runs - - -,      false",
        "runs starts - -, true"})
    void shouldKnowWhetherAMajorityRunsWithThisNode(final String standings, final boolean isMajority)
    {
        assertEquals(isMajority, ElectionJoinGate.isMajority(standings(standings)));
    }

    /** Two of three run, and the third is lost. */
    @Test
    void shouldGoOnWithoutALostMachine() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            giveLog(configuration);
            final AtomicInteger asked = serve(configuration.members().get(1), ElectionJoinGate.RUNS);
            final CompletableFuture<Boolean> patient = start(configuration, Long.MAX_VALUE);
            Await.until("the node has looked again and again", () -> asked.get() >= LOOKS);
            assertFalse(patient.isDone(), "the third may come yet");
            isStopping.set(true);
            assertFalse(patient.get());

            isStopping.set(false);
            assertTrue(start(configuration, 0).get());
        }
    }

    /** It has forgotten what it acknowledged, and would vote for a node that never had it. */
    @Test
    void shouldNotGoOnWithTwoOfWhichOneIsEmpty() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            final AtomicInteger asked = serve(configuration.members().get(1), ElectionJoinGate.RUNS);
            final CompletableFuture<Boolean> gate = start(configuration, 0);
            Await.until("the node has looked again and again", () -> asked.get() >= LOOKS);
            assertFalse(gate.isDone());
        }
    }

    /** Nodes of release bb08123 say only that they are alive. */
    @Test
    void shouldPassBesideNodesOfEarlierReleases() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            serve(configuration.members().get(1), "/livez", "alive");
            serve(configuration.members().get(2), "/livez", "alive");
            assertTrue(start(configuration).get());
        }
    }

    /** As at a boot, when the network is not there yet. A service manager tries again after this, and not after 2. */
    @Test
    void shouldNotTakeAnAddressThatIsNotThereForAMistake() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            serve(configuration.self(), ElectionJoinGate.STARTS);
            assertThrows(UncheckedIOException.class, () -> pass(configuration, 0));
        }
    }

    @Test
    void shouldLetThreeInThatStartTogether() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final CompletableFuture<Boolean> first = start(configuration(cluster, 0));
            final CompletableFuture<Boolean> second = start(configuration(cluster, 1));
            final AtomicInteger asked = serve(configuration(cluster, 2).self(), ElectionJoinGate.EMPTY);
            // The other one may see too few: the port of a node is closed for a moment when it leaves its gate.
            assertEquals(true, CompletableFuture.anyOf(first, second).get(), "one of them sees the other at its gate");
            assertTrue(asked.get() > 0);
        }
    }

    @Test
    void shouldWaitUntilOneOfTheOthersLeads() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final NodeConfiguration configuration = configuration(cluster, 0);
            giveLog(configuration);
            final AtomicInteger asked = serve(configuration.members().get(1), ElectionJoinGate.RUNS);
            serve(configuration.members().get(2), ElectionJoinGate.RUNS);
            final CompletableFuture<Boolean> gate = start(configuration);
            Await.until("the node has looked again and again", () -> asked.get() >= LOOKS);
            assertFalse(gate.isDone(), "the others elect");

            others.remove(1).stop(0);
            serve(configuration.members().get(2), ElectionJoinGate.LEADS);
            assertTrue(gate.get());
        }
    }

    @Test
    void shouldGiveUpWhenToldToStop() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(NODES))
        {
            final CompletableFuture<Boolean> gate = start(configuration(cluster, 0));
            assertFalse(gate.isDone());
            isStopping.set(true);
            assertFalse(gate.get());
        }
    }
}
