package io.lockstep.gateway.feed;

import ch.qos.logback.classic.LoggerContext;
import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.lockstep.client.EventTail;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.checkpoint.SnapshotFetcher;
import io.lockstep.gateway.http.CertificateWatcher;
import io.lockstep.gateway.http.HttpServer;
import io.lockstep.gateway.http.ServerCertificate;
import io.lockstep.gateway.model.SnapshotModelBuilder;
import io.lockstep.gateway.security.FeedLookupSigner;
import io.lockstep.idle.AgentIdleStrategy;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.net.MediaDrivers;
import io.lockstep.preflight.Preflight;
import io.lockstep.projection.feed.PacketSink;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.agrona.concurrent.SystemEpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** The feed process. Exit codes: 0 after a signal, 1 on failure, 2 for a bad configuration. */
public final class FeedServer implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(FeedServer.class);
    private static final long WATCH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int MAX_STATUS_CONNECTIONS = 512;
    private static final int MAX_BODY_BYTES = 1_024;
    private static final String USAGE = """
        Usage: FeedServer [--print-config] CONFIG.properties
               FeedServer --preflight=CONFIG.properties
               FeedServer --metrics
               FeedServer --help

        Sends the order-by-order feed of a Lockstep cluster. Configuration keys and their defaults:

        """;

    /** The open resources, newest first. */
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final ErrorHandler errorHandler = (error) -> LOGGER.warn("cluster connection: {}", error.toString());
    private final WakeupGroup wakeups = new WakeupGroup();
    private final FeedAgent agent;
    private final HttpServer statusServer;

    /** Starts a feed. It is listening on return, and sends once {@code /readyz} reports so. */
    public FeedServer(final FeedConfiguration configuration) throws IOException
    {
        final PrincipalKey key = PrincipalKey.read(configuration.keyFile());
        final List<FeedLookupSigner> signers =
            configuration.lookupKeyFiles().stream().map(PrincipalKey::read).map(FeedLookupSigner::new).toList();
        try
        {
            final CheckpointStore checkpoints =
                own(new CheckpointStore(configuration.dataDir(), SystemEpochClock.INSTANCE));
            final WebSocketFeedPublisher webSockets = new WebSocketFeedPublisher(configuration.maxPendingBytes());
            final ServerCertificate tls = configuration.tls();
            final CertificateWatcher certificates = own(new CertificateWatcher(tls));
            certificates.start();
            // Bind the port before launching the media driver, so that a second instance fails before it touches the
            // first one's Aeron directory.
            own(serveWebSockets(configuration, webSockets, tls));
            CheckpointTransfer.seed(checkpoints, configuration.checkpointPeers(), new FeedLookupSigner(key));
            final MediaDriver driver = own(launchDriver(configuration));
            final String aeronDir = driver.aeronDirectoryName();
            final AeronFeedPublisher udp = own(new AeronFeedPublisher(
                () -> wakeups.connect(new Aeron.Context().aeronDirectoryName(aeronDir).errorHandler(errorHandler)),
                wakeups, configuration.feedHost(), configuration.feedPort()));
            agent = new FeedAgent(
                (increments) -> newSource(configuration, key, aeronDir, checkpoints, increments), udp, webSockets,
                checkpoints, TimeUnit.MILLISECONDS.toNanos(configuration.checkpointIntervalMs()), System::nanoTime);
            final AgentIdleStrategy idleStrategy = wakeups.newAgent((streamId) -> true);
            AgentRunner.startOnThread(own(
                new AgentRunner(idleStrategy, (error) -> LOGGER.error("the feed failed", error), null, agent)));
            final FeedMetrics metrics = own(new FeedMetrics(
                agent, udp, webSockets, checkpoints, certificates, configuration.dataDir(), driver.context()));
            statusServer = own(new HttpServer(
                configuration.httpHost(), configuration.httpPort(), 1, MAX_STATUS_CONNECTIONS, MAX_BODY_BYTES,
                new FeedStatusResource(agent, metrics, checkpoints, idleStrategy::wake, signers).dispatcher(), null));
        }
        catch (final IOException | RuntimeException ex)
        {
            close();
            throw ex;
        }
        LOGGER.info("sending from {}:{}, status port {}", configuration.feedHost(), configuration.feedPort(),
            statusServer.port());
    }

    private <T extends AutoCloseable> T own(final T resource)
    {
        resources.push(resource);
        return resource;
    }

    private static HttpServer serveWebSockets(
        final FeedConfiguration configuration, final WebSocketFeedPublisher webSockets, final ServerCertificate tls)
    {
        try
        {
            return new HttpServer(
                configuration.webSocketHost(), configuration.feedPort(), 1,
                configuration.webSocketLimits(MAX_BODY_BYTES),
                new FeedDispatcher(Map.of(), "WebSocket at " + WebSocketFeedPublisher.PATH), tls, webSockets);
        }
        catch (final IllegalArgumentException | IllegalStateException ex)
        {
            // HttpServer's error names the configuration keys of the status port, so substitute those of the WebSocket
            // port.
            throw new IllegalStateException(
                ex.getMessage().replace("http.host", "websocket.host").replace("http.port", "feed.port"), ex);
        }
    }

    private MediaDriver launchDriver(final FeedConfiguration configuration)
    {
        return MediaDriver.launch(configuration.udp().configure(
            MediaDrivers.context(Objects.toString(configuration.aeronDir(), null), wakeups, errorHandler)));
    }

    private FeedSource newSource(
        final FeedConfiguration configuration,
        final PrincipalKey key,
        final String aeronDir,
        final CheckpointStore checkpoints,
        final PacketSink increments)
    {
        final LeaderTracker leader = new LeaderTracker(new ExchangeClient.Context()
            .ingressEndpoints(configuration.ingress())
            .egressChannel("aeron:udp?endpoint=" + configuration.egressHost() + ":0|term-length=64k")
            .aeronDirectoryName(aeronDir)
            .key(key)
            .errorHandler(errorHandler));
        final SnapshotFetcher fetcher = new SnapshotFetcher(
            String.join(",", configuration.archives()), configuration.egressHost(), aeronDir, key);
        // With an event archive, the first event can only be missing because of a fault. Falling back to a snapshot
        // would start a new session and hide that fault.
        final boolean mayUseSnapshot = null == configuration.eventArchive() || configuration.startsAtSnapshot();
        final Supplier<SnapshotModelBuilder> snapshots = () ->
            mayUseSnapshot ? fetcher.newest(1, Thread.currentThread()::isInterrupted) : null;
        return new FeedSource(leader, configuration.archives(), () -> new EventTail.Context()
            .eventArchive(configuration.eventArchive())
            .responseHost(configuration.egressHost())
            .aeronDirectoryName(aeronDir)
            .key(key)
            .errorHandler(errorHandler), snapshots, checkpoints, increments, System::nanoTime)
            .preferSnapshot(configuration.startsAtSnapshot());
    }

    /** Whether the feed has stopped for good. The log has the reason. */
    public boolean hasFailed()
    {
        return FeedState.FAILED == agent.status().state();
    }

    /** Writes a last checkpoint, and stops. */
    @Override
    public void close()
    {
        while (!resources.isEmpty())
        {
            CloseHelper.close(errorHandler, resources.pop());
        }
    }

    public static void main(final String[] args)
    {
        // After a signal, the barrier's shutdown hook keeps the JVM alive, and only halt() can then set the exit code.
        final AtomicBoolean isStopping = new AtomicBoolean();
        new ShutdownSignalBarrier(() -> isStopping.set(true));
        final int exitCode = run(args, isStopping);
        ((LoggerContext)LoggerFactory.getILoggerFactory()).stop();
        System.out.flush();
        Runtime.getRuntime().halt(exitCode);
    }

    private static int run(final String[] args, final AtomicBoolean isStopping)
    {
        if (1 == args.length && List.of("--help", "--metrics").contains(args[0]))
        {
            System.out.print(
                "--help".equals(args[0]) ? USAGE + FeedConfiguration.KEYS.help() : FeedMetrics.LIST.help());
            return 0;
        }
        if (Preflight.isAsked(args))
        {
            return Preflight.report(args, (file) -> FeedConfiguration.load(file).plan(), System.out);
        }
        final boolean isPrint = 2 == args.length && "--print-config".equals(args[0]);
        if (!isPrint && 1 != args.length)
        {
            System.err.print(USAGE + FeedConfiguration.KEYS.help());
            return 2;
        }
        try
        {
            final FeedConfiguration configuration = FeedConfiguration.load(Path.of(args[args.length - 1]));
            if (isPrint)
            {
                System.out.print(configuration.describe());
                return 0;
            }
            configuration.warnings().forEach(LOGGER::warn);
            Preflight.atStart(configuration.plan(), LOGGER::info, LOGGER::warn);
            return serve(configuration, isStopping);
        }
        catch (final IllegalArgumentException | IOException | UncheckedIOException ex)
        {
            System.err.println("configuration: " + (ex instanceof IOException ? ex : ex.getMessage()));
            return 2;
        }
        catch (final RuntimeException ex)
        {
            LOGGER.error("the feed failed to start", ex);
            return 1;
        }
    }

    private static int serve(final FeedConfiguration configuration, final AtomicBoolean isStopping) throws IOException
    {
        try (FeedServer feed = new FeedServer(configuration))
        {
            while (!isStopping.get() && !feed.hasFailed())
            {
                LockSupport.parkNanos(WATCH_INTERVAL_NS);
            }
            return feed.hasFailed() ? 1 : 0;
        }
    }
}
