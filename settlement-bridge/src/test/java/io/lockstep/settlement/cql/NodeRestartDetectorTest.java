package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.simulacron.common.cluster.ClusterSpec;
import com.datastax.oss.simulacron.common.stubbing.PrimeDsl;
import com.datastax.oss.simulacron.server.BoundCluster;
import com.datastax.oss.simulacron.server.Server;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.cql.NodeWatcher.Nodes;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses three simulated nodes. */
@Timeout(120)
@Tag("system")
class NodeRestartDetectorTest
{
    private static final String PROBE = "SELECT gossip_generation FROM system.local WHERE key = 'local'";

    private Server server;
    private BoundCluster store;
    private CqlSession session;
    private NodeRestartDetector detector;

    @BeforeEach
    void start()
    {
        server = Server.builder().withMultipleNodesPerIp(true)
            .withAddressResolver(() -> new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.findPort()))
            .build();
        store = server.register(ClusterSpec.builder().withNodes(3));
        store.prime(PrimeDsl.when(PROBE).then(generation(1)));
        session = CqlSessions.open(TestConfiguration.with(
            "cql.contact", "127.0.0.1:" + store.node(0).inetSocketAddress().getPort(), "cql.datacenter", "dc1"));
        detector = new NodeRestartDetector(session);
    }

    @AfterEach
    void stop()
    {
        session.close();
        server.close();
    }

    private static PrimeDsl.RowBuilder generation(final int generation)
    {
        return PrimeDsl.rows().row("gossip_generation", generation).columnTypes("gossip_generation", "int");
    }

    private Nodes awaitNodes(final Predicate<Nodes> condition)
    {
        return await().atMost(60, TimeUnit.SECONDS).until(detector::poll, condition);
    }

    /** On a busy machine a node may miss the constructor's timeout, and join later. */
    private Nodes awaitAllConfirmed()
    {
        final long sinceNs = System.nanoTime();
        return awaitNodes((nodes) -> nodes.unchangedUntilNs() - sinceNs > 0 &&
            store.getNodes().stream().allMatch((node) -> probeCount(node.getId()) > 1));
    }

    private long probeCount(final long node)
    {
        return store.node(node).getLogs().getQueryLogs().stream().filter((log) -> PROBE.equals(log.getQuery())).count();
    }

    @Test
    void shouldReportEachChangeUntilNoNodeIsLeft()
    {
        final Nodes first = awaitAllConfirmed();
        store.node(1).prime(PrimeDsl.when(PROBE).then(generation(2)));
        final Nodes restarted = awaitNodes((nodes) -> first.changeCount() + 1 == nodes.changeCount());
        assertNotEquals(first.name(), restarted.name());

        store.node(2).stop();
        awaitNodes((nodes) -> first.changeCount() + 2 == nodes.changeCount());
        final long leftNs = System.nanoTime();
        awaitNodes((nodes) -> nodes.unchangedUntilNs() - leftNs > 0);

        store.node(1).stop();
        awaitNodes((nodes) -> first.changeCount() + 3 == nodes.changeCount());

        store.node(0).stop();
        await().atMost(60, TimeUnit.SECONDS)
            .untilAsserted(() -> assertThrows(IllegalStateException.class, detector::poll));
    }

    @Test
    void shouldNotVouchForASilentNode()
    {
        final Nodes first = awaitAllConfirmed();
        store.node(1).prime(PrimeDsl.when(PROBE).then(PrimeDsl.noResult()));
        final long silentNs = System.nanoTime();
        final long probesBefore = probeCount(0);
        final Nodes later = awaitNodes((nodes) -> probeCount(0) > probesBefore + 3);
        assertEquals(later.changeCount() == first.changeCount(), later.name().equals(first.name()));
        assertTrue(later.changeCount() > first.changeCount() || later.unchangedUntilNs() - silentNs < 0);
    }
}
