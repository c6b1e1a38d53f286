package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.benchmarks.cluster.ThreadSample.Usage;
import io.lockstep.benchmarks.compare.WorkerProcess;
import io.lockstep.benchmarks.load.BenchResult;

import java.io.IOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A new {@link BenchCluster} and its {@link ClientWorker}. A baseline's nodes get the baseline's client. */
final class DrivenCluster implements AutoCloseable
{
    /**
     * The wait after a slice, in which the followers catch up and the events are fsynced. That work counts towards the
     * slice's cost.
     */
    private static final long SETTLE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final BenchCluster cluster;
    private final WorkerProcess client;
    private final Set<BenchSide> connected = EnumSet.noneOf(BenchSide.class);

    /** A slice's result and its cost. */
    record Slice(BenchResult result, Usage nodes, Usage client)
    {
        Usage all()
        {
            return nodes.plus(client);
        }
    }

    DrivenCluster(final Kind kind, final ClusterSettings settings, final Collection<OrderFlow> flows) throws IOException
    {
        cluster = new BenchCluster(kind, settings);
        try
        {
            client = new WorkerProcess("the client", ClientWorker.command(
                Kind.BASELINE == kind ? settings.baseline().classpathUnder(ClientWorker.class) : ChildJvm.OWN_CLASSPATH,
                cluster.folder().address(), settings, flows));
        }
        catch (final IOException ex)
        {
            System.err.print(cluster.logs());
            cluster.close();
            throw ex;
        }
    }

    Slice run(final BenchSide side, final BenchCase slice, final long durationNs) throws IOException
    {
        connect(side, slice);
        final ThreadSample nodesBefore = ThreadSample.of(cluster.pids());
        final ThreadSample clientBefore = ThreadSample.of(List.of(client.pid()));
        final BenchResult result = ask(side, slice, durationNs);
        LockSupport.parkNanos(SETTLE_NS);
        return new Slice(result, ThreadSample.of(cluster.pids()).since(nodesBefore),
            ThreadSample.of(List.of(client.pid())).since(clientBefore));
    }

    /** Returns the system calls per order. It runs a separate slice, because counting slows each call. */
    double countSystemCalls(final BenchSide side, final BenchCase slice, final long durationNs) throws IOException
    {
        connect(side, slice);
        final SystemCallCounter counter =
            new SystemCallCounter(Stream.concat(cluster.pids().stream(), Stream.of(client.pid())).toList());
        final long orders = ask(side, slice, durationNs).orders();
        return counter.finish() / (double)orders;
    }

    /** Logs a side's session on in advance, so that its first slice does not measure the logon. */
    private void connect(final BenchSide side, final BenchCase slice) throws IOException
    {
        if (connected.add(side))
        {
            ask(side, slice, 0);
            LockSupport.parkNanos(SETTLE_NS);
        }
    }

    /** Kills the leader, and returns once its successor has answered an order. */
    void failOver(final BenchSide side, final OrderFlow flow) throws IOException
    {
        cluster.kill(cluster.leaderId());
        if (0 == ask(side, new BenchCase(flow, BenchLoad.ONE), 1).orders())
        {
            throw new IOException("no node answered after the leader was killed");
        }
    }

    private BenchResult ask(final BenchSide side, final BenchCase slice, final long durationNs) throws IOException
    {
        return BenchResult.parse(
            client.request(side.name() + ' ' + slice.flow().name() + ' ' + slice.load().name() + ' ' + durationNs));
    }

    @Override
    public void close()
    {
        client.close();
        cluster.close();
    }
}
