package io.lockstep.gateway.api;

import io.lockstep.client.RequestKey;
import io.lockstep.gateway.cluster.Caller;
import io.lockstep.gateway.cluster.ClusterCommand;
import io.lockstep.gateway.cluster.Outcome;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.error.RejectCodeMapper;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.limits.FillRateLimiter;
import io.lockstep.gateway.limits.QueryTimeLimiter;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.model.AccountView;
import io.lockstep.gateway.model.ReadModel;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.Dialect;
import io.lockstep.gateway.security.Permission;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.RejectCode;
import io.netty.channel.Channel;
import org.agrona.collections.MutableReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * One API request and its single response. The request is parsed on the event loop. Any thread may reply, and a second
 * reply is dropped.
 */
public final class HttpCall
{
    private static final Logger LOGGER = LoggerFactory.getLogger(HttpCall.class);
    private static final String JSON = "application/json;charset=UTF-8";
    private static final int MASKED_KEY_LENGTH = 8;
    private static final String TEXT = "text/plain;charset=UTF-8";
    private static final Consumer<CallResult> IGNORES_RESULTS = (result) -> {};

    private final String method;
    private final String path;
    private final Params params;
    private final DeferringExecutor handOff;
    private final AtomicBoolean isAnswered = new AtomicBoolean();
    private ReplySink sink;
    private ErrorStyle errorStyle = ErrorStyle.BINANCE;
    private ResponseTimeUnit answerTimes = ResponseTimeUnit.MILLISECOND;
    private String acceptedTypes = "";
    private ApiKey key;
    private ApiKey namedKey;
    private Supplier<byte[]> signedBytes;
    private int partNumber;
    private long signedAtNs;
    private long expiresAtUs;
    private InetAddress address;
    private String reason;
    private IntConsumer answerListener;
    private SizeListener sizeListener;
    private Caller caller = Caller.ANONYMOUS;
    private RenderQueue renderQueue;
    private QueryTimeLimiter readTimeLimits;
    /** Null unless the request places orders. */
    private FillRateLimiter fillLimits;
    private volatile boolean isDuplicate;
    /** Null unless the cluster has answered a money command. */
    private volatile Long siteEpoch;
    private int reservedRows;
    /** Null unless the client takes results instead of JSON. */
    private Consumer<CallResult> resultConsumer;
    private boolean isDialectWaived;

    /** The JSON format of an error. */
    public enum ErrorStyle
    {
        /** {@code {code,msg}}. */
        BINANCE,
        /** {@code {code,msg}} and the {@code status}, {@code success} and {@code message} fields of the legacy API. */
        LEGACY
    }

    /** Is called just before the response is sent. */
    interface SizeListener
    {
        void onResponse(int httpStatus, int bodyLength);
    }

    /** The response to a sub-request. The error is null on success. */
    public record PartResponse(String json, ApiException error)
    {
    }

    private static final class PartSink implements ReplySink
    {
        private final CompletableFuture<PartResponse> response = new CompletableFuture<>();
        private ApiException error;

        @Override
        public void error(final ApiException reason)
        {
            error = reason;
        }

        @Override
        public void send(final int httpStatus, final String contentType, final String body)
        {
            response.complete(new PartResponse(body, error));
        }
    }

    HttpCall(final String method, final String path, final Params params, final ReplySink sink)
    {
        this(method, path, params, sink, new DeferringExecutor());
    }

    private HttpCall(
        final String method,
        final String path,
        final Params params,
        final ReplySink sink,
        final DeferringExecutor handOff)
    {
        this.handOff = handOff;
        this.method = method;
        this.path = path;
        this.params = params;
        this.sink = sink;
    }

