package io.lockstep.gateway.feed;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Collects the binary messages of a feed's WebSocket, with the JDK's client. */
final class WebSocketReader implements WebSocket.Listener, AutoCloseable
{
    final Queue<byte[]> packets = new ConcurrentLinkedQueue<>();
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private final WebSocket socket;

    WebSocketReader(final int port)
    {
        this(HttpClient.newHttpClient(), "ws", port);
    }

    WebSocketReader(final HttpClient client, final String scheme, final int port)
    {
        socket = client.newWebSocketBuilder()
            .buildAsync(URI.create(scheme + "://127.0.0.1:" + port + "/feed"), this).join();
    }

    @Override
    public CompletionStage<?> onBinary(final WebSocket source, final ByteBuffer data, final boolean isLast)
    {
        final byte[] part = new byte[data.remaining()];
        data.get(part);
        parts.writeBytes(part);
        if (isLast)
        {
            packets.add(parts.toByteArray());
            parts.reset();
        }
        source.request(1);
        return null;
    }

    @Override
    public void close()
    {
        socket.abort();
    }
}
