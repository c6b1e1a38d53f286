package io.lockstep.gateway.websocket;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertNotNull;

/** A WebSocket client on a real socket, which queues received messages for the test. */
public final class SocketClient implements WebSocket.Listener, AutoCloseable
{
    private static final long PATIENCE_SECONDS = 10;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    final CompletableFuture<String> closing = new CompletableFuture<>();
    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final StringBuilder message = new StringBuilder();
    private final WebSocket socket;

    public SocketClient(final int port, final String path)
    {
        socket = CLIENT.newWebSocketBuilder()
            .buildAsync(URI.create("ws://127.0.0.1:" + port + path), this).join();
    }

    public void send(final String text)
    {
        socket.sendText(text, true).join();
    }

    /** Nothing happens when the gateway has said goodbye. */
    void ping()
    {
        try
        {
            socket.sendPing(ByteBuffer.allocate(0)).join();
        }
        catch (final CompletionException ex)
        {
            if (!closing.isDone())
            {
                throw ex;
            }
        }
    }

    public String next()
    {
        try
        {
            final String next = messages.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertNotNull(next, "no message has come");
            return next;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new AssertionError(ex);
        }
    }

    /** Send, and return the next message. */
    String ask(final String text)
    {
        send(text);
        return next();
    }

    @Override
    public CompletionStage<?> onText(final WebSocket webSocket, final CharSequence data, final boolean isLast)
    {
        message.append(data);
        if (isLast)
        {
            messages.add(message.toString());
            message.setLength(0);
        }
        webSocket.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(final WebSocket webSocket, final int statusCode, final String reason)
    {
        closing.complete(statusCode + " " + reason);
        return null;
    }

    @Override
    public void onError(final WebSocket webSocket, final Throwable error)
    {
        closing.complete(error.toString());
    }

    @Override
    public void close()
    {
        socket.abort();
    }
}
