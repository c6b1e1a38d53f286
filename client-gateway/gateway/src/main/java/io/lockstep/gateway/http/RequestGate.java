package io.lockstep.gateway.http;

import io.lockstep.gateway.ApiErrors;
import io.lockstep.gateway.ApiException;
import io.lockstep.gateway.cluster.Requester;
import io.lockstep.gateway.cluster.Requester.Lane;
import io.lockstep.gateway.json.JsonFields;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.limits.AddressLimits;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.limits.ReadTimeLimits;
import io.lockstep.gateway.model.OrderRates;
import io.lockstep.gateway.security.AddressList;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.gateway.security.TimeWindow;
import io.lockstep.metrics.Scrape;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * From a raw request to a handler: finds the route, proves who is asking, reads the parameters, and only then lets the
 * handler see it. Stateless but for the keys; any thread.
 */
public final class RequestGate
{
    private static final Pattern KEY = Pattern.compile("^[A-Za-z0-9]{1,128}$");

    private final Router router;
    private final ApiKeyFile keys;
    private final RequestMeter meter;
    private final LongSupplier epochMicros;
    private final BooleanSupplier isBusy;
    private final RequestCounts counts = new RequestCounts();
    private final RenderQueue queryRenderer = new RenderQueue();
    /** An order with many fills does not wait behind the answers to queries. */
    private final RenderQueue commandRenderer = new RenderQueue();
    private final ReadTimeLimits readTimeLimits = new ReadTimeLimits();
    private final UnsentAnswers unsentAnswers = new UnsentAnswers(UnsentAnswers.MAX_BYTES);

    /**
     * A request as it came over the wire.
     *
     * @param method      of it.
     * @param path        of it, undecoded.
     * @param rawQuery    after the question mark, undecoded; empty when there is none.
     * @param apiKey      header X-MBX-APIKEY; null when there is none.
     * @param contentType header; null when there is none.
     * @param timeUnit    header X-MBX-TIME-UNIT; null when there is none.
     * @param accept      header; null when there is none.
     * @param body        raw; empty when there is none.
     * @param address     of the client; null when it is not known.
     */
    record RawRequest(
        String method,
        String path,
        String rawQuery,
        String apiKey,
        String contentType,
        String timeUnit,
        String accept,
        byte[] body,
        InetAddress address)
    {
        SignedPayload signedPayload()
        {
            return SignedPayload.of(method, path, rawQuery, body, !hasJson());
        }

        boolean hasJson()
        {
            int at = 0;
            while (at < body.length && body[at] <= ' ' && body[at] >= 0)
            {
                at++;
            }
            final boolean isObject = at < body.length && ('{' == body[at] || '[' == body[at]);
            if (null == contentType)
            {
                return isObject;
            }
            return contentType.regionMatches(true, 0, "application/json", 0, 16) ? body.length > 0 :
                isObject && !contentType.regionMatches(true, 0, "application/x-www-form-urlencoded", 0, 33);
        }
    }

    /**
     * A request whose parameters came by name, such as one over WebSocket.
     *
     * @param method   of HTTP that means the same.
     * @param path     of HTTP that means the same.
     * @param params   without key and signature.
     * @param timeUnit of times in the answer; null for milliseconds.
     * @param apiKey   that is named; null when there is none.
     * @param signer   finds out who has signed, or throws; asked only when the route needs it.
     * @param address  of the client; null when it is not held to limits.
     * @param identity the bytes that are equal in all copies of the request; asked only when it sends a command.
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
     * A gate that holds nobody to limits.
     *
     * @param router      of all routes.
     * @param keys        of all who may ask.
     * @param epochMicros server time, microseconds since the epoch.
     */
    public RequestGate(final Router router, final ApiKeyFile keys, final LongSupplier epochMicros)
    {
        this(
            router, keys, new RequestMeter(RateLimits.UNLIMITED, () -> 0, OrderRates::new), () -> false, epochMicros);
    }

    /**
     * A gate.
     *
     * @param router      of all routes.
     * @param keys        of all who may ask.
     * @param meter       of what they ask for.
     * @param isBusy      whether new orders would be refused.
     * @param epochMicros server time, microseconds since the epoch.
     */
    RequestGate(
        final Router router,
        final ApiKeyFile keys,
        final RequestMeter meter,
        final BooleanSupplier isBusy,
        final LongSupplier epochMicros)
    {
        this.isBusy = isBusy;
        this.meter = meter;
        this.router = router;
        this.keys = keys;
        this.epochMicros = epochMicros;
    }

