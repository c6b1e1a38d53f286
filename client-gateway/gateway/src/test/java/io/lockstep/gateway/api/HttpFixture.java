package io.lockstep.gateway.api;

import io.lockstep.gateway.GatewayRoutes;
import io.lockstep.gateway.api.admin.AdminSettings;
import io.lockstep.gateway.http.ConnectionInitializer;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.HistoryStore;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeyOptions;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.TestKeys;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.StreamNameResolver;
import io.lockstep.gateway.stream.StreamPublisher;
import io.lockstep.gateway.websocket.WebSocketAcceptor;
import io.lockstep.gateway.websocket.WebSocketLimits;
import io.netty.channel.embedded.EmbeddedChannel;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A server on an ephemeral port with a fake cluster, API keys of each kind, and a signing client. Streams are published
 * when the test advances the time.
 */
public final class HttpFixture implements AutoCloseable
{
    public static final long ALICE = 1001;
    public static final long BOB = 1002;
    public static final int MAX_CONNECTIONS = 128;
    private static final int MAX_BODY_BYTES = 16 * 1024;
    private static final WebSocketLimits DEFAULT_LIMITS =
        new WebSocketLimits(MAX_CONNECTIONS, 1_024, 1_000, MAX_BODY_BYTES, 1 << 22);
    private static final HttpClient CLIENT = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

    public final FakeCluster cluster = new FakeCluster();
    public final ApiKeyFile keys;
    public final ApiKeyFile.NewKey alice;
    public final ApiKeyFile.NewKey reader;
    public final ApiKeyFile.NewKey cashier;
    public final ApiKeyFile.NewKey admin;
    final HttpServer server;
    public final ApiRequestFilter gate;
    private final WebSocketAcceptor webSockets;
    public volatile long clockAheadMs;
    /** The CQL store's content; null while it is unreachable. */
    public volatile HistoryStore store;
    private final HistoryStore older = (HistoryStore)Proxy.newProxyInstance(
        HistoryStore.class.getClassLoader(), new Class<?>[]{HistoryStore.class}, (proxy, method, args) ->
        "isThere".equals(method.getName()) ? null != store : method.invoke(store, args));
    private long nowNs;
    private final StreamHub hub = new StreamHub();
    private final StreamPublisher publisher = new StreamPublisher(
        hub, () -> TimeUnit.NANOSECONDS.toMicros(cluster.model.clusterTimeNs()), ExecutionIds.REPORT);
    public volatile long listenKeyAgeMs;

    public HttpFixture(final Path directory) throws IOException
    {
        this(directory, DEFAULT_LIMITS);
    }

    public HttpFixture(final Path directory, final WebSocketLimits limits) throws IOException
    {
        this(directory, limits, RateLimits.UNLIMITED);
    }

    public HttpFixture(
        final Path directory, final WebSocketLimits limits, final RateLimits rateLimits) throws IOException
    {
        this(directory, limits, rateLimits, true, ChainPolicy.OWN_ORDER);
    }

    /** A gateway that has no store configured. */
    public static HttpFixture withoutStore(final Path directory) throws IOException
    {
        return new HttpFixture(directory, DEFAULT_LIMITS, RateLimits.UNLIMITED, false, ChainPolicy.OWN_ORDER);
    }

    /** A gateway that takes the OrderID of a FIX chain for its latest order. */
    public static HttpFixture followingChains(final Path directory, final boolean hasStore) throws IOException
    {
        return new HttpFixture(directory, DEFAULT_LIMITS, RateLimits.UNLIMITED, hasStore, ChainPolicy.LATEST_ORDER);
    }

    private HttpFixture(
        final Path directory,
        final WebSocketLimits limits,
        final RateLimits rateLimits,
        final boolean hasStore,
        final ChainPolicy chainPolicy) throws IOException
    {
        final Path file = directory.resolve("api.keys");
        final StringBuilder lines = new StringBuilder();
        alice = key(lines, "alice", ALICE, "READ,TRADE");
        reader = key(lines, "reader", ALICE, "READ");
        cashier = key(lines, "cashier", 0, "CASHIER");
        admin = key(lines, "admin", 0, "ADMIN");
        Files.writeString(file, lines);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        keys = ApiKeyFile.load(file);
        final LongSupplier epochMicros = () -> (System.currentTimeMillis() + clockAheadMs) * 1_000;
        final ApiKeyStore keyStore = ApiKeyStore.of(keys);
        final ListenKeyRegistry listenKeys =
            new ListenKeyRegistry(() -> System.currentTimeMillis() + listenKeyAgeMs, keyStore);
        gate = GatewayRoutes.create(
            cluster, keyStore, Runnable::run, listenKeys, rateLimits,
            new HistoryPager(hasStore ? older : null, Runnable::run), "XTST", epochMicros,
            (query) -> CompletableFuture.completedFuture(
                "{\"orderId\":" + query.orderId() + ",\"publicOrderId\":7,\"sessionId\":\"1\",\"sequence\":9}"),
            AdminSettings.UNSET, ExecutionIds.REPORT, chainPolicy);
        webSockets =
            new WebSocketAcceptor(hub, new StreamNameResolver(cluster, hub, listenKeys), gate, limits, epochMicros);
        server = new HttpServer(
            "127.0.0.1", 0, 1, new ConnectionLimits(MAX_CONNECTIONS, 0, MAX_BODY_BYTES), gate, null, webSockets);
        cluster.script.reference().account(ALICE).account(BOB);
        publisher.onReady(cluster.model, nowNs);
        cluster.model.listen(publisher);
    }

