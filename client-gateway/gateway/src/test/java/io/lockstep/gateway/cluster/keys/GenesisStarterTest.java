package io.lockstep.gateway.cluster.keys;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.gateway.api.FakeCluster;
import io.lockstep.gateway.cluster.AsyncClusterClient;
import io.lockstep.gateway.cluster.BridgeProbe;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.ClusterStatus;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.settings.Defaults;
import io.lockstep.settings.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GenesisStarterTest
{
    private final List<String> sent = new ArrayList<>();
    private final List<Endpoint> bridges = new ArrayList<>();

    @TempDir
    private Path dir;
    private boolean isConnected = true;
    private long eventSeq;
    /** Null while the model is not ready. */
    private Boolean lacksFillLimit = false;
    private Outcome.Kind answer = Outcome.Kind.APPLIED;
    private Defaults defaults = Defaults.IMPLIED;

    @Test
    void shouldNotLimitTheFillsUnderTheDefaultsOfRelease06()
    {
        defaults = Defaults.V0_6;
        lacksFillLimit = true;
        start().poll();
        eventSeq = 1;
        start().poll();

        assertEquals(List.of("Genesis"), sent);
    }

    @Test
    void shouldLimitTheMessagesUnderTheDefaultsOfRelease08()
    {
        defaults = Defaults.V0_8;
        start().poll();

        assertEquals(List.of("Genesis", "SetMessageLimit", "SetFillLimit"), sent);
    }

    @Test
    void shouldSendGenesisUntilItIsAppliedAndNeverAfterARestart()
    {
        final GenesisStarter starter = start();
        isConnected = false;
        starter.poll();
        assertEquals(List.of(), sent);

        isConnected = true;
        answer = Outcome.Kind.UNKNOWN;
        starter.poll();
        answer = Outcome.Kind.APPLIED;
        starter.poll();
        starter.poll();
        start().poll();

        assertEquals(List.of("Genesis", "Genesis", "SetFillLimit"), sent);
    }

    @Test
    void shouldLimitTheFillsAlthoughRepliesAreLost()
    {
        answer = Outcome.Kind.UNKNOWN;
        start().poll();
        eventSeq = 1;
        lacksFillLimit = null;
        final GenesisStarter restarted = start();
        restarted.poll();
        lacksFillLimit = true;
        restarted.poll();
        answer = Outcome.Kind.APPLIED;
        restarted.poll();
        restarted.poll();

        assertEquals(List.of("Genesis", "SetFillLimit", "SetFillLimit"), sent);
    }

    @Test
    void shouldTakeOnlyAnExchangeWithoutAssetsAsNew()
    {
        try (FakeCluster cluster = new FakeCluster())
        {
            cluster.script.genesis();
            assertTrue(GenesisStarter.lacksFillLimit(cluster.model));
            cluster.script.asset(1, "BTC", 8);
            assertFalse(GenesisStarter.lacksFillLimit(cluster.model));
        }
    }

    @Test
    void shouldNotStartAnEmptyExchangeOnNodesThatHaveLostTheirData()
    {
        eventSeq = 7;
        start().poll();

        eventSeq = 0;
        start().poll();

        assertEquals(List.of(), sent);
    }

    @Test
    void shouldNotStartAnEmptyExchangeOnceABridgeHasReportedEvents() throws IOException
    {
        final HttpServer bridge = bridgeAt(7);
        try
        {
            start().poll();
        }
        finally
        {
            bridge.stop(0);
        }
        start().poll();

        assertEquals(List.of(), sent);
    }

    @Test
    void shouldSendGenesisBesideAnEmptyBridgeAndOneThatIsDown() throws IOException
    {
        final HttpServer empty = bridgeAt(0);
        try
        {
            bridgeAt(7).stop(0);
            start().poll();
        }
        finally
        {
            empty.stop(0);
        }

        assertEquals(List.of("Genesis", "SetFillLimit"), sent);
    }

    private HttpServer bridgeAt(final long journalEventSeq) throws IOException
    {
        final byte[] metrics =
            ("other 1\nlockstep_bridge_event_seq{stage=\"journal\"} " + journalEventSeq + "\n").getBytes(UTF_8);
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/metrics", (exchange) ->
        {
            exchange.sendResponseHeaders(200, metrics.length);
            exchange.getResponseBody().write(metrics);
            exchange.close();
        });
        server.start();
        bridges.add(new Endpoint("127.0.0.1", server.getAddress().getPort()));
        return server;
    }

    private GenesisStarter start()
    {
        final AsyncClusterClient port = (AsyncClusterClient)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{AsyncClusterClient.class}, (self, method, arguments) ->
            {
                if ("status".equals(method.getName()))
                {
                    return new ClusterStatus(true, isConnected, null, eventSeq, 0, 0, 0, 0);
                }
                if ("read".equals(method.getName()))
                {
                    return completedFuture(lacksFillLimit);
                }
                sent.add(((ClusterCommand)arguments[1]).name());
                return completedFuture(Outcome.of(answer, null));
            });
        return new GenesisStarter(port, 42, defaults, dir.resolve("mark"), new BridgeProbe(bridges)::hasEvents);
    }
}
