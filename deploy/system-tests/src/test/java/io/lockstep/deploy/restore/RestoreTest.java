package io.lockstep.deploy.restore;

import io.lockstep.deploy.cluster.GatewayJsonClient;
import io.lockstep.deploy.cluster.GatewayJsonClient.Reply;
import io.lockstep.deploy.cluster.SbeGenesis;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.Progress;
import io.lockstep.json.Json;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.restore.RestoreManifest;
import io.lockstep.tools.ApiKey;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

/** An operator restores one backup twice with the launcher's commands: as for one machine, then as for several. */
@Tag("system")
@Tag("slow")
class RestoreTest
{
    private static final List<String> NODES = List.of("node0", "node1", "node2");
    private static final long BUYER = 5001;
    private static final long SELLER = 5002;
    private static final long NEWCOMER = 5003;
    private static final long SUSPECT = 5004;
    private static final String SYMBOL = "BTC_USDT";
    private static final long TIMEOUT_MS = 120_000;

    /** Every order id and trade id that a customer was told. */
    private final Set<String> ids = new HashSet<>();
    private final Map<ApiKey, String> auditNames = new HashMap<>();

    @TempDir
    private Path dir;
    private Instance instance;
    private LocalExchange exchange;
    private Path backup;
    private GatewayJsonClient http;
    private ApiKey buyer;
    private ApiKey seller;
    private ApiKey suspect;
    private ApiKey leaked;
    private ApiKey newcomer;

    @BeforeEach
    void requireStores()
    {
        try
        {
            JavaHomes.cassandra(System.getenv());
        }
        catch (final CommandFailure ex)
        {
            abort(ex.getMessage());
        }
        instance = new Instance(dir.resolve("run"));
        exchange = new LocalExchange(SourceTree.find(), instance, new Progress(System.out), new SbeGenesis());
        backup = dir.resolve("backup");
    }

    @AfterEach
    void stop()
    {
        if (null != instance && instance.exists())
        {
            instance.processNames().forEach(exchange.supervisor()::kill);
            instance.removeSharedMemory();
        }
    }

    @Test
    @Timeout(900)
    void shouldPayNothingTwice() throws Exception
    {
        local(0, "up", "--free-ports", "--no-warm-up", "--profile", "fast");
        openForBusiness();
        assertContains(local(0, "backup", backup.toString()), "backup: " + backup);
        changeAfterTheBackup();
        assertNoSecretIsInTheStores();

        assertContains(local(1, "restore", dir.toString()), "is not a backup");
        assertEquals("4207", usdt(), "a wrong folder changes nothing");

        final String output = local(0, "restore", backup.toString());
        assertContains(output, "the exchange is closed; see http://");
        assertRecordNamesEveryChange(output);
        assertContains(output, "the node data in " + instance.data("node2"));
        assertOldDataIsKept();
        assertContains(http.signed(leaked, "GET", "/api/v3/account").toString(), "-1001", "loss apply");
        assertContains(withdraw("second", "5000").toString(), "-1001");
        local(0, "close");
        assertContains(local(2, "close", "--reason", "restore: running"), "must not begin with");
        assertContains(local(1, "open", "--no-trading"), "corrections are outstanding");
        assertContains(local(1, "open"), "corrections are outstanding");
        local(0, "open", "--no-trading", "--force");
        assertEquals("9300", usdt());
        final String closed = withdraw("second", "5000").toString();
        assertTrue(closed.contains("EXCHANGE_CLOSED") || closed.contains("waits for lockstep loss apply"), closed);
        assertContains(local(1, "open"), "corrections are outstanding");
        local(0, "loss", "apply");
        local(0, "open", "--no-trading");
        ok(move("transfer_in", "in-4", SUSPECT, "USDT", "1"));
        assertContains(order(seller, "SELL").toString(), "EXCHANGE_CLOSED");
        assertContains(local(0, "open"), "the exchange is open");
        assertCorrected();
        trade();

        restoreAsOnSeveralMachines();
        assertCorrected();
        trade();
        local(0, "verify");
        refuseAPreparedBackupThatIsInstalledTwice();

        refuseABackupCopiedByHand();
        lockstep(0, "drill", backup.toString());
    }