    private static ApiKeyFile.NewKey key(
        final StringBuilder lines, final String name, final long accountId, final String permissions)
    {
        lines.append("key.").append(name).append(".secret=secret-of-").append(name).append('\n')
            .append("key.").append(name).append(".account=").append(accountId).append('\n')
            .append("key.").append(name).append(".permissions=").append(permissions).append('\n');
        return new ApiKeyFile.NewKey(name, "secret-of-" + name);
    }

    /** A store that has everything. */
    public HistoryStore everything(final MoneyMovement... movements)
    {
        return new WholeHistory(cluster.everything, movements);
    }

    /** Advances the time and publishes pending stream events. */
    public void passTime(final long milliseconds)
    {
        nowNs += TimeUnit.MILLISECONDS.toNanos(milliseconds);
        publisher.onCycle(nowNs);
    }

    public int port()
    {
        return server.port();
    }

    /** The method and path of each route. */
    public List<String> routes()
    {
        return gate.routes();
    }

    /** Creates a SUPPORT key. */
    public ApiKeyFile.NewKey newSupportKey()
    {
        return assertDoesNotThrow(() -> TestKeys.create(keys, 0, Set.of(Permission.SUPPORT), KeyOptions.DEFAULT));
    }

    /** Another key that may read an account. */
    public ApiKeyFile.NewKey newKey(final long accountId)
    {
        final String answer =
            signed("POST", "/api/v1/admin/api-keys", "accountId=" + accountId + "&permissions=READ", admin).body();
        final Matcher key = Pattern.compile("\"apiKey\":\"(\\w+)\".*\"secret\\w*\":\"([^\"]+)\"").matcher(answer);
        assertTrue(key.find(), answer);
        return new ApiKeyFile.NewKey(key.group(1), key.group(2));
    }

    /** A connection without a socket, through the handlers of a real one. */
    public EmbeddedChannel connect()
    {
        return new EmbeddedChannel(
            new ConnectionInitializer(new ConnectionLimits(1, 0, MAX_BODY_BYTES), gate, null, webSockets));
    }

    /** A second server for the same routes and streams. */
    public HttpServer serve(final ConnectionLimits limits)
    {
        return new HttpServer("127.0.0.1", 0, 1, limits, gate, null, webSockets);
    }

    /** Send as it is. */
    public HttpResponse<String> send(
        final String method,
        final String pathAndQuery,
        final String key,
        final String contentType,
        final String body,
        final String... headers)
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder()
            .uri(URI.create("http://127.0.0.1:" + port() + pathAndQuery))
            .timeout(Duration.ofSeconds(10))
            .method(method, null == body ?
                HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0)
        {
            request.headers(headers);
        }
        if (null != key)
        {
            request.header("X-MBX-APIKEY", key);
        }
        if (null != contentType)
        {
            request.header("Content-Type", contentType);
        }
        try
        {
            return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
        catch (final IOException ex)
        {
            throw new AssertionError(method + ' ' + pathAndQuery, ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new AssertionError(ex);
        }
    }

    public HttpResponse<String> get(final String pathAndQuery)
    {
        return send("GET", pathAndQuery, null, null, null);
    }

    /** All parameters and the signature in the query. */
    public HttpResponse<String> signed(
        final String method, final String path, final String query, final ApiKeyFile.NewKey key)
    {
        final String timed = withTime(query);
        return send(method, path + '?' + timed + "&signature=" + sign(timed, key), key.key(), null, null);
    }

    /** All parameters and the signature in a form, which may carry what a URI may not. */
    public HttpResponse<String> form(final String path, final String form, final ApiKeyFile.NewKey key)
    {
        final String timed = withTime(form);
        return send(
            "POST", path, key.key(), "application/x-www-form-urlencoded", timed + "&signature=" + sign(timed, key));
    }

    /** Parameters in a JSON body, time and signature in the query. */
    public HttpResponse<String> json(final String path, final String body, final ApiKeyFile.NewKey key)
    {
        final String timed = withTime("");
        return send(
            "POST", path + '?' + timed + "&signature=" + sign(timed + body, key), key.key(), "application/json", body);
    }

    public static String withTime(final String query)
    {
        return query + (query.isEmpty() ? "" : "&") + "timestamp=" + System.currentTimeMillis();
    }

    public static String sign(final String payload, final ApiKeyFile.NewKey key)
    {
        try
        {
            final Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.secret().getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(payload.getBytes(StandardCharsets.UTF_8)));
        }
        catch (final GeneralSecurityException ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Override
    public void close()
    {
        webSockets.close();
        server.close();
        cluster.close();
    }
}
