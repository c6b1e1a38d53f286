package io.lockstep.gateway.websocket;

import io.lockstep.gateway.error.ApiException;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.StreamNameResolver;
import io.lockstep.gateway.stream.Subscription;
import io.lockstep.gateway.stream.Topic;
import io.lockstep.gateway.websocket.ClientMessage.Value;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import tools.jackson.core.JsonToken;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/**
 * A connection to the stream endpoints. It delivers subscribed streams and handles SUBSCRIBE, UNSUBSCRIBE and the other
 * control messages. Confined to its event loop.
 */
final class StreamConnection extends WebSocketConnection
{
    private static final int UNKNOWN_PROPERTY = 0;
    private static final int INVALID_VALUE = 1;
    private static final int INVALID_REQUEST = 2;
    private static final int INVALID_JSON = 3;
    private static final String METHODS = "SUBSCRIBE, UNSUBSCRIBE, LIST_SUBSCRIPTIONS, SET_PROPERTY, GET_PROPERTY";
    /** Subscriptions cost weight, because each new subscriber makes the publisher encode the stream's current state. */
    static final int STREAMS_PER_WEIGHT = 16;
    private static final String COMBINED = "combined";

    private final StreamNameResolver names;
    private final TimeUnit timeUnit;
    private final WebSocketLimits limits;
    private final ConnectionIndex<String> byListenKey;
    private final Set<String> listenKeys = new HashSet<>();
    private final StreamSpellings spellings = new StreamSpellings();
    private boolean isCombined;
    private long second;
    private int messagesInSecond;

    /** Rejects a control message with one of the Binance API's stream error codes. */
    private static final class StreamRequestException extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        private final int code;

