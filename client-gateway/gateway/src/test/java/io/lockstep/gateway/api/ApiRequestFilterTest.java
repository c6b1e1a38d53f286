package io.lockstep.gateway.api;

import io.lockstep.gateway.api.ApiRequestFilter.NamedRequest;
import io.lockstep.gateway.api.ApiRequestFilter.SessionRequest;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.http.RawRequest;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeySealer;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.gateway.security.TestReplica;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Who gets through the filter, and as whom. It needs no server, so that PIT can run it for each mutant. */
class ApiRequestFilterTest
{
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final InetAddress CLIENT = InetAddress.getLoopbackAddress();
    private static final String ORDER = "POST /api/v3/order";
    private static final String KEYS = """
        key.trader.account=7
        key.trader.permissions=READ,TRADE
        key.reader.account=7
        key.reader.permissions=READ
        key.orphan.permissions=READ,TRADE
        key.admin.permissions=ADMIN
        key.support.permissions=SUPPORT
        key.remote.account=7
        key.remote.permissions=READ,TRADE
        key.remote.addresses=192.0.2.7
        key.strict.account=7
        key.strict.permissions=READ,TRADE
        key.strict.requireRouteSignature=true
        key.binance.account=7
        key.binance.permissions=READ,TRADE
        key.binance.clientOrderIdRule=BINANCE
        """;

    private final TestReplica replica = new TestReplica();
    private final Map<String, String> headers = new HashMap<>();
    private final Map<String, String> webSocketParams = new HashMap<>(Map.of("timestamp", "" + NOW_MS, "a", "1"));
    private ApiKeyStore keys;
    private ApiRequestFilter filter;
    private boolean isBusy;
    /** The last request that reached its handler. */
    private HttpCall handled;

    @BeforeEach
    void start(@TempDir final Path directory) throws IOException
    {
        keys = new ApiKeyStore(
            TestReplica.write(directory.resolve("keys"), KEYS.replaceAll("(.*)permissions.*", "$0\n$1secret=s")),
            TestReplica.SEALER, replica, TestReplica.MAX_AGE_NS);
        keys.onReconciled();
        final Router.Handler handler = Router.sync((call) ->
        {
            handled = call;
            call.reply("text/plain", "handled " + call.params().peek("a") + ' ' + call.time(1_000_000));
        });
        final Router router = new Router();
        router.open("GET", "/open", handler);
        router.unsigned("POST", "/stream", Permission.READ, handler);
        router.signed("GET", "/api/v3/account", Permission.READ, handler);
        router.signed("POST", "/api/v3/order", Permission.TRADE, handler);
        router.signed("DELETE", "/api/v3/order", Permission.TRADE, handler);
        router.signed("GET", "/support", Permission.SUPPORT, handler);
        router.signed("POST", "/admin", Permission.ADMIN, handler);
        router.signed("GET", "/api/v1/admin/overview", Permission.SUPPORT, handler);
        filter = new ApiRequestFilter(
            router, keys, null, new RequestRateLimiter(new RateLimits(1_000, 1, 1, 0), () -> 0, OrderRateTracker::new),
            () -> isBusy, () -> NOW_MS * 1_000);
    }

    /** Returns the status and the body. */
    private String replyOf(final Consumer<ReplySink> request)
    {
        final StringBuilder reply = new StringBuilder();
        handled = null;
        request.accept(new ReplySink()
        {
            @Override
            public void send(final int httpStatus, final String contentType, final String body)
            {
                reply.append(httpStatus).append(' ').append(body);
            }

            @Override
            public void header(final String name, final String value)
            {
                headers.put(name, value);
            }
        });
        assertEquals(reply.toString().startsWith("200"), null != handled, reply::toString);
        return reply.toString();
    }

