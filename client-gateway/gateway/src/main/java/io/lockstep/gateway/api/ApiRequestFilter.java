package io.lockstep.gateway.api;

import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.Caller.Lane;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.RawRequest;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.http.RequestDispatcher;
import io.lockstep.gateway.http.SlowClientTracker;
import io.lockstep.gateway.json.FlatJsonParser;
import io.lockstep.gateway.limits.AddressRateLimiter;
import io.lockstep.gateway.limits.QueryTimeLimiter;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.security.AddressAllowList;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.RecvWindowValidator;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.metrics.Scrape;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.lockstep.gateway.api.Router.sync;

/**
 * The entry point of every API request: it finds the route, applies rate limits, authenticates, parses the parameters,
 * and then calls the handler. Thread-safe.
 */
public final class ApiRequestFilter implements RequestDispatcher
{
    /**
     * The routes that are served even while the API keys are stale. The operations page needs them most while the
     * cluster is down, and they expose no account data.
     */
    private static final Set<String> TAKES_STALE_KEYS =
        Set.of("GET /api/v1/admin/overview", "GET /api/v1/admin/identity");

    private final Router router;
    private final ApiKeyStore keys;
    private final SignerVerifier verifier;
    private final RequestRateLimiter meter;
    private final LongSupplier epochMicros;
    private final BooleanSupplier isBusy;
    private final RequestMetrics counts = new RequestMetrics();
    private final RenderQueue queryRenderer = new RenderQueue();
    /** A separate queue, so that an order with many fills does not wait behind query responses. */
    private final RenderQueue commandRenderer = new RenderQueue();
    private final QueryTimeLimiter readTimeLimits = new QueryTimeLimiter();
    private final SlowClientTracker unsentAnswers = new SlowClientTracker(SlowClientTracker.MAX_BYTES);
    private RequestInterceptor interceptor = RequestInterceptor.NONE;

    /**
     * A request with named parameters, as the WebSocket API sends them.
     *
     * @param method of the equivalent HTTP route.
     * @param path of the equivalent HTTP route.
     * @param params without the key and the signature.
     * @param timeUnit of the response's timestamps; null for milliseconds.
     * @param apiKey null if none was sent.
     * @param signer authenticates the request or throws; called only if the route is signed.
     * @param address of the client; null exempts it from rate limits.
     * @param identity the bytes that are equal in all copies of the request; called only if it sends a command.
     */
    public record NamedRequest(
        String method,
        String path,
        Map<String, String> params,
        String timeUnit,
        String apiKey,
        Supplier<ApiKey> signer,
        InetAddress address,
        Supplier<byte[]> identity)
    {
    }

    /**
     * A request from a session that was authenticated at logon. Its answer is a {@link CallResult} instead of JSON.
     *
     * @param identity bytes that are unique to this request.
     * @param expiresAtUs the time since the epoch after which none of its commands may be sent.
     * @param waivesDialect whether the request is handled as if its key had the default dialect.
     */
    public record SessionRequest(
        String method,
        String path,
        Params params,
        ApiKey key,
        InetAddress address,
        String identity,
        long expiresAtUs,
        boolean waivesDialect)
    {
    }

    /** Passes a request's result or error on, once its response is complete. */
    private static final class ResultSink implements ReplySink
    {
        private final Consumer<CallResult> consumer;
        private CallResult result;

        private ResultSink(final Consumer<CallResult> consumer)
        {
            this.consumer = consumer;
        }

        private void result(final CallResult newResult)
        {
            result = newResult;
        }

        @Override
        public void error(final ApiException reason)
        {
            result = new CallResult.Failed(reason);
        }

        @Override
        public void send(final int httpStatus, final String contentType, final String body)
        {
            consumer.accept(result);
        }
    }

    /** Creates a filter without rate limits or a cluster. */
    public ApiRequestFilter(final Router router, final ApiKeyStore keys, final LongSupplier epochMicros)
    {
        this(
            router, keys, null, new RequestRateLimiter(RateLimits.UNLIMITED, () -> 0, OrderRateTracker::new),
            () -> false, epochMicros);
    }