    /**
     * Handles a sub-request, such as one order of a batch. It shares the API key, and has its own parameters and
     * response. Its errors are part of that response, so the future never fails.
     */
    public CompletableFuture<PartResponse> handlePart(final int number, final Router.Handler handler)
    {
        final PartSink partSink = new PartSink();
        final HttpCall part = new HttpCall(method, path, new Params(), partSink, handOff);
        part.partNumber = number;
        part.signedBytes = signedBytes;
        part.key = key;
        part.signedAtNs = signedAtNs;
        part.expiresAtUs = expiresAtUs;
        part.answerTimes = answerTimes;
        part.fillLimits = fillLimits;
        part.isDialectWaived = isDialectWaived;
        // Discard the sub-request's result, because its error reaches the caller through its reply sink.
        part.resultConsumer = takesResults() ? IGNORES_RESULTS : null;
        part.admitted(caller, renderQueue, readTimeLimits);
        part.start(handler);
        return partSink.response;
    }

    /** Runs the route's handler. An exception from it or from any of its stages becomes the error response. */
    void handle(final Router.Handler handler)
    {
        try
        {
            start(handler);
        }
        finally
        {
            handOff.release();
        }
    }

    private void start(final Router.Handler handler)
    {
        run(() -> handler.handle(this).exceptionally(this::onStageFailed));
    }

    /** Follows stages that began after the handler's own had completed. Their exception becomes the error response. */
    public void continueWith(final CompletableFuture<Void> stages)
    {
        stages.exceptionally(this::onStageFailed);
    }

    private Void onStageFailed(final Throwable error)
    {
        try
        {
            failWith(error instanceof CompletionException && null != error.getCause() ? error.getCause() : error);
        }
        catch (final Throwable ex)
        {
            // This is the last stage, so its future would swallow the exception.
            LOGGER.error("{} {}: cannot send the error response", method, path, ex);
        }
        return null;
    }

    Executor handOff()
    {
        return handOff;
    }

    void limitFills(final FillRateLimiter limits)
    {
        fillLimits = limits;
    }

    /** Sets the site epoch, which an error response includes. */
    void siteEpoch(final long epoch)
    {
        siteEpoch = epoch;
    }

    void markDuplicate()
    {
        isDuplicate = true;
    }

