package io.lockstep.gateway.cluster;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.lockstep.client.EventTail;
import io.lockstep.client.ExchangeClient;
import io.lockstep.client.PrincipalKey;
import io.lockstep.idle.WakeupGroup;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Scrape;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * The media driver of this process and, over it, the agent with its session and its event tail, running. Close stops
 * all of them.
 */
public final class ClusterConnection implements AutoCloseable
{
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterConnection.class);
    private static final int MAX_CLIENT_IN_FLIGHT = 65_536;

    private final MediaDriver driver;
    private final AgentRunner runner;
    private final CountersReader counters;
    private boolean isClosed;

    /**
     * Start; sessions are opened by and by, so this does not wait for the cluster.
     *
     * @param settings     where the cluster is and who asks.
     * @param agent        to run.
     * @param idleStrategy picks the agent's, given the one that sleeps until there is work.
     */
    public ClusterConnection(
        final Settings settings, final ClusterAgent agent, final UnaryOperator<IdleStrategy> idleStrategy)
    {
        final ErrorHandler errorHandler = (throwable) -> LOGGER.warn("cluster connection: {}", throwable.toString());
        final PrincipalKey key = PrincipalKey.read(settings.keyFile());
        final WakeupGroup wakeups = new WakeupGroup();
        driver = MediaDriver.launch(wakeups.configure(new MediaDriver.Context())
            .aeronDirectoryName(settings.aeronDirectory().isEmpty() ?
                CommonContext.generateRandomDirName() : settings.aeronDirectory())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .errorHandler(errorHandler));
        counters = new CountersReader(
            driver.context().countersMetaDataBuffer(), driver.context().countersValuesBuffer());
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
                .errorHandler(errorHandler)
                .replyTimeoutNs(TimeUnit.MILLISECONDS.toNanos(settings.replyTimeoutMs()))
                .connectTimeoutNs(0)
                // Every lane and the probe fit, so a full table never holds a cancel back.
                .maxInFlight(Math.min(
                    AdmissionControl.totalCapacity(settings.maxInFlight()) + 1, MAX_CLIENT_IN_FLIGHT)));
            final ExchangeClient session = client;
            final ModelLoader loader = new ModelLoader(
                settings.modelFile(), new ClusterSnapshots(settings, driver.aeronDirectoryName(), key)::newest,
                ModelLoader.MAX_EVENTS_TO_READ);
            events = new RestoredFeed(
                agent.feed(), loader, new ModelSaver(settings.modelFile()),
                (checkpoint, handler) -> new EventTailFeed(EventTail.launch(new EventTail.Context()
                    .archives(settings.archives())
                    .responseHost(settings.egressHost())
                    .aeronDirectoryName(driver.aeronDirectoryName())
                    .key(key)
                    .checkpoint(checkpoint)
                    .handler(handler)
                    .leaderPresent(session::isConnected)
                    .errorHandler(errorHandler))));
            agent.attach(new ExchangeClientLink(client), events);
            final IdleStrategy waking = wakeups.newAgent((streamId) -> true).timeoutNs(agent::idleTimeoutNs);
            runner = new AgentRunner(
                idleStrategy.apply(waking), (error) -> LOGGER.error("cluster agent failed", error), null, agent);
            AgentRunner.startOnThread(runner);
        }
        catch (final RuntimeException ex)
        {
            CloseHelper.quietCloseAll(events, client, driver);
            throw ex;
        }
    }

    /**
     * Where the cluster is and who asks.
     *
     * @param ingress        0=host:port,1=host:port,…
     * @param archives       host:port,host:port,…
     * @param keyFile        of the principal.
     * @param egressHost     of this process, that the nodes can reach.
     * @param aeronDirectory of the media driver; empty for a new one.
     * @param replyTimeoutMs wait for an answer.
     * @param maxInFlight    commands under way at most.
     * @param modelFile      that keeps the read model for the next start.
     */
    public record Settings(
        String ingress,
        String archives,
        Path keyFile,
        String egressHost,
        String aeronDirectory,
        long replyTimeoutMs,
        int maxInFlight,
        Path modelFile)
    {
    }

    private record EventTailFeed(EventTail tail) implements EventFeed
    {
        @Override
        public int poll(final int eventLimit)
        {
            return tail.poll(eventLimit);
        }

        @Override
        public void close()
        {
            tail.close();
        }
    }

    /**
     * Where the media driver has its files.
     *
     * @return the folder.
     */
    public String aeronDirectoryName()
    {
        return driver.aeronDirectoryName();
    }

    /**
     * Add the media driver's counters.
     *
     * @param scrape to add them to.
     */
    public synchronized void addCounters(final Scrape scrape)
    {
        if (!isClosed)
        {
            AeronMetrics.add(counters, scrape);
        }
    }

    /** Afterwards no counter is read, for their memory is gone. */
    private synchronized void endCounters()
    {
        isClosed = true;
    }

    @Override
    public void close()
    {
        endCounters();
        CloseHelper.quietCloseAll(runner, driver);
    }
}
