package io.lockstep.benchmarks.load;

import io.lockstep.util.Threads;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Watches the exchange during one run, on a thread of its own: the lags, the bystanders, and their recovery after the
 * measured time.
 */
final class RunWatcher
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    /** A lag or a bystander counts as recovered once it has been normal for this long. */
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(2);

    private final Map<String, LagSeries> lags = new LinkedHashMap<>();
    private final LagSampler sampler;
    private final List<Bystander> bystanders;
    private final WatchOptions options;
    private final PrintStream progress;
    private final boolean isHold;
    private final long recoveryTimeoutNs;
    private SnapshotTrigger snapshots;
    private int snapshotCount;
    private CompletableFuture<Void> watching;
    private LoadPlan plan;
    private LoadRun run;
    private long beginNs;
    private long endNs;
    private long sampledNs;
    private long reportedNs;
    private long gatewayTroubleNs;
    private boolean hasStopped;

    /** @param isHold whether to take a snapshot, and to stop the run as soon as its rate cannot be held. */
    RunWatcher(
        final LagSampler sampler,
        final List<Bystander> bystanders,
        final WatchOptions options,
        final PrintStream progress,
        final boolean isHold)
    {
        this.sampler = sampler;
        this.bystanders = bystanders;
        this.options = options;
        this.progress = progress;
        this.isHold = isHold;
        recoveryTimeoutNs = TimeUnit.SECONDS.toNanos(options.recoveryTimeoutS);
    }

    /** Waits until no process lags, so that a backlog from the set-up or the previous run does not affect this run. */
    void awaitCalm(final OrderTransport transport)
    {
        final long startNs = System.nanoTime();
        sampledNs = startNs;
        reportedNs = startNs;
        long troubleNs = startNs;
        while (sampledNs - troubleNs < CALM_NS && sampledNs - startNs < recoveryTimeoutNs)
        {
            Polling.until(INTERVAL_NS, () ->
            {
                transport.poll();
                bystanders.forEach(Bystander::poll);
                return false;
            });
            final Map<String, Long> lagsNs = sample();
            if (lagsNs.values().stream().anyMatch((lagNs) -> lagNs >= HoldJudge.LAG_LIMIT_NS))
            {
                troubleNs = sampledNs;
            }
            report("waiting for the exchange to catch up", lagsNs);
        }
    }

    void begin(final LoadPlan loadPlan, final long startNs, final LoadRun loadRun)
    {
        plan = loadPlan;
        run = loadRun;
        beginNs = startNs + plan.warmUpNs();
        endNs = beginNs + plan.durationNs();
        gatewayTroubleNs = startNs;
        reportedNs = startNs;
        bystanders.forEach((bystander) -> bystander.begin(plan, startNs, recoveryTimeoutNs));
        watching = CompletableFuture.runAsync(this::watch, (task) -> Threads.daemon("run-watcher", task).start());
    }

    private void watch()
    {
        while (sampledNs - endNs < 0)
        {
            final Map<String, Long> lagsNs = sample();
            final long scheduledNs = sampledNs - endNs < 0 ? sampledNs : endNs;
            lagsNs.put("send", Math.max(0, scheduledNs - run.progress().nextDueNs));
            if (sampledNs - beginNs >= 0)
            {
                lagsNs.forEach((name, lagNs) -> lags.computeIfAbsent(name, (key) -> new LagSeries()).add(lagNs));
                if (isHold)
                {
                    hold();
                }
            }
            report((sampledNs - beginNs < 0 ? "warm-up" : TimeUnit.NANOSECONDS.toSeconds(sampledNs - beginNs) + " of " +
                TimeUnit.NANOSECONDS.toSeconds(plan.durationNs()) + " s") + ", " + run.progress().slowOrders +
                " orders over 100 ms", lagsNs);
        }
        while (!hasRecovered() && sampledNs - endNs < recoveryTimeoutNs)
        {
            report("recovering", sample());
        }
    }

    private void hold()
    {
        if (null == snapshots)
        {
            snapshots = new SnapshotTrigger(sampler.nodes(), options.snapshotTriggers);
        }
        if (HoldJudge.cannotHold(plan, run.progress(), lags) && sampledNs - endNs < 0)
        {
            progress.println("  stopping early, because the rate cannot be held any more");
            run.stop();
            hasStopped = true;
            endNs = sampledNs;
        }
        else if (sampledNs - beginNs >= plan.durationNs() / 4 && sampledNs - endNs < 0)
        {
            snapshots.askNext(progress);
        }
        snapshotCount = snapshots.completedCount();
    }

    private Map<String, Long> sample()
    {
        LockSupport.parkNanos(sampledNs + INTERVAL_NS - System.nanoTime());
        sampledNs = System.nanoTime();
        final Map<String, Long> lagsNs = sampler.sample();
        if (lagsNs.get(LagSampler.GATEWAY) >= HoldJudge.LAG_LIMIT_NS)
        {
            gatewayTroubleNs = sampledNs + INTERVAL_NS;
        }
        return lagsNs;
    }

    private void report(final String phase, final Map<String, Long> lagsNs)
    {
        if (sampledNs - reportedNs >= REPORT_INTERVAL_NS)
        {
            reportedNs += REPORT_INTERVAL_NS;
            progress.println("  " + phase + "; lag of " + lagsNs.entrySet().stream()
                .map((lag) -> String.format(Locale.ROOT, "%s %.1f s", lag.getKey(), lag.getValue() / 1e9))
                .collect(Collectors.joining(", ")));
        }
    }

    private boolean hasRecovered()
    {
        return isCalm(gatewayTroubleNs, sampledNs) && bystanders.stream().map(Bystander::progress)
            .allMatch((bystander) -> isCalm(bystander.lastTroubleNs, bystander.lastNormalDueNs));
    }

    private boolean isCalm(final long troubleNs, final long normalNs)
    {
        return normalNs - endNs - Math.max(0, troubleNs - endNs) >= CALM_NS;
    }

    /** Waits for the recovery or its timeout, and adds the figures. It keeps the load's session alive meanwhile. */
    void end(final OrderTransport transport, final ResultCollector lines)
    {
        Polling.until(Long.MAX_VALUE / 2, () ->
        {
            transport.poll();
            return watching.isDone();
        });
        watching.join();
        lines.add("feature_level", sampler.highest("featureLevel")).add("overlay", options.overlay);
        if (isHold)
        {
            lines.add("snapshots", snapshotCount);
        }
        lags.forEach((name, series) -> lines.addSeconds(name + "_lag_max_seconds", series.maxNs())
            .addSeconds(name + "_lag_end_seconds", series.lastNs())
            .addSeconds(name + "_lag_growth_seconds", series.growthNs()));
        addRecovery(lines, LagSampler.GATEWAY, isCalm(gatewayTroubleNs, sampledNs), gatewayTroubleNs);
        for (final Bystander bystander : bystanders)
        {
            final RunProgress state = bystander.progress();
            final boolean isCalm = isCalm(state.lastTroubleNs, state.lastNormalDueNs);
            bystander.end(lines).errorMessages.forEach((text) -> progress.println(bystander.name() + ": " + text));
            addRecovery(lines, bystander.name(), isCalm, state.lastTroubleNs);
        }
    }

    private void addRecovery(final ResultCollector lines, final String name, final boolean isCalm, final long troubleNs)
    {
        if (isCalm)
        {
            lines.addSeconds(name + "_recovery_seconds", Math.max(0, troubleNs - endNs));
        }
        else
        {
            lines.add(name + "_recovery_seconds", "timeout");
        }
    }

    /** After {@link #end}: why the rate was not held, or nothing. */
    List<String> reasons(final LoadSession.Outcome outcome)
    {
        return HoldJudge.reasons(outcome, lags, isHold && !hasStopped && 0 == snapshotCount, hasStopped);
    }
}