    /** NOW stands for the time, and SIGNED for the signature in the scheme that its parameter names. */
    private String http(final String route, final String key, final String query, final String body)
    {
        final String[] parts = route.split(" ");
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        final String timed = query.replace("NOW", Long.toString(NOW_MS));
        final SignedPayload payload =
            new RawRequest(parts[0], parts[1], timed, key, null, null, null, bytes, CLIENT).signedPayload();
        final String signed = timed.replace("SIGNED", HexFormat.of().formatHex(keys.find("admin").sign(payload)));
        return replyOf((sink) ->
            filter.dispatch(new RawRequest(parts[0], parts[1], signed, key, null, null, null, bytes, CLIENT), sink));
    }

    private String signed(final String route, final String key)
    {
        return http(route, key, "timestamp=NOW&signature=SIGNED", "");
    }

    private String webSocket(final String route, final String key, final ApiKey signer, final String identity)
    {
        final String[] parts = route.split(" ");
        return replyOf((sink) -> filter.dispatch(new NamedRequest(
            parts[0], parts[1], webSocketParams, "MICROSECOND", key, () -> signer, CLIENT,
            () -> identity.getBytes(StandardCharsets.UTF_8)), sink));
    }

    private void fix(final String route, final String identity)
    {
        final String[] parts = route.split(" ");
        handled = null;
        filter.dispatch(
            new SessionRequest(parts[0], parts[1], new Params(), keys.find("trader"), CLIENT, identity, 9, false),
            (result) -> {});
    }

    private static void assertHas(final String part, final String reply)
    {
        assertTrue(reply.contains(part), reply);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        POST /api/v3/order  | trader  | handled
        POST /api/v3/order  |         | -2014
        POST /api/v3/order  | a-b     | -2014
        POST /api/v3/order  | unknown | no such key
        POST /api/v3/order  | remote  | may not be used from 127.0.0.1
        POST /api/v3/order  | reader  | lacks the permission TRADE"
        POST /api/v3/order  | admin   | lacks the permission TRADE"
        POST /api/v3/order  | orphan  | belongs to no account
        GET /api/v3/account | orphan  | belongs to no account
        GET /support        | support | handled
        GET /support        | admin   | handled
        GET /support        | trader  | it belongs to account 7 and has READ,TRADE
        GET /support        | orphan  | it belongs to no account
        POST /admin         | support | lacks the permission ADMIN
        """)
    void shouldCheckTheKey(final String route, final String key, final String reply)
    {
        assertHas(reply, signed(route, key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET /open           |        | a=1                                       | ''      | handled 1 1
        POST /stream        | reader | a=1                                       | ''      | handled 1
        GET /api/v3/account | reader | timestamp=NOW                             | ''      | -1102
        GET /api/v3/account | reader | timestamp=NOW&signature=00                | ''      | -1022
        GET /api/v3/account | reader | timestamp=NOW&routeSignature=00           | ''      | routeSignature
        GET /api/v3/account | reader | timestamp=1&signature=SIGNED              | ''      | -1021
        GET /api/v3/account | strict | timestamp=NOW&signature=SIGNED            | ''      | -1022
        GET /api/v3/account | strict | timestamp=NOW&routeSignature=SIGNED       | ''      | handled
        GET /api/v3/account | reader | timestamp=NOW&user_id=7&signature=SIGNED  | ''      | handled
        GET /api/v3/account | reader | timestamp=NOW&user_id=8&signature=SIGNED  | ''      | user_id
        POST /api/v3/order  | trader | timestamp=NOW&user_id=8&signature=SIGNED  | ''      | user_id
        POST /admin         | admin  | timestamp=NOW&user_id=8&signature=SIGNED  | ''      | handled
        POST /api/v3/order  | trader | timestamp=NOW&signature=SIGNED            | a=2     | handled 2
        POST /api/v3/order  | trader | timestamp=NOW&a=1&signature=SIGNED        | a=2     | handled 1
        POST /api/v3/order  | trader | timestamp=NOW&signature=SIGNED            | {"a":3} | handled 3
        """)
    void shouldCheckTheSignatureAndTheAccount(
        final String route, final String key, final String query, final String body, final String reply)
    {
        assertHas(reply, http(route, key, query, body));
    }