    private void openForBusiness()
    {
        http = new GatewayJsonClient(instance.settings().ports().gateway());
        admin("POST", "assets", "assetId", "1", "code", "BTC", "scale", "8");
        admin("POST", "assets", "assetId", "2", "code", "USDT", "scale", "8");
        admin("POST", "instruments", "instrumentId", "1", "symbol", SYMBOL, "baseAsset", "BTC", "quoteAsset", "USDT",
            "priceScale", "2", "quantityScale", "2", "tickSize", "0.01", "maxPrice", "1000", "lotSize", "0.01",
            "maxQuantity", "1000", "minNotional", "1", "maxNotional", "1000", "makerFeeBps", "0", "takerFeeBps", "0");
        admin("POST", "instrument-status", "symbol", SYMBOL, "instrumentStatus", "TRADING");
        buyer = account(BUYER);
        seller = account(SELLER);
        suspect = account(SUSPECT);
        leaked = key(SELLER);
        ok(move("transfer_in", "in-1", BUYER, "USDT", "9300"));
        ok(move("transfer_in", "in-2", SELLER, "BTC", "10"));
        ok(move("transfer_in", "in-3", SUSPECT, "BTC", "10"));
        // The corrections of the lost trades are adjustments, which then need the restore's token.
        admin("POST", "approval-rules", "asset", "USDT", "adjustmentsAbove", "0");
    }

