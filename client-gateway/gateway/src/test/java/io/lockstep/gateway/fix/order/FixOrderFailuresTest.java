package io.lockstep.gateway.fix.order;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import static org.junit.jupiter.api.Assertions.assertEquals;
import io.lockstep.gateway.GatewayServer;
import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.RawFixClient;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quickfix.Message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static io.lockstep.gateway.fix.FixProfile.PLAIN;
import static io.lockstep.gateway.fix.RawFixClient.frame;
import static io.lockstep.gateway.fix.SessionKind.DROP_COPY;
import static io.lockstep.gateway.fix.SessionKind.ORDER_ENTRY;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a FIX client is told, and what becomes of its orders, when a gateway or the cluster dies. */
@Tag("system")
@Tag("slow")
class FixOrderFailuresTest
{
    private static final String ORDER = "11=a|55=BTCUSDT|54=1|40=2|38=1|44=100";

    @TempDir
    private Path directory;

    @Test
    void shouldCancelWhenTheGatewayIsKilled() throws IOException, InterruptedException
    {
        try (FixExchange exchange = new FixExchange(directory);
            FixClient copy = exchange.logOn(DROP_COPY, PLAIN, ALICE))
        {
            final int port = exchange.cluster.freePort();
            final Process gateway = launchGateway(exchange.cluster, port);
            try
            {
                awaitLogon(gateway, port);
                try (FixClient client = FixClient.logOn(port, PLAIN, ALICE, "8013=Y"))
                {
                    final Reports reports = new Reports(client);
                    client.send("D", ORDER);
                    reports.next("150=0");
                    reports.assertCopiedTo(copy);
                    gateway.destroyForcibly().waitFor();
                }
                copy.next("8", "11=a", "150=4", "58=COUNTDOWN");
            }
            finally
            {
                gateway.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    void shouldLogOutWhenAnOutcomeIsUnknown() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory, Map.of("cluster.reply.timeout.ms", "3000"));
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB))
        {
            // The gateway must not have noticed yet, and the node's other threads can take seconds to end.
            final Path cnc = Path.of(exchange.cluster.properties(0).getProperty("aeron.dir"), "cnc.dat");
            assertTrue(Files.exists(cnc));
            final CompletableFuture<Void> kill = CompletableFuture.runAsync(() -> exchange.cluster.kill(0));
            Await.until("the node's media driver has ended", () -> Files.notExists(cnc));
            final String text = client.send("D", ORDER).awaitLogout();
            kill.join();
            assertTrue(text.startsWith("-1007 the outcome of MsgSeqNum 2 is unknown"), text);
        }
    }

    @Test
    void shouldLetNoCancelOvertakeAnOrderThatReusesAnId() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory);
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB))
        {
            final String cancel = "11=c|41=a|55=BTCUSDT|54=1";
            client.send("D", ORDER).next("8", "150=0");
            client.send("F", cancel).next("8", "150=4");

            // The id of a cancelled order takes two commands.
            for (int i = 0; i < 30; i++)
            {
                client.write(frame(client.fields("D", ORDER)) + frame(client.fields("F", cancel))).next("8", "150=0");
                client.next("8", "150=4");
                client.write(frame(client.fields("D", ORDER)) + frame(client.fields("q", "11=q|530=7")));
                client.next("8", "150=0");
                client.next("8", "150=4");
                client.next("r", "533=1");
            }
        }
    }

    @Test
    void shouldCancelTheRestBeyondTheOrderLimit() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory, Map.of("limit.orders.per.day", "1"));
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB))
        {
            client.send("D", ORDER).next("8", "150=0");
            exchange.ok(ALICE, "POST", "/api/v3/order", "symbol=BTCUSDT&side=SELL&type=MARKET&quantity=0.5");
            client.next("8", "150=F");
            client.send("G", "11=b|41=a|55=BTCUSDT|54=1|40=2|38=1|44=101").next("8", "150=5");
            // The fill has earned that one order back.
            client.send("G", "11=c|41=b|55=BTCUSDT|54=1|40=2|38=1|44=102").next("9");
            client.send("G", "11=c|41=b|55=BTCUSDT|54=1|40=2|38=0.5|44=100").next("8", "150=5", "39=2");
        }
    }

    @Test
    void shouldNotConfirmAStaffCancelThatAReplacementHasOvertaken() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory);
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB))
        {
            final String buy = "|55=BTCUSDT|54=1|40=2|38=1|44=";
            for (int first = 0; first < 200; first += 20)
            {
                final String id = FixClient.get(client.send("D", "11=" + first + buy + 1).next("8", "150=0"), 37);
                for (int i = first + 1; i < first + 20; i++)
                {
                    client.send("G", "11=" + i + "|41=" + (i - 1) + buy + (i + 1));
                }

                Await.until("the cancel is confirmed", () -> 200 == exchange.signed(
                    FixExchange.ADMIN, "POST", "/api/v1/admin/order-cancellations", "orderId=" + id).statusCode());

                assertEquals("[]", exchange.ok(BOB, "GET", "/api/v3/openOrders", ""));
                IntStream.range(0, 20).forEach((answer) -> client.read());
            }
        }
    }

    @Test
    void shouldLogOutABannedAddress() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory, Map.of("limit.weight.per.minute", "500"));
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB))
        {
            Message reply = null;
            for (int i = 0; i < 2_000 && (null == reply || !FixClient.get(reply, 58).contains("IP banned")); i++)
            {
                reply = client.send("D", ORDER.replace("BTCUSDT", "NOSUCH")).next("8", "150=8");
            }
            assertTrue(client.awaitLogout().contains("IP banned"));
        }
    }

    @Test
    void shouldOnlyShrinkAnOrderWhileTheClusterCannotGuardAReplacement() throws IOException
    {
        try (FixExchange exchange = new FixExchange(directory, 6, Map.of());
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB))
        {
            client.send("D", ORDER).next("8", "150=0");
            client.send("G", "11=b|41=a|55=BTCUSDT|54=1|40=2|38=1|44=101");
            assertTrue(FixClient.get(client.next("9", "39=0"), 58).contains("feature level 7"));
            client.send("G", "11=b|41=a|55=BTCUSDT|54=1|40=2|38=0.5|44=100").next("8", "150=5", "151=0.500000");
            for (final String option : List.of("8015=Y", "8016=Y"))
            {
                try (RawFixClient later = exchange.connect(ORDER_ENTRY, PLAIN).logOn(FixExchange.ALICE_ED25519, option))
                {
                    assertTrue(later.awaitLogout().contains("feature level 8"));
                }
            }
        }
    }

    @Test
    void shouldContinueAChainOfLevel7AfterTheRaise() throws IOException
    {
        final String buy = "|55=BTCUSDT|54=1|40=2|38=10|44=";
        final String sell = "|55=BTCUSDT|54=2|40=2|38=2|44=100|59=3";
        try (FixExchange exchange = new FixExchange(directory, 7, Map.of());
            RawFixClient client = exchange.connect(ORDER_ENTRY, PLAIN).logOn(BOB);
            RawFixClient seller = exchange.connect(ORDER_ENTRY, PLAIN).logOn(ALICE))
        {
            // A gateway learns of level 7 when the cluster first takes an API key.
            exchange.admin("api-keys", "accountId=0&permissions=SUPPORT");
            client.send("D", "11=a" + buy + 100).next("8", "150=0");
            seller.send("D", "11=s" + sell);
            client.next("8", "150=F", "14=2.000000");
            client.send("G", "11=b|41=a" + buy + 101).next("8", "150=5", "151=8.000000", "14=2.000000");
            assertTrue(exchange.ok(BOB, "GET", "/api/v3/openOrders", "").contains("\"strategyType\":-1000"));

            exchange.admin("feature-level", "featureLevel=8");
            seller.send("D", "11=t" + sell);
            client.next("8", "150=F", "14=4.000000");
            client.send("G", "11=c|41=b" + buy + 102).next("8", "150=5", "151=6.000000", "14=4.000000");
            final AtomicInteger count = new AtomicInteger();
            Await.until("the gateway notices the level", () ->
            {
                final String old = 0 == count.get() ? "c" : "d" + count.get();
                client.send("G", "11=d" + count.incrementAndGet() + "|41=" + old + buy + 102)
                    .next("8", "150=5", "151=6.000000", "14=4.000000");
                return !exchange.ok(BOB, "GET", "/api/v3/openOrders", "").contains("strategyType");
            });
        }
    }

    private Process launchGateway(final TestCluster cluster, final int fixPort) throws IOException
    {
        final Path keys = Files.writeString(directory.resolve("second.keys"), ALICE.lines());
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        final Path configuration = Files.write(directory.resolve("second.properties"), List.of(
            "http.port=" + cluster.freePort(), "http.rehearsal.orders=0", "fix.order.entry.port=" + fixPort,
            "cluster.ingress=" + cluster.ingressEndpoints(), "cluster.archives=" + cluster.archiveEndpoints(),
            "cluster.key.file=" + cluster.keyFile(TestPrincipals.GATEWAY), "cluster.max.wait.ms=0",
            "aeron.dir=" + directory.resolve("aeron"), "api.keys.file=" + keys, "api.keys.max.age.ms=600000",
            "api.keys.import=false"));
        return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m", "-XX:TieredStopAtLevel=1",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
            "-cp", System.getProperty("java.class.path"), GatewayServer.class.getName(), configuration.toString())
            .redirectErrorStream(true).redirectOutput(directory.resolve("second.log").toFile()).start();
    }

    private void awaitLogon(final Process gateway, final int port)
    {
        final Path log = directory.resolve("second.log");
        Await.until("the second gateway takes orders", () ->
        {
            assertTrue(gateway.isAlive(), () -> assertDoesNotThrow(() -> Files.readString(log)));
            try (RawFixClient probe = new RawFixClient(port, PLAIN))
            {
                return "A".equals(FixClient.get(probe.sendLogon(ALICE).read(), 35)) &&
                    "8".equals(FixClient.get(probe.send("AF", "584=a|585=7").read(), 35));
            }
            catch (final IOException ex)
            {
                return false;
            }
        });
    }
}
