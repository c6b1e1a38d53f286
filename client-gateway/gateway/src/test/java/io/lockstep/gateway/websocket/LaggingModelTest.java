package io.lockstep.gateway.websocket;

import io.lockstep.gateway.cluster.ModelPause;
import io.lockstep.gateway.fix.FixClient;
import io.lockstep.gateway.fix.FixExchange;
import io.lockstep.gateway.fix.FixKey;
import io.lockstep.gateway.fix.FixProfile;
import io.lockstep.gateway.fix.SessionKind;
import io.lockstep.gateway.security.ApiKeyFile.NewKey;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.lockstep.gateway.fix.FixExchange.ADMIN;
import static io.lockstep.gateway.fix.FixExchange.ALICE;
import static io.lockstep.gateway.fix.FixExchange.BOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
@Tag("system")
class LaggingModelTest
{
    private static final long MAX_AGE_MS = 8_000;
    private static final String KEYS = "/api/v1/admin/api-keys";
    private static final String ORDER = "/api/v3/order";
    private static final String OPEN_ORDERS = "/api/v3/openOrders";
    private static final String SYMBOL = "symbol=BTCUSDT";
    private static final String LIMIT_ORDER =
        SYMBOL + "&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=90&newClientOrderId=";
    private static final Pattern LAG = Pattern.compile("\"ageMs\":(\\d+)");

    private final List<OrderScript> scripts = new ArrayList<>();

    @Test
    void shouldTakeCancelsAndFollowKeysWhileTheModelLags(@TempDir final Path directory)
    {
        final Map<String, String> settings =
            Map.of("api.keys.max.age.ms", "" + MAX_AGE_MS, "read.timeout.ms", "5000", "ready.while.lagging", "true");
        try (FixExchange exchange = new FixExchange(directory, settings);
            FixClient fix = exchange.logOn(SessionKind.ORDER_ENTRY, FixProfile.PLAIN, ALICE);
            ApiClient socket = new ApiClient(exchange.gateway().port, ""))
        {
            exchange.addAccount(1003);
            final List<NewKey> keys = List.of(createKey(exchange, "1003"), createKey(exchange, "1003&dialect=BINANCE"));
            final List<String> ofSingles = run(exchange, keys, "a", OrderScript::changeSingleOrders);
            final List<String> ofLists = run(exchange, keys, "b", OrderScript::changeListsAndAll);
            for (final String id : List.of("http", "socket", "legacy", "fix", "rest"))
            {
                place(exchange, ALICE, id);
                fix.next("8", "11=" + id, "150=0");
            }
            place(exchange, BOB, "bob");
            exchange.ok(BOB, "GET", OPEN_ORDERS, SYMBOL);
            scripts.clear();
            final ModelPause pause = exchange.gateway().pauseModel();
            try (pause)
            {
                place(exchange, BOB, "unseen");
                Await.until("the model lags", () -> lagMs(exchange) > MAX_AGE_MS);
                assertEquals("ready\n", exchange.get("/readyz"));

                pause.hideOrders(true);
                assertIterableEquals(ofSingles, run(exchange, keys, "c", OrderScript::changeSingleOrders));
                pause.hideOrders(false);
                assertIterableEquals(ofLists, run(exchange, keys, "d", OrderScript::changeListsAndAll));

                assertCancelled(exchange.ok(ALICE, "DELETE", ORDER, SYMBOL + "&origClientOrderId=http"));
                assertCancelled(socket.askSigned(
                    "order.cancel", Map.of("symbol", "\"BTCUSDT\"", "origClientOrderId", "\"socket\""),
                    ALICE.forHttp()));
                exchange.ok(ALICE, "POST", "/api/v1/order/cancel", "cid=legacy");
                fix.send("F", "11=cancel|41=fix|55=BTCUSDT|54=1");
                fix.send("q", "11=all|530=7");
                fix.next("r", "11=all", "533=1");
                final String all = exchange.ok(BOB, "DELETE", OPEN_ORDERS, SYMBOL);
                assertTrue(all.contains("\"bob\"") && all.contains("\"unseen\""), all);
                assertEquals("[]", exchange.ok(BOB, "DELETE", OPEN_ORDERS, SYMBOL), "the first one was applied");
                final HttpResponse<String> again = exchange.signed(ALICE, "POST", ORDER, LIMIT_ORDER + "http");
                assertTrue(again.body().contains("\"code\":-1001"), again.body());

                assertFollowsKeys(exchange);
            }
            Await.until("the model has caught up", () -> 0 == lagMs(exchange));
            assertEquals("[]", exchange.ok(ALICE, "GET", OPEN_ORDERS, SYMBOL));
            assertEquals(
                Set.of("workingTime", "trailingTime", "preventedMatchId"),
                scripts.stream().flatMap((script) -> script.checkClaims().stream()).collect(Collectors.toSet()));
            assertEquals(401, exchange.signed(BOB, "GET", OPEN_ORDERS, SYMBOL).statusCode());
            for (final String id : List.of("http", "socket", "legacy", "fix", "rest"))
            {
                assertEquals("4", FixClient.get(fix.next(), 150), id);
            }
        }
    }

    private static void assertFollowsKeys(final FixExchange exchange)
    {
        final NewKey key = createKey(exchange, "1002");
        assertEquals("[]", KeyGateway.ok(exchange.gateway().signed("DELETE", OPEN_ORDERS, SYMBOL, key)));

        try (FixClient session = exchange.logOn(SessionKind.ORDER_ENTRY, FixProfile.PLAIN, BOB))
        {
            exchange.ok(ADMIN, "DELETE", KEYS, "apiKey=" + BOB.apiKey());
            assertEquals(401, exchange.signed(BOB, "DELETE", OPEN_ORDERS, SYMBOL).statusCode());
            Await.until("the revoked key's session ends", () -> !session.session().isLoggedOn());
        }
    }

    private static NewKey createKey(final FixExchange exchange, final String account)
    {
        final String created = exchange.ok(ADMIN, "POST", KEYS, "permissions=READ,TRADE&accountId=" + account);
        return new NewKey(KeyGateway.field(created, "apiKey"), KeyGateway.field(created, "secret"));
    }

    private List<String> run(
        final FixExchange exchange,
        final List<NewKey> keys,
        final String name,
        final Function<OrderScript, List<String>> script)
    {
        final List<OrderScript> ofKeys =
            keys.stream().map((key) -> new OrderScript(exchange, key, "run-" + name + keys.indexOf(key))).toList();
        scripts.addAll(ofKeys);
        return ofKeys.stream().map(script).flatMap(List::stream).toList();
    }

    private static void place(final FixExchange exchange, final FixKey key, final String id)
    {
        exchange.ok(key, "POST", ORDER, LIMIT_ORDER + id);
    }

    private static long lagMs(final FixExchange exchange)
    {
        final Matcher lag = LAG.matcher(exchange.get("/status"));
        return lag.find() ? Long.parseLong(lag.group(1)) : 0;
    }

    private static void assertCancelled(final String json)
    {
        assertTrue(json.contains("\"status\":\"CANCELED\""), json);
    }
}
