package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.ForkOptions;
import io.lockstep.benchmarks.load.ClosedLoopRun;
import io.lockstep.benchmarks.load.OrderTransport;
import io.lockstep.net.UdpSettings;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Samples the time from sending an order to its last report, through three node processes with one order in flight. */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(value = 1, jvmArgsPrepend = {ForkOptions.OPEN_UNSAFE, ForkOptions.OPEN_CHECKSUMS})
@Warmup(iterations = 1, time = 20)
@Measurement(iterations = 2, time = 5)
public class RoundTripBenchmark
{
    private static final int DATAGRAM_BYTES = UdpSettings.DEFAULT.datagramBytes();
    private static final OrderFlow FLOW = OrderFlow.PLAIN;

    /** The nodes' profile and idle strategy. JMH's option -p would split a value at a comma. */
    @Param({"durable-backoff", "fast-yield"})
    public String nodes;

    private BenchCluster cluster;
    private BenchClient client;
    private ClosedLoopRun orders;
    private RestingOrderCounter resting;

    @Setup
    public void start() throws IOException
    {
        final String[] words = nodes.split("-");
        if (2 != words.length)
        {
            throw new IllegalArgumentException("nodes: must be PROFILE-IDLE, such as durable-backoff, not " + nodes);
        }
        final ClusterSettings settings =
            new ClusterSettings(words[0], words[1], DATAGRAM_BYTES, Map.of(), List.of(), null);
        System.err.println(ClusterFolder.describe(settings.nodeSettings(BenchCluster.Kind.EXCHANGE)));
        cluster = new BenchCluster(BenchCluster.Kind.EXCHANGE, settings);
        client =
            new BenchClient(cluster.folder().address(), settings.isSleeping(), DATAGRAM_BYTES, List.of(FLOW));
        final OrderTransport session = client.session(BenchSide.EXCHANGE, FLOW);
        orders = new ClosedLoopRun(
            1, FLOW.accounts, session, SystemNanoClock.INSTANCE, client.newClosedLoopIdleStrategy());
        resting = new RestingOrderCounter(orders);
        session.begin("jmh", resting);
    }

    /** Throws if the order is rejected or not answered. */
    @Benchmark
    public void order()
    {
        orders.roundTrip(1);
    }

    @TearDown(Level.Iteration)
    public void checkBook()
    {
        if (resting.count() > 1)
        {
            throw new IllegalStateException("resting orders: must be at most 1, not " + resting.count());
        }
    }

    @TearDown
    public void stop()
    {
        CloseHelper.closeAll(client, cluster);
    }
}
