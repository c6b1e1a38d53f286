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
 * One API request and its single response. The request is parsed on the event loop. Any thread may reply, and a second
 * reply is dropped.
 */
public final class HttpCall
{
    private static final Logger LOGGER = LoggerFactory.getLogger(HttpCall.class);
    private static final String JSON = "application/json;charset=UTF-8";
    private static final String TEXT = "text/plain;charset=UTF-8";

    /** Receives the finished response, on any thread. */
    public interface ReplySink
    {
        void send(int httpStatus, String contentType, String body);

        /** Adds a response header. Called before {@link #send}. */
        default void header(final String name, final String value)
        {
            // Not every protocol has headers.
        }

        /** Receives the error that the response reports. Called before {@link #send}. */
        default void error(final ApiException reason)
        {
            // A client needs only the response body.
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

    /** The JSON format of an error. */
    public enum ErrorStyle
    {
        /** {@code {code,msg}}. */
        DIALECT,
        /** {@code {code,msg}} and the {@code status}, {@code success} and {@code message} fields of the legacy API. */
        ANCESTOR
    }

    HttpCall(final String method, final String path, final Params params, final ReplySink sink)
    {
        this.method = method;
        this.path = path;
        this.params = params;
        this.sink = sink;
    }

    /**
     * Creates a sub-request, such as one order of a batch. It shares the API key, and has its own parameters and
     * response.
     */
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

    /** The parameters of the query and the body. */
    public Params params()
    {
        return params;
    }

    /** The account of the API key. It never comes from a parameter. */
    public long accountId()
    {
        return key.accountId();
    }

    /** The request's API key; null on a public route. */
    ApiKey key()
    {
        return key;
    }

    boolean permits(final Permission permission)
    {
        return key.permits(permission);
    }

    /** The end of the request's recvWindow, in microseconds since the epoch. */
    public long expiresAtUs()
    {
        return expiresAtUs;
    }

    /** The client's timestamp on the request, in nanoseconds since the epoch. */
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

    /** Runs work on the read model's thread, and charges a query's time to its client. */
    void runRead(final Runnable work)
    {
        run(Requester.Lane.QUERY == requester.lane() ? () -> readTimeLimits.run(requester.clientId(), work) : work);
    }

    /**
     * Reserves space in the render queue until the response is sent, or throws if it is full. Only the first call
     * counts.
     */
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

    /** Replies with a JSON array. The rows must be immutable, as for {@link #render}. */
    <T> void replyList(final Collection<T> rows, final BiConsumer<JsonText, T> writer)
    {
        render(rows.size(), () ->
        {
            final JsonText json = new JsonText().beginArray();
            rows.forEach((row) -> writer.accept(json, row));
            reply(json.endArray());
        });
    }

    /** Sets the bytes that are equal in all copies of this request. */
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

    /** Sets a listener that gets the HTTP status just before the response is sent. */
    void whenAnswered(final IntConsumer listener)
    {
        answerListener = listener;
    }

    /** Sets a listener that gets the body's length just before the response is sent. */
    void whenSized(final IntConsumer listener)
    {
        sizeListener = listener;
    }

    void cameFrom(final InetAddress client)
    {
        address = client;
    }

    /** The client's IP address, or null if unknown. */
    InetAddress address()
    {
        return address;
    }

    void reason(final String text)
    {
        reason = text;
    }

    /** The client's reason for an admin change, or null. */
    String reason()
    {
        return reason;
    }

    /** The API key, truncated to the field of the exchange's audit record. */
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
     * Converts nanoseconds since the epoch to the client's time unit. Every timestamp in a response goes through here.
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

    /** Whether the {@code Accept} header names the content type. A wildcard does not count. */
    boolean accepts(final String contentType)
    {
        return acceptedTypes.contains(contentType);
    }

    /** Adds a response header. Call it before replying. */
    void header(final String name, final long value)
    {
        header(name, Long.toString(value));
    }

    /** Adds a response header. Call it before replying. */
    void header(final String name, final String value)
    {
        sink.header(name, value);
    }

    void errorStyle(final ErrorStyle style)
    {
        errorStyle = style;
    }

    public void reply(final JsonText json)
    {
        reply(200, json);
    }

    public void reply(final int httpStatus, final JsonText json)
    {
        send(httpStatus, JSON, json.toString());
    }

    /** Replies with JSON that is already rendered. */
    public void replyJson(final String json)
    {
        send(200, JSON, json);
    }

    public void replyText(final int httpStatus, final String text)
    {
        send(httpStatus, TEXT, text);
    }

    /** Replies with status 200 and any content type. */
    void reply(final String contentType, final String body)
    {
        send(200, contentType, body);
    }

    /** Runs work, and turns any exception from it into the error response. */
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