    /**
     * @param isBusy whether admission control is shedding new orders.
     * @param epochMicros the server time, in microseconds since the epoch.
     */
    public ApiRequestFilter(
        final Router router,
        final ApiKeyStore keys,
        final SignerVerifier verifier,
        final RequestRateLimiter meter,
        final BooleanSupplier isBusy,
        final LongSupplier epochMicros)
    {
        this.isBusy = isBusy;
        this.meter = meter;
        this.router = router;
        this.keys = keys;
        this.verifier = verifier;
        this.epochMicros = epochMicros;
    }

    @Override
    public void reject(final ApiException error, final InetAddress address, final ReplySink sink)
    {
        final HttpCall call = new HttpCall("", "", new Params(), sink);
        meter.reportWeight(call, address);
        call.fail(error);
    }

    @Override
    public void dispatch(final RawRequest request, final ReplySink sink)
    {
        final RequestMetrics.Measured measured = counts.begin(sink);
        final HttpCall call = new HttpCall(request.method(), request.path(), new Params(), measured);
        call.cameFrom(request.address());
        call.names(null == request.apiKey() ? null : keys.find(request.apiKey()));
        call.run(() ->
        {
            meter.begin(call, request.address(), request.body().length > 0);
            final Router.Route route = router.find(request.method(), request.path());
            measured.route(route);
            call.errorStyle(route.errorStyle());
            if (Permission.TRADE == route.permission() && Lane.TRADE == route.lane() && isBusy.getAsBoolean())
            {
                // Shed load before verifying the signature, which costs more than everything else.
                throw ApiErrors.busy("too many requests under way");
            }
            call.answerTimes(ResponseTimeUnit.of(request.timeUnit()));
            call.accept(request.accept());
            // A halt must not wait for the event stream to refresh stale keys, so the cluster verifies its API key
            // instead.
            final boolean needsVerifying = Lane.HALT == route.lane() && null != keys.whyStale();
            if (null == route.permission())
            {
                readParams(call.params(), request);
            }
            else
            {
                final ApiKey key = find(
                    request.apiKey(), request.address(), !needsVerifying && !TAKES_STALE_KEYS.contains(route.name()));
                if (route.isSigned())
                {
                    final SignedPayload payload = request.signedPayload();
                    call.signedBytes(payload::joined);
                    key.authenticate(payload);
                }
                readParams(call.params(), request);
                admit(call, route, key);
            }
            handle(call, route, request.apiKey(), needsVerifying ? verified(route.handler()) : route.handler());
        });
    }

    /** Dispatches a WebSocket API request to the equivalent HTTP route. The sink may be called on any thread. */
    public void dispatch(final NamedRequest request, final ReplySink sink)
    {
        final RequestMetrics.Measured measured = counts.begin(sink);
        final HttpCall call = new HttpCall(request.method(), request.path(), new Params(), measured);
        call.cameFrom(request.address());
        call.names(null == request.apiKey() ? null : keys.find(request.apiKey()));
        call.run(() ->
        {
            meter.begin(call, request.address(), true);
            final Router.Route route = router.find(request.method(), request.path());
            measured.route(route);
            call.answerTimes(ResponseTimeUnit.of(request.timeUnit()));
            request.params().forEach(call.params()::add);
            call.signedBytes(request.identity());
            if (null != route.permission())
            {
                admit(call, route, route.isSigned() ?
                    current(request.signer().get()) : find(request.apiKey(), request.address(), true));
            }
            handle(call, route, request.apiKey(), route.handler());
        });
    }

