package io.lockstep.settlement;

import ch.qos.logback.classic.LoggerContext;
import io.aeron.driver.MediaDriver;
import io.lockstep.client.HistoryMark;
import io.lockstep.metrics.Scrape;
import io.lockstep.net.StatusServer;
import io.lockstep.preflight.Preflight;
import io.lockstep.settings.SettingsException;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.KeyRange;
import io.lockstep.settlement.cql.RetentionValidator;
import io.lockstep.settlement.cql.UndoBarrier;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.kafka.CodecDirSelector;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.loss.ForkReader;
import io.lockstep.settlement.loss.LossRecords;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.sink.ConfigurationLoader;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.ClusterEventSource;
import io.lockstep.settlement.source.EventSource;
import io.lockstep.settlement.source.MediaDriverLauncher;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static io.lockstep.net.StatusServer.JSON;

/**
 * The bridge process. One thread tails the cluster into the journal, one thread runs each sink, and one thread sends
 * settlement acks. They share only the journal and volatile status fields.
 * <p>
 * Exit codes: 0 after SIGTERM, 1 when start-up fails or a thread dies, 2 for an invalid command line or configuration.
 */
public final class SettlementBridge implements AutoCloseable
{
    private static final long RECEIVES_PER_BATCH = 4;
    /** At most one receiver window is read per interval, so a longer interval would slow down a catch-up. */
    private static final long MAX_RECEIVE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Logger LOG = LoggerFactory.getLogger(SettlementBridge.class);
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_USAGE = 2;

    private final WriterIdentity identity;
    private final MediaDriver driver;
    private final EventJournal journal;
    private final HistoryMark mark;
    private final EventSource source;
    private final JournalingAgent tail;
    private final List<SinkRunner> runners;
    private final AckSender acks;
    private final OperationsAgent operations;
    private final StatusServer statusServer;

    /**
     * Starts all threads.
     *
     * @throws IOException when the HTTP port is in use, or another bridge has locked the journal.
     */
    public SettlementBridge(final SettlementConfiguration configuration) throws IOException
    {
        identity = WriterIdentity.open(configuration.journalDir());
        driver = MediaDriverLauncher.launchUnlessRunning(
            configuration.aeronDir(), configuration.udp(), configuration.journalDir(),
            receiveIntervalNs(configuration));
        CodecDirSelector.prepareBridge(configuration);
        journal = EventJournal.open(configuration.journalDir(), configuration.journalMaxBytes());
        final List<SinkStatus> statuses =
            Stream.generate(SinkStatus::new).limit(1L + configuration.cqlRanges()).toList();
        final LeaderView leader = new LeaderView();
        source = new ClusterEventSource(configuration.clusterArchives(), configuration.eventArchive(),
            configuration.clusterEgressHost(), configuration.clusterKeyFile(), configuration.aeronDir(),
            leader::isPresent);
        mark = new HistoryMark(configuration.journalDir().resolve(HistoryMark.BRIDGE_FILE), LOG::warn);
        tail = new JournalingAgent(source, journal, statuses).markingIn(mark);
        acks = new AckSender(configuration, statuses, tail, mark);
        leader.acks = acks;
        runners = new ArrayList<>();
        runners.add(runner(
            new KafkaSink(configuration, statuses.get(0), identity.name(), FailPoints.fromProperty()),
            statuses.get(0), configuration));
        final UndoBarrier barrier = new UndoBarrier(configuration);
        for (int number = 1; number <= configuration.cqlRanges(); number++)
        {
            final SinkStatus status = statuses.get(number);
            final KeyRange range = new KeyRange(number, configuration.cqlRanges());
            runners.add(runner(
                new CqlSink(configuration, status, identity.name(), range, FailPoints.fromProperty()).behind(barrier),
                status, configuration));
        }
        operations = null == configuration.operationsKeyFile() ? null : new OperationsAgent(configuration, mark);
        final BridgeStatusPages pages = new BridgeStatusPages(tail, runners, acks, operations);
        final BridgeMetrics metrics =
            new BridgeMetrics(configuration.journalDir(), driver, tail, runners, acks, operations);
        statusServer = new StatusServer(configuration.httpHost(), configuration.httpPort(), JSON, pages::notReady)
            .page("/status", JSON, pages::status)
            .page("/metrics", Scrape.CONTENT_TYPE, () -> metrics.text(null == pages.notReady()))
            .start();
        runners.forEach(SinkRunner::start);
        tail.start();
        acks.start();
        if (null != operations)
        {
            operations.start();
        }
    }

