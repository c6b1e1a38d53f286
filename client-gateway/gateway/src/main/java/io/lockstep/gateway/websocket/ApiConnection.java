package io.lockstep.gateway.websocket;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.error.ApiErrors;
import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.http.ReplySink;
import io.lockstep.gateway.http.RequestBurstLimiter;
import io.lockstep.gateway.http.ResponseBuffers;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.limits.RateUsage;
import io.lockstep.gateway.model.keys.KeyDigest;
import io.lockstep.gateway.security.ApiKey;
import io.lockstep.gateway.security.Permission;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.Subscription;
import io.lockstep.gateway.stream.Topic;
import io.lockstep.gateway.websocket.ClientMessage.Value;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import tools.jackson.core.JsonGenerator;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A WebSocket API connection. It dispatches requests to the HTTP routes and delivers user data events. Responses carry
 * the request's id and may be out of order. It applies back pressure while too many requests are in flight, or the
 * client does not read its responses. Confined to its event loop.
 */
final class ApiConnection extends WebSocketConnection
{
    private static final int MAX_IN_FLIGHT = 64;
    private static final String SUBSCRIPTION_ID = "subscriptionId";
    private static final int MAX_SUBSCRIPTIONS = 1_000;
    /** A method may name the version of the API. */
    private static final String VERSION_PREFIX = "v3/";
    private static final int OK = 200;
    /** The request weight of methods that have no HTTP route. */
    private static final int SESSION_WEIGHT = 2;

    private final ApiRequestFilter gate;
    private final LongSupplier epochMicros;
    private final StreamHub hub;
    private final TimeUnit timeUnit;
    private final InetAddress address;
    private final boolean hasRateLimits;
    private final ApiSession session;
    private final ConnectionIndex<KeyDigest> byApiKey;
    /** The API key that created each subscription, by subscription id. */
    private final Map<String, ApiKey> readers = new HashMap<>();
    /** Received requests that await dispatch. The socket is not read while there are any. */
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private final RequestBurstLimiter turn = new RequestBurstLimiter();
    private final long connectedUs;
    /** The id of the subscription that was made with the session's logon and ends at logout; null if there is none. */
    private String logonSubscriptionId;
    private boolean isServing;
    private long authorizedUs;
    private int inFlight;
    private int nextSubscriptionId;

    /** Receives the response of an HTTP route, on any thread. */
    private final class Reply implements ReplySink
    {
        private final ClientMessage message;
        private List<RateUsage> orderCounts = List.of();
        private ApiException error;

        private Reply(final ClientMessage message)
        {
            this.message = message;
        }

        @Override
        public Channel channel()
        {
            return context().channel();
        }

        @Override
        public void orderCounts(final List<RateUsage> counts)
        {
            orderCounts = counts;
        }

        @Override
        public void error(final ApiException reason)
        {
            error = reason;
        }

        @Override
        public void send(final int httpStatus, final String contentType, final String body)
        {
            final boolean isLimited = null != error && error.retryAfterSeconds() > 0;
            answer(message, httpStatus, isLimited ? errorOf(error) : ResponseEncoder.raw(body), orderCounts);
        }
    }

    /**
     * Creates a connection that is not logged on.
     *
     * @param timeUnit of all timestamps sent to the client.
     * @param address the client's; null exempts it from address limits.
     * @param hasRateLimits whether responses include {@code rateLimits} by default.
     */
    ApiConnection(
        final StreamHub hub,
        final ApiRequestFilter gate,
        final ConnectionIndex<KeyDigest> byApiKey,
        final LongSupplier epochMicros,
        final TimeUnit timeUnit,
        final InetAddress address,
        final boolean hasRateLimits)
    {
        super(hub, timeUnit, (weight) -> gate.charge(address, weight));
        this.hub = hub;
        this.gate = gate;
        this.byApiKey = byApiKey;
        this.epochMicros = epochMicros;
        this.timeUnit = timeUnit;
        this.address = address;
        this.hasRateLimits = hasRateLimits;
        this.session = new ApiSession(gate, timeUnit, address, epochMicros);
        this.connectedUs = epochMicros.getAsLong();
    }

    /** Ends the streams of a revoked or changed API key. Callable from any thread. */
    private void endKey(final ApiKey key)
    {
        context().executor().execute(() -> List.copyOf(readers.keySet()).stream()
            .filter((id) -> key.digest().equals(readers.get(id).digest()) && !gate.isCurrent(readers.get(id)))
            .forEach(this::end));
    }

    @Override
    boolean readsAccounts()
    {
        return !readers.isEmpty();
    }

    private void end(final String subscriptionId)
    {
        final ApiKey key = readers.remove(subscriptionId);
        if (null != key && readers.values().stream().noneMatch((other) -> key.digest().equals(other.digest())))
        {
            byApiKey.remove(key.digest(), context().channel());
        }
        if (unsubscribe(subscriptionId))
        {
            send(ResponseEncoder.of((json) ->
            {
                json.writeNumberProperty(SUBSCRIPTION_ID, Integer.parseInt(subscriptionId));
                json.writeObjectPropertyStart("event");
                json.writeStringProperty("e", "eventStreamTerminated");
                json.writeNumberProperty("E", time(epochMicros.getAsLong()));
                json.writeEndObject();
            }));
        }
    }

