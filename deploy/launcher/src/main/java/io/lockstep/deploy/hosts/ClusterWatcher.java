package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.WaitReporter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Polls the processes of a cluster until a condition holds. */
final class ClusterWatcher
{
    /** Longer than an election, and than a few timeouts of a busy host's status page. */
    static final long GRACE_MS = 10_000;

    private static final long POLL_INTERVAL_MS = 250;

    private final Supplier<ClusterHealth> poller;
    private final Consumer<String> out;
    private final long maxWaitMs;

    /** @param maxWaitMs caps every wait. With 0, a wait is one poll. */
    ClusterWatcher(final Supplier<ClusterHealth> poller, final Consumer<String> out, final long maxWaitMs)
    {
        this.poller = poller;
        this.out = out;
        this.maxWaitMs = maxWaitMs;
    }

    /** @param processes all nodes first. */
    static ClusterWatcher of(final List<ClusterProcess> processes, final Consumer<String> out)
    {
        return new ClusterWatcher(
            () -> ClusterHealth.of(processes, ClusterPoller.poll(processes)), out, Await.TIMEOUT_MS);
    }

    ClusterHealth poll()
    {
        return poller.get();
    }

    /**
     * @param missing says what a poll still lacks; empty ends the wait.
     * @return the last poll, which still lacks something after a timeout.
     */
    ClusterHealth await(final long timeoutMs, final Function<ClusterHealth, String> missing)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(timeoutMs, maxWaitMs));
        final WaitReporter waiting = new WaitReporter(out);
        while (true)
        {
            final ClusterHealth health = poll();
            final String reason = missing.apply(health);
            if (reason.isEmpty() || System.nanoTime() - deadlineNs >= 0)
            {
                return health;
            }
            waiting.on(() -> reason);
            Await.until(POLL_INTERVAL_MS, () -> false);
        }
    }
}
