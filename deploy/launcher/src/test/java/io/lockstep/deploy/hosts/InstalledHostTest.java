package io.lockstep.deploy.hosts;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.deploy.process.CommandFailure;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class InstalledHostTest
{
    private static final long TERM_ID = 5;
    private static final String LOG = "/var/lib/lockstep/node/log";

    @TempDir
    private Path dir;
    private FakeHost host;

    @BeforeEach
    void installPackage() throws IOException
    {
        host = new FakeHost(dir.resolve("root"), "192.0.2.10");
        for (final Role role : Role.values())
        {
            host.write(role.settingsFile(),
                Files.readString(Path.of("../package/installers/src/deb/etc", role.word() + ".properties")));
        }
    }

    private List<String> processes()
    {
        return new InstalledHost(host.root()).processes().stream().map((it) -> it.name() + " " + it.uri()).toList();
    }

    @Test
    void shouldFindTheProcessesThatAHandInstalledGatewayNames()
    {
        assertTrue(assertThrows(CommandFailure.class, this::processes).getMessage().contains("cluster join"));

        host.write(HostFiles.API_KEYS, "");

        assertEquals(List.of(
            "node0 http://node0:20006", "node1 http://node1:20006", "node2 http://node2:20006",
            "gateway http://127.0.0.1:3001", "bridge http://bridge:3011"), processes());

        host.write(Role.GATEWAY.settingsFile(), """
            api.keys.file=%s
            cluster.archives=n:20001
            operations.processes=n:20006,b:3011,f:20008,s:20306
            feed.status=f:20008
            """.formatted(HostFiles.API_KEYS));

        assertEquals(List.of("node0 http://n:20006", "gateway http://127.0.0.1:3001", "bridge http://b:3011",
            "feed http://f:20008", "standby http://s:20306"), processes());
    }

    @Test
    void shouldFindAllProcessesAfterAJoin()
    {
        joinAsNode();

        assertEquals(List.of(
            "node0 http://192.0.2.10:20006", "node1 http://192.0.2.11:20006", "node2 http://192.0.2.12:20006",
            "gateway http://192.0.2.20:3001", "gateway2 http://192.0.2.21:3001", "bridge http://192.0.2.30:3011",
            "feed http://192.0.2.40:20008", "standby http://192.0.2.50:20306"), processes());
    }

    @Test
    void shouldCallANodeNotReadyWithoutGenesisOrWithoutAnswer() throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        final byte[] page = "{\"eventSeq\":0}".getBytes(StandardCharsets.UTF_8);
        server.createContext("/", (exchange) ->
        {
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        server.start();
        final URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        final List<ClusterProcess> processes =
            List.of(new ClusterProcess(Role.NODE, 0, "a", uri), new ClusterProcess(Role.BRIDGE, 0, "a", uri));
        try
        {
            assertEquals("node0 (no genesis yet)", ClusterPoller.poll(processes).notReady());
        }
        finally
        {
            server.stop(0);
        }
        assertTrue(ClusterPoller.poll(processes).notReady().contains("bridge (no answer"));
    }

    @Test
    void shouldSetANodesDataAsideWhileTheOthersServe() throws IOException
    {
        joinAsNode();

        final Path old = resetter(peers("", "LEADER"), peers("", "LEADER")).reset("x").orElseThrow();

        assertEquals(List.of("stop lockstep-node.service", "start lockstep-node.service"), host.actions);
        assertEquals("data", Files.readString(old.resolve("log")));
        assertFalse(Files.exists(host.at(LOG)));
    }

    @Test
    void shouldKeepWhatMayBeTheOnlyGoodCopy()
    {
        joinAsNode();

        assertThrows(CommandFailure.class, () -> resetter(peers("no answer", "LEADER")).reset("x"));
        assertThrows(CommandFailure.class, () -> resetter(peers("", "FOLLOWER")).reset("x"));
        assertThrows(CommandFailure.class, () -> resetter(peers("", "LEADER", TERM_ID - 1)).reset("x"));
        assertEquals(List.of(), host.actions);
        assertThrows(
            CommandFailure.class, () -> resetter(peers("", "LEADER"), peers("no answer", "LEADER")).reset("x"));
        assertTrue(Files.exists(host.at(LOG)));
    }

    @Test
    void shouldKeepTheOnlyCopyOfOlderEvents()
    {
        joinAsNode();

        final String message =
            assertThrows(CommandFailure.class, () -> resetter(fetching(1, 1)).reset("x")).getMessage();
        assertTrue(message.contains("only copy of older events"), message);
        assertTrue(resetter(fetching(1, 0), fetching(1, 0)).reset("x").isPresent());
    }

    private void joinAsNode()
    {
        host.join(TestClusters.bundle(dir.resolve("exchange"), TestClusters.full(), "n0"));
        host.write(LOG, "data");
        host.actions.clear();
    }

    private NodeResetter resetter(final SystemStatus... answers)
    {
        final Iterator<SystemStatus> next = List.of(answers).iterator();
        return new NodeResetter(host, (asked) ->
        {
            assertEquals(List.of("n1", "n2"), asked.stream().map(ClusterProcess::host).toList());
            return next.next();
        });
    }

    private static SystemStatus peers(final String firstsReason, final String secondsRole)
    {
        return peers(firstsReason, secondsRole, TERM_ID);
    }

    private static SystemStatus peers(final String firstsReason, final String secondsRole, final long secondsTermId)
    {
        return new SystemStatus(List.of(
            new SystemStatus.Entry("node1", "n1", 0, 0, firstsReason, page("FOLLOWER", TERM_ID), true),
            new SystemStatus.Entry("node2", "n2", 0, 0, "", page(secondsRole, secondsTermId), true)));
    }

    private static SystemStatus fetching(final long firstsMissingBytes, final long secondsMissingBytes)
    {
        final Map<String, Object> first = new HashMap<>(page("FOLLOWER", TERM_ID));
        final Map<String, Object> second = new HashMap<>(page("LEADER", TERM_ID));
        first.put("missingHistoryBytes", firstsMissingBytes);
        second.put("missingHistoryBytes", secondsMissingBytes);
        return new SystemStatus(List.of(
            new SystemStatus.Entry("node1", "n1", 0, 0, "", first, true),
            new SystemStatus.Entry("node2", "n2", 0, 0, "", second, true)));
    }

    private static Map<String, Object> page(final String role, final long termId)
    {
        return Map.of("role", role, "ready", true, "leadershipTermId", termId);
    }
}