    @Test
    void shouldRejectARouteSignatureThatIsReplayedAsABody()
    {
        assertHas("-1022", http(ORDER, "trader", "signature=SIGNED", "lockstep-route\n"));
        assertHas("-1022", http(ORDER, "trader", "lockstep-&signature=SIGNED", "route\nPOST"));
        assertHas("-1102", http(ORDER, "trader", "signature=SIGNED", "lockstep-routes"));
    }

    @Test
    void shouldServeOnlyTheOverviewWithStaleKeysAndCallNoUnknownOrUnreadableKeyInvalid()
    {
        replica.put(
            new ApiKey("sealed", "s", 7, keys.find("trader").permissions()), new KeySealer(List.of(new byte[1])), 2, "",
            1);
        assertHas("sealing key", signed(ORDER, "sealed"));

        replica.ageNs = TestReplica.MAX_AGE_NS + 1;
        assertHas("503", signed(ORDER, "trader"));
        assertHas("503", webSocket("POST /stream", "reader", null, ""));
        assertHas("handled", signed("GET /api/v1/admin/overview", "support"));
        assertHas("503", signed("GET /api/v1/admin/overview", "unknown"));
    }

    @Test
    void shouldShedOnlyNewOrdersWhileBusy()
    {
        isBusy = true;
        assertHas("503", signed(ORDER, "trader"));
        assertHas("handled", signed("DELETE /api/v3/order", "trader"));
        assertHas("handled", signed("GET /api/v3/account", "trader"));
    }

    @Test
    void shouldCheckTheSignerOfAWebSocketRequestAndNotTheKeyThatItNames()
    {
        assertHas("handled 1 1000", webSocket("GET /open", null, null, ""));
        assertHas("lacks the permission", webSocket(ORDER, "trader", keys.find("reader"), ""));
        assertHas("may not be used from", webSocket("POST /stream", "remote", null, ""));
        assertHas("handled", webSocket("POST /stream", "reader", null, ""));
    }

    @Test
    void shouldTellTheHandlerWhoSignedWhatAndWhen()
    {
        filter.interceptWith(new RequestInterceptor()
        {
            @Override
            public Router.Handler intercept(final HttpCall call, final String apiKey, final Router.Handler handler)
            {
                return handler;
            }

            @Override
            public long clockOffsetUs(final ApiKey key)
            {
                return 60_000_000;
            }
        });
        http(ORDER, "trader", "timestamp=" + (NOW_MS + 60_000) + "&signature=SIGNED", "");
        assertEquals(
            List.of(keys.find("trader"), CLIENT, 7L, NOW_MS * 1_000_000, (NOW_MS + 5_000) * 1_000),
            List.of(handled.key(), handled.address(), handled.caller().clientId(), handled.signedAtNs(),
            handled.expiresAtUs()));

        fix("DELETE /api/v3/order", "");
        assertEquals(
            List.of(keys.find("trader"), CLIENT, NOW_MS * 1_000_000, 9L),
            List.of(handled.key(), handled.address(), handled.signedAtNs(), handled.expiresAtUs()));
        assertTrue(handled.takesResults());

        http("GET /open", "trader", "", "");
        assertTrue(handled.caller().clientId() < 0, "an address must not use up an account's share");
    }

    @Test
    void shouldGiveOnlyTheCopiesOfARequestTheSameIdempotencyKey()
    {
        final String route = "DELETE /api/v3/order";
        for (final Consumer<String> sender : List.<Consumer<String>>of(
            (text) -> http(route, "trader", "timestamp=NOW&signature=SIGNED", "a=" + text),
            (text) -> webSocket(route, null, keys.find("trader"), text),
            (text) -> fix(route, text)))
        {
            final List<Long> hashes = new ArrayList<>();
            for (final String text : List.of("1", "1", "2"))
            {
                sender.accept(text);
                hashes.add(handled.requestKey("step").high());
            }
            assertEquals(hashes.get(0), hashes.get(1));
            assertNotEquals(hashes.get(0), hashes.get(2));
        }
    }

