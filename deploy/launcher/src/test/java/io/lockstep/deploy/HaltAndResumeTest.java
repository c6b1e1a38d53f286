package io.lockstep.deploy;

import io.lockstep.deploy.cluster.ClusterClients;
import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Halts and resumes a real exchange, also when the command cannot reach the nodes, or the gateway. */
@Tag("system")
@Tag("slow")
class HaltAndResumeTest
{
    @TempDir
    private Path dir;

    private final StringWriter output = new StringWriter();
    private Instance exchange;
    private GatewayJsonClient gateway;

    @Test
    @Timeout(600)
    void shouldHaltByWhicheverWayWorks() throws IOException
    {
        exchange = new Instance(dir.resolve("run"));
        try
        {
            run(0, exchange, "up", "--free-ports", "--no-stores", "--no-warm-up");
            final PortLayout real = exchange.settings().ports();
            final PortLayout unused = Ports.pickFree();
            gateway = new GatewayJsonClient(real.gateway());
            listMarket();

            final Instance withoutNodes = seenWith("without-nodes", real.gateway(), unused.nodes());
            run(0, withoutNodes, "halt", "--reason", "by the gateway");
            awaitStatus("HALT");
            assertFalse(Files.exists(ClusterClients.aeronDir(withoutNodes, "admin")));
            assertTrue(run(0, seenWith("both", real.gateway(), real.nodes()), "halt").contains("nothing trades"));
            run(0, exchange, "resume");
            awaitStatus("TRADING");

            final Instance withoutGateway = seenWith("without-gateway", unused.gateway(), real.nodes());
            run(0, withoutGateway, "halt");
            awaitStatus("HALT");
            final Instance withoutKey = seenWith("without-key", real.gateway(), real.nodes());
            Files.delete(withoutKey.clusterKeyFile("admin"));
            assertTrue(run(0, withoutKey, "resume").contains("trying the gateway"), output::toString);
            awaitStatus("TRADING");

            final Instance withoutBoth = seenWith("without-both", unused.gateway(), unused.nodes());
            assertTrue(run(1, withoutBoth, "halt", "--timeout", "1").contains("trading may continue"));
            assertTrue(run(1, exchange, "halt", "--reason", "x".repeat(129)).contains("at most 128 bytes, not 129"));
            assertEquals("TRADING", status());
        }
        finally
        {
            run(0, exchange, "down", "--purge");
        }
    }

    private void listMarket()
    {
        administer("assets", "assetId", "1", "code", "BTC", "scale", "8");
        administer("assets", "assetId", "2", "code", "USDT", "scale", "8");
        administer(
            "instruments", "instrumentId", "1", "symbol", "BTC_USDT", "baseAsset", "BTC", "quoteAsset", "USDT",
            "priceScale", "2", "quantityScale", "4", "tickSize", "0.01", "lotSize", "0.0001", "maxPrice", "1000000",
            "maxQuantity", "100", "minNotional", "1", "maxNotional", "1000000", "makerFeeBps", "0", "takerFeeBps", "0");
        administer("instrument-updates", "symbol", "BTC_USDT", "tickSize", "0.5");
        final Map<String, Object> prices = Json.asObject(((List<?>)market().get("filters")).get(0));
        assertEquals("0.50000000 0.50000000", prices.get("tickSize") + " " + prices.get("minPrice"));
    }

    private void administer(final String route, final String... params)
    {
        final GatewayJsonClient.Reply reply =
            gateway.signed(ApiKey.read(exchange.apiKeyFile("ADMIN")), "POST", "/api/v1/admin/" + route, params);
        assertEquals(200, reply.code(), reply::toString);
    }

    /** A directory with the exchange's keys, whose settings name these ports. */
    private Instance seenWith(final String name, final int gatewayPort, final List<Integer> nodes) throws IOException
    {
        final Instance copy = new Instance(dir.resolve(name));
        final PortLayout real = exchange.settings().ports();
        copy.save(InstanceSettings.create(
            new PortLayout(
                gatewayPort, real.bridge(), real.kafka(), real.kafkaController(), real.cql(), real.cqlStorage(), nodes),
            exchange.settings().profile()));
        Files.createDirectories(copy.apiKeyFile("ADMIN").getParent());
        Files.copy(exchange.apiKeyFile("ADMIN"), copy.apiKeyFile("ADMIN"));
        Files.copy(exchange.clusterKeyFile("admin"), copy.clusterKeyFile("admin"));
        return copy;
    }

    private Map<String, Object> market()
    {
        return Json.asObject(((List<?>)gateway.open("/api/v3/exchangeInfo").json().get("symbols")).get(0));
    }

    private Object status()
    {
        return market().get("status");
    }

    /** A command that went to the nodes reaches the gateway a little later. */
    private void awaitStatus(final String status)
    {
        while (!status.equals(status()))
        {
            assertFalse(Thread.currentThread().isInterrupted(), () -> "the market is not " + status);
        }
    }

    private String run(final int exitCode, final Instance instance, final String... arguments)
    {
        output.getBuffer().setLength(0);
        final PrintWriter writer = new PrintWriter(output, true);
        final int actual = Lockstep.commandLine().setOut(writer).setErr(writer).execute(
            Stream.concat(Stream.of(arguments), Stream.of("--dir", instance.dir().toString())).toArray(String[]::new));
        assertEquals(exitCode, actual, output::toString);
        return output.toString();
    }
}