    /**
     * Dispatches a FIX request to an order route. The consumer is called once, on any thread. If a command was applied,
     * that is the cluster agent's thread. The interceptor is skipped, because it works on JSON.
     */
    public void dispatch(final SessionRequest request, final Consumer<CallResult> consumer)
    {
        final ResultSink sink = new ResultSink(consumer);
        final RequestMetrics.Measured measured = counts.begin(sink);
        final HttpCall call = new HttpCall(request.method(), request.path(), request.params(), measured);
        call.takeResults(sink::result, request.waivesDialect());
        call.cameFrom(request.address());
        call.names(request.key());
        call.run(() ->
        {
            meter.begin(call, request.address(), true);
            final Router.Route route = router.find(request.method(), request.path());
            measured.route(route);
            require(current(request.key()), route.permission());
            call.signedBytes(() -> request.identity().getBytes(StandardCharsets.UTF_8));
            call.signedBy(request.key(), epochMicros.getAsLong() * 1_000, request.expiresAtUs());
            charge(call, route);
            call.handle(route.handler());
        });
    }

    private Router.Handler verified(final Router.Handler handler)
    {
        return (call) -> verifier.verify(call).thenCompose((ignore) -> handler.handle(call));
    }

    private void handle(
        final HttpCall call, final Router.Route route, final String apiKey, final Router.Handler handler)
    {
        charge(call, route);
        call.handle(interceptor.intercept(call, apiKey, handler));
    }

    /** Applies the rate limits, and assigns the request its lane. */
    private void charge(final HttpCall call, final Router.Route route)
    {
        meter.weigh(call, call.address());
        final long clientId = null == call.key() ? -AddressRateLimiter.keyOf(call.address()) : call.accountId();
        final Lane lane = route.lane();
        call.admitted(
            new Caller(lane, clientId), Lane.QUERY == lane ? queryRenderer : commandRenderer, readTimeLimits);
        call.whenSized((httpStatus, bytes) -> meter.chargeAnswer(call, httpStatus, bytes));
    }

    @Override
    public void charge(final InetAddress address, final int weight)
    {
        meter.charge(address, weight);
    }

    public RateUsage usedWeight(final InetAddress address)
    {
        return meter.usedWeight(address);
    }

    /**
     * Adds the route {@code /metrics}. Call it before the server starts.
     *
     * @param readers the addresses that may scrape.
     * @param executor runs {@code text}, which reads files.
     */
    public void serveMetrics(final AddressAllowList readers, final Executor executor, final Supplier<String> text)
    {
        router.open("GET", "/metrics", sync((call) ->
        {
            if (!readers.permits(call.address()))
            {
                throw new ApiException(403, -2015, "Invalid API-key, IP, or permissions for action.",
                    "metrics.readers: lets in " + readers, null);
            }
            executor.execute(() -> call.run(() -> call.reply(Scrape.CONTENT_TYPE, text.get())));
        }));
    }

    /** Lets the caller add further routes. Call it before the server starts. */
    public void addRoutes(final Consumer<Router> routes)
    {
        routes.accept(router);
    }

    /** Call it before the server starts. */
    public void interceptWith(final RequestInterceptor newInterceptor)
    {
        interceptor = newInterceptor;
    }

    public RequestInterceptor interceptor()
    {
        return interceptor;
    }

    public RequestMetrics counts()
    {
        return counts;
    }

    @Override
    public SlowClientTracker unsentAnswers()
    {
        return unsentAnswers;
    }

    /** Method and path of each route. */
    List<String> routes()
    {
        return router.names();
    }

    @Override
    public String allowedMethods(final String path)
    {
        return router.allowedMethods(path);
    }

    /** Whether the cluster is known to be at feature level 7 or above. Only then does it store API keys. */
    public boolean isClusterAtLevel7()
    {
        return keys.isReplicated();
    }

    /** Registers a listener for revoked or changed API keys. It gets the old key, on any thread. */
    public void whenVoid(final Consumer<ApiKey> listener)
    {
        keys.whenVoid(listener);
    }

    /** Returns the key of a logged-on session, or throws if it has been revoked or changed since the logon. */
    public ApiKey current(final ApiKey key)
    {
        keys.requireFresh();
        if (!isCurrent(key))
        {
            throw ApiErrors.notPermitted("apiKey: was revoked or changed since the session was logged on");
        }
        return key;
    }

    /** False once the key has been revoked or changed. */
    public boolean isCurrent(final ApiKey key)
    {
        return key == keys.find(key.digest());
    }

