package io.lockstep.deploy.released;

import io.lockstep.deploy.Lockstep;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.json.Json;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.RequestSigner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A user's script of each release, as its manual describes the steps, sets up a new exchange and trades on it. That of
 * 0.6.0 gains {@code --defaults 0.6}, and that of 0.7.0 is unchanged.
 */
@Tag("system")
@Timeout(300)
class ReleasedScriptsTest
{
    private static final long FIRST_REPORT_ID = 100_000_000_000_000L;
    private static final Long BAD_SIGNATURE = -1022L;

    private final HttpClient http = HttpClient.newHttpClient();
    @TempDir
    private Path dir;
    private Instance instance;
    private LocalExchange exchange;

    @AfterEach
    void stop()
    {
        if (null != exchange)
        {
            // A clean stop would take longer than the script.
            exchange.runningNames().forEach(exchange.supervisor()::kill);
            instance.removeSharedMemory();
        }
    }

    @Test
    void shouldServeAScriptOfRelease06() throws Exception
    {
        setUp("keys --create --defaults 0.6");
        assertTrue(Files.exists(instance.clusterKeyFile("trader-1001")));
        assertEquals(true, deposit(instance.apiKeyFile("CASHIER"), "signature", 2001, "EUR").get("success"));
        assertEquals(true, deposit(key("payments"), "signature", 2002, "ETH").get("success"));
        assertFalse(market().containsKey("maxFills"));

        try (ReleasedFixClient orders = new ReleasedFixClient(instance, "DESK", 0);
            ReleasedFixClient copies = new ReleasedFixClient(instance, ports().get(1), "DESK", 0);
            ReleasedFixClient prices = new ReleasedFixClient(instance, ports().get(2), "DESK", 0))
        {
            final String time = ReleasedFixClient.now();
            for (final ReleasedFixClient session : List.of(orders, copies, prices))
            {
                assertEquals("A", last(session.logOnSigned("buyer", time).until(Map.of("35", "A"))).get("35"));
            }
            final String firstId = order(orders, "D", "11=a|38=10|44=100|").get("37");
            final String orderId = order(orders, "G", "11=b|41=a|38=10|44=101|").get("37");
            assertNotEquals(firstId, orderId);
            sell("4");
            assertEquals("9", order(orders, "G", "11=c|41=b|38=3|44=101|").get("35"), "below CumQty");

            assertTrue(amendmentId(orderId) < FIRST_REPORT_ID);
            assertCancels(orderId);
        }

        final Set<String> unsafe = Set.of(
            "api.keys.strict.staff=false", "execution.ids=event", "fix.replace.keeps.order.id=false",
            "fix.logon.shared=true", "fix.contradictions=ignore", "feature.level=7", "fill.limit=none",
            "staff.route.signatures=optional");
        assertStatus(7, unsafe);
        final String raise = lockstep("admin feature-level --dry-run");
        unsafe.forEach((name) -> assertEquals(!name.startsWith("feature"), raise.contains(name), name + raise));
    }

    @Test
    void shouldServeAScriptOfRelease07() throws Exception
    {
        setUp("keys --create");
        assertFalse(Files.exists(instance.clusterKeyFile("trader-1001")));
        for (final Path cashier : List.of(instance.apiKeyFile("CASHIER"), key("payments")))
        {
            assertEquals(BAD_SIGNATURE, deposit(cashier, "signature", 2001, "EUR").get("code"));
        }
        assertEquals(true, deposit(instance.apiKeyFile("CASHIER"), "routeSignature", 2001, "EUR").get("success"));
        assertEquals(true, deposit(key("payments"), "routeSignature", 2002, "ETH").get("success"));
        assertEquals(500L, market().get("maxFills"));

        try (ReleasedFixClient orders = new ReleasedFixClient(instance, "DESK", 0))
        {
            orders.logOnSigned("buyer", ReleasedFixClient.now());
            final String firstId = order(orders, "D", "11=a|1=77|15=JPY|38=10|44=100|").get("37");
            final Map<String, String> replaced = order(orders, "G", "11=b|41=a|38=10|44=101|");
            assertEquals(List.of("5", firstId), List.of(replaced.get("150"), replaced.get("37")));
            sell("4");

            final String orderId = replaced.get("17").split("-")[1];
            assertTrue(amendmentId(orderId) > FIRST_REPORT_ID);
            assertCancels(orderId);
        }
        assertStatus(FeatureLevel.LATEST, Set.of("fix.contradictions=ignore"));
    }