    @Test
    void shouldCountTheRequestsOfEveryProtocolAgainstTheSameLimits()
    {
        assertHas("handled", signed(ORDER, "trader"));
        assertHas("429", webSocket(ORDER, null, keys.find("trader"), ""));
        fix(ORDER, "");
        assertNull(handled);
        assertEquals(3, filter.usedWeight(CLIENT).count());

        webSocket("GET /api/v3/account", null, keys.find("trader"), "");
        assertEquals("23", headers.get("X-MBX-USED-WEIGHT"));
    }

    @Test
    void shouldRejectAStaffRequestWhoseReasonTheAuditTrailCannotTake()
    {
        assertHas("reason: must have at most",
            http("POST /admin", "admin", "timestamp=NOW&signature=SIGNED", "reason=" + "r".repeat(1_000)));
    }

    @Test
    void shouldAnswerInTheDialectOfTheNamedKeyAndTheStyleOfTheRoute()
    {
        assertHas("400 {\"code\":-1102", http(ORDER, "binance", "timestamp=NOW", ""));
        webSocketParams.put("recvWindow", "60001");
        assertHas("-1102", webSocket(ORDER, "binance", keys.find("binance"), ""));
        assertHas("-1131", webSocket(ORDER, "trader", keys.find("trader"), ""));

        filter.addRoutes((router) -> router.legacy("GET", "/legacy", Permission.READ, null));
        assertHas("\"success\":false", signed("GET /legacy", "unknown"));

        assertHas("handled null 1000", replyOf((sink) -> filter.dispatch(
            new RawRequest("GET", "/open", "", null, null, "MICROSECOND", "text/csv", new byte[0], CLIENT), sink)));
        assertTrue(handled.accepts("text/csv"));
    }

    @Test
    void shouldChargeForAllButAScrapeWithoutABodyAndABinanceKeysOrder()
    {
        filter.serveMetrics(AddressAllowList.ANYWHERE, Runnable::run, () -> "");
        scrape(CLIENT, 0);
        assertHas("handled", signed(ORDER, "binance"));
        assertEquals(0, filter.usedWeight(CLIENT).count());

        scrape(CLIENT, 1);
        filter.charge(CLIENT, 2);
        assertHas("401", replyOf((sink) -> filter.reject(ApiErrors.noKey(), CLIENT, sink)));
        assertEquals("3", headers.get("X-MBX-USED-WEIGHT"));
    }

    @Test
    void shouldShowTheRequestsOfEveryProtocolOnlyToTheReadersOfMetrics()
    {
        filter.serveMetrics(AddressAllowList.of(List.of("127.0.0.1")), Runnable::run, () ->
        {
            final Scrape scrape = new Scrape(new MetricList().addAll(RequestMetrics.all()));
            filter.counts().addTo(scrape);
            return scrape.text();
        });
        final String route = "DELETE /api/v3/order";
        signed(route, "trader");
        webSocket(route, null, keys.find("trader"), "");
        fix(route, "");

        assertHas("{route=\"" + route + "\",status=\"200\"} 3", scrape(CLIENT, 0));
        assertHas("metrics.readers: lets in 127.0.0.1", scrape(null, 0));
    }

    private String scrape(final InetAddress address, final int bodyBytes)
    {
        final StringBuilder reply = new StringBuilder();
        filter.dispatch(
            new RawRequest("GET", "/metrics", "", null, null, null, null, new byte[bodyBytes], address),
            (httpStatus, contentType, body) -> reply.append(body));
        return reply.toString();
    }
}