    void dispatch(final RawRequest request, final HttpCall.ReplySink sink)
    {
        final RequestCounts.Measured measured = counts.begin(sink);
        final HttpCall call = new HttpCall(request.method(), request.path(), new Params(), measured);
        call.cameFrom(request.address());
        call.run(() ->
        {
            meter.begin(call, request.address(), request.body().length > 0);
            final Router.Route route = router.find(request.method(), request.path());
            measured.route(route);
            call.errorStyle(route.errorStyle());
            if (Permission.TRADE == route.permission() && Lane.TRADE == route.lane() && isBusy.getAsBoolean())
            {
                // Before the signature, which costs more than all the rest.
                throw ApiErrors.busy("too many requests under way");
            }
            call.answerTimes(AnswerTimes.of(request.timeUnit()));
            call.accept(request.accept());
            if (null == route.permission())
            {
                readParams(call.params(), request);
            }
            else
            {
                final ApiKey key =
                    route.isSigned() ? prove(call, request) : find(request.apiKey(), request.address());
                readParams(call.params(), request);
                admit(call, route, key);
            }
            handle(call, route);
        });
    }

    /**
     * Answer a request that came another way than over HTTP, as if it had.
     *
     * @param request to answer.
     * @param sink    that takes the answer, on whatever thread.
     */
    public void dispatch(final NamedRequest request, final HttpCall.ReplySink sink)
    {
        final RequestCounts.Measured measured = counts.begin(sink);
        final HttpCall call = new HttpCall(request.method(), request.path(), new Params(), measured);
        call.cameFrom(request.address());
        call.run(() ->
        {
            meter.begin(call, request.address(), true);
            final Router.Route route = router.find(request.method(), request.path());
            measured.route(route);
            call.answerTimes(AnswerTimes.of(request.timeUnit()));
            request.params().forEach(call.params()::add);
            call.signedBytes(request.identity());
            if (null != route.permission())
            {
                admit(call, route, route.isSigned() ?
                    current(request.signer().get()) : find(request.apiKey(), request.address()));
            }
            handle(call, route);
        });
    }

    private void handle(final HttpCall call, final Router.Route route)
    {
        meter.weigh(call, call.address());
        final long clientId = null == call.key() ? -AddressLimits.keyOf(call.address()) : call.accountId();
        final Lane lane = route.lane();
        call.admitted(
            new Requester(lane, clientId), Lane.QUERY == lane ? queryRenderer : commandRenderer, readTimeLimits);
        call.whenSized((bytes) -> meter.chargeAnswer(call, bytes));
        route.handler().handle(call);
    }

    /**
     * Count traffic that no route answers, such as a WebSocket handshake. Beyond the limit this throws 429 or 418.
     *
     * @param address of the client; null when it is not held to limits.
     * @param weight  of the traffic.
     */
    public void charge(final InetAddress address, final int weight)
    {
        meter.charge(address, weight);
    }

    /**
     * What an address has used of its limits.
     *
     * @param address of a client; null when it is not held to limits.
     * @return a list in JSON, in the dialect's words; empty without limits.
     */
    public String usedLimits(final InetAddress address)
    {
        final JsonText json = new JsonText().beginArray();
        meter.writeUsedWeight(json, address);
        return json.endArray().toString();
    }

    /**
     * Answer {@code /metrics}. To be called before a server has this gate.
     *
     * @param readers  from where metrics may be read.
     * @param executor that writes them, for it reads files.
     * @param text     of the metrics.
     */
    public void serveMetrics(final AddressList readers, final Executor executor, final Supplier<String> text)
    {
        router.open("GET", "/metrics", (call) ->
        {
            if (!readers.permits(call.address()))
            {
                throw new ApiException(403, -2015, "Invalid API-key, IP, or permissions for action.",
                    "metrics.readers: lets in " + readers, null);
            }
            executor.execute(() -> call.run(() -> call.reply(Scrape.CONTENT_TYPE, text.get())));
        });
    }

    /**
     * Answer what the page of operators asks. To be called before a server has this gate.
     *
     * @param overview that answers.
     */
    public void serve(final OverviewResource overview)
    {
        overview.addTo(router);
    }