        private StreamRequestException(final int code, final String message)
        {
            super(ApiException.abbreviate(message), null, false, false);
            this.code = code;
        }
    }

    /**
     * Creates a connection without subscriptions.
     *
     * @param isCombined whether each event is wrapped in an object that names its stream.
     * @param meter charges request weight to the client's address.
     */
    StreamConnection(
        final StreamHub hub,
        final StreamNameResolver names,
        final ConnectionIndex<String> byListenKey,
        final TimeUnit timeUnit,
        final WebSocketLimits limits,
        final boolean isCombined,
        final IntConsumer meter)
    {
        super(hub, timeUnit, meter);
        this.names = names;
        this.byListenKey = byListenKey;
        this.timeUnit = timeUnit;
        this.limits = limits;
        this.isCombined = isCombined;
    }

    void read(final Map<String, Topic> streams)
    {
        streams.forEach((name, topic) ->
            subscribe(name, new Subscription(topic, readerOf(topic, names.ownerOf(name)), opening(name))));
        for (final String name : streams.keySet())
        {
            spellings.add(name);
            if (StreamNameResolver.isListenKey(name))
            {
                listenKeys.add(name);
                byListenKey.add(name, context().channel(), () -> endListenKey(name));
                // The listen key may have been closed since it was resolved.
                if (names.hasEnded(name))
                {
                    endListenKey(name);
                }
            }
        }
    }

    private String opening(final String name)
    {
        return isCombined ? "{\"stream\":\"" + name + "\",\"data\":" : "";
    }

    /** Ends the streams of listen keys that were not renewed. */
    @Override
    void onPingInterval()
    {
        listenKeys.stream().filter(names::hasEnded).toList().forEach(this::expire);
    }

    @Override
    boolean readsAccounts()
    {
        return !listenKeys.isEmpty();
    }

    /** Ends the stream of a closed listen key. Callable from any thread. */
    private void endListenKey(final String name)
    {
        context().executor().execute(() -> expire(name));
    }

    private void forget(final String name)
    {
        if (listenKeys.remove(name))
        {
            byListenKey.remove(name, context().channel());
        }
    }

    private void expire(final String name)
    {
        forget(name);
        if (unsubscribe(spellings.remove(name)))
        {
            final ResponseEncoder.Part expiry = event("listenKeyExpired");
            announce(name, (json) ->
            {
                expiry.write(json);
                json.writeStringProperty("listenKey", name);
            });
        }
    }

    @Override
    void announceShutdown(final ResponseEncoder.Part event)
    {
        announce("!serverShutdown", event);
    }

    private void announce(final String stream, final ResponseEncoder.Part event)
    {
        send(!isCombined ? ResponseEncoder.of(event) : ResponseEncoder.notice(event, (json) ->
        {
            json.writeStringProperty("stream", stream);
            json.writeName("data");
        }));
    }

    @Override
    void onPing()
    {
        countMessage();
    }

    /** Counts a client message. Above the rate limit, closes the connection and returns false. */
    private boolean countMessage()
    {
        final long now = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime());
        messagesInSecond = now == second ? messagesInSecond + 1 : 1;
        second = now;
        if (messagesInSecond > limits.maxMessagesPerSecond())
        {
            close(WebSocketCloseStatus.POLICY_VIOLATION,
                "too many messages: at most " + limits.maxMessagesPerSecond() + " a second");
            return false;
        }
        return true;
    }

    @Override
    void onMessage(final byte[] bytes)
    {
        if (!countMessage())
        {
            return;
        }
        // The rate limit does not bound the responses that pile up for a client that never reads.
        if (!context().channel().isWritable())
        {
            context().close();
            return;
        }
        ClientMessage message = null;
        try
        {
            message = read(bytes);
            charge(1);
            answer(message);
        }
        catch (final StreamRequestException ex)
        {
            reject(message, ex.code, ex.getMessage());
        }
        catch (final ApiException ex)
        {
            if (ex.retryAfterSeconds() > 0)
            {
                reject(message, ex.code(), ex.getMessage());
            }
            else
            {
                reject(message, INVALID_REQUEST, "Invalid request: " + ex.detail());
            }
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
            throw new StreamRequestException(INVALID_JSON, "Invalid JSON: " + ResponseEncoder.firstLine(ex));
        }
    }

    private void answer(final ClientMessage message)
    {
        if (null == message.method())
        {
            throw new StreamRequestException(INVALID_REQUEST, "Invalid request: missing field `method`");
        }
        switch (message.method())
        {
            case "SUBSCRIBE" ->
            {
                // Subscribe before responding, so that the client misses no event after the response. The response is
                // still written before the first event.
                read(streams(message.listed()));
                reply(message, ResponseEncoder.NULL);
            }
            case "UNSUBSCRIBE" ->
            {
                for (final String name : names(message.listed()))
                {
                    forget(name);
                    unsubscribe(spellings.remove(name));
                }
                reply(message, ResponseEncoder.NULL);
            }
            case "LIST_SUBSCRIPTIONS" -> reply(message, (json) ->
            {
                final String[] names = subscriptions().keySet().toArray(new String[0]);
                json.writeArray(names, 0, names.length);
            });
            case "SET_PROPERTY" ->
            {
                setProperty(message.listed());
                reply(message, ResponseEncoder.NULL);
            }
            case "GET_PROPERTY" ->
            {
                requireCombined(message.listed(), 1);
                reply(message, (json) -> json.writeBoolean(isCombined));
            }
            default -> throw new StreamRequestException(INVALID_REQUEST,
                "Invalid request: unknown method `" + message.method() + "`, expected one of " + METHODS);
        }
    }

    private List<String> names(final List<Value> params)
    {
        if (params.isEmpty())
        {
            throw new StreamRequestException(INVALID_REQUEST, "Invalid request: params must be a list of streams");
        }
        return params.stream().map((param) ->
        {
            if (JsonToken.VALUE_STRING != param.token())
            {
                throw new StreamRequestException(
                    INVALID_REQUEST, "Invalid request: a stream is a string, not " + param.text());
            }
            return param.text();
        }).toList();
    }

    /** All or nothing: one invalid name rejects the whole request. */
    private Map<String, Topic> streams(final List<Value> params)
    {
        final Map<String, Topic> streams = new LinkedHashMap<>();
        final List<String> added = spellings.unread(names(params), isCombined);
        final int count = subscriptions().size() + added.size();
        if (count > limits.maxStreams())
        {
            throw new StreamRequestException(INVALID_REQUEST,
                "Invalid request: too many streams: a connection reads at most " +
                limits.maxStreams() + ", not " + count);
        }
        charge(added.size() / STREAMS_PER_WEIGHT);
        added.forEach((name) -> streams.put(name, names.find(name, timeUnit)));
        return streams;
    }

    private void setProperty(final List<Value> params)
    {
        requireCombined(params, 2);
        final JsonToken value = params.get(1).token();
        if (!value.isBoolean())
        {
            throw new StreamRequestException(INVALID_VALUE, "Invalid value type: expected Boolean");
        }
        isCombined = JsonToken.VALUE_TRUE == value;
        subscriptions().forEach((name, subscription) -> subscription.opening(opening(name)));
    }

    private static void requireCombined(final List<Value> params, final int count)
    {
        if (params.size() != count)
        {
            throw new StreamRequestException(
                INVALID_REQUEST, "Invalid request: " + count + " parameters expected, not " + params.size());
        }
        if (!COMBINED.equals(params.get(0).text()))
        {
            throw new StreamRequestException(UNKNOWN_PROPERTY, "Unknown property: the only one is " + COMBINED);
        }
    }

    private void reply(final ClientMessage message, final ResponseEncoder.Part result)
    {
        send(ResponseEncoder.of((json) ->
        {
            json.writeName("result");
            result.write(json);
            ResponseEncoder.id(json, message);
        }));
    }

    private void reject(final ClientMessage message, final int code, final String text)
    {
        send(ResponseEncoder.of((json) ->
        {
            json.writeObjectPropertyStart("error");
            json.writeNumberProperty("code", code);
            json.writeStringProperty("msg", text);
            json.writeEndObject();
            // Some client libraries expect the error fields at the top level.
            json.writeNumberProperty("code", code);
            json.writeStringProperty("msg", text);
            ResponseEncoder.id(json, message);
        }));
    }
}
