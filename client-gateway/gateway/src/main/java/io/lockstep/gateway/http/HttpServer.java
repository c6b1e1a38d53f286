package io.lockstep.gateway.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The HTTP/1.1 server, on Netty. Each connection serves one request at a time, so pipelined requests are answered in
 * order. The server stops reading from a connection while too many of its requests are queued. Connections, headers and
 * bodies are bounded.
 */
public final class HttpServer implements AutoCloseable
{
    private static final int BACKLOG = 1024;
    private static final long CLOSE_SECONDS = 5;
    private static final int MAX_ATTEMPTS = 10;
    private static final int MIN_READ_BYTES = 2 * 1024;
    /** Bytes read from one connection before the others get their turn. It bounds the frames decoded in a row. */
    private static final int MAX_READ_BYTES = 16 * 1024;

    private final EventLoopGroup group;
    private final ConnectionLimiter limiter;
    private final List<Channel> servers = new CopyOnWriteArrayList<>();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();

    /** Records each connection that a listening socket accepts, until it closes. */
    @ChannelHandler.Sharable
    private final class ConnectionRecorder extends ChannelInboundHandlerAdapter
    {
        @Override
        public void channelRead(final ChannelHandlerContext context, final Object accepted)
        {
            final Channel connection = (Channel)accepted;
            context.fireChannelRead(connection);
            connections.add(connection);
            connection.closeFuture().addListener((closed) -> connections.remove(connection));
        }
    }

    /** Starts a server without protocol upgrades or a limit per address. */
    public HttpServer(
        final String hosts,
        final int port,
        final int eventLoops,
        final int maxConnections,
        final int maxBodyBytes,
        final RequestDispatcher dispatcher,
        final ServerCertificate tls)
    {
        this(
            hosts, port, eventLoops, new ConnectionLimits(maxConnections, 0, maxBodyBytes), dispatcher, tls,
            ConnectionUpgrade.NONE);
    }

    /**
     * Starts a server, which is listening on return.
     *
     * @param hosts comma-separated addresses and names. All addresses of a name are bound.
     * @param port the same on every address; 0 for an ephemeral port.
     * @param tls null for plain HTTP.
     */
    public HttpServer(
        final String hosts,
        final int port,
        final int eventLoops,
        final ConnectionLimits limits,
        final RequestDispatcher dispatcher,
        final ServerCertificate tls,
        final ConnectionUpgrade upgrade)
    {
        final ConnectionInitializer initializer = new ConnectionInitializer(limits, dispatcher, tls, upgrade);
        limiter = initializer.connections();
        group = new MultiThreadIoEventLoopGroup(
            eventLoops, new DefaultThreadFactory("http", true), NioIoHandler.newFactory());
        try
        {
            servers.addAll(bind(
                bootstrapOf(initializer), addressesOf("http.host", hosts), port, "http.host, http.port"));
        }
        catch (final RuntimeException ex)
        {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw ex;
        }
    }

    /**
     * Serves another protocol on the same event loops, within the same limits on connections.
     *
     * @param hostKey the configuration key of the hosts, for errors.
     * @param portKey the configuration key of the port, for errors.
     * @param initializer builds the pipeline of a connection, and adds the connection to the limiter.
     * @return the port, which is an ephemeral one for 0.
     */
    public int listen(
        final String hostKey,
        final String hosts,
        final String portKey,
        final int port,
        final BiConsumer<Channel, ConnectionLimiter> initializer)
    {
        final ServerBootstrap bootstrap = bootstrapOf(new ChannelInitializer<>()
        {
            @Override
            protected void initChannel(final Channel channel)
            {
                initializer.accept(channel, limiter);
            }
        });
        final List<Channel> bound = bind(bootstrap, addressesOf(hostKey, hosts), port, hostKey + ", " + portKey);
        servers.addAll(bound);
        return portOf(bound.get(0));
    }

    private ServerBootstrap bootstrapOf(final ChannelInitializer<Channel> initializer)
    {
        return new ServerBootstrap()
            .group(group)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
            .childOption(ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, MIN_READ_BYTES, MAX_READ_BYTES).maxMessagesPerRead(1))
            .handler(new ConnectionRecorder())
            .childHandler(initializer);
    }

    /**
     * Resolves the hosts. Of a name's addresses, it keeps those that this machine has, because some machines list ::1
     * for localhost but have no IPv6.
     */
    private static Set<InetAddress> addressesOf(final String key, final String hosts)
    {
        final Set<InetAddress> addresses = new LinkedHashSet<>();
        for (final String host : hosts.split(","))
        {
            try
            {
                final List<InetAddress> all = List.of(InetAddress.getAllByName(host.trim()));
                final List<InetAddress> here = new ArrayList<>();
                for (final InetAddress address : all)
                {
                    if (address.isAnyLocalAddress() || null != NetworkInterface.getByInetAddress(address))
                    {
                        here.add(address);
                    }
                }
                addresses.addAll(here.isEmpty() ? all : here);
            }
            catch (final IOException ex)
            {
                throw new IllegalArgumentException(key + ": no address is known for " + host.trim(), ex);
            }
        }
        return addresses;
    }

    /** An ephemeral port that is free on one address may be taken on the next, so this retries with another. */
    private static List<Channel> bind(
        final ServerBootstrap bootstrap, final Set<InetAddress> addresses, final int port, final String keys)
    {
        for (int attempt = 1;; attempt++)
        {
            final List<Channel> bound = new ArrayList<>();
            int nextPort = port;
            for (final InetAddress address : addresses)
            {
                final ChannelFuture binding = bootstrap.bind(address, nextPort).awaitUninterruptibly();
                if (!binding.isSuccess())
                {
                    bound.forEach((channel) -> channel.close().awaitUninterruptibly());
                    if (0 != port || MAX_ATTEMPTS == attempt)
                    {
                        throw new IllegalStateException(
                            keys + ": cannot listen on " + address.getHostAddress() + " port " +
                            nextPort + ": " + binding.cause().getMessage(), binding.cause());
                    }
                    break;
                }
                bound.add(binding.channel());
                nextPort = portOf(binding.channel());
            }
            if (bound.size() == addresses.size())
            {
                return bound;
            }
        }
    }

    private static int portOf(final Channel channel)
    {
        return ((InetSocketAddress)channel.localAddress()).getPort();
    }

    public int port()
    {
        return portOf(servers.get(0));
    }

    /** Stops accepting connections, so that a disconnected client fails fast and tries another gateway. */
    public void stopListening()
    {
        servers.forEach((server) -> server.close().syncUninterruptibly());
    }

    /** Stops accepting connections, sends the queued responses, and shuts down. */
    @Override
    public void close()
    {
        stopListening();
        // Netty's shutdown closes connections before it runs queued tasks, so drain the queued responses first.
        group.forEach((eventLoop) ->
            eventLoop.submit(servers::size).awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS));
        // Without a quiet period, an event loop that is awake can terminate and leave its connections open.
        connections.forEach((connection) ->
            connection.eventLoop().execute(() -> connection.unsafe().close(connection.newPromise())));
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
            .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