    /** Whether the cluster had already applied a command of this request. */
    boolean isDuplicate()
    {
        return isDuplicate;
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

    /** The API key's account in the model. Throws if the exchange has no such account. */
    public AccountView accountIn(final ReadModel model)
    {
        final AccountView account = model.account(accountId());
        if (null == account)
        {
            throw RejectCodeMapper.errorOf(RejectCode.UNKNOWN_ACCOUNT, RejectCodeMapper.Request.QUERY);
        }
        return account;
    }

    /** The request's API key; null on a public route. */
    public ApiKey key()
    {
        return key;
    }

    public Dialect dialect()
    {
        final ApiKey known = null == key ? namedKey : key;
        return null == known || isDialectWaived ? Dialect.IDEMPOTENT : known.dialect();
    }

    public boolean permits(final Permission permission)
    {
        return key.permits(permission);
    }

    /** The end of the request's recvWindow, in microseconds since the epoch. */
    public long expiresAtUs()
    {
        return expiresAtUs;
    }

    /** The client's timestamp on the request, in nanoseconds since the epoch. */
    public long signedAtNs()
    {
        return signedAtNs;
    }

    /** Sets the key that the request names, or null. It is not authenticated, and only selects the error codes. */
    void names(final ApiKey named)
    {
        namedKey = named;
    }

    void signedBy(final ApiKey signer, final long timeNs, final long expiryUs)
    {
        key = signer;
        signedAtNs = timeNs;
        expiresAtUs = expiryUs;
    }

    void admitted(final Caller origin, final RenderQueue queue, final QueryTimeLimiter limits)
    {
        caller = origin;
        renderQueue = queue;
        readTimeLimits = limits;
    }

    public Caller caller()
    {
        return caller;
    }

    /** Runs a query on the read model's thread. In the query lane, its CPU time is charged to the client. */
    <T> T metered(final Supplier<T> query)
    {
        if (Caller.Lane.QUERY != caller.lane())
        {
            return query.get();
        }
        final MutableReference<T> result = new MutableReference<>();
        readTimeLimits.run(caller.clientId(), () -> result.set(query.get()));
        return result.get();
    }

    /**
     * Reserves space in the render queue until the response is sent, or throws if the queue is full. Later calls do not
     * change a reservation.
     */
    public void reserve(final int rows)
    {
        if (0 == reservedRows && rows > RenderQueue.MAX_INLINE_ROWS)
        {
            renderQueue.reserve(caller, rows);
            reservedRows = rows;
        }
    }

    /** Runs a renderer that replies. With many rows it runs on the render thread, so it must not touch the model. */
    public void render(final int rows, final Runnable renderer)
    {
        if (rows <= RenderQueue.MAX_INLINE_ROWS)
        {
            renderer.run();
            return;
        }
        reserve(rows);
        renderQueue.execute(caller, () -> run(renderer));
    }

    /** Replies with a JSON array. The rows must be immutable, as for {@link #render}. */
    public <T> void replyList(final Collection<T> rows, final BiConsumer<JsonWriter, T> writer)
    {
        render(rows.size(), () ->
        {
            final JsonWriter json = new JsonWriter().beginArray();
            rows.forEach((row) -> writer.accept(json, row));
            reply(json.endArray());
        });
    }

    /**
     * Sets the signed bytes. They are equal in every copy (exact resend) of this request, and go into its idempotency
     * keys.
     */
    void signedBytes(final Supplier<byte[]> bytes)
    {
        signedBytes = bytes;
    }

    /** The idempotency key of one of this request's commands; null for a query. */
    public RequestKey requestKey(final ClusterCommand command)
    {
        final String step = command.step();
        return null == step ? null : requestKey(step);
    }

    public RequestKey requestKey(final String step)
    {
        final String origin = key.key() + ' ' + method + ' ' + canonicalPath() + ' ' + partNumber + ' ' + step;
        return RequestKey.of(
            signedAtNs,
            dialect().reusesIdOfClosedOrder() ? ClientOrderIdReuse.AFTER_CLOSE : ClientOrderIdReuse.AS_COMMAND,
            origin.getBytes(StandardCharsets.UTF_8), signedBytes.get());
    }

    /**
     * Maps the aliases of a legacy route to one path. A signature need not cover the path, so the same signed bytes
     * sent to an alias must get the same idempotency key.
     */
    private String canonicalPath()
    {
        return "/api/orders".equals(path) ? "/api/v1/order/create" : path.replace("/api/v1/user/", "/api/v1/");
    }

    /** Sets a listener that gets the HTTP status just before the response is sent. */
    void whenAnswered(final IntConsumer listener)
    {
        answerListener = listener;
    }

    void whenSized(final SizeListener listener)
    {
        sizeListener = listener;
    }

    /** Wraps the current reply sink in another one. Call it before the handler runs. */
    public void divert(final UnaryOperator<ReplySink> wrapper)
    {
        sink = wrapper.apply(sink);
    }

    /** The client's connection, or null if unknown. */
    public Channel channel()
    {
        return sink.channel();
    }

    void cameFrom(final InetAddress client)
    {
        address = client;
    }

    /** The client's IP address, or null if unknown. */
    public InetAddress address()
    {
        return address;
    }

    void reason(final String text)
    {
        reason = text;
    }

    /** Attributes a change to this request's API key and reason. */
    public ClusterCommand attributed(final ClusterCommand.Change change)
    {
        return change.by(key.name(), reason);
    }

    /**
     * Masks an API key's id unless the request's signer is an administrator, because the id alone is enough to open a
     * listen key for its account. Returns null for null.
     */
    public String shownKey(final String apiKey)
    {
        return null == apiKey || permits(Permission.ADMIN) ? apiKey : maskedKey(apiKey);
    }

    /** Enough of a key's id to tell it from others, and never more than half of it. */
    public static String maskedKey(final String apiKey)
    {
        return apiKey.substring(0, Math.min(MASKED_KEY_LENGTH, apiKey.length() / 2)) + "...";
    }

    public boolean isLimitedToAddresses()
    {
        return !key.addresses().texts().isEmpty();
    }

    void answerTimes(final ResponseTimeUnit unit)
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

    public String method()
    {
        return method;
    }

    public String path()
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
    public void header(final String name, final long value)
    {
        header(name, Long.toString(value));
    }

    /** Adds a response header. Call it before replying. */
    public void header(final String name, final String value)
    {
        sink.header(name, value);
    }

    void orderCounts(final List<RateUsage> counts)
    {
        sink.orderCounts(counts);
    }

    void errorStyle(final ErrorStyle style)
    {
        errorStyle = style;
    }

    /** Makes the handler pass its result to the consumer, just before an empty response is sent. */
    void takeResults(final Consumer<CallResult> consumer, final boolean waivesDialect)
    {
        resultConsumer = consumer;
        isDialectWaived = waivesDialect;
    }

    /** Whether the client takes a {@link CallResult}, and no JSON. */
    public boolean takesResults()
    {
        return null != resultConsumer;
    }

    /** Replies with the result if the client {@link #takesResults}. Otherwise the caller must reply with JSON. */
    public boolean tryReply(final CallResult result)
    {
        if (takesResults())
        {
            resultConsumer.accept(result);
            // The rate limiter recognises an empty result by the length of the body, so the two placeholders differ.
            send(200, JSON, result.isEmpty() ? "[]" : "[{}]");
        }
        return takesResults();
    }

    /**
     * As {@link #tryReply(CallResult)}, for an applied command. A client that takes results learns the effect from the
     * event stream. A redundant command emits no events, so this throws for it.
     */
    public boolean tryReply(final Outcome outcome)
    {
        if (takesResults() && outcome.isRedundant())
        {
            throw RejectCodeMapper.errorOf(
                RejectCode.DUPLICATE_CLIENT_ORDER_ID, RejectCodeMapper.Request.COMMAND,
                "an earlier request placed order " + outcome.order().orderId());
        }
        return takesResults() && tryReply(new CallResult.Applied(outcome));
    }

    public void reply(final JsonWriter json)
    {
        reply(200, json);
    }

    public void reply(final int httpStatus, final JsonWriter json)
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
    public void reply(final String contentType, final String body)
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
        catch (final Throwable ex)
        {
            failWith(ex);
        }
    }

