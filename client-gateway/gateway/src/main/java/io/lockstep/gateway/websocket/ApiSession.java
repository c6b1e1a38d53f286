package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.ApiRequestFilter.NamedRequest;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.gateway.security.RecvWindowValidator;
import io.lockstep.gateway.security.SignedPayload;
import io.lockstep.gateway.websocket.ClientMessage.Value;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Authenticates the requests of a WebSocket API connection: by a request's own signature, else by the session's logon.
 * Confined to one event loop.
 */
final class ApiSession
{
    private static final String API_KEY = "apiKey";
    private static final String SIGNATURE = "signature";

    private final ApiRequestFilter gate;
    private final String timeUnit;
    private final InetAddress address;
    private final LongSupplier epochMicros;
    private ApiKey key;
    private Dialect dialect = Dialect.IDEMPOTENT;

    /** {@code address} is the client's; null exempts it from address limits. */
    ApiSession(
        final ApiRequestFilter gate, final TimeUnit timeUnit, final InetAddress address, final LongSupplier epochMicros)
    {
        this.address = address;
        this.gate = gate;
        this.timeUnit = TimeUnit.MICROSECONDS == timeUnit ? "MICROSECOND" : "MILLISECOND";
        this.epochMicros = epochMicros;
    }

    /** The logged-on key, or null. */
    ApiKey key()
    {
        return key;
    }

    /** The logged-on key, checked to be still valid; null if the session is not logged on. */
    ApiKey current()
    {
        return null == key ? null : gate.current(key);
    }

    /** A logon ends when its key is revoked or changed. */
    boolean isLoggedOn()
    {
        return null != key && gate.isCurrent(key);
    }

    /** A null key logs out. */
    void logOn(final ApiKey newKey)
    {
        key = newKey;
    }

    NamedRequest request(final ClientMessage message, final ApiMethod method)
    {
        final Map<String, String> params = new LinkedHashMap<>();
        message.named().forEach((name, value) ->
        {
            if (!API_KEY.equals(name) && !SIGNATURE.equals(name) && !ClientMessage.RATE_LIMITS.equals(name))
            {
                params.put(name, value.plain());
            }
        });
        return new NamedRequest(method.httpMethod(), method.path(), params, timeUnit,
            keyName(message), () -> prove(message), address, () -> identity(message));
    }

    /** The key that a request names, else that of the logon; null if there is neither. */
    private String keyName(final ClientMessage message)
    {
        return !message.named().containsKey(API_KEY) && isLoggedOn() ? key.key() : text(message, API_KEY);
    }

    /** The dialect of the key that last signed a session method. */
    Dialect dialect()
    {
        return dialect;
    }

    /**
     * The bytes by which a retry is recognized. Requests in a logged-on session are unsigned, so the request id
     * distinguishes equal orders within one millisecond.
     */
    private static byte[] identity(final ClientMessage message)
    {
        final String id = message.named().containsKey(SIGNATURE) ? "" : " " + message.id();
        return (signedText(message) + id).getBytes(StandardCharsets.UTF_8);
    }

    private ApiKey prove(final ClientMessage message)
    {
        if (null != key && !message.named().containsKey(API_KEY) && !message.named().containsKey(SIGNATURE))
        {
            return key;
        }
        return verifySignature(message);
    }

    /** Verifies the signature and timestamp of a request that has no HTTP route, and returns its key. */
    ApiKey authenticateInWindow(final ClientMessage message)
    {
        final ApiKey signer = verifySignature(message);
        dialect = signer.dialect();
        final long nowUs = epochMicros.getAsLong() + gate.interceptor().clockOffsetUs(signer);
        RecvWindowValidator.check(text(message, "timestamp"), text(message, "recvWindow"), nowUs);
        gate.interceptor().admit(message.method(), signer, address);
        return signer;
    }

    /** The signature covers all other parameters as they were sent, sorted by name. */
    private static String signedText(final ClientMessage message)
    {
        final StringBuilder payload = new StringBuilder();
        new TreeMap<>(message.named()).forEach((name, value) ->
        {
            if (!SIGNATURE.equals(name))
            {
                payload.append(0 == payload.length() ? "" : "&").append(name).append('=').append(value.text());
            }
        });
        return payload.toString();
    }

    private ApiKey verifySignature(final ClientMessage message)
    {
        if (null == text(message, API_KEY))
        {
            throw ApiErrors.mandatory(API_KEY);
        }
        return gate.prove(text(message, API_KEY), new SignedPayload(
            signedText(message).getBytes(StandardCharsets.UTF_8), new byte[0], text(message, SIGNATURE)), address);
    }

    private static String text(final ClientMessage message, final String name)
    {
        final Value value = message.named().get(name);
        return null == value ? null : value.text();
    }
}
