package io.lockstep.benchmarks.load;

import io.lockstep.sbe.common.Side;
import io.lockstep.tools.ApiKey;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class WebSocketTransportTest
{
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private final List<String> heard = new ArrayList<>();
    /** What the server says to a request, after its id; nothing when null. */
    private volatile String answer =
        "\"status\":200,\"result\":{\"orderId\":1,\"status\":\"FILLED\",\"fills\":[{\"tradeId\":5}]}}";
    private WebSocketTransport transport;

    private final class Server extends SimpleChannelInboundHandler<TextWebSocketFrame>
    {
        @Override
        protected void channelRead0(final ChannelHandlerContext context, final TextWebSocketFrame frame)
        {
            final String request = frame.text();
            requests.add(request);
            if (null != answer)
            {
                context.writeAndFlush(
                    new TextWebSocketFrame(request.substring(0, request.indexOf(',') + 1) + answer));
            }
        }
    }

    @BeforeEach
    void start()
    {
        final Channel server = new ServerBootstrap().group(group).channel(NioServerSocketChannel.class)
            .childHandler(new ChannelInitializer<SocketChannel>()
            {
                @Override
                protected void initChannel(final SocketChannel channel)
                {
                    channel.pipeline().addLast(
                        new HttpServerCodec(), new HttpObjectAggregator(65_536),
                        new WebSocketServerProtocolHandler("/ws-api/v3", true), new Server());
                }
            }).bind("127.0.0.1", 0).syncUninterruptibly().channel();
        transport = new WebSocketTransport(
            URI.create("http://127.0.0.1:" + ((InetSocketAddress)server.localAddress()).getPort()),
            List.of(new ApiKey("k0", "s0"), new ApiKey("k1", "s1")), 2, TimeUnit.MILLISECONDS.toNanos(500));
        transport.begin("run", new CommandOutcomeListener()
        {
            @Override
            public void onAccepted(final ScheduledCommand command)
            {
                heard.add("accepted");
            }

            @Override
            public void onTrade(final ScheduledCommand command)
            {
                heard.add("trade");
            }

            @Override
            public void onAnswered(final ScheduledCommand command, final long eventSeq, final String rejectCode)
            {
                heard.add("answered " + rejectCode);
            }

            @Override
            public void onUnknown(final ScheduledCommand command)
            {
                heard.add("unknown");
            }

            @Override
            public void onError(final ScheduledCommand command, final String message)
            {
                heard.add("error " + message);
            }
        });
    }

    @AfterEach
    void stop()
    {
        transport.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private void send(final OrderKind kind, final int accountIndex, final int answers)
    {
        heard.clear();
        final ScheduledCommand command = new ScheduledCommand();
        command.kind = kind;
        command.sequence = 42;
        command.accountIndex = accountIndex;
        command.side = Side.BUY;
        command.price = LoadInstrument.MIDDLE_PRICE;
        assertTrue(transport.send(command));
        while (heard.size() < answers)
        {
            if (0 == transport.poll())
            {
                LockSupport.parkNanos(100_000);
            }
        }
    }

    @Test
    void shouldPlaceAndCancelWithTheAccountsKey()
    {
        send(OrderKind.TAKER, 1, 3);
        assertEquals(List.of("accepted", "trade", "answered null"), heard);
        final String placed = requests.remove();
        assertTrue(placed.matches("\\{\"id\":0,\"method\":\"order\\.place\",\"params\":\\{\"apiKey\":\"k1\"," +
            "\"newClientOrderId\":\"run-42\",\"price\":\"50000\\.00\",\"quantity\":\"0\\.000100\",\"side\":\"BUY\"," +
            "\"symbol\":\"LOADBLOADQ\",\"timeInForce\":\"GTC\",\"timestamp\":\"\\d{13}\",\"type\":\"LIMIT\"," +
            "\"signature\":\"[0-9a-f]{64}\"}}"), placed);
        send(OrderKind.CANCEL, 0, 1);
        assertTrue(requests.remove().startsWith("{\"id\":1,\"method\":\"order.cancel\",\"params\":{\"apiKey\":\"k0\""));
    }

    @Test
    void shouldTellRefusalsAndWhatIsNotAnswered()
    {
        answer = "\"status\":400,\"error\":{\"code\":-2010,\"msg\":\"m\",\"reject\":\"INSUFFICIENT_BALANCE\"}}";
        send(OrderKind.TAKER, 0, 1);
        assertEquals(List.of("answered INSUFFICIENT_BALANCE"), heard);
        answer = null;
        send(OrderKind.TAKER, 0, 1);
        assertEquals(List.of("unknown"), heard);
    }
}
