package io.lockstep.benchmarks.cluster;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.benchmarks.load.LoadPlan;
import io.lockstep.benchmarks.load.LoadResult;
import io.lockstep.benchmarks.load.LoadRun;
import io.lockstep.benchmarks.load.OrderEventListener;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.benchmarks.load.SbeSetup;
import io.lockstep.benchmarks.load.SbeTransport;
import io.lockstep.client.ExchangeClient;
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
        }
        catch (final RuntimeException ex)
        {
            System.err.print(cluster.logs());
            close();
            throw ex;
        }
    }

    private void connect()
    {
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(cluster.clientDriver().toString())
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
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

    /** Runs the heaviest load, then flushes its dirty pages, whose write-back would disturb the next measurement. */
    void warmUp(final long seconds) throws IOException
    {
        closedLoop(transport, BenchLoad.MOST.inFlight, seconds * SECOND_NS);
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
        final ThreadCpuSample before = cluster.threadTimes();
        final long startNs = System.nanoTime();
        final BenchResult result =
            load.inFlight > 0 ? closedLoop(via, load.inFlight, seconds * SECOND_NS) : openLoop(via, load, seconds);
        final double orders = result.ratePerSecond() * (System.nanoTime() - startNs) / SECOND_NS;
        return result.withBusiestNs(cluster.threadTimes().busiestNs(before) / orders);
    }

    private BenchResult closedLoop(final OrderTransport via, final int inFlight, final long durationNs)
    {
        return new ClosedLoopRun(inFlight, ACCOUNTS, via, SystemNanoClock.INSTANCE, settings.newIdleStrategy())
            .run(nextRunId(), durationNs, ANSWER_TIMEOUT_NS);
    }

    private BenchResult openLoop(final OrderTransport via, final BenchLoad load, final long seconds)
    {
        final LoadPlan plan = new LoadPlan(nextRunId(), load.ratePerSecond, load.isCold() ? 0 : SECOND_NS,
            load.isCold() ? SECOND_NS : seconds * SECOND_NS, ACCOUNTS, 0, 0, ANSWER_TIMEOUT_NS);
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
