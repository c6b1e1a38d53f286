package io.lockstep.deploy.released;

import static io.lockstep.deploy.released.ReleasedFiles.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.cluster.BlockingClient;
import io.lockstep.deploy.demo.HttpApi;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Foreground;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A whole instance that the first release left: nodes, Kafka and Cassandra open its data, and everything in it is as it
 * was. The ports are others: no data depends on them.
 */
@Tag("system")
class ReleasedInstanceTest
{
    /** As the data was left, and as it is when no transfer is remembered any more, a week later. */
    private static final Set<String> STATE_HASHES = Set.of("17896346069155850007", "10242308882672258860");
    private static final long TIMEOUT_MS = 120_000;
    private static final Map<Integer, String> ACCOUNTS = Map.of(
        39001, "GBTC 93.8 + 5.08, GETH 10 + 0, GUSDT 5056063.88 + 0; g4, g9",
        39002, "GBTC 101.11776 + 0, GETH 10 + 0, GUSDT 4845880 + 98000; g5",
        39003, "GBTC 100 + 0, GETH 8 + 2, GUSDT 4980400 + 19600; g6, g7");

    @TempDir
    private Path dir;
    private Instance instance;
    private LocalExchange exchange;

    @BeforeEach
    void unpack() throws IOException
    {
        instance = new Instance(dir.resolve("run"));
        ReleasedFiles.unpack("stores.tar.gz", instance.dir());
        for (final String node : NODES)
        {
            // All three recorded the same, so one of them is kept.
            ReleasedFiles.unpack("node.tar.gz", instance.data(node));
        }
        exchange = ReleasedFiles.onFreePorts(instance);
    }

    @AfterEach
    void stop()
    {
        if (null != exchange)
        {
            exchange.down();
        }
    }

    @Test
    @Timeout(600)
    void shouldComeToTheSameFromTheSnapshotAndFromTheLogAlone() throws IOException
    {
        exchange.up(NODES);
        assertStateHash();
        assertTrue(exchange.down(), "a process had to be killed");

        ReleasedFiles.invalidateSnapshots(instance);
        // A node stops when an event is not the one that it recorded.
        exchange.up(NODES);
        assertStateHash();
        exchange.up(Set.of(Instance.GATEWAY));
        assertAccounts();
    }

    @Test
    @Tag("slow")
    @Timeout(600)
    void shouldFindTheStoresEqualToTheNodes() throws IOException
    {
        ReleasedFiles.startWithStores(exchange);
        final Path output = dir.resolve("verify.txt");
        final int exitCode = Foreground.run("verify", new ProcessBuilder(
            new ExchangeParts(SourceTree.find(), instance).verifyCommand())
            .redirectErrorStream(true).redirectOutput(output.toFile()), TIMEOUT_MS);
        assertEquals(0, exitCode, Files.readAllLines(output).stream()
            .filter((line) -> !line.startsWith("ok") && !line.startsWith("none")).toList().toString());
    }

    private void assertStateHash()
    {
        try (BlockingClient client = new BlockingClient(instance, "admin"))
        {
            final String hash =
                Long.toUnsignedString(client.send((exchangeClient) -> exchangeClient.requestStateHash()).stateHash());
            assertTrue(STATE_HASHES.contains(hash), hash);
        }
    }

    private void assertAccounts() throws IOException
    {
        final Properties keys = new Properties();
        try (var reader = Files.newBufferedReader(instance.apiKeysFile()))
        {
            keys.load(reader);
        }
        final HttpApi api = new HttpApi(instance.settings().ports().gateway());
        ACCOUNTS.forEach((accountId, expected) ->
            assertEquals(expected, account(api, key(keys, accountId)), "account " + accountId));
    }

    /** An API key that was given out by the first release. */
    private static HttpApi.Key key(final Properties keys, final int accountId)
    {
        final String name = keys.stringPropertyNames().stream()
            .filter((key) -> key.endsWith(".account") && keys.getProperty(key).equals("" + accountId))
            .map((key) -> key.split("\\.")[1]).findFirst().orElseThrow();
        return new HttpApi.Key(name, keys.getProperty("key." + name + ".secret"));
    }

    /** Balances as free + locked, then the open orders. */
    private static String account(final HttpApi api, final HttpApi.Key key)
    {
        final Set<String> balances = new TreeSet<>();
        final Map<?, ?> account = api.signed(key, "GET", "/api/v3/account", "omitZeroBalances", "true").json();
        for (final Object each : (List<?>)account.get("balances"))
        {
            final Map<?, ?> balance = (Map<?, ?>)each;
            balances.add(balance.get("asset") + " " + plain(balance.get("free")) + " + " +
                plain(balance.get("locked")));
        }
        final Set<String> orders = new TreeSet<>();
        for (final Object each : api.signed(key, "GET", "/api/v3/openOrders").list())
        {
            orders.add(String.valueOf(((Map<?, ?>)each).get("clientOrderId")));
        }
        return String.join(", ", balances) + "; " + String.join(", ", orders);
    }

    private static String plain(final Object amount)
    {
        return new BigDecimal(String.valueOf(amount)).stripTrailingZeros().toPlainString();
    }
}
