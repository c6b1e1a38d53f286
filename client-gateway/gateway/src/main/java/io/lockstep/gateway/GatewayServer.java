package io.lockstep.gateway;

import ch.qos.logback.classic.LoggerContext;
import io.lockstep.gateway.api.ApiRequestFilter;
import io.lockstep.gateway.api.HistoryPager;
import io.lockstep.gateway.api.admin.OperationsResource;
import io.lockstep.gateway.api.order.PublicIdLookup;
import io.lockstep.gateway.badday.BadDayResource;
import io.lockstep.gateway.cluster.ClusterAgent;
import io.lockstep.gateway.cluster.ClusterConnection;
import io.lockstep.gateway.fix.FixAcceptor;
import io.lockstep.gateway.fix.LogonReplayGuard;
import io.lockstep.gateway.http.CertificateWatcher;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.http.ServerCertificate;
import io.lockstep.gateway.report.ReplayServer;
import io.lockstep.gateway.report.ReportRecorder;
import io.lockstep.gateway.report.ReportStore;
import io.lockstep.gateway.security.ApiKeyFile;
import io.lockstep.gateway.security.ApiKeyStore;
import io.lockstep.gateway.security.KeysInDoubtException;
import io.lockstep.gateway.security.ListenKeyRegistry;
import io.lockstep.gateway.store.CqlHistoryStore;
import io.lockstep.gateway.stream.StreamHub;
import io.lockstep.gateway.stream.StreamNameResolver;
import io.lockstep.gateway.stream.StreamPublisher;
import io.lockstep.gateway.websocket.WebSocketAcceptor;
import io.lockstep.preflight.Preflight;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemEpochMicroClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The gateway process, which translates between HTTP and the cluster. Exit codes: 0 after a signal, 1 on failure, 2 for
 * a bad configuration.
 */
