package io.lockstep.gateway;

import io.aeron.cluster.ClusterTool;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.NoOpListener;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.PrincipalKey;
import io.lockstep.sbe.common.Side;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A gateway answers the same, whether it has read all events, began with a snapshot of the nodes or with its own file.
 * It prints how long each took; {@code -Dstart.events} sets how many events there are. With
 * {@code -Dstart.past=false} no gateway reads the past, which takes minutes when there are millions.
 */
@Tag("system")
@Tag("slow")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class GatewayStartTest
{
    private static final long EVENTS = Long.getLong("start.events", 3_000);
    private static final boolean HAS_PAST = !"false".equals(System.getProperty("start.past"));
    private static final int PRICES = 500;
    private static final int PARTS = 100;
    private static final int MAX_IN_FLIGHT = 16;
    private static final long PRICE = 5_000_000;
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    @TempDir
    private Path directory;
    private final TestCluster cluster = TestCluster.launch(1);
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void shouldAnswerTheSameHoweverItBegan() throws IOException
    {
        try (cluster)
        {
            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            if (HAS_PAST)
            {
                trade();
            }
            else
            {
                follow();
            }
            final String expected = run("first", HAS_PAST ? "all events" : "its file");
            assertTrue(expected.contains("50004.99"), expected);
            assertEquals(expected, run("first", "its file"));

            final File clusterFolder = new File(cluster.properties(0).getProperty("data.dir"), "cluster");
            Await.until("a snapshot is taken", () -> ClusterTool.snapshot(clusterFolder, System.out));
            assertEquals(expected, run("second", "a snapshot, if that saves enough"));
            if (HAS_PAST)
            {
                assertEquals(expected, run("second", "its file"));
            }
        }
    }

    private GatewayServer launch(final String name) throws IOException
    {
        final Path keys = directory.resolve(name);
        Files.write(keys, new byte[0]);
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        final Properties properties = new Properties();
        properties.setProperty("http.port", "0");
        properties.setProperty("http.rehearsal.orders", "0");
        properties.setProperty("cluster.ingress", cluster.ingressEndpoints());
        properties.setProperty("cluster.archives", cluster.archiveEndpoints());
        properties.setProperty("cluster.key.file", cluster.keyFile(TestPrincipals.GATEWAY).toString());
        properties.setProperty("api.keys.file", keys.toString());
        return new GatewayServer(new GatewayConfiguration(properties));
    }

    /** Trade while a gateway reads along, so that its file has everything when it stops. */
    private void follow() throws IOException
    {
        try (GatewayServer gateway = launch("first"))
        {
            trade();
            final String last = "\"eventSeq\":" + cluster.node(0).status().eventSeq() + ',';
            awaitThat(() -> get(gateway, "/status").body().contains(last));
        }
    }

    /** Start a gateway, and stop it when it knows the past as well; returns what it answered. */
    private String run(final String name, final String beginning) throws IOException
    {
        final long beginNs = System.nanoTime();
        try (GatewayServer gateway = launch(name))
        {
            awaitThat(() -> 200 == get(gateway, "/readyz").statusCode());
            System.out.println("ready after " + (System.nanoTime() - beginNs) / 1_000_000 + " ms with " + beginning +
                ", " + get(gateway, "/status").body());
            final String market = get(gateway, "/api/v3/depth?symbol=BTCUSDT&limit=5000").body();
            final String past = "/api/v3/klines?symbol=BTCUSDT&interval=1d&limit=2";
            if (!HAS_PAST)
            {
                return market;
            }
            awaitThat(() -> 200 == get(gateway, past).statusCode());
            System.out.println("all is known after " + (System.nanoTime() - beginNs) / 1_000_000 + " ms");
            return market + get(gateway, past).body() + get(gateway, "/api/v3/trades?symbol=BTCUSDT").body();
        }
    }

    /** However long it takes, and without taking the processor from the gateway. */
    private static void awaitThat(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    private HttpResponse<String> get(final GatewayServer gateway, final String path)
    {
        try
        {
            return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.port() + path)).build(),
                HttpResponse.BodyHandlers.ofString());
        }
        catch (final IOException | InterruptedException ex)
        {
            throw new AssertionError(path, ex);
        }
    }

    /**
     * One account sells at many prices, another buys a third of it. Then one order after the other is sold in a hundred
     * parts, which makes a hundred trades of two commands.
     */
    private void trade()
    {
        final OrderRequest order = new OrderRequest();
        try (ExchangeClient client = ExchangeClient.connect(new ExchangeClient.Context()
            .ingressEndpoints(cluster.ingressEndpoints())
            .aeronDirectoryName(cluster.clientAeronDirectoryName())
            .key(PrincipalKey.read(cluster.keyFile(TestPrincipals.GATEWAY)))
            .listener(new NoOpListener())))
        {
            for (long i = 0; cluster.node(0).status().eventSeq() < EVENTS || client.inFlight() > 0;)
            {
                client.poll();
                if (cluster.node(0).status().eventSeq() < EVENTS && client.inFlight() < MAX_IN_FLIGHT)
                {
                    final boolean isSale = 0 == i % 2;
                    final boolean isInParts = i >= 2 * PRICES;
                    order.reset().accountId(isSale ? 1001 : 1002).instrumentId(TestTrading.INSTRUMENT)
                        .side(isSale ? Side.SELL : Side.BUY).clientOrderId("o" + i);
                    if (isInParts)
                    {
                        order.price(PRICE - 1).quantity(PARTS).displayQuantity(isSale ? 1 : OrderRequest.NULL_VALUE);
                    }
                    else
                    {
                        order.price(PRICE + (isSale ? i / 2 : PRICES)).quantity(isSale ? 3 : 1);
                    }
                    i += client.newOrder(order) >= 0 ? 1 : 0;
                }
            }
        }
    }
}
