package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.load.OrderTransport;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Runs the first orders and the light loads once on traced nodes, and prints the stage and cause of delay for the
 * orders above p99.
 */
final class SlowOrderTracer
{
    private static final OrderFlow FLOW = OrderFlow.PLAIN;
    /**
     * The warm-up runs several loads. Each takes different branches, so the first change of load causes deoptimisation.
     */
    private static final List<BenchLoad> WARM_UP = List.of(BenchLoad.MOST, BenchLoad.ONE, BenchLoad.FAST);

    private SlowOrderTracer()
    {
    }

    static void run(final ClusterSettings settings, final long warmUpS, final long durationS, final PrintStream out)
        throws IOException
    {
        final FlightTrace clientTrace = new FlightTrace();
        try (BenchCluster cluster = new BenchCluster(BenchCluster.Kind.TRACED, settings);
            BenchClient client = new BenchClient(
                cluster.folder().address(), settings.isSleeping(), settings.datagramBytes(), List.of(FLOW)))
        {
            final OrderTransport session = client.session(BenchSide.TRACED, FLOW);
            final int leaderId = cluster.leaderId();
            final Map<Long, String> processes = new HashMap<>(Map.of(ProcessHandle.current().pid(), "client"));
            BenchCluster.NODE_IDS.forEach(
                (id) -> processes.put(cluster.pids().get(id), id == leaderId ? "leader" : "follower"));

            final TracedTransport transport = new TracedTransport(session);
            final Map<BenchLoad, Integer> ends = new LinkedHashMap<>();
            final SchedulerSampler sampler = new SchedulerSampler(processes);
            final List<Activity> activities;
            try
            {
                run(client, transport, BenchLoad.FIRST, 1);
                ends.put(BenchLoad.FIRST, transport.dueNs.size());
                for (int second = 0; second < warmUpS; second++)
                {
                    run(client, session, WARM_UP.get(second % WARM_UP.size()), 1);
                }
                for (final BenchLoad load : BenchLoad.LIGHT)
                {
                    run(client, transport, load, durationS);
                    ends.put(load, transport.dueNs.size());
                }
            }
            finally
            {
                activities = sampler.stop();
            }

            final Path clientFile = cluster.folder().resolve("client.jfr");
            clientTrace.finish(clientFile);
            final List<long[]> applied = new ArrayList<>();
            FlightTrace.read(clientFile, sampler::threadName, activities, applied);
            final List<Path> files = cluster.finishTraces();
            for (final int id : BenchCluster.NODE_IDS)
            {
                FlightTrace.read(
                    files.get(id), sampler::threadName, activities, id == leaderId ? applied : new ArrayList<>());
            }
            print(new SlowOrderAnalyzer(activities), join(transport, applied), ends, out);
        }
    }

    private static void run(
        final BenchClient client, final OrderTransport via, final BenchLoad load, final long seconds)
    {
        // Otherwise the client's own collections would be among the slowest orders.
        System.gc();
        client.run(via, new BenchCase(FLOW, load), TimeUnit.SECONDS.toNanos(seconds));
    }

    /** The leader applies one session's orders in the order in which they were sent. */
    private static List<long[]> join(final TracedTransport client, final List<long[]> applied) throws IOException
    {
        final int count = client.dueNs.size();
        if (count != applied.size() || count != client.answeredNs.size())
        {
            throw new IOException("the trace is void: " + count + " orders were sent, " + applied.size() +
                " applied and " + client.answeredNs.size() + " answered");
        }
        applied.sort(Comparator.comparingLong((order) -> order[1]));
        // The reply can reach the client before the service has ended the order.
        return IntStream.range(0, count).mapToObj((i) -> new long[]{
            client.dueNs.getLong(i), client.sentNs.getLong(i), applied.get(i)[0], applied.get(i)[1],
            Math.min(applied.get(i)[2], client.answeredNs.getLong(i)), client.answeredNs.getLong(i)}).toList();
    }

    private static void print(
        final SlowOrderAnalyzer analyzer,
        final List<long[]> orders,
        final Map<BenchLoad, Integer> ends,
        final PrintStream out)
    {
        out.println("| orders above p99 | stage | cause | thread | share | mean, µs |");
        out.println("|---|---|---|---|---|---|");
        int begin = 0;
        for (final Map.Entry<BenchLoad, Integer> end : ends.entrySet())
        {
            analyzer.rows(end.getKey().text, orders.subList(begin, end.getValue())).forEach(out::println);
            begin = end.getValue();
        }
    }
}
