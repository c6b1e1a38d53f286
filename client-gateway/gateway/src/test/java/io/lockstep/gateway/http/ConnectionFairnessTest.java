package io.lockstep.gateway.http;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.api.Router;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static io.lockstep.gateway.api.Router.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One client uses up neither the connections, nor the memory, nor the event loop of the others. */
class ConnectionFairnessTest
{
    private final List<EmbeddedChannel> channels = new ArrayList<>();
    private final Router router = new Router();
    private final ApiRequestFilter gate = new ApiRequestFilter(router, null, () -> 0);

    @AfterEach
    void close()
    {
        channels.forEach(EmbeddedChannel::finishAndReleaseAll);
    }

    @Test
    void shouldEvictOnlyItsOwnConnectionsForAnAddressAtItsLimit()
    {
        final ConnectionInitializer server = server(3, 2);
        final EmbeddedChannel other = from("127.0.0.2", server);
        final EmbeddedChannel first = from("127.0.0.1", server);
        final EmbeddedChannel second = from("127.0.0.1", server);

        final EmbeddedChannel third = from("127.0.0.1", server);

        assertEquals(
            List.of(true, false, true, true),
            Stream.of(other, first, second, third).map(EmbeddedChannel::isOpen).toList());
    }

    @Test
    void shouldRejectARequestWhileAllConnectionsOfItsAddressAreInUse()
    {
        final List<HttpCall> calls = new ArrayList<>();
        router.open("GET", "/", sync(calls::add));
        final ConnectionInitializer server = server(8, 1);
        from("127.0.0.1", server).writeInbound(requests(1));
        from("127.0.0.2", server).writeInbound(requests(1));
        final EmbeddedChannel excess = from("127.0.0.1", server);

        excess.writeInbound(requests(1));

        assertEquals(2, calls.size());
        final ByteBuf answer = (ByteBuf)excess.outboundMessages().peek();
        assertTrue(answer.toString(StandardCharsets.US_ASCII).startsWith("HTTP/1.1 429 "));
        assertFalse(excess.isOpen());
    }

    @Test
    void shouldServeAnotherConnectionBetweenPipelinedRequests() throws Exception
    {
        final int pipelined = 200;
        final List<String> served = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> entered = new CompletableFuture<>();
        final CompletableFuture<Void> sent = new CompletableFuture<>();
        for (final String path : List.of("/", "/other"))
        {
            router.open("GET", path, sync((call) ->
            {
                if (!served.isEmpty())
                {
                    entered.complete(null);
                    sent.join();
                }
                served.add(path);
                call.replyText(200, "");
            }));
        }
        try (HttpServer server = new HttpServer("127.0.0.1", 0, 1, 8, 1_024, gate, null);
            Socket flood = new Socket("127.0.0.1", server.port());
            Socket other = new Socket("127.0.0.1", server.port()))
        {
            final byte[] request = "GET /other HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            other.getOutputStream().write(request);
            assertEquals('H', other.getInputStream().read());
            flood.getOutputStream().write(requests(pipelined).array());
            entered.join();
            other.getOutputStream().write(request);
            other.shutdownOutput();
            sent.complete(null);
            other.getInputStream().readAllBytes();

            assertTrue(served.lastIndexOf("/other") <= 1 + 4 * RequestBurstLimiter.REQUESTS, served.toString());
        }
    }

    @Test
    void shouldDropTheOldestUnreadAnswerOfTheAddressThatHasMost()
    {
        final SlowClientTracker unsent = new SlowClientTracker(100);
        final List<EmbeddedChannel> readers =
            Stream.of("127.0.0.2", "127.0.0.1", "127.0.0.1", "127.0.0.1").map(this::from).toList();
        final ChannelPromise read = readers.get(0).newPromise();
        unsent.track(read, 1_000);
        read.setSuccess();

        readers.forEach((reader) -> unsent.track(reader.newPromise(), 30));

        readers.forEach(EmbeddedChannel::runPendingTasks);
        assertEquals(List.of(true, false, true, true), readers.stream().map(EmbeddedChannel::isOpen).toList());
    }

    private ConnectionInitializer server(final int total, final int perAddress)
    {
        return new ConnectionInitializer(
            new ConnectionLimits(total, perAddress, 1_024), gate, null, ConnectionUpgrade.NONE);
    }

    private static ByteBuf requests(final int count)
    {
        return Unpooled.wrappedBuffer("GET / HTTP/1.1\r\n\r\n".repeat(count).getBytes(StandardCharsets.US_ASCII));
    }

    private EmbeddedChannel from(final String address, final ChannelHandler... handlers)
    {
        final EmbeddedChannel channel = new EmbeddedChannel()
        {
            @Override
            public SocketAddress remoteAddress()
            {
                return new InetSocketAddress(address, 1);
            }
        };
        channel.pipeline().addLast(handlers);
        channels.add(channel);
        return channel;
    }
}