    @Override
    void announceShutdown(final ResponseEncoder.Part event)
    {
        send(ResponseEncoder.notice(event, (json) -> json.writeName("event")));
    }

    @Override
    void onPing()
    {
        // On this endpoint, pings are limited only by request weight.
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext handlerContext)
    {
        serve();
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext handlerContext)
    {
        super.channelReadComplete(handlerContext);
        turn.onReadComplete();
    }

    /** Requests received before the disconnect are still executed: a client may send cancels and leave. */
    @Override
    public void channelInactive(final ChannelHandlerContext handlerContext)
    {
        super.channelInactive(handlerContext);
        serve();
    }

    @Override
    void onMessage(final byte[] bytes)
    {
        waiting.add(bytes);
        serve();
    }

    /** Dispatches queued requests. A synchronous response re-enters this method, so a flag prevents recursion. */
    private void serve()
    {
        if (isServing)
        {
            return;
        }
        isServing = true;
        while (!waiting.isEmpty() && hasRoom() && turn.tryTake(context(), this::serve))
        {
            inFlight++;
            serve(waiting.remove());
        }
        isServing = false;
        if (!isClosing())
        {
            context().channel().config().setAutoRead(waiting.isEmpty() && hasRoom());
        }
    }

    private boolean hasRoom()
    {
        return inFlight < MAX_IN_FLIGHT && (isClosing() || context().channel().isWritable());
    }

    private void serve(final byte[] bytes)
    {
        ClientMessage message = null;
        try
        {
            message = read(bytes);
            final String name = unversioned(message.method());
            final ApiMethod method = ApiMethod.METHODS.get(name);
            if (null == method)
            {
                charge(SESSION_WEIGHT);
                handle(message, name);
            }
            else
            {
                gate.dispatch(session.request(message, method), new Reply(message));
            }
        }
        catch (final ApiException ex)
        {
            reject(message, ex);
        }
    }

    private ClientMessage read(final byte[] bytes)
    {
        try
        {
            return ClientMessage.read(bytes);
        }
        catch (final IOException ex)
        {
            charge(1);
            throw ApiErrors.badRequest(-1135, "Invalid JSON Request", "message: " + ResponseEncoder.firstLine(ex));
        }
    }

    private static String unversioned(final String method)
    {
        return null != method && method.startsWith(VERSION_PREFIX) ? method.substring(VERSION_PREFIX.length()) : method;
    }

    /** Handles the session and subscription methods, which have no HTTP route. */
    private void handle(final ClientMessage message, final String method)
    {
        if (null == method)
        {
            throw ApiErrors.mandatory("method");
        }
        switch (method)
        {
            case "session.logon" -> changeLogon(message, session.authenticateInWindow(message));
            case "session.logout" -> changeLogon(message, null);
            case "session.status" -> reply(message, (json) -> writeSession(json, !subscriptions().isEmpty()));
            case "session.subscriptions" -> reply(message, this::writeSubscriptions);
            case "userDataStream.subscribe" -> logonSubscriptionId = subscribe(message, session.current());
            case "userDataStream.subscribe.signature" -> subscribe(message, session.authenticateInWindow(message));
            case "userDataStream.unsubscribe" -> unsubscribe(message);
            default -> throw ApiErrors.unsupported(404, "method: there is no " + message.method());
        }
    }

    /**
     * Logs on, or logs out if the key is null. A subscription made with the previous logon ends. Subscriptions made
     * with their own signature continue.
     */
    private void changeLogon(final ClientMessage message, final ApiKey key)
    {
        final boolean isEnding = key != session.key() && subscriptions().containsKey(logonSubscriptionId);
        final boolean hasStream = subscriptions().size() > (isEnding ? 1 : 0);
        session.logOn(key);
        authorizedUs = epochMicros.getAsLong();
        reply(message, (json) -> writeSession(json, hasStream));
        if (isEnding)
        {
            end(logonSubscriptionId);
        }
    }

    /** Returns the subscription id. */
    private String subscribe(final ClientMessage message, final ApiKey key)
    {
        if (null == key)
        {
            throw ApiErrors.notPermitted("userDataStream.subscribe: session.logon comes first");
        }
        ApiRequestFilter.require(key, Permission.READ);
        final Topic topic = hub.accountTopic(key.accountId(), timeUnit, key.dialect());
        if (reads(topic))
        {
            throw ApiErrors.badRequest(
                -2035, "User Data Stream subscription already active.",
                "apiKey: this connection reads the account " + key.accountId() + " already");
        }
        if (subscriptions().size() == MAX_SUBSCRIPTIONS)
        {
            throw ApiErrors.invalid("method", "a connection has at most " + MAX_SUBSCRIPTIONS + " subscriptions");
        }
        final int subscriptionId = nextSubscriptionId++;
        readers.put(Integer.toString(subscriptionId), key);
        subscribe(Integer.toString(subscriptionId), new Subscription(
            topic, readerOf(topic, key), "{\"" + SUBSCRIPTION_ID + "\":" + subscriptionId + ",\"event\":"));
        reply(message, (json) ->
        {
            json.writeStartObject();
            json.writeNumberProperty(SUBSCRIPTION_ID, subscriptionId);
            json.writeEndObject();
        });
        byApiKey.add(key.digest(), context().channel(), () -> endKey(key));
        // The key may have been revoked since it was checked.
        if (!gate.isCurrent(key))
        {
            endKey(key);
        }
        return Integer.toString(subscriptionId);
    }