public final class GatewayServer implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(GatewayServer.class);
    private static final long SEND_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long WARM_UP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_S = 15;
    private static final int FILE_QUEUE_LENGTH = 16;
    private static final int HISTORY_THREADS = 2;
    private static final int HISTORY_QUEUE_LENGTH = 64;
    private static final String USAGE = """
        Usage: GatewayServer [--print-config] CONFIG.properties
               GatewayServer --preflight=CONFIG.properties
               GatewayServer --metrics
               GatewayServer --help

        Serves the HTTP API of a Lockstep cluster. Configuration keys and their defaults:

        """;

    private final ThreadPoolExecutor fileExecutor = new ThreadPoolExecutor(
        1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(FILE_QUEUE_LENGTH),
        (task) -> new Thread(task, "api-keys-file"));
    private final ThreadPoolExecutor historyExecutor = new ThreadPoolExecutor(
        HISTORY_THREADS, HISTORY_THREADS, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(HISTORY_QUEUE_LENGTH),
        (task) -> new Thread(task, "older-history"));
    private final ReportStore reports;
    private final ReplayServer replays;
    private final CqlHistoryStore storedHistory;
    private final ApiKeyKeeper apiKeys;
    private final ClusterConnection connection;
    private final WebSocketAcceptor webSockets;
    private final FixAcceptor fixSessions;
    private final HttpServer server;
    private final CertificateWatcher certificates;

    /**
     * Starts a gateway. It is listening on return, and ready once {@code /readyz} reports so.
     *
     * @throws IOException if the API keys cannot be read.
     */
    public GatewayServer(final GatewayConfiguration configuration) throws IOException
    {
        final ApiKeyFile keyFile = ApiKeyFile.load(configuration.apiKeysFile(), configuration.modelFile());
        final ServerCertificate tls = configuration.tls();
        final FixConfiguration fix = configuration.fix();
        final ServerCertificate fixTls = ServerCertificate.load(fix.certificateFile(), fix.keyFile(), tls);
        certificates = new CertificateWatcher(tls, fixTls);
        warmUp(configuration.rehearsalOrders(), !fix.ports().isEmpty());
        final ClusterAgent agent = agentOf(configuration);
        apiKeys = new ApiKeyKeeper(configuration, keyFile, agent);
        final ApiKeyStore keys = apiKeys.store();
        final StreamHub hub = new StreamHub();
        final LongSupplier epochMicros = new SystemEpochMicroClock()::microTime;
        agent.observe(new StreamPublisher(hub, epochMicros, configuration.executionIds()));
        reports = new ReportStore(configuration.reports(), SystemNanoClock.INSTANCE, SystemEpochClock.INSTANCE);
        final PublicIdLookup feeds = configuration.publicIdLookup();
        replays = new ReplayServer(agent, reports, feeds, configuration.reports().reportsPerSecond());
        agent.observe(replays);
        historyExecutor.allowCoreThreadTimeOut(true);
        storedHistory = configuration.newHistoryStore();
        ClusterConnection opened = null;
        try
        {
            final ListenKeyRegistry listenKeys = new ListenKeyRegistry(SystemEpochClock.INSTANCE, keys);
            final ApiRequestFilter gate = GatewayRoutes.create(
                agent, keys, fileExecutor, listenKeys, configuration.rateLimits(),
                new HistoryPager(storedHistory, historyExecutor), configuration.venue(), epochMicros, feeds,
                configuration.admin(), configuration.executionIds(), fix.chainPolicy());
            fixSessions = new FixAcceptor(
                gate, fix.ports().isEmpty() ? Map.of() : FixApplications.create(agent, hub, gate, fix, reports),
                fix.limits(), fixTls, epochMicros, reports.isOpen() ? configuration.reports().dir() : null,
                reports::clusterTimeMs, new LogonReplayGuard(agent, fix.sharesLogons()));
            opened = new ClusterConnection(configuration.cluster(), agent, ReportRecorder.of(reports),
                replays::onQuery, configuration::idleStrategy);
            replays.start(opened.aeronDirectoryName());
            webSockets = new WebSocketAcceptor(
                hub, new StreamNameResolver(agent, hub, listenKeys), gate, configuration.webSocketLimits(),
                epochMicros);
            final GatewayMetrics metrics =
                new GatewayMetrics(configuration, agent, opened, gate.counts(), fixSessions.metrics(), certificates);
            final Supplier<String> metricsText =
                () -> metrics.text(webSockets.size(), apiKeys, reports);
            gate.serveMetrics(configuration.metricsReaders(), fileExecutor, metricsText);
            gate.addRoutes(new OperationsResource(
                configuration::overviewProcesses, metricsText, fileExecutor, epochMicros)::addTo);
            addBadDays(configuration.isTesting(), agent, keys, gate);
            server = new HttpServer(
                configuration.httpHost(), configuration.httpPort(), configuration.eventLoops(),
                configuration.connectionLimits(), gate, tls, webSockets);
            listenForFix(fix);
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietCloseAll(replays, opened);
            closeExecutors();
            throw ex;
        }
        connection = opened;
        certificates.start();
        apiKeys.start(
            connection.importHistory(),
            ((Consumer<String>)webSockets::endAccountStreams).andThen(fixSessions::endSessions));
        if (null != storedHistory)
        {
            // Connect now, so that the first history query does not wait for the CQL driver to start.
            historyExecutor.execute(storedHistory::isThere);
        }
        LOGGER.info("listening on {}:{} with {} API keys", configuration.httpHost(), server.port(), keys.file().size());
    }

    private static ClusterAgent agentOf(final GatewayConfiguration configuration)
    {
        final ClusterAgent agent = new ClusterAgent(
            configuration.maxInFlight(),
            TimeUnit.MILLISECONDS.toNanos(configuration.maxWaitMs()),
            SEND_TIMEOUT_NS,
            TimeUnit.MILLISECONDS.toNanos(configuration.readTimeoutMs()),
            SystemNanoClock.INSTANCE,
            new SystemEpochMicroClock()::microTime);
        configuration.syntheticPastSeed().ifPresent(agent::enableSyntheticPast);
        if (configuration.isReadyWhileLagging())
        {
            agent.stayReadyWhileLagging();
        }
        return agent;
    }

    private void listenForFix(final FixConfiguration fix)
    {
        try
        {
            fix.ports().forEach((kind, port) ->
            {
                server.listen("fix.host", fix.hosts(), kind.portKey(), port,
                    (channel, connections) -> fixSessions.accept(channel, kind, connections));
                LOGGER.info("listening for FIX {} on {}:{}", kind.words(), fix.hosts(), port);
            });
        }
        catch (final RuntimeException ex)
        {
            server.close();
            throw ex;
        }
    }

    private void addBadDays(
        final boolean isTesting, final ClusterAgent agent, final ApiKeyStore keys, final ApiRequestFilter gate)
    {
        if (isTesting)
        {
            LOGGER.warn("testing=true: an ADMIN key can inject faults; never use this with real money");
            new BadDayResource(agent, keys, SystemEpochClock.INSTANCE).install(gate, webSockets);
        }
        else
        {
            gate.addRoutes(BadDayResource::addRejectingRoutes);
        }
    }

    /** Runs before the read model starts to catch up, because the two would compete for the CPU. */
    private static void warmUp(final int orders, final boolean hasFix)
    {
        final long beginNs = System.nanoTime();
        try
        {
            final int answered = GatewayWarmUp.run(orders, hasFix, WARM_UP_TIMEOUT_NS, SystemNanoClock.INSTANCE);
            LOGGER.info("JIT warm-up served {} requests in {} ms", answered, (System.nanoTime() - beginNs) / 1_000_000);
        }
        catch (final Exception ex)
        {
            // Netty throws checked exceptions undeclared. A failed warm-up must not stop the gateway.
            LOGGER.warn("JIT warm-up failed; the first requests will be slow", ex);
        }
    }

    public static void main(final String[] args)
    {
        System.exit(run(args));
    }

    /** Completes if the key file turns out to need an operator. The gateway then never gets ready. */
    public CompletableFuture<KeysInDoubtException> startFailure()
    {
        return apiKeys.startFailure();
    }

    int port()
    {
        return server.port();
    }

    /**
     * Stops accepting connections first, because disconnected clients reconnect at once and would wait in vain on a
     * stopping gateway. Then stops the cluster agent, which completes all pending requests. The HTTP server stops last,
     * because it must send their responses.
     */
    @Override
    public void close()
    {
        server.stopListening();
        // Close the FIX sessions while the cluster is still reachable, because a closing session may cancel its orders.
        fixSessions.close();
        apiKeys.close();
        replays.close();
        connection.close();
        webSockets.close();
        server.close();
        closeExecutors();
    }

    private void closeExecutors()
    {
        fileExecutor.shutdown();
        historyExecutor.shutdownNow();
        CloseHelper.quietCloseAll(storedHistory, reports, certificates);
    }

    private static int run(final String[] args)
    {
        if (1 == args.length && "--metrics".equals(args[0]))
        {
            System.out.print(GatewayMetrics.LIST.help());
            return 0;
        }
        if (1 == args.length && "--help".equals(args[0]))
        {
            System.out.print(USAGE + GatewayConfiguration.KEYS.help());
            return 0;
        }
        if (Preflight.isAsked(args))
        {
            return Preflight.report(
                args, (file) -> GatewayConfiguration.load(file).plan(true), KeyFileChecker::check, System.out);
        }
        final boolean isPrint = 2 == args.length && "--print-config".equals(args[0]);
        if (!isPrint && 1 != args.length)
        {
            System.err.print(USAGE + GatewayConfiguration.KEYS.help());
            return 2;
        }
        try
        {
            final GatewayConfiguration configuration =
                GatewayConfiguration.load(Path.of(args[args.length - 1]));
            if (isPrint)
            {
                System.out.print(configuration.describe());
                return 0;
            }
            configuration.warnings().forEach(LOGGER::warn);
            Preflight.atStart(configuration.plan(false), LOGGER::info, LOGGER::warn);
            ExecutionIdsGuard.check(configuration);
            serve(configuration);
            return 0;
        }
        catch (final IllegalArgumentException | IOException | UncheckedIOException ex)
        {
            System.err.println("configuration: " + ex.getMessage());
            return 2;
        }
        catch (final InterruptedException | RuntimeException ex)
        {
            LOGGER.error("gateway failed", ex);
            return 1;
        }
    }

    private static void serve(final GatewayConfiguration configuration) throws IOException, InterruptedException
    {
        final CountDownLatch signalled = new CountDownLatch(1);
        final CountDownLatch closed = new CountDownLatch(1);
        final Thread hook = new Thread(() -> stop(signalled, closed), "shutdown");
        try (GatewayServer gateway = new GatewayServer(configuration))
        {
            Runtime.getRuntime().addShutdownHook(hook);
            gateway.startFailure().thenRun(signalled::countDown);
            signalled.await();
            if (gateway.startFailure().isDone())
            {
                // Remove the shutdown hook, because it would exit with code 0 although the start has failed.
                Runtime.getRuntime().removeShutdownHook(hook);
                throw gateway.startFailure().join();
            }
            LOGGER.info("stopping; closing port {}", gateway.port());
        }
        finally
        {
            closed.countDown();
        }
    }

    /** Runs in the shutdown hook. It halts the JVM to exit with 0; a normal exit would report the signal. */
    private static void stop(final CountDownLatch signalled, final CountDownLatch closed)
    {
        signalled.countDown();
        boolean isClosed = false;
        try
        {
            isClosed = closed.await(CLOSE_TIMEOUT_S, TimeUnit.SECONDS);
        }
        catch (final InterruptedException ex)
        {
            LOGGER.warn("interrupted while stopping");
        }
        ((LoggerContext)LoggerFactory.getILoggerFactory()).stop();
        Runtime.getRuntime().halt(isClosed ? 0 : 1);
    }
}