    private void changeAfterTheBackup() throws Exception
    {
        ok(withdraw("paid-out", "5000"));
        trade();
        admin("POST", "account-updates", "accountId", "" + SUSPECT, "accountStatus", "SUSPENDED");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", "127.0.0.1:" + instance.settings().ports().kafka()),
            new StringSerializer(), new StringSerializer()))
        {
            producer.send(new ProducerRecord<>("balance.operations", 0, "", Json.write(Map.of("type", "TransferOut",
                "data", Map.of("request_id", "too-much", "user_id", BUYER, "asset_id", 2, "amount", 1L << 50))))).get();
            producer.send(new ProducerRecord<>("balance.operations", 0, "", Json.write(Map.of("type", "TransferIn",
                "data", Map.of("request_id", "by-kafka", "user_id", BUYER, "asset_id", 2, "amount", 700_000_000)))));
        }
        assertTrue(Await.until(TIMEOUT_MS, () -> "4207".equals(usdt())), "the deposit arrives");
        newcomer = account(NEWCOMER);
        admin("DELETE", "api-keys", "apiKey", leaked.name());
    }

    private void assertRecordNamesEveryChange(final String output) throws IOException
    {
        final Path record = Path.of(output.lines().filter((line) -> line.startsWith("record: ")).findFirst()
            .orElseThrow().substring("record: ".length()));
        assertContains(Files.readString(record.resolve("money.csv")), "paid-out", "by-kafka");
        assertContains(Files.readString(record.resolve("corrections.csv")), "REPEAT_REJECT", "too-much");
        assertContains(Files.readString(record.resolve("trades.csv")), "" + BUYER, "" + SELLER);
        assertContains(Files.readString(record.resolve("changes.csv")),
            "" + SUSPECT, "SUSPENDED", "" + NEWCOMER, auditNames.get(newcomer), auditNames.get(leaked));
    }

    /** A key's name is public. It shows that the search has reached the events of the last key. */
    private void assertNoSecretIsInTheStores()
    {
        final String name = auditNames.get(newcomer);
        final StoreSearcher searcher = new StoreSearcher(Stream.concat(
            Stream.of(name, ApiKey.read(instance.apiKeyFile("ADMIN")).secret()),
            auditNames.keySet().stream().flatMap((key) -> Stream.of(key.name(), key.secret()))).toList());
        final int kafka = instance.settings().ports().kafka();
        final int cql = instance.settings().ports().cql();

        assertTrue(Await.until(
            TIMEOUT_MS, () -> searcher.inKafka(kafka).contains(name) && searcher.inCql(cql).contains(name)));
        assertEquals(Set.of(name), searcher.inKafka(kafka));
        assertEquals(Set.of(name), searcher.inCql(cql));
    }

    private void assertOldDataIsKept()
    {
        final String before = "before-" + RestoreManifest.read(instance.data("node0")).orElseThrow().id();
        Stream.concat(
            NODES.stream().map((node) -> instance.data(node).resolve(before).resolve("archive/archive.catalog")),
            Stream.of(instance.data("journal").resolve(before).resolve("generation-1"),
            Path.of(instance.modelFile(Instance.GATEWAY) + "." + before)))
            .forEach((path) -> assertTrue(Files.exists(path), path.toString()));
    }

    private void assertCorrected()
    {
        assertContains(withdraw("again", "5000").toString(), "INSUFFICIENT_BALANCE");
        final String balance = usdt();
        withdraw("paid-out", "5000");
        move("transfer_in", "by-kafka", BUYER, "USDT", "7");
        assertEquals(balance, usdt(), "retries of lost transfers are duplicates");
        assertContains(order(suspect, "SELL").toString(), "ACCOUNT_");
        ok(http.signed(newcomer, "GET", "/api/v3/account"));
        assertEquals(401, http.signed(leaked, "GET", "/api/v3/account").code());
        assertEquals(true, admin("POST", "accounts", "accountId", "" + NEWCOMER).json().get("duplicate"));
    }

    /** The steps of the manual, with the instance's properties files in place of those in /etc/lockstep. */
    private void restoreAsOnSeveralMachines() throws IOException
    {
        final String prepared = dir.resolve("prepared").toString();
        final String bridge = config(Instance.BRIDGE);
        assertContains(lockstep(2, "restore", backup.toString(), "--node", config("node0")), "is not prepared");
        lockstep(0, "restore", backup.toString(), "--into", prepared);
        assertContains(lockstep(1, "restore", prepared, "--node", config("node0")), "a node is running");
        assertContains(lockstep(1, "restore", prepared, "--bridge", bridge), "the bridge is running");
        exchange.stop(Set.copyOf(instance.processNames()));

        for (final String node : NODES)
        {
            lockstep(0, "restore", prepared, "--node", config(node));
        }
        exchange.up(Set.copyOf(NODES));
        final String key = instance.clusterKeyFile("admin").toString();
        assertContains(lockstep(1, "open", "--config", bridge, "--key-file", key), "not recorded yet");
        lockstep(0, "restore", prepared, "--bridge", bridge);
        lockstep(0, "restore", prepared, "--gateway", config(Instance.GATEWAY));
        exchange.up(Set.of(Instance.BRIDGE, Instance.GATEWAY));
        lockstep(0, "loss", "apply", "--config", bridge, "--key-file", key);
        lockstep(0, "open", "--config", bridge, "--key-file", key);
    }

    private void refuseAPreparedBackupThatIsInstalledTwice() throws IOException
    {
        instance.processNames().forEach(exchange.supervisor()::kill);
        for (final String node : NODES)
        {
            DirectoryTree.delete(instance.data(node));
            lockstep(0, "restore", dir.resolve("prepared").toString(), "--node", config(node));
        }
        exchange.up(Set.copyOf(NODES));
        assertContains(local(1, "open"), "a second time");
    }

    private void refuseABackupCopiedByHand() throws IOException
    {
        instance.processNames().forEach(exchange.supervisor()::kill);
        for (final String node : NODES)
        {
            DirectoryTree.delete(instance.data(node));
            NodeDataCopier.copy(backup, instance.data(node), System.out::println);
        }
        assertContains(local(1, "up"), "restore FOLDER");
        assertContains(local(1, "node", "start", "0"), "restore FOLDER");
        assertEquals(List.of(), exchange.runningNames());
    }

    private void trade()
    {
        final Map<String, Object> ask = ok(order(seller, "SELL")).json();
        final Map<String, Object> bid = ok(order(buyer, "BUY")).json();
        final Object tradeId = Json.asObject(((List<?>)bid.get("fills")).get(0)).get("tradeId");
        final List<String> told =
            List.of("order " + ask.get("orderId"), "order " + bid.get("orderId"), "trade " + tradeId);
        for (final String id : told)
        {
            assertFalse(id.endsWith("null"), id);
            assertTrue(ids.add(id), id + " was given out before");
        }
    }

    private Reply order(final ApiKey key, final String side)
    {
        return http.signed(key, "POST", "/api/v3/order", "symbol", SYMBOL, "side", side, "type", "LIMIT",
            "timeInForce", "GTC", "quantity", "1", "price", "100");
    }

    private String usdt()
    {
        return ((List<?>)ok(http.signed(buyer, "GET", "/api/v3/account")).json().get("balances")).stream()
            .map(Json::asObject).filter((balance) -> "USDT".equals(balance.get("asset")))
            .map((balance) -> new BigDecimal("" + balance.get("free")).stripTrailingZeros().toPlainString())
            .findFirst().orElseThrow();
    }

    private Reply withdraw(final String id, final String amount)
    {
        return move("transfer_out", id, BUYER, "USDT", amount);
    }

    private Reply move(final String route, final String id, final long account, final String asset, final String amount)
    {
        return http.postJson(ApiKey.read(instance.apiKeyFile("CASHIER")), "/api/v1/user/" + route,
            Map.of("request_id", id, "user_id", account, "asset", asset, "amount", amount));
    }

    private ApiKey account(final long accountId)
    {
        admin("POST", "accounts", "accountId", "" + accountId);
        return key(accountId);
    }

    private ApiKey key(final long accountId)
    {
        final Map<String, Object> key =
            admin("POST", "api-keys", "accountId", "" + accountId, "permissions", "READ,TRADE").json();
        final ApiKey apiKey = new ApiKey("" + key.get("apiKey"), "" + key.get("secret"));
        auditNames.put(apiKey, (String)key.get("name"));
        return apiKey;
    }

    private Reply admin(final String method, final String route, final String... query)
    {
        return ok(http.signed(ApiKey.read(instance.apiKeyFile("ADMIN")), method, "/api/v1/admin/" + route, query));
    }

    private static Reply ok(final Reply reply)
    {
        assertEquals(200, reply.code(), reply.toString());
        return reply;
    }

    private static void assertContains(final String text, final String... parts)
    {
        Stream.of(parts).forEach((part) -> assertTrue(text.contains(part), part + " is not in: " + text));
    }

    private String config(final String process)
    {
        return instance.config(process + ".properties").toString();
    }

    private String local(final int exitCode, final String... arguments) throws IOException
    {
        return lockstep(exitCode,
            Stream.concat(Stream.of(arguments), Stream.of("--dir", instance.dir().toString())).toArray(String[]::new));
    }

    /** Runs the launcher's script, and returns its output. */
    private String lockstep(final int exitCode, final String... arguments) throws IOException
    {
        final Path file = dir.resolve("output");
        final ProcessBuilder builder = new ProcessBuilder(
            Stream.concat(Stream.of(Path.of("..", "lockstep").toString()), Stream.of(arguments)).toList());
        builder.redirectErrorStream(true).redirectOutput(file.toFile()).environment().put("LOCKSTEP_SKIP_BUILD", "1");
        final int actual = Foreground.run("lockstep", builder, Await.TIMEOUT_MS);
        final String output = Files.readString(file);
        System.out.println("$ lockstep " + String.join(" ", arguments) + "\n" + output);
        assertEquals(exitCode, actual, output);
        return output;
    }
}
