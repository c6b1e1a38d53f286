package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.WaitReporter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Restarts exited nodes and waits until all are ready and a client has received a response. If that times out, it
 * counts a failure and restarts all nodes. Not thread-safe.
 */
final class RecoveryMonitor
{
    private static final long STUCK_NS = TimeUnit.MINUTES.toNanos(4);
    private static final long WRITTEN_MS = 3_000;

    private final ExchangeControl exchange;
    private final TrafficGenerator traffic;
    private final Consumer<String> progress;
    private WaitReporter waiting;
    private long answersBefore;
    private long stuckAtNs;
    private int stuckCount;

    /** @param progress receives the unmet conditions during a long wait. */
    RecoveryMonitor(final ExchangeControl exchange, final TrafficGenerator traffic, final Consumer<String> progress)
    {
        this.progress = progress;
        this.exchange = exchange;
        this.traffic = traffic;
    }

    /** Starts the recovery, once the fault's cause has been removed. */
    void begin()
    {
        waiting = new WaitReporter(progress);
        answersBefore = traffic.answerCount();
        stuckAtNs = System.nanoTime() + STUCK_NS;
    }

    /** How often nodes or clients did not recover unaided. */
    int stuckCount()
    {
        return stuckCount;
    }

    /**
     * Also restarts exited nodes: a node terminates after a long pause, and a first start can time out on a busy
     * machine.
     */
    boolean isDone()
    {
        final List<String> missing = new ArrayList<>();
        for (final int node : VirtualHosts.NODES)
        {
            if (!exchange.isRunning(Instance.node(node)))
            {
                exchange.start(Instance.node(node));
            }
            if (!exchange.isNodeReady(node))
            {
                missing.add(Instance.node(node));
            }
        }
        if (ExchangeControl.NO_LEADER == exchange.leader())
        {
            missing.add("a leader");
        }
        if (traffic.answerCount() <= answersBefore)
        {
            missing.add("a response");
        }
        waiting.on(() -> String.join(", ", missing));
        if (!missing.isEmpty() && System.nanoTime() - stuckAtNs >= 0)
        {
            stuckCount++;
            stuckAtNs = System.nanoTime() + STUCK_NS;
            progress.accept("FAIL the cluster did not recover " +
                "unaided: " + String.join(", ", missing) + " missing; thread dumps are in the node logs");
            for (final int node : VirtualHosts.NODES)
            {
                progress.accept(Instance.node(node) + " status: " + exchange.describe(node));
            }
            // Give the nodes time to write their thread dumps.
            Await.until(WRITTEN_MS, () -> false);
            VirtualHosts.NODES.forEach((node) -> exchange.kill(Instance.node(node)));
        }
        return missing.isEmpty();
    }
}
