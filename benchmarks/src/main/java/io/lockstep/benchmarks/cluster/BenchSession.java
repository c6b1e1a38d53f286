package io.lockstep.benchmarks.cluster;

import io.aeron.driver.MediaDriver;
import io.lockstep.benchmarks.load.LoadPlan;
import io.lockstep.benchmarks.load.LoadResult;
import io.lockstep.benchmarks.load.LoadRun;
import io.lockstep.benchmarks.load.OrderEventListener;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.benchmarks.load.SbeSetup;
import io.lockstep.benchmarks.load.SbeTransport;
import io.lockstep.client.ExchangeClient;
import io.lockstep.net.MediaDrivers;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** A new {@link BenchCluster} with a market and funded accounts, and a client that runs loads on it. */
final class BenchSession implements AutoCloseable
{
    static final int ACCOUNTS = 100;

    private static final long FIRST_ACCOUNT_ID = 400_001;
    private static final long FUNDED_ORDERS = 200_000_000;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ANSWER_TIMEOUT_NS = 10 * SECOND_NS;
    private static final long CONNECT_TIMEOUT_NS = 60 * SECOND_NS;
    /** The orders in flight in successive seconds of the warm-up; 0 for an open loop. */
    private static final int[] WARM_UP_IN_FLIGHT = {512, 1, 0};

    private final ClusterSettings settings;
    private final BenchCluster cluster;
    private MediaDriver driver;
    private OrderTransport transport;
    private long runCount;

    BenchSession(final BenchCluster.Kind kind, final ClusterSettings settings) throws IOException
    {
        this.settings = settings;
        cluster = new BenchCluster(kind, settings);
        try
        {
            connect();
            flushFiles();
        }
        catch (final IOException | RuntimeException ex)
        {
            System.err.print(cluster.logs());
            close();
            throw ex;
        }
    }

    private void connect()
    {
        driver = MediaDriver.launch(MediaDrivers.context(cluster.clientDriver().toString())
            .dirDeleteOnStart(false)
            .sharedIdleStrategy(settings.newIdleStrategy())
            .mtuLength(settings.datagramBytes()));
        try (SbeSetup setup = new SbeSetup(context(), FIRST_ACCOUNT_ID, ACCOUNTS))
        {
            setup.begin(1);
            setup.create();
            setup.fund("bench", FUNDED_ORDERS);
        }
        transport = new SbeTransport(context(), FIRST_ACCOUNT_ID);
    }

    /** Replaces the client's session by one with or without proof of sender. */
    void reconnect(final boolean hasProof) throws IOException
    {
        transport.close();
        final SbeTransport next = new SbeTransport(context().proofOfSender(hasProof), FIRST_ACCOUNT_ID);
        transport = next;
        if (hasProof != next.hasProofOfSender())
        {
            throw new IOException("the cluster did not offer proof of sender");
        }
    }

    private ExchangeClient.Context context()
    {
        return new ExchangeClient.Context()
            .ingressEndpoints(cluster.ingressEndpoints())
            .aeronDirectoryName(driver.aeronDirectoryName())
            .keyFile(cluster.keyFile())
            .connectTimeoutNs(CONNECT_TIMEOUT_NS)
            .replyTimeoutNs(ANSWER_TIMEOUT_NS);
    }

    BenchCluster cluster()
    {
        return cluster;
    }

    OrderTransport transport()
    {
        return transport;
    }

    /**
     * Alternates heavy and light loads, because each takes other branches, and the first change of load deoptimises.
     * The light loads also leave the compilers time.
     */
    void warmUp(final long seconds) throws IOException
    {
        for (long second = 0; second < seconds; second++)
        {
            final int inFlight = WARM_UP_IN_FLIGHT[(int)(second % WARM_UP_IN_FLIGHT.length)];
            if (inFlight > 0)
            {
                closedLoop(transport, inFlight, SECOND_NS);
            }
            else
            {
                openLoop(transport, BenchLoad.FAST, 0, SECOND_NS);
            }
        }
        flushFiles();
    }

    /** Flushes dirty pages and deletions, whose write-back would disturb the next measurement. */
    void flushFiles() throws IOException
    {
        final Process sync = new ProcessBuilder("sync").redirectError(ProcessBuilder.Redirect.INHERIT).start();
        while (sync.isAlive())
        {
            transport.poll();
            Thread.yield();
        }
    }

    /** Kills the leader, and returns once its successor has answered an order. */
    void failOver() throws IOException
    {
        cluster.kill(cluster.leaderId());
        if (0 != closedLoop(transport, 1, 1).lost())
        {
            throw new IOException("no node answered after the leader was killed");
        }
    }

    /** @param via this session's transport, or a wrapper of it. */
    BenchResult run(final OrderTransport via, final BenchLoad load, final long seconds)
    {
        // Otherwise the client's own collections would be among the slowest orders.
        System.gc();
        final ThreadCpuSample before = cluster.threadTimes();
        final long startNs = System.nanoTime();
        final BenchResult result =
            load.inFlight > 0 ? closedLoop(via, load.inFlight, seconds * SECOND_NS) :
            load.isCold() ? openLoop(via, load, 0, SECOND_NS) : openLoop(via, load, SECOND_NS, seconds * SECOND_NS);
        final double orders = result.ratePerSecond() * (System.nanoTime() - startNs) / SECOND_NS;
        return result.withBusiestNs(cluster.threadTimes().busiestNs(before) / orders);
    }

    private BenchResult closedLoop(final OrderTransport via, final int inFlight, final long durationNs)
    {
        return new ClosedLoopRun(inFlight, ACCOUNTS, via, SystemNanoClock.INSTANCE, settings.newIdleStrategy())
            .run(nextRunId(), durationNs, ANSWER_TIMEOUT_NS);
    }

    private BenchResult openLoop(
        final OrderTransport via, final BenchLoad load, final long warmUpNs, final long durationNs)
    {
        final LoadPlan plan =
            new LoadPlan(nextRunId(), load.ratePerSecond, warmUpNs, durationNs, ACCOUNTS, 0, 0, ANSWER_TIMEOUT_NS);
        final LoadResult result = new LoadRun(
            plan, System.nanoTime(), via, SystemNanoClock.INSTANCE, settings.newIdleStrategy(), OrderEventListener.NONE)
            .run();
        return new BenchResult(result.ack, result.achievedRatePerSecond(),
            result.unanswered + result.unsent + result.unknown + result.errors + result.rejected(), result.resends);
    }

    private String nextRunId()
    {
        return "r" + ++runCount;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(transport, driver, cluster);
    }
}