    private void failWith(final Throwable cause)
    {
        if (cause instanceof ApiException error)
        {
            fail(error);
            return;
        }
        LOGGER.error("{} {} failed", method, path, cause);
        fail(new ApiException(
            500, -1000, "An unknown error occurred while processing the request.", "see the gateway's log", null));
    }

    public void fail(final ApiException cause)
    {
        final ApiException error = cause.variant(dialect().usesBinanceErrors());
        if (error.retryAfterSeconds() > 0)
        {
            header("Retry-After", error.retryAfterSeconds());
        }
        final JsonWriter json = new JsonWriter().beginObject();
        if (ErrorStyle.LEGACY == errorStyle)
        {
            json.field("status", 1).field("success", false);
        }
        json.field("code", error.code()).field("msg", error.getMessage());
        if (ErrorStyle.LEGACY == errorStyle)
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
        if (0 != error.approvalId())
        {
            json.field("approvalId", error.approvalId());
        }
        if (null != siteEpoch)
        {
            json.field(ErrorStyle.LEGACY == errorStyle ? "site_epoch" : "siteEpoch", siteEpoch.longValue());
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
                renderQueue.release(caller, reservedRows);
            }
            if (null != sizeListener)
            {
                sizeListener.onResponse(httpStatus, body.length());
            }
            sink.send(httpStatus, contentType, body);
        }
        else
        {
            LOGGER.error("{} {} was answered twice; dropping the second response, status {}", method, path, httpStatus);
        }
    }
}