    /**
     * What was asked so far.
     *
     * @return counts by route.
     */
    public RequestCounts counts()
    {
        return counts;
    }

    /**
     * The answers that wait for their clients, over HTTP and WebSocket together.
     *
     * @return their ledger.
     */
    public UnsentAnswers unsentAnswers()
    {
        return unsentAnswers;
    }

    /** Method and path of each route. */
    List<String> routes()
    {
        return router.names();
    }

    /** For the header Allow. */
    String allowedMethods(final String path)
    {
        return router.allowedMethods(path);
    }

    /**
     * Hear of keys that are no longer good as they were.
     *
     * @param listener called with the key as it was, on whatever thread.
     */
    public void whenVoid(final Consumer<ApiKey> listener)
    {
        keys.whenVoid(listener);
    }

    /**
     * Whoever has logged on stays so until the key is revoked or changed.
     *
     * @param key as it was at the logon.
     * @return the key; one that has ended throws.
     */
    public ApiKey current(final ApiKey key)
    {
        if (!isCurrent(key))
        {
            throw ApiErrors.notPermitted("apiKey: was revoked or changed since the session was logged on");
        }
        return key;
    }

    /**
     * Whether a key is still as it was.
     *
     * @param key as it was at the logon.
     * @return false once it is revoked or changed.
     */
    public boolean isCurrent(final ApiKey key)
    {
        return key == keys.find(key.key());
    }

    private ApiKey find(final String apiKey, final InetAddress address)
    {
        if (null == apiKey || !KEY.matcher(apiKey).matches())
        {
            throw ApiErrors.noKey();
        }
        final ApiKey key = keys.find(apiKey);
        if (null == key)
        {
            throw ApiErrors.notPermitted("X-MBX-APIKEY: no such key");
        }
        if (!key.permits(address))
        {
            throw ApiErrors.notPermitted(
                "X-MBX-APIKEY: the key may not be used from " + (null == address ? "here" : address.getHostAddress()));
        }
        return key;
    }

    /**
     * Find out who has signed.
     *
     * @param apiKey  that is named; null when there is none.
     * @param payload with its signature.
     * @param address of the client; null when it is not known.
     * @return the key; without a right signature of it this throws.
     */
    public ApiKey prove(final String apiKey, final SignedPayload payload, final InetAddress address)
    {
        final ApiKey key = find(apiKey, address);
        key.authenticate(payload);
        return key;
    }

    private ApiKey prove(final HttpCall call, final RawRequest request)
    {
        final SignedPayload payload = request.signedPayload();
        call.signedBytes(payload::joined);
        return prove(request.apiKey(), payload, request.address());
    }

    private void admit(final HttpCall call, final Router.Route route, final ApiKey key)
    {
        final Permission permission = route.permission();
        AuditTrail.follow(call, permission, key);
        final Params params = call.params();
        // Some clients also sign what needs no signature.
        final String timestamp = params.optional("timestamp");
        final String recvWindow = params.optional("recvWindow");
        final long expiresAtUs = route.isSigned() ?
            TimeWindow.check(timestamp, recvWindow, epochMicros.getAsLong()) : Long.MAX_VALUE;
        require(key, permission);
        if ((Permission.READ == permission || Permission.TRADE == permission) && params.has("user_id") &&
            params.optionalId("user_id", key.accountId()) != key.accountId())
        {
            throw ApiErrors.foreignAccount();
        }
        call.signedBy(key, route.isSigned() ? params.optionalTimeNs("timestamp", 0) : 0, expiresAtUs);
    }

    /**
     * Throw unless a key may do something; what is done with an account needs a key that has one.
     *
     * @param key        that asks.
     * @param permission that it needs.
     */
    public static void require(final ApiKey key, final Permission permission)
    {
        if (!key.permits(permission))
        {
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key lacks the permission " + permission);
        }
        if ((Permission.READ == permission || Permission.TRADE == permission) && ApiKey.NO_ACCOUNT == key.accountId())
        {
            throw ApiErrors.notPermitted("X-MBX-APIKEY: the key belongs to no account");
        }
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
            JsonFields.read(request.body(), params::add);
        }
        catch (final IOException ex)
        {
            throw ApiErrors.badRequest(
                -1100, "Illegal characters found in a parameter.",
                "body: must be one flat JSON object of strings, numbers, truths and lists of strings");
        }
    }
}