    /** Sinks that gather events into batches gain nothing from a tail that wakes for every datagram. */
    private static long receiveIntervalNs(final SettlementConfiguration configuration)
    {
        final long batchIntervalMs =
            Math.min(configuration.kafkaBatchIntervalMs(), configuration.cqlTradesIntervalMs());
        return Math.min(MAX_RECEIVE_INTERVAL_NS, TimeUnit.MILLISECONDS.toNanos(batchIntervalMs) / RECEIVES_PER_BATCH);
    }

    private SinkRunner runner(
        final EventSink sink, final SinkStatus status, final SettlementConfiguration configuration)
    {
        return new SinkRunner(sink, status, journal, source, new SinkCommands(configuration.journalDir(), sink.name()),
            tail::journalDamaged, configuration.batchMaxEvents())
            .recordedLosses(new LossRecords(configuration.lossDir())::covers)
            .recordedForks(() -> ForkReader.newest(new LossRecords(configuration.lossDir()), source));
    }

    /** Infers from the ack sender's cluster session whether the cluster has a leader. */
    private static final class LeaderView
    {
        private volatile AckSender acks;

        private boolean isPresent()
        {
            return null != acks && acks.isConnected();
        }
    }

    @Override
    public void close()
    {
        LOG.info("bridge stopping");
        runners.forEach(SinkRunner::stop);
        tail.stop();
        acks.stop();
        if (null != operations)
        {
            operations.stop();
        }
        CloseHelper.quietClose(statusServer);
        CloseHelper.quietCloseAll(runners);
        CloseHelper.quietCloseAll(operations, tail, acks, mark, journal, driver, identity);
        LOG.info("bridge stopped");
    }

    /**
     * Runs until SIGTERM.
     *
     * @param args the configuration file, --help, or --metrics to list the metrics.
     */
    public static void main(final String[] args)
    {
        if (args.length == 1 && "--metrics".equals(args[0]))
        {
            System.out.print(BridgeMetrics.LIST.help());
            return;
        }
        if (Preflight.isAsked(args))
        {
            System.exit(Preflight.report(args, (file) -> SettlementConfiguration.load(file).plan(), System.out));
        }
        final SettlementConfiguration configuration = ConfigurationLoader.load(
            "SettlementBridge", "Writes the cluster's events to Kafka and a CQL store until SIGTERM.", args);
        try
        {
            Preflight.atStart(configuration.plan(), LOG::info, LOG::warn);
            RetentionValidator.requireAtStart(configuration);
        }
        catch (final ConfigurationException | SettingsException ex)
        {
            System.err.println(ex.getMessage());
            flushLog();
            System.exit(EXIT_USAGE);
        }
        final CountDownLatch stop = new CountDownLatch(1);
        final CountDownLatch stopped = new CountDownLatch(1);
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> onThreadDeath(thread, failure, stop));
        Runtime.getRuntime().addShutdownHook(new Thread(() ->
        {
            stop.countDown();
            try
            {
                if (!stopped.await(20, TimeUnit.SECONDS))
                {
                    Runtime.getRuntime().halt(EXIT_FAILED);
                }
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
            flushLog();
            // The JVM would exit with the signal's code, but a clean shutdown is a success.
            Runtime.getRuntime().halt(0);
        }, "shutdown"));
        try (SettlementBridge bridge = new SettlementBridge(configuration))
        {
            LOG.info("bridge started, status on port {}", bridge.statusServer.port());
            stop.await();
        }
        catch (final Exception ex)
        {
            LOG.error("bridge failed to start", ex);
            flushLog();
            Runtime.getRuntime().halt(EXIT_FAILED);
        }
        finally
        {
            stopped.countDown();
        }
    }

    /** Halts the process, which would otherwise look alive to its supervisor. The sinks are crash-safe. */
    private static void onThreadDeath(final Thread thread, final Throwable failure, final CountDownLatch stop)
    {
        if (0 == stop.getCount())
        {
            LOG.warn("thread {} died during the shutdown", thread.getName(), failure);
            return;
        }
        try
        {
            LOG.error("ALARM thread {} died; the bridge exits", thread.getName(), failure);
            flushLog();
        }
        finally
        {
            Runtime.getRuntime().halt(EXIT_FAILED);
        }
    }

    private static void flushLog()
    {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context)
        {
            context.stop();
        }
    }
}