    private void setUp(final String createKeys) throws IOException
    {
        lockstep(createKeys);
        instance = new Instance(dir);
        exchange = ReleasedFiles.onFreePorts(instance);
        exchange.writeSettings(Instance.NODE, "warm.up.ms=0\n");
        exchange.writeSettings(Instance.GATEWAY, "http.rehearsal.orders=0\n");
        Files.createDirectories(key("buyer").getParent());
        lockstep("up --fix --no-stores");
        Stream.of(
            "create-asset ETH --id 3 --scale 8",
            "create-asset EUR --id 4 --scale 6",
            "create-market ETH_EUR --id 2 --base ETH --quote EUR --price-scale 2 --quantity-scale 4 --tick-size 0.01 " +
            "--max-price 100000 --lot-size 0.0001 --max-quantity 10000 --min-notional 5 --max-notional 10000000 " +
            "--maker-fee-bps 10 --taker-fee-bps 20",
            "create-account 2001",
            "create-account 2002",
            "create-key 2001 READ,TRADE --out " + key("buyer"),
            "create-key 2002 READ,TRADE --out " + key("seller"),
            "create-key 0 CASHIER --out " + key("payments")).forEach((command) -> lockstep("admin " + command));
    }

    private Path key(final String who)
    {
        return dir.resolve("keys/fixture/" + who + ".key");
    }

    private List<Integer> ports()
    {
        return instance.settings().ports().fix(1);
    }

    private String lockstep(final String command)
    {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        final CommandLine line = Lockstep.commandLine().setOut(out).setErr(out);
        assertEquals(0, line.execute((command + " --dir " + dir).split(" ")), () -> command + ": " + text);
        return text.toString();
    }

    private Map<String, Object> deposit(final Path key, final String signature, final long account, final String asset)
        throws Exception
    {
        return Json.asObject(request(key, signature, "POST", "/api/v1/transfer_in",
            "request_id=wire-" + asset + "&user_id=" + account + "&asset=" + asset + "&amount=5000"));
    }

    private Map<String, Object> market() throws Exception
    {
        final Object info = send(HttpRequest.newBuilder(uri("/api/v3/exchangeInfo")));
        return Json.asObject(((List<?>)Json.asObject(info).get("symbols")).get(0));
    }

    /** Returns the first answer about the message's ClOrdID. */
    private static Map<String, String> order(final ReleasedFixClient session, final String type, final String fields)
        throws IOException
    {
        session.send(type, fields + "55=ETH_EUR|54=1|40=2|60=" + ReleasedFixClient.now() + '|');
        return last(session.until(Map.of("11", fields.substring("11=".length(), fields.indexOf('|')))));
    }

    private static Map<String, String> last(final List<Map<String, String>> messages)
    {
        return messages.getLast();
    }

    private void sell(final String quantity) throws Exception
    {
        final Object order = trade("seller", "POST", "order", "side=SELL&type=MARKET&quantity=" + quantity);
        assertEquals("FILLED", Json.asObject(order).get("status"), order::toString);
    }

    private long amendmentId(final String orderId) throws Exception
    {
        final Object amended = trade("buyer", "PUT", "order/amend/keepPriority", "newQty=9&orderId=" + orderId);
        final long executionId = Json.number(Json.asObject(amended).get("executionId"));
        assertTrue(executionId > 0, amended::toString);
        return executionId;
    }

    private void assertCancels(final String orderId) throws Exception
    {
        final Object order = trade("buyer", "DELETE", "order", "orderId=" + orderId);
        assertEquals("CANCELED", Json.asObject(order).get("status"), order::toString);
        assertEquals(List.of(), trade("buyer", "GET", "openOrders", ""));
    }

    private void assertStatus(final long featureLevel, final Set<String> unsafeDefaults)
    {
        final Map<String, Object> status = Json.asObject(Json.parse(lockstep("status --json")));
        assertEquals(featureLevel, status.get("featureLevel"));
        assertEquals(List.of(), status.get("defaultsNotChecked"));
        assertEquals(unsafeDefaults, ((List<?>)status.get("unsafeDefaults")).stream().map(Json::asObject)
            .map((it) -> it.get("name") + "=" + it.get("value")).collect(Collectors.toSet()));
    }

    private Object trade(final String who, final String method, final String route, final String query) throws Exception
    {
        return request(
            key(who), "signature", method, "/api/v3/" + route, query + (query.isEmpty() ? "" : "&") + "symbol=ETH_EUR");
    }

    private Object request(
        final Path keyFile, final String signatureName, final String method, final String path, final String parameters)
        throws Exception
    {
        final RequestSigner signer = new RequestSigner(ApiKey.read(keyFile));
        final String query = parameters + "&recvWindow=60000&timestamp=" + System.currentTimeMillis();
        final String signature = "signature".equals(signatureName) ?
            signer.signature(query) : signer.routeSignature(method, path, query, "");
        return send(HttpRequest.newBuilder(uri(path + '?' + query + '&' + signatureName + '=' + signature))
            .header("X-MBX-APIKEY", signer.key()).method(method, HttpRequest.BodyPublishers.noBody()));
    }

    private URI uri(final String path)
    {
        return URI.create("http://127.0.0.1:" + instance.settings().ports().gateway() + path);
    }

    private Object send(final HttpRequest.Builder request) throws Exception
    {
        return Json.parse(http.send(
            request.version(HttpClient.Version.HTTP_1_1).build(), HttpResponse.BodyHandlers.ofString()).body());
    }
}