    private ApiKey find(final String apiKey, final InetAddress address, final boolean needsFreshKeys)
    {
        if (null == apiKey || !ApiKey.FORMAT.matcher(apiKey).matches())
        {
            throw ApiErrors.noKey();
        }
        keys.requireUnlocked();
        if (needsFreshKeys)
        {
            keys.requireFresh();
        }
        final ApiKey key = keys.find(apiKey);
        if (null == key)
        {
            // If the keys are stale, this key may have been created since the last update, so do not report it as
            // unknown.
            keys.requireFresh();
            keys.requireReadable(KeyDigest.of(apiKey));
            throw ApiErrors.notPermitted("X-MBX-APIKEY: " + keys.whyAbsent(KeyDigest.of(apiKey)));
        }
        if (!key.permits(address))
        {
            throw ApiErrors.notPermitted(
                "X-MBX-APIKEY: the key may not be used from " + (null == address ? "here" : address.getHostAddress()));
        }
        return key;
    }

    /**
     * Authenticates a request: returns its API key, or throws unless the signature is valid. The key's name and the
     * address may be null.
     */
    public ApiKey prove(final String apiKey, final SignedPayload payload, final InetAddress address)
    {
        final ApiKey key = find(apiKey, address, true);
        key.authenticate(payload);
        return key;
    }

    private void admit(final HttpCall call, final Router.Route route, final ApiKey key)
    {
        final Permission permission = route.permission();
        AuditLogger.follow(call, permission, key);
        final Params params = call.params();
        // Always read both, because some clients also sign requests that need no signature.
        final String timestamp = params.optional("timestamp");
        final String recvWindow = params.optional("recvWindow");
        // The cluster uses the real clock, so subtract any clock offset from fault injection from the request's times.
        final long offsetUs = interceptor.clockOffsetUs(key);
        final long expiresAtUs = !route.isSigned() ? Long.MAX_VALUE :
            RecvWindowValidator.check(timestamp, recvWindow, epochMicros.getAsLong() + offsetUs) - offsetUs;
        require(key, permission);
        if ((Permission.READ == permission || Permission.TRADE == permission) && params.has("user_id") &&
            params.optionalId("user_id", key.accountId()) != key.accountId())
        {
            throw ApiErrors.foreignAccount();
        }
        call.signedBy(
            key, route.isSigned() ? params.optionalTimeNs("timestamp", 0) - offsetUs * 1_000 : 0, expiresAtUs);
    }

    /**
     * Throws unless the key has the permission. ADMIN includes SUPPORT. READ and TRADE also need a key with an account.
     */
    public static void require(final ApiKey key, final Permission permission)
    {
        if (!key.permits(permission) && !(Permission.SUPPORT == permission && key.permits(Permission.ADMIN)))
        {
            // It is safe to describe the key: back-office routes are signed, so only the key's holder sees this error.
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key lacks the permission " + permission +
                (Permission.SUPPORT == permission ? "; it belongs to " + describe(key) : ""));
        }
        if ((Permission.READ == permission || Permission.TRADE == permission) && ApiKey.NO_ACCOUNT == key.accountId())
        {
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key belongs to no account");
        }
    }

    private static String describe(final ApiKey key)
    {
        return (ApiKey.NO_ACCOUNT == key.accountId() ? "no account" : "account " + key.accountId()) + " and has " +
            key.permissions().stream().sorted().map(Permission::name).collect(Collectors.joining(","));
    }

    private static void readParams(final Params params, final RawRequest request)
    {
        params.addEncoded(SignedPayload.withoutSignature(request.rawQuery()));
        params.endQuery();
        if (!request.hasJson())
        {
            params.addEncoded(SignedPayload.withoutSignature(
                new String(request.body(), StandardCharsets.ISO_8859_1)));
            return;
        }
        try
        {
            FlatJsonParser.read(request.body(), params::add);
        }
        catch (final IOException ex)
        {
            throw ApiErrors.badRequest(
                -1100, "Illegal characters found in a parameter.",
                "body: must be one flat JSON object of strings, numbers, booleans and lists of strings");
        }
    }
}
