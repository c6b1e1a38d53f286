package io.lockstep.deploy.checker;

import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.process.Await;
import io.lockstep.json.Json;
import io.lockstep.tools.ApiKey;
import io.lockstep.tools.AsyncConnection;
import io.lockstep.tools.RequestSigner;
import io.lockstep.tools.WebSocketClientConnection;
import io.netty.channel.EventLoopGroup;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;

/**
 * One account's connection to the WebSocket API. It carries the account's requests and, optionally, its user data
 * stream.
 */
final class WebSocketTransport implements Transport
{
    private record Pending(Request request, AnswerHandler handler)
    {
    }

    private static final long SUBSCRIPTION_ID = 0;
    private static final EventLoopGroup EVENT_LOOP = AsyncConnection.eventLoops(1);

    private final URI address;
    private final long accountId;
    private final ApiKey key;
    private final ClientHistory history;
    private final boolean readsStream;
    private volatile Session session;
    private long lastId = SUBSCRIPTION_ID;

    WebSocketTransport(
        final Endpoints.Gateway gateway, final long accountId, final ApiKey key, final ClientHistory history,
        final boolean readsStream)
    {
        this.readsStream = readsStream;
        this.address = gateway.uri("ws", "");
        this.accountId = accountId;
        this.key = key;
        this.history = history;
    }

    /** Reconnects if necessary, and returns true if connected. */
    synchronized boolean connect()
    {
        if (null != session && !session.isBroken)
        {
            return true;
        }
        final Session fresh = new Session();
        session = fresh;
        try
        {
            fresh.socket.onClose((cause) -> history.guarded(fresh::end).run());
            fresh.socket.open(address, "/ws-api/v3", TIMEOUT_MS,
                (bytes) -> history.guarded(() -> fresh.onMessage(bytes.toString(StandardCharsets.UTF_8))).run());
            if (!readsStream)
            {
                return true;
            }
            fresh.send(SUBSCRIPTION_ID, new GatewayCall(null, null, "userDataStream.subscribe.signature",
                new TreeMap<>(Map.of("timestamp", System.currentTimeMillis(), "recvWindow", TIMEOUT_MS))));
            if (fresh.isSubscribed.get(TIMEOUT_MS, TimeUnit.MILLISECONDS))
            {
                return true;
            }
        }
        catch (final IOException | ExecutionException | TimeoutException ex)
        {
            history.write("account " + accountId + " has no connection: " + ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        fresh.end();
        return false;
    }

    @Override
    public synchronized void send(final Request request, final AnswerHandler handler)
    {
        if (connect())
        {
            session.pending.put(++lastId, new Pending(request, handler));
            session.send(lastId, GatewayCall.of(request));
        }
        else
        {
            handler.onAnswer(ActionResult.onAll(request, ActionResult.Outcome.NOT_SENT, "no connection"), "");
        }
    }

    /**
     * Waits for the balance update that marks the end of the stream, then closes the connection. If the marker never
     * arrives, the checker reports the missing messages.
     */
    void finish(final StreamRecording.BalanceUpdate last)
    {
        final Session current = session;
        Await.until(TIMEOUT_MS, () -> !readsStream || current.isBroken || last.equals(current.lastCompleteUpdate));
        current.stream.isUnbroken = !current.isBroken;
        current.end();
    }

    void cut()
    {
        final Session current = session;
        if (null != current)
        {
            current.end();
        }
    }

    private final class Session
    {
        private final StreamRecording stream = new StreamRecording(accountId);
        private final Map<Long, Pending> pending = new ConcurrentHashMap<>();
        private final CompletableFuture<Boolean> isSubscribed = new CompletableFuture<>();
        private final WebSocketClientConnection socket = new WebSocketClientConnection(EVENT_LOOP);
        private volatile boolean isBroken;
        /** The latest balance update whose outboundAccountPosition has also arrived. */
        private volatile StreamRecording.BalanceUpdate lastCompleteUpdate;

        void send(final long id, final GatewayCall call)
        {
            call.parameters().put("apiKey", key.name());
            call.parameters().put("signature", new RequestSigner(key).signature(call.query(UnaryOperator.identity())));
            socket.send("{\"id\":" + id + ",\"method\":\"" + call.webSocketMethod() + "\",\"params\":" +
                GatewayCall.json(call.parameters()) + '}');
            // The session may have ended before this request was pending.
            if (isBroken)
            {
                end();
            }
        }

        void end()
        {
            synchronized (stream)
            {
                isBroken = true;
            }
            socket.cut();
            isSubscribed.complete(false);
            for (final Long id : pending.keySet())
            {
                final Pending lost = pending.remove(id);
                if (null != lost)
                {
                    lost.handler().onAnswer(
                        ActionResult.onAll(lost.request(), ActionResult.Outcome.UNKNOWN, "no answer"), "");
                }
            }
        }

        void onMessage(final String text)
        {
            final Map<String, Object> json = Json.asObject(Json.parse(text));
            if (json.containsKey("event"))
            {
                onEvent(text, Json.asObject(json.get("event")));
                return;
            }
            final long id = Json.number(json.get("id"));
            final long status = Json.number(json.get("status"));
            final Pending asked = pending.remove(id);
            if (null != asked)
            {
                history.read(asked.request(), text, () -> GatewayResponseParser.verdicts(
                    asked.request(), status, json.getOrDefault("result", json.get("error"))), asked.handler());
            }
            else if (SUBSCRIPTION_ID == id)
            {
                history.write("account " + accountId + " subscribes: " + text);
                if (200 == status)
                {
                    stream.subscribedNs = System.nanoTime();
                    history.add(stream);
                }
                isSubscribed.complete(200 == status);
            }
        }

        private void onEvent(final String text, final Map<String, Object> event)
        {
            synchronized (stream)
            {
                if (!isBroken)
                {
                    history.write("account " + accountId + " reads " + text);
                    GatewayResponseParser.record(event, stream);
                    if ("outboundAccountPosition".equals(event.get("e")) && !stream.updates.isEmpty())
                    {
                        lastCompleteUpdate = stream.updates.getLast();
                    }
                }
            }
        }
    }
}
