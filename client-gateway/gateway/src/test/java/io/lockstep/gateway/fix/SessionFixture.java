package io.lockstep.gateway.fix;

import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.RequestRateLimiter;
import io.lockstep.gateway.api.Router;
import io.lockstep.gateway.http.ConnectionLimits;
import io.lockstep.gateway.http.ConnectionUpgrade;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.http.ServerCertificate;
import io.lockstep.gateway.limits.RateLimits;
import io.lockstep.gateway.model.order.OrderRateTracker;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.metrics.MetricList;
import io.lockstep.metrics.Scrape;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The FIX listeners without a cluster. Their application serves orders and market data requests as a test says. */
public final class SessionFixture implements AutoCloseable
{
    static final FixLimits LIMITS = new FixLimits(100, 0, 100, 0, 16_384, 262_144);
    static final FixKey READER = FixKey.hmac("reader", 1001, "READ");
    static final FixKey ELSEWHERE = FixKey.hmac("elsewhere", 1001, "READ,TRADE");
    static final FixKey ROUTED = FixKey.hmac("routed", 1001, "READ,TRADE");

    /** The type and ClOrdID of each application message, and {@code close} for each end of a session. */
    final List<String> calls = new CopyOnWriteArrayList<>();
    final ApiKeyFile keys;
    final FixAcceptor acceptor;
    final ApiRequestFilter gate;
    volatile FixApplication.Factory factory = Recorder::new;
    volatile boolean hasRoom = true;
    volatile FixSession lastSession;
    private final Map<SessionKind, Integer> ports = new EnumMap<>(SessionKind.class);
    private final HttpServer server;
    private volatile BiConsumer<FixSession, FixMessage> handler = (session, message) -> {};

    private final class Recorder implements FixApplication
    {
        private final FixSession session;

        private Recorder(final FixSession session)
        {
            this.session = session;
            lastSession = session;
        }

        @Override
        public boolean onMessage(final FixMessage message)
        {
            if (!List.of("D", "E", "V").contains(message.type()))
            {
                return false;
            }
            calls.add(message.type() + ' ' + message.optional(11));
            handler.accept(session, message);
            return true;
        }

        @Override
        public boolean hasRoom()
        {
            return hasRoom;
        }

        @Override
        public void onClose()
        {
            calls.add("close");
        }
    }

    public SessionFixture(final Path directory, final ServerCertificate tls) throws IOException
    {
        this(directory, LIMITS, new ConnectionLimits(100, 0, 1_024), RateLimits.UNLIMITED, tls);
    }

    /** Serves a real application, with the keys and routes of another fixture. */
    public SessionFixture(final Path directory, final ApiRequestFilter routes, final FixApplication.Factory application)
        throws IOException
    {
        this(directory, LIMITS, new ConnectionLimits(100, 0, 1_024), RateLimits.UNLIMITED, null, routes);
        factory = application;
    }

    SessionFixture(
        final Path directory,
        final FixLimits limits,
        final ConnectionLimits connections,
        final RateLimits rates,
        final ServerCertificate tls) throws IOException
    {
        this(directory, limits, connections, rates, tls, null);
    }

    private SessionFixture(
        final Path directory,
        final FixLimits limits,
        final ConnectionLimits connections,
        final RateLimits rates,
        final ServerCertificate tls,
        final ApiRequestFilter routes) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("fix.keys"), Stream.of(
            FixExchange.ALICE, FixExchange.BOB, FixExchange.ALICE_ED25519, FixExchange.ADMIN, READER, ELSEWHERE, ROUTED)
            .map(FixKey::lines).collect(Collectors.joining()) +
            "key.elsewhere.addresses=192.0.2.1\nkey.routed.requireRouteSignature=true\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        keys = ApiKeyFile.load(file);
        final LongSupplier epochMicros = () -> System.currentTimeMillis() * 1_000;
        // The limiter's clock stands still, so that no test runs into a new window.
        gate = null != routes ? routes : new ApiRequestFilter(
            new Router(), ApiKeyStore.of(keys), null, new RequestRateLimiter(rates, () -> 1, OrderRateTracker::new),
            () -> false, epochMicros);
        final Map<SessionKind, FixApplication.Factory> applications = new EnumMap<>(SessionKind.class);
        Stream.of(SessionKind.values()).forEach((kind) -> applications.put(kind, (session) -> factory.create(session)));
        acceptor = new FixAcceptor(
            gate, applications, limits, tls, epochMicros, null, () -> 0, new LogonReplayGuard(null, true));
        server = new HttpServer("127.0.0.1", 0, 1, connections, gate, null, ConnectionUpgrade.NONE);
        for (final SessionKind kind : SessionKind.values())
        {
            ports.put(kind, server.listen("fix.host", "127.0.0.1", kind.portKey(), 0,
                (channel, limiter) -> acceptor.accept(channel, kind, limiter)));
        }
    }

    public void onMessage(final BiConsumer<FixSession, FixMessage> newHandler)
    {
        handler = newHandler;
    }

    public int port(final SessionKind kind)
    {
        return ports.get(kind);
    }

    int httpPort()
    {
        return server.port();
    }

    RawFixClient connect(final FixProfile profile) throws IOException
    {
        return new RawFixClient(port(SessionKind.ORDER_ENTRY), profile);
    }

    RawFixClient logOn(final FixProfile profile) throws IOException
    {
        return connect(profile).logOn(FixProfile.PLAIN == profile ? FixExchange.ALICE : FixExchange.ALICE_ED25519);
    }

    /** Whether the metrics have this line, given without its common prefix. */
    boolean hasMetric(final String line)
    {
        final Scrape scrape = new Scrape(new MetricList().addAll(FixMetrics.all()));
        acceptor.metrics().addTo(scrape);
        return scrape.text().lines().anyMatch(("lockstep_gateway_fix_" + line)::equals);
    }

    @Override
    public void close()
    {
        server.close();
    }
}