    /** Ends the subscription that the request names, or all if it names none. */
    private void unsubscribe(final ClientMessage message)
    {
        final Value wanted = message.named().get(SUBSCRIPTION_ID);
        if (null != wanted && !subscriptions().containsKey(wanted.text()))
        {
            throw ApiErrors.invalid(SUBSCRIPTION_ID, "there is no " + wanted.text())
                .forBinanceKeys(-2036, "User Data Stream subscription not active.");
        }
        reply(message, (json) ->
        {
            json.writeStartObject();
            json.writeEndObject();
        });
        (null == wanted ? List.copyOf(subscriptions().keySet()) : List.of(wanted.text())).forEach(this::end);
    }

    private void writeSession(final JsonGenerator json, final boolean hasStream)
    {
        final boolean isLoggedOn = session.isLoggedOn();
        json.writeStartObject();
        json.writeStringProperty("apiKey", isLoggedOn ? session.key().key() : null);
        json.writeName("authorizedSince");
        if (isLoggedOn)
        {
            json.writeNumber(time(authorizedUs));
        }
        else
        {
            json.writeNull();
        }
        json.writeNumberProperty("connectedSince", time(connectedUs));
        json.writeBooleanProperty("returnRateLimits", hasRateLimits);
        json.writeNumberProperty("serverTime", time(epochMicros.getAsLong()));
        json.writeBooleanProperty("userDataStream", hasStream);
        json.writeEndObject();
    }

    private long time(final long timeUs)
    {
        return timeUnit.convert(timeUs, TimeUnit.MICROSECONDS);
    }

    private void writeSubscriptions(final JsonGenerator json)
    {
        json.writeStartArray();
        for (final String subscriptionId : subscriptions().keySet())
        {
            json.writeStartObject();
            json.writeNumberProperty(SUBSCRIPTION_ID, Integer.parseInt(subscriptionId));
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void reply(final ClientMessage message, final ResponseEncoder.Part result)
    {
        answer(message, OK, result, List.of());
    }

    private void reject(final ClientMessage message, final ApiException error)
    {
        answer(message, error.httpStatus(), errorOf(error.variant(session.dialect().usesBinanceErrors())), List.of());
    }

    /** There are no headers here, so the error of a rate limit says when to retry. */
    private ResponseEncoder.Part errorOf(final ApiException error)
    {
        return (json) ->
        {
            json.writeStartObject();
            ResponseEncoder.errorFields(json, error);
            if (error.retryAfterSeconds() > 0)
            {
                final long nowUs = epochMicros.getAsLong();
                final long retryAtMs = error.retryAtMs(TimeUnit.MICROSECONDS.toMillis(nowUs));
                json.writeObjectPropertyStart("data");
                json.writeNumberProperty("serverTime", time(nowUs));
                json.writeNumberProperty("retryAfter", timeUnit.convert(retryAtMs, TimeUnit.MILLISECONDS));
                json.writeEndObject();
            }
            json.writeEndObject();
        };
    }

    /** Callable from any thread. */
    private void answer(
        final ClientMessage message,
        final int status,
        final ResponseEncoder.Part content,
        final List<RateUsage> orderCounts)
    {
        final byte[] bytes = ResponseEncoder.of((json) ->
        {
            ResponseEncoder.id(json, message);
            json.writeNumberProperty("status", status);
            json.writeName(OK == status ? "result" : "error");
            content.write(json);
            if (null == message ? hasRateLimits : message.wantsRateLimits(hasRateLimits))
            {
                final JsonWriter limits = new JsonWriter().beginArray();
                orderCounts.forEach((usage) -> usage.write(limits, true));
                gate.usedWeight(address).write(limits, true);
                json.writeName("rateLimits");
                json.writeRawValue(limits.endArray().toString());
            }
        });
        final ByteBuf buffer = ResponseBuffers.of(context(), bytes);
        if (context().executor().inEventLoop())
        {
            writeResponse(buffer);
        }
        else
        {
            context().executor().execute(() -> writeResponse(buffer));
        }
    }

    private void writeResponse(final ByteBuf answer)
    {
        inFlight--;
        if (isClosing())
        {
            answer.release();
        }
        else
        {
            final int length = answer.readableBytes();
            gate.unsentAnswers().track(context().writeAndFlush(new TextWebSocketFrame(answer)), length);
        }
        serve();
    }
}
