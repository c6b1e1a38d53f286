package io.lockstep.gateway.fix;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.http.ConnectionLimiter;
import io.lockstep.gateway.http.ServerCertificate;
import io.lockstep.gateway.security.ApiKey;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochClock;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Makes FIX sessions of accepted connections, and ends those whose keys can no longer be trusted. Thread-safe. */
public final class FixAcceptor implements AutoCloseable
{
    private static final long CLOSE_TIMEOUT_SECONDS = 2;
    private static final WriteBufferWaterMark BACK_PRESSURE = new WriteBufferWaterMark(128 * 1024, 256 * 1024);

    private final SessionServices services;
    private final ServerCertificate tls;

    /**
     * @param tls null for unencrypted connections.
     * @param dir the parent of the directory for stored sessions; null to store none.
     * @param clusterClock determines the age of stored sessions; it returns 0 while cluster time is unknown.
     */
    public FixAcceptor(
        final ApiRequestFilter gate,
        final Map<SessionKind, FixApplication.Factory> applications,
        final FixLimits limits,
        final ServerCertificate tls,
        final LongSupplier epochMicros,
        final Path dir,
        final EpochClock clusterClock,
        final LogonReplayGuard logons)
    {
        this.tls = tls;
        services = new SessionServices(
            gate, Map.copyOf(applications),
            Map.of(
                FixProfile.BINANCE, new FixDictionary(FixProfile.BINANCE),
                FixProfile.PLAIN, new FixDictionary(FixProfile.PLAIN)),
            logons,
            new SessionRegistry(limits),
            null == dir ? null : new SessionDirectory(dir.resolve("fix"), limits, clusterClock),
            limits, new FixMetrics(limits.maxSessions()), epochMicros);
        gate.whenVoid(this::onVoid);
    }

    /** Builds the pipeline of a new connection, which counts towards the limits of the HTTP server's connections. */
    public void accept(final Channel channel, final SessionKind kind, final ConnectionLimiter connections)
    {
        channel.config().setWriteBufferWaterMark(BACK_PRESSURE);
        if (null != tls)
        {
            final SslHandler handler = tls.newHandler(channel.alloc());
            // Each message gets its own TLS record: Binance's connector drops a partial message after a whole one.
            handler.setWrapDataSize(0);
            channel.pipeline().addLast(handler);
        }
        channel.pipeline().addLast(
            new FrameDecoder(services.limits().maxBodyBytes()), new FixConnection(kind, services, connections));
        connections.add(channel);
    }

    public FixMetrics metrics()
    {
        return services.metrics();
    }

    /** Ends all sessions, for when the gateway may have missed a revocation. */
    public void endSessions(final String reason)
    {
        services.registry().all().forEach((session) -> session.end(EndReason.STALE_GATEWAY, reason));
    }

    private void onVoid(final ApiKey key)
    {
        for (final LoggedOnSession session : services.registry().ofAccount(key.accountId()))
        {
            if (key.digest().equals(session.key().digest()))
            {
                // Check the key later on the event loop, because the key store may still be applying the change on this
                // thread.
                session.channel().eventLoop().execute(() -> endIfVoid(session));
            }
        }
    }

    private void endIfVoid(final LoggedOnSession session)
    {
        if (!services.gate().isCurrent(session.key()))
        {
            session.end(EndReason.KEY_REVOKED, "the API key was revoked or changed");
        }
    }

    /** Logs all clients out, and waits briefly for the applications' closing work, which needs the cluster. */
    @Override
    public void close()
    {
        CloseHelper.close(services.directory());
        CompletableFuture.allOf(
            services.registry().close().stream().map(LoggedOnSession::shutDown).toArray(CompletableFuture<?>[]::new))
            .completeOnTimeout(null, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
