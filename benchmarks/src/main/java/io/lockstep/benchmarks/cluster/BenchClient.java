package io.lockstep.benchmarks.cluster;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.lockstep.benchmarks.load.BenchResult;
import io.lockstep.benchmarks.load.ClosedLoopRun;
import io.lockstep.benchmarks.load.LoadPlan;
import io.lockstep.benchmarks.load.LoadResult;
import io.lockstep.benchmarks.load.LoadRun;
import io.lockstep.benchmarks.load.OrderEventListener;
import io.lockstep.benchmarks.load.OrderSender;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.benchmarks.load.SbeTransport;
import io.lockstep.client.ExchangeClient;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Sets up a new cluster's market and accounts, and runs loads on it. It uses only released methods of the SBE client,
 * so it also runs on a baseline's classes.
 */
final class BenchClient implements AutoCloseable
{
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    /**
     * Whether the client has an idle method, which the client of an older baseline lacks. A baseline that has the
     * method must use it, or the two compared sides would wait differently.
     */
    private static final boolean CAN_CLIENT_IDLE =
        Stream.of(ExchangeClient.class.getMethods()).anyMatch((method) -> "idle".equals(method.getName()));

    private final Map<OrderFlow, OrderSender> senders = new EnumMap<>(OrderFlow.class);
    private final Map<BenchSide, SbeTransport> sessions = new EnumMap<>(BenchSide.class);
    private final ClusterAddress address;
    private final boolean isSleeping;
    /**
     * The shared media driver. It is null if idle threads sleep: each session then embeds its own driver, as it does by
     * default.
     */
    private final MediaDriver driver;
    private SbeTransport lastSession;
    private long runCount;

    /** @param isSleeping false if the threads yield instead. */
    BenchClient(
        final ClusterAddress address, final boolean isSleeping, final int datagramBytes, final List<OrderFlow> flows)
    {
        this.address = address;
        this.isSleeping = isSleeping;
        System.setProperty(Configuration.MTU_LENGTH_PROP_NAME, Integer.toString(datagramBytes));
        driver = isSleeping ? null : MediaDriver.launchEmbedded(new MediaDriver.Context()
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(newIdleStrategy()));
        try
        {
            OrderFlow.setUp(flows, this::context);
        }
        catch (final RuntimeException ex)
        {
            close();
            throw ex;
        }
        flows.forEach((flow) -> senders.put(flow, flow.newSender(SystemEpochNanoClock.INSTANCE)));
    }

    /** Returns an idle strategy for one of the client's threads. */
    IdleStrategy newIdleStrategy()
    {
        return isSleeping ?
            new BackoffIdleStrategy(10, 1, TimeUnit.MICROSECONDS.toNanos(50), TimeUnit.MICROSECONDS.toNanos(250)) :
            YieldingIdleStrategy.INSTANCE;
    }

    /**
     * A closed loop has nothing to do until a response arrives, so it sleeps in the client's idle method if the client
     * has one.
     */
    IdleStrategy newClosedLoopIdleStrategy()
    {
        return isSleeping && CAN_CLIENT_IDLE ? lastSession.newWakingIdleStrategy() : newIdleStrategy();
    }

    private ExchangeClient.Context context()
    {
        return address.newContext()
            .aeronDirectoryName(null == driver ? null : driver.aeronDirectoryName())
            .replyTimeoutNs(ANSWER_TIMEOUT_NS);
    }

    /** Returns the session of a side, which sends a flow's orders. The first call opens it. */
    SbeTransport session(final BenchSide side, final OrderFlow flow)
    {
        final SbeTransport session =
            sessions.computeIfAbsent(side, (key) -> new SbeTransport(side.configure(context()), senders.get(flow)));
        if (BenchSide.BASELINE != side && 0 == runCount && side.hasProof() != session.hasProofOfSender())
        {
            throw new IllegalStateException("the cluster did not offer proof of sender");
        }
        lastSession = session;
        session.sender(senders.get(flow));
        return session;
    }

    /** Keeps the sessions alive between runs. */
    void keepAlive()
    {
        sessions.values().forEach(SbeTransport::poll);
    }

    /** @param via this client's session, or a wrapper of it. */
    BenchResult run(final OrderTransport via, final BenchCase slice, final long durationNs)
    {
        final String runId = "r" + ++runCount;
        final int accounts = slice.flow().accounts;
        if (slice.load().isClosedLoop())
        {
            return new ClosedLoopRun(
                slice.load().inFlight, accounts, via, SystemNanoClock.INSTANCE, newClosedLoopIdleStrategy())
                .run(runId, durationNs, ANSWER_TIMEOUT_NS);
        }
        final LoadPlan plan =
            new LoadPlan(runId, slice.load().ratePerSecond, 0, durationNs, accounts, 0, 0, ANSWER_TIMEOUT_NS);
        final LoadResult result = new LoadRun(
            plan, System.nanoTime(), via, SystemNanoClock.INSTANCE, newIdleStrategy(), OrderEventListener.NONE).run();
        return new BenchResult(result.ack, result.achievedRatePerSecond(),
            result.unanswered + result.unsent + result.unknown + result.errors + result.rejected() + result.resends);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(sessions.values());
        CloseHelper.close(driver);
    }
}
