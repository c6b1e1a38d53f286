package io.lockstep.gateway.http;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.ApiException;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Requester;
import io.lockstep.gateway.json.JsonText;
import io.lockstep.gateway.limits.FillLimits;
import io.lockstep.gateway.limits.ReadTimeLimits;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.ClientOrderIdRule;
import io.lockstep.gateway.security.Permission;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * One request and its one reply. The request is read on the event loop; the reply may be given from any thread, once:
 * what comes after the first is dropped.
 */
public final class HttpCall
{
    private static final Logger LOGGER = LoggerFactory.getLogger(HttpCall.class);
    private static final String JSON = "application/json;charset=UTF-8";
    private static final String TEXT = "text/plain;charset=UTF-8";

    /** Takes the finished reply, on whatever thread. */
    public interface ReplySink
    {
        /**
         * Send a reply.
         *
         * @param httpStatus  of it.
         * @param contentType of the body.
         * @param body        of it.
         */
        void send(int httpStatus, String contentType, String body);

        /**
         * Take a header of the reply. Called before {@link #send}.
         *
         * @param name  of it.
         * @param value of it.
         */
        default void header(final String name, final String value)
        {
            // Not every protocol has headers.
        }

        /**
         * Take the error that the reply tells of. Called before {@link #send}.
         *
         * @param reason of the refusal.
         */
        default void error(final ApiException reason)
        {
            // The reply says it all to a client.
        }
    }

    private final String method;
    private final String path;
    private final Params params;
    private final ReplySink sink;
    private final AtomicBoolean isAnswered = new AtomicBoolean();
    private ErrorStyle errorStyle = ErrorStyle.DIALECT;
    private AnswerTimes answerTimes = AnswerTimes.MILLISECOND;
    private String acceptedTypes = "";
    private ApiKey key;
    private Supplier<byte[]> signedBytes;
    private int partNumber;
    private long signedAtNs;
    private long expiresAtUs;
    private InetAddress address;
    private String reason;
    private IntConsumer answerListener;
    private IntConsumer sizeListener;
    private Requester requester = Requester.ANONYMOUS;
    private RenderQueue renderQueue;
    private ReadTimeLimits readTimeLimits;
    /** Null unless the request places orders. */
    private FillLimits fillLimits;
    private int reservedRows;

    /** How an error is written. */
    public enum ErrorStyle
    {
        /** {@code {code,msg}}. */
        DIALECT,
        /** The same, with the status and success fields that the ancestor's tools look at. */
        ANCESTOR
    }

    HttpCall(final String method, final String path, final Params params, final ReplySink sink)
    {
        this.method = method;
        this.path = path;
        this.params = params;
        this.sink = sink;
    }

    /** One of several requests that came as one: of the same key, with parameters and an answer of its own. */
    HttpCall part(final int number, final Params ofPart, final ReplySink answer)
    {
        final HttpCall part = new HttpCall(method, path, ofPart, answer);
        part.partNumber = number;
        part.signedBytes = signedBytes;
        part.key = key;
        part.signedAtNs = signedAtNs;
        part.expiresAtUs = expiresAtUs;
        part.answerTimes = answerTimes;
        part.fillLimits = fillLimits;
        part.admitted(requester, renderQueue, readTimeLimits);
        return part;
    }

    void limitFills(final FillLimits limits)
    {
        fillLimits = limits;
    }

    void chargeFills(final int fills)
    {
        if (null != fillLimits)
        {
            fillLimits.charge(accountId(), fills);
        }
    }

    /**
     * Parameters of query and body.
     *
     * @return them.
     */
    public Params params()
    {
        return params;
    }

    /**
     * The account that the request is for: the key's, never a parameter.
     *
     * @return its id.
     */
    public long accountId()
    {
        return key.accountId();
    }

    /** The key that asks; null on an open route. */
    ApiKey key()
    {
        return key;
    }

    /** Whether the key may do something. */
    boolean permits(final Permission permission)
    {
        return key.permits(permission);
    }

