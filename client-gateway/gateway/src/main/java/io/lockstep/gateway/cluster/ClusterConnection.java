package io.lockstep.gateway.cluster;

import io.aeron.driver.MediaDriver;
import io.lockstep.client.EventTail;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.HistoryMark;
import io.lockstep.client.LeaderGuard;
import io.lockstep.client.PrincipalKey;
import io.lockstep.gateway.checkpoint.BackfillWindow;
import io.lockstep.gateway.checkpoint.EventLocator;
import io.lockstep.gateway.checkpoint.ModelLoader;
import io.lockstep.gateway.checkpoint.ModelSaver;
import io.lockstep.gateway.checkpoint.RestoringEventFeed;
import io.lockstep.gateway.checkpoint.SnapshotFetcher;
import io.lockstep.gateway.follow.EventFeed;
import io.lockstep.gateway.follow.EventRecorder;
import io.lockstep.gateway.security.ImportHistory;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Scrape;
import io.lockstep.net.MediaDrivers;
import io.lockstep.net.UdpSettings;
import io.lockstep.sbe.client.ForwardedReportQueryDecoder;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Starts and owns the embedded media driver and the cluster agent's thread, with its session and its event tail. */
public final class ClusterConnection implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterConnection.class);
    private static final int MAX_CLIENT_IN_FLIGHT = 65_536;
    /** Far above the ids of an earlier release's gateway, which count from 1. */
    private static final long MIN_CORRELATION_ID = 1L << 51;

    private final MediaDriver driver;
    private final AgentRunner runner;
    private final CountersReader counters;
    private final Supplier<EventTail.Context> tails;
    private final HistoryMark mark;
    private boolean isClosed;

    /**
     * Does not wait for the cluster: the sessions open in the background.
     *
     * @param idleStrategy chooses the agent's idle strategy, given the one that blocks until there is work.
     */
    public ClusterConnection(
        final Settings settings,
        final ClusterAgent agent,
        final EventRecorder recorder,
        final Consumer<ForwardedReportQueryDecoder> reportServer,
        final UnaryOperator<IdleStrategy> idleStrategy)
    {
        final ErrorHandler errorHandler = (throwable) -> LOGGER.warn("cluster connection: {}", throwable.toString());
        final PrincipalKey key = PrincipalKey.read(settings.keyFile());
        final WakeupGroup wakeups = new WakeupGroup();
        driver = MediaDriver.launch(settings.udp().configure(
            MediaDrivers.withWideWindow(MediaDrivers.context(settings.aeronDirectory(), wakeups, errorHandler))));
        counters = new CountersReader(
            driver.context().countersMetaDataBuffer(), driver.context().countersValuesBuffer());
        tails = () -> tailContext(settings, key, aeronDirectoryName(), errorHandler);
        mark = new HistoryMark(Path.of(settings.modelFile() + HistoryMark.GATEWAY_SUFFIX), LOGGER::warn);
        agent.feed().markIn(mark);
        final LeaderGuard guard = new LeaderGuard(mark, tails.get(), this::onRefusal);
        ExchangeClient client = null;
        EventFeed events = null;
        try
        {
            client = ExchangeClient.connect(new ExchangeClient.Context()
                .ingressEndpoints(settings.ingress())
                .egressChannel("aeron:udp?endpoint=" + settings.egressHost() + ":0|term-length=1m")
                .aeronDirectoryName(driver.aeronDirectoryName())
                .key(key)
                .listener(agent.listener())
                .reportServer(reportServer)
                .leaderGuard(guard)
                .errorHandler(errorHandler)
                .replyTimeoutNs(TimeUnit.MILLISECONDS.toNanos(settings.replyTimeoutMs()))
                .connectTimeoutNs(0)
                // A random range of correlation ids distinguishes this gateway's own resend from a client's retry
                // through another gateway.
                .firstCorrelationId(new SecureRandom().nextLong(MIN_CORRELATION_ID, 2 * MIN_CORRELATION_ID))
                // Room for the commands of every lane and for the eventSeq probe, so that the client's table of pending
                // commands is not full when a cancel arrives.
                .maxInFlight(Math.min(
                    AdmissionControl.totalCapacity(settings.maxInFlight()) + 1, MAX_CLIENT_IN_FLIGHT)));
            final ExchangeClient session = client;
            final ModelLoader loader = newLoader(settings, key);
            events = new RestoringEventFeed(
                agent.feed(), loader, new ModelSaver(settings.modelFile(), recorder), recorder,
                (checkpoint, handler) -> new EventTailFeed(EventTail.launch(tails.get()
                    .checkpoint(checkpoint)
                    .handler(handler)
                    .leaderPresent(session::isConnected)
                    .preferredNode(agent::leaderId)), null != settings.eventArchive()));
            agent.readChainsFrom((checkpoint, handler) -> new EventTailFeed(
                EventTail.launch(tails.get().checkpoint(checkpoint).handler(handler).skipDeletedEvents(true)),
                null != settings.eventArchive()));
            agent.attach(new ExchangeClientLink(client, guard), events);
            final IdleStrategy waking = wakeups.newAgent((streamId) -> true).timeoutNs(agent::idleTimeoutNs);
            runner = new AgentRunner(
                idleStrategy.apply(waking), (error) -> LOGGER.error("cluster agent failed", error), null, agent);
            AgentRunner.startOnThread(runner);
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietCloseAll(events, client, mark, driver);
            throw ex;
        }
    }

    private ModelLoader newLoader(final Settings settings, final PrincipalKey key)
    {
        final SnapshotFetcher nodes =
            new SnapshotFetcher(settings.archives(), settings.egressHost(), driver.aeronDirectoryName(), key);
        final BackfillWindow window = !settings.isBackfillBounded() ? null :
            new BackfillWindow(settings.reportRetentionNs(),
                new EventLocator(nodes, settings.egressHost(), settings.eventArchive())::locate);
        return new ModelLoader(
            settings.modelFile(), nodes::newest, ModelLoader.MAX_EVENTS_TO_READ, Runtime.getRuntime().maxMemory(),
            window);
    }

    public static EventTail.Context tailContext(
        final Settings settings, final PrincipalKey key, final String aeronDirectory, final ErrorHandler errorHandler)
    {
        return new EventTail.Context()
            .archives(settings.archives())
            .eventArchive(settings.eventArchive())
            .responseHost(settings.egressHost())
            .aeronDirectoryName(aeronDirectory)
            .key(key)
            .errorHandler(errorHandler);
    }

    private void onRefusal(final String refusal)
    {
        if (null == refusal)
        {
            LOGGER.info("the leader has the events that this gateway has seen; commands are sent again");
        }
        else
        {
            LOGGER.error("ALARM {}. If the nodes have lost data, run lockstep restore, also for this gateway. To " +
                "accept the loss without corrections, stop the gateway and delete {}", refusal, mark.file());
        }
    }

    /**
     * The cluster's addresses and the gateway's credentials.
     *
     * @param ingress {@code 0=host:port,1=host:port,…}
     * @param archives {@code host:port,host:port,…}
     * @param keyFile holds the principal's key.
     * @param egressHost an address of this process that the nodes can reach.
     * @param aeronDirectory of the media driver; empty to generate a new one.
     * @param modelFile persists the read model for the next start.
     * @param eventArchive the folder with the events that the nodes have deleted, or null.
     */
    public record Settings(
        String ingress,
        String archives,
        Path keyFile,
        String egressHost,
        String aeronDirectory,
        long replyTimeoutMs,
        int maxInFlight,
        Path modelFile,
        Path eventArchive,
        UdpSettings udp,
        boolean isBackfillBounded,
        long reportRetentionNs)
    {
    }

    private record EventTailFeed(EventTail tail, boolean hasEventArchive) implements EventFeed
    {
        @Override
        public int poll(final int eventLimit)
        {
            return tail.poll(eventLimit);
        }

        @Override
        public String refusal()
        {
            return tail.refusal();
        }

        @Override
        public void close()
        {
            tail.close();
        }
    }

    public ImportHistory importHistory()
    {
        return new ImportHistoryReader(tails);
    }

    public String aeronDirectoryName()
    {
        return driver.aeronDirectoryName();
    }

    /** Adds the media driver's counters to a scrape. */
    public synchronized void addCounters(final Scrape scrape)
    {
        if (!isClosed)
        {
            AeronMetrics.add(counters, scrape);
        }
    }

    /** Stops scrapes from reading the counters, whose memory is about to be unmapped. */
    private synchronized void endCounters()
    {
        isClosed = true;
    }

    @Override
    public void close()
    {
        endCounters();
        CloseHelper.quietCloseAll(runner, mark, driver);
    }
}
