package io.lockstep.gateway.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.timeout.IdleStateHandler;

/** Builds the Netty pipeline of each connection. Thread-safe. */
public final class ConnectionInitializer extends ChannelInitializer<Channel>
{
    /** Room for 1,024 streams with the longest names, percent-encoded. */
    static final int MAX_LINE_BYTES = 64 * 1024;
    static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final int IDLE_SECONDS = 60;
    /**
     * The keep-alive timeout advertised to clients. It is shorter than the idle timeout, so that no request races with
     * the closing of an idle connection.
     */
    static final int KEEP_ALIVE_SECONDS = IDLE_SECONDS - 5;

    private final HttpDecoderConfig decoder = new HttpDecoderConfig()
        .setMaxInitialLineLength(MAX_LINE_BYTES)
        .setMaxHeaderSize(MAX_HEADER_BYTES);
    private final ConnectionLimiter connections;
    private final int maxBodyBytes;
    private final RequestDispatcher dispatcher;
    private final ServerCertificate tls;
    private final ConnectionUpgrade upgrade;

    public ConnectionInitializer(
        final ConnectionLimits limits,
        final RequestDispatcher dispatcher,
        final ServerCertificate tls,
        final ConnectionUpgrade upgrade)
    {
        this.connections = new ConnectionLimiter(limits.total(), limits.perAddress());
        this.maxBodyBytes = limits.maxBodyBytes();
        this.dispatcher = dispatcher;
        this.tls = tls;
        this.upgrade = upgrade;
    }

    public ConnectionLimiter connections()
    {
        return connections;
    }

    @Override
    protected void initChannel(final Channel channel)
    {
        if (null != tls)
        {
            channel.pipeline().addLast(tls.newHandler(channel.alloc()));
        }
        final RequestHandler requests = new RequestHandler(dispatcher, connections);
        channel.pipeline()
            .addLast(new HttpRequestDecoder(decoder))
            .addLast(new HttpResponseEncoder())
            .addLast(new RequestAggregator(maxBodyBytes))
            // Placed after the aggregator, so that only complete requests reset the timer. A request that arrives byte
            // by byte still times out.
            .addLast(new IdleStateHandler(0, 0, IDLE_SECONDS))
            .addLast(new UpgradeHandler(upgrade, connections, requests))
            .addLast(requests);
        connections.add(channel);
    }
}