    /**
     * Until when the request is good.
     *
     * @return microseconds since the epoch.
     */
    public long expiresAtUs()
    {
        return expiresAtUs;
    }

    /** When the client says that it made the request, nanoseconds since the epoch. */
    long signedAtNs()
    {
        return signedAtNs;
    }

    void signedBy(final ApiKey signer, final long timeNs, final long expiryUs)
    {
        key = signer;
        signedAtNs = timeNs;
        expiresAtUs = expiryUs;
    }

    void admitted(final Requester origin, final RenderQueue queue, final ReadTimeLimits limits)
    {
        requester = origin;
        renderQueue = queue;
        readTimeLimits = limits;
    }

    Requester requester()
    {
        return requester;
    }

    /** Do a part of the work on the read model's thread, where a query counts towards its client's share. */
    void runRead(final Runnable work)
    {
        run(Requester.Lane.QUERY == requester.lane() ? () -> readTimeLimits.run(requester.clientId(), work) : work);
    }

    /** Claim room for a long answer until it is sent. Without room this throws. Only the first claim counts. */
    void reserve(final int rows)
    {
        if (0 == reservedRows && rows > RenderQueue.MAX_INLINE_ROWS)
        {
            renderQueue.reserve(requester, rows);
            reservedRows = rows;
        }
    }

    /** Run a renderer that replies. With many rows it runs on another thread, so it must not touch the model. */
    void render(final int rows, final Runnable renderer)
    {
        if (rows <= RenderQueue.MAX_INLINE_ROWS)
        {
            renderer.run();
            return;
        }
        reserve(rows);
        renderQueue.execute(requester, () -> run(renderer));
    }

    /** Reply with a JSON list. The rows must be immutable, as for {@link #render}. */
    <T> void replyList(final Collection<T> rows, final BiConsumer<JsonText, T> writer)
    {
        render(rows.size(), () ->
        {
            final JsonText json = new JsonText().beginArray();
            rows.forEach((row) -> writer.accept(json, row));
            reply(json.endArray());
        });
    }

    /** The bytes that are equal in all copies of this request. */
    void signedBytes(final Supplier<byte[]> bytes)
    {
        signedBytes = bytes;
    }

    /** The idempotency key of one of this request's commands; null for a query. */
    RequestKey requestKey(final ClusterCommand command)
    {
        final String step = command.step();
        return null == step ? null : requestKey(step);
    }

    RequestKey requestKey(final String step)
    {
        final String origin = key.key() + ' ' + method + ' ' + canonicalPath() + ' ' + partNumber + ' ' + step;
        return RequestKey.of(
            signedAtNs,
            ClientOrderIdRule.BINANCE == key.clientOrderIdRule() ?
                ClientOrderIdReuse.AFTER_CLOSE : ClientOrderIdReuse.AS_COMMAND,
            origin.getBytes(StandardCharsets.UTF_8), signedBytes.get());
    }

    /** A signature need not cover the path, so the same bytes at an alias of a legacy route are a copy too. */
    private String canonicalPath()
    {
        return "/api/orders".equals(path) ? "/api/v1/order/create" : path.replace("/api/v1/user/", "/api/v1/");
    }

    /** Have somebody told the status of the answer, just before it is sent. */
    void whenAnswered(final IntConsumer listener)
    {
        answerListener = listener;
    }

    /** Have the length of the answer reported, just before it is sent. */
    void whenSized(final IntConsumer listener)
    {
        sizeListener = listener;
    }

    void cameFrom(final InetAddress client)
    {
        address = client;
    }

    /** Where the client is; null when it is not known. */
    InetAddress address()
    {
        return address;
    }

    /** Why the client asks for a change. */
    void reason(final String text)
    {
        reason = text;
    }

    /** Why the client asks for a change; null when it does not say. */
    String reason()
    {
        return reason;
    }

    /** The key, for the exchange's records, which have room for its first characters. */
    String requestedBy()
    {
        final String name = key.key();
        return name.substring(0, Math.min(name.length(), AttributedCommandEncoder.requestedByLength()));
    }

