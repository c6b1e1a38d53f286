package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.WaitReporter;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Waits until the exchange serves again. An outage that does not end by itself fails the run. Not thread-safe. */
public final class RecoveryMonitor
{
    private static final long STUCK_MS = TimeUnit.MINUTES.toMillis(4);
    /**
     * A recovery counts as slow after this time. A node whose join has stalled exits soon afterwards, and its restart
     * would hide the cause.
     */
    private static final long SLOW_MS = 80_000;
    private static final long POLL_INTERVAL_MS = 150;
    private static final long THREAD_DUMP_MS = 3_000;
    /** Enough log lines to include those before a thread dump. */
    private static final int LOG_LINES = 2_000;
    private static final int WARNINGS = 3;
    private static final Pattern WARNING =
        Pattern.compile("\"level\":\"(?:WARN|ERROR)\".*?\"formattedMessage\":\"([^\"]{0,140})");

    private final Topology topology;
    private final Workload workload;
    private final Progress progress;

    /** The exchange would have needed an operator. */
    public static final class OutageException extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        OutageException(final String message)
        {
            super(message);
        }
    }

    public RecoveryMonitor(final Topology topology, final Workload workload, final Progress progress)
    {
        this.topology = topology;
        this.workload = workload;
        this.progress = progress;
    }

    /**
     * Waits until every process is ready, the nodes agree on a leader, and every kind of client connection has had a
     * response again.
     */
    public void awaitRecovery()
    {
        awaitRecovery((process) -> {});
    }

    /** @param onRestart is called before each start of a process that does not run, and may throw. */
    void awaitRecovery(final Consumer<String> onRestart)
    {
        await(() ->
        {
            final List<String> missing = new ArrayList<>();
            topology.statusPages().forEach((process, page) ->
            {
                // A node terminates after a long pause, and a first start can time out on a busy machine.
                if (!topology.isRunning(process))
                {
                    onRestart.accept(process);
                    topology.start(process);
                }
                if (HttpURLConnection.HTTP_OK != StatusPageClient.get(page, "/readyz").code())
                {
                    missing.add(process);
                }
            });
            if (missing.isEmpty() && (Topology.NO_LEADER == topology.leader() ||
                1 != Topology.NODES.stream().map(topology::status).map(Topology::term).distinct().count()))
            {
                missing.add("one leader");
            }
            return missing;
        });
        awaitResponses();
    }

    /** Waits until the exchange serves without this node. */
    void awaitServiceWithout(final int node)
    {
        await(() -> Set.of(Topology.NO_LEADER, node).contains(topology.leader()) && !topology.isNodeReady(node) ?
            List.of("a leader") : List.of());
        awaitResponses();
    }

    private void awaitResponses()
    {
        final Map<String, Long> before = new HashMap<>();
        workload.meters().forEach((way, meter) -> before.put(way, meter.count()));
        await(() -> workload.meters().entrySet().stream()
            .filter((way) -> way.getValue().count() == before.get(way.getKey()))
            .map((way) -> "a response " + way.getKey()).toList());
    }

    private void await(final Supplier<List<String>> missing)
    {
        final WaitReporter waiting = new WaitReporter(progress::say);
        final long stuckAtMs = progress.elapsedMs() + STUCK_MS;
        long slowAtMs = progress.elapsedMs() + SLOW_MS;
        for (List<String> left = missing.get(); !left.isEmpty(); left = missing.get())
        {
            final String text = String.join(", ", left);
            if (progress.elapsedMs() >= stuckAtMs)
            {
                throw outage("still without " + text + " after " + STUCK_MS / 1_000 + " s");
            }
            if (progress.elapsedMs() >= slowAtMs)
            {
                slowAtMs = Long.MAX_VALUE;
                describeElections();
            }
            waiting.on(() -> text);
            pause(POLL_INTERVAL_MS);
        }
    }

    /** Prints the state of the nodes, and returns the exception that ends the run. */
    OutageException outage(final String message)
    {
        describeNodes();
        return new OutageException(message);
    }

    private void describeNodes()
    {
        for (final int node : Topology.NODES)
        {
            progress.say(Instance.node(node) + " status: " + topology.status(node) + "; /readyz: " +
                StatusPageClient.get(topology.statusPages().get(Instance.node(node)), "/readyz").body().strip());
            if (topology.isRunning(Instance.node(node)))
            {
                // The thread dump goes to the node's log.
                topology.signal("-QUIT", Instance.node(node));
            }
        }
        pause(THREAD_DUMP_MS);
        describeElections();
    }

    private void describeElections()
    {
        for (final int node : Topology.NODES)
        {
            // The log of a host without power cannot be read.
            if (!topology.isRunning(Instance.node(node)))
            {
                progress.say(Instance.node(node) + " is not running");
                continue;
            }
            final List<String> warnings = topology.logTail(Instance.node(node), LOG_LINES).stream()
                .map(WARNING::matcher).filter(Matcher::find).map((found) -> found.group(1)).toList();
            progress.say(Instance.node(node) + " is in election state " + topology.status(node).get("electionState") +
                "; its last warnings: " + warnings.subList(Math.max(0, warnings.size() - WARNINGS), warnings.size()));
        }
    }

    /** Sleeps, to let a fault or a workload run for a while. */
    public static void pause(final long durationMs)
    {
        Await.until(durationMs, () -> false);
    }
}
