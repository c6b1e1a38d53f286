package io.lockstep.settlement.verify;

import com.datastax.oss.simulacron.common.cluster.ClusterSpec;
import com.datastax.oss.simulacron.common.codec.ConsistencyLevel;
import com.datastax.oss.simulacron.common.stubbing.PrimeDsl;
import com.datastax.oss.simulacron.server.BoundCluster;
import com.datastax.oss.simulacron.server.Server;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.testing.TestPorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An unreadable source counts neither as a difference nor as a success. */
@Tag("system")
@Timeout(60)
class UnreadableStoreTest
{
    private static final String QUERY = "SELECT * FROM trading.orders";

    @TempDir
    private Path directory;

    private final VerifiedStream verified = VerifiedStream.of(new EventStreamFixture().begin().events());
    private final VerifyResult result = new VerifyResult();

    private static SettlementConfiguration store(final int port, final int waitMs)
    {
        return TestConfiguration.with("cql.contact", "127.0.0.1:" + port, "kafka.bootstrap", "127.0.0.1:" + port,
            "cql.datacenter", "dc1", "verify.wait.ms", Integer.toString(waitMs));
    }

    private void assertUnreadable(final String reason)
    {
        assertEquals(1, result.lines().size(), result.lines().toString());
        assertTrue(result.lines().get(0).startsWith("FAIL  cql readable: " + reason), result.lines().get(0));
        assertEquals(2, result.exitCode());
    }

    @Test
    void shouldRetryAReadThatTimesOutAndGiveUpWithoutFindings() throws Exception
    {
        final InetSocketAddress address = new InetSocketAddress("127.0.0.1", TestPorts.findPort());
        try (Server server = Server.builder().withAddressResolver(() -> address).build();
            BoundCluster store = server.register(ClusterSpec.builder().withNodes(1)))
        {
            store.prime(PrimeDsl.when(QUERY).then(PrimeDsl.readTimeout(ConsistencyLevel.LOCAL_QUORUM, 0, 1, false)));
            new StoreVerifier(store(address.getPort(), 0), result)
                .verifyTables(verified.stream(), verified.model(), () -> false, RangeMode.SCAN);
            assertUnreadable("cannot read table orders in 3 attempts");

            store.clearLogs();
            try (StoreReader reader = new StoreReader(store(address.getPort(), 60_000)))
            {
                final List<Long> ids = new ArrayList<>();
                final CompletableFuture<Boolean> scan =
                    CompletableFuture.supplyAsync(() -> reader.scan("orders", (row) -> ids.add(row.number("id"))));
                await().until(() ->
                    store.getLogs().getQueryLogs().stream().filter((log) -> QUERY.equals(log.getQuery())).count() > 1);
                store.node(0).prime(
                    PrimeDsl.when(QUERY).then(PrimeDsl.rows().row("id", 7L).columnTypes("id", "bigint")));
                assertTrue(scan.get());
                assertEquals(List.of(7L), ids);
            }
        }
    }

    @Test
    void shouldExitWithTwoWhenNoCqlNodeAnswersUnlessSomethingDiffers() throws IOException
    {
        new StoreVerifier(store(TestPorts.findPort(), 0), result)
            .verifyTables(verified.stream(), verified.model(), () -> false, RangeMode.SCAN);
        assertUnreadable("cannot connect in 3 attempts");

        final Check check = new Check("kafka engine.outputs");
        check.failMissing(() -> "event 1");
        result.add(List.of(check));
        assertEquals(1, result.exitCode());
    }

    @Test
    void shouldGiveUpOnKafkaWhenNoBrokerAnswers() throws IOException
    {
        try (KafkaReader reader = new KafkaReader(store(TestPorts.findPort(), 0), 100))
        {
            final String message = assertThrows(UnreadableStoreException.class,
                () -> reader.read(new KafkaCheck(verified.stream(), verified.model()))).getMessage();
            assertTrue(message.startsWith("cannot find the start of engine.outputs in 3 attempts"), message);
        }
    }

    @Test
    void shouldNotSayOkForNothing()
    {
        result.add(new EventModel().checks());
        assertTrue(result.lines().stream().allMatch((line) -> line.startsWith("none  ")), result.lines().toString());
        assertEquals(2, result.exitCode());
    }

    @Test
    void shouldExitWithTwoWhenNoNodeCanBeRead() throws Exception
    {
        final Properties properties = TestConfiguration.properties();
        properties.setProperty("cluster.archives", "127.0.0.1:" + TestPorts.findPort());
        properties.setProperty("cluster.key.file", Files.writeString(directory.resolve("empty.key"), "").toString());
        properties.setProperty("aeron.dir", directory.resolve("aeron").toString());
        final Path file = directory.resolve("bridge.properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            properties.store(writer, null);
        }

        final Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED", "-XX:TieredStopAtLevel=1", "-Xmx256m",
            "-cp", System.getProperty("java.class.path"), Verify.class.getName(), file.toString())
            .redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(2, process.waitFor(), output);
        assertTrue(output.contains("FAIL  nodes readable: node 0 does not answer"), output);
        assertFalse(output.lines().anyMatch((line) -> line.startsWith("ok")), output);
    }
}