    boolean isLimitedToAddresses()
    {
        return !key.addresses().texts().isEmpty();
    }

    boolean isSignedBy(final ApiKey other)
    {
        return key.key().equals(other.key());
    }

    void answerTimes(final AnswerTimes unit)
    {
        answerTimes = unit;
    }

    /**
     * A time in the unit that the client asked for. Every time in an answer goes through here.
     *
     * @param timeNs nanoseconds since the epoch.
     * @return milliseconds or microseconds since the epoch.
     */
    public long time(final long timeNs)
    {
        return answerTimes.of(timeNs);
    }

    String method()
    {
        return method;
    }

    String path()
    {
        return path;
    }

    void accept(final String types)
    {
        acceptedTypes = null == types ? "" : types.toLowerCase(Locale.ROOT);
    }

    /** Whether the client names a type of content. One that takes anything does not. */
    boolean accepts(final String contentType)
    {
        return acceptedTypes.contains(contentType);
    }

    /** A header of the reply, to be told before it. */
    void header(final String name, final long value)
    {
        header(name, Long.toString(value));
    }

    /** A header of the reply, to be told before it. */
    void header(final String name, final String value)
    {
        sink.header(name, value);
    }

    void errorStyle(final ErrorStyle style)
    {
        errorStyle = style;
    }

    /**
     * Reply with 200.
     *
     * @param json body.
     */
    public void reply(final JsonText json)
    {
        reply(200, json);
    }

    /**
     * Reply with a status.
     *
     * @param httpStatus of the reply.
     * @param json       body.
     */
    public void reply(final int httpStatus, final JsonText json)
    {
        send(httpStatus, JSON, json.toString());
    }

    /**
     * Reply with JSON that is written already.
     *
     * @param json body.
     */
    public void replyJson(final String json)
    {
        send(200, JSON, json);
    }

    /**
     * Reply with plain text.
     *
     * @param httpStatus of the reply.
     * @param text       body.
     */
    public void replyText(final int httpStatus, final String text)
    {
        send(httpStatus, TEXT, text);
    }

    /** Reply with 200 and a body of another kind. */
    void reply(final String contentType, final String body)
    {
        send(200, contentType, body);
    }

    /**
     * Do a part of the work whose failure is the request's answer.
     *
     * @param work to do.
     */
    public void run(final Runnable work)
    {
        try
        {
            work.run();
        }
        catch (final ApiException ex)
        {
            fail(ex);
        }
        catch (final Throwable ex)
        {
            LOGGER.error("{} {} failed", method, path, ex);
            fail(new ApiException(
                500, -1000, "An unknown error occurred while processing the request.", "see the gateway's log", null));
        }
    }

    /**
     * Reply with an error.
     *
     * @param error to reply with.
     */
    public void fail(final ApiException error)
    {
        if (error.retryAfterSeconds() > 0)
        {
            header("Retry-After", error.retryAfterSeconds());
        }
        final JsonText json = new JsonText().beginObject();
        if (ErrorStyle.ANCESTOR == errorStyle)
        {
            json.field("status", 1).field("success", false);
        }
        json.field("code", error.code()).field("msg", error.getMessage());
        if (ErrorStyle.ANCESTOR == errorStyle)
        {
            json.field("message", error.getMessage());
        }
        if (null != error.detail())
        {
            json.field("detail", error.detail());
        }
        if (null != error.reject())
        {
            json.field("reject", error.reject().name());
        }
        sink.error(error);
        reply(error.httpStatus(), json.endObject());
    }

    private void send(final int httpStatus, final String contentType, final String body)
    {
        if (isAnswered.compareAndSet(false, true))
        {
            if (null != answerListener)
            {
                answerListener.accept(httpStatus);
            }
            if (0 != reservedRows)
            {
                renderQueue.release(requester, reservedRows);
            }
            if (null != sizeListener)
            {
                sizeListener.accept(body.length());
            }
            sink.send(httpStatus, contentType, body);
        }
        else
        {
            LOGGER.error("{} {} was answered twice; the second, {}, is dropped", method, path, httpStatus);
        }
    }
}
