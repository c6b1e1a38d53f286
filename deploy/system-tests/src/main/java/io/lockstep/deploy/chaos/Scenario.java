package io.lockstep.deploy.chaos;

import io.lockstep.deploy.chaos.fault.FaultInjector;
import io.lockstep.deploy.chaos.fault.FaultJournal;
import io.lockstep.deploy.chaos.fault.RecoveryMonitor;
import io.lockstep.deploy.chaos.fault.ViolationException;
import io.lockstep.deploy.chaos.fault.Workload;
import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.process.Progress;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One run of the harness. In each round the workload runs through some faults, and is then checked. The first round
 * with a finding ends the run.
 *
 * @param first the facility that the first fault needs.
 * @param rounds the faults of each round.
 * @param finalChecks each prints its findings, and returns true if there are none.
 * @param leftOut the end of the summary line.
 */
record Scenario(
    Topology topology, Facility first, Workload workload, List<Supplier<FaultInjector>> rounds,
    List<BooleanSupplier> finalChecks, String leftOut)
{
    private static final long STEP_INTERVAL_MS = 300;

    /**
     * Returns true if no check had a finding, every outage ended by itself, and no process crashed.
     *
     * @param seed of the first round. Later rounds have the following seeds.
     * @param minutes after which no new fault starts.
     * @param onStarted runs once the processes are up.
     */
    boolean run(
        final FaultJournal journal, final Progress progress, final long seed, final long minutes,
        final Runnable onStarted)
    {
        try (topology; workload)
        {
            topology.start(first);
            onStarted.run();
            final long deadlineMs = progress.elapsedMs() + TimeUnit.MINUTES.toMillis(minutes);
            boolean isWell = false;
            int outageCount = 0;
            try
            {
                isWell = runRounds(progress, seed, deadlineMs) &&
                    finalChecks.stream().allMatch(BooleanSupplier::getAsBoolean);
            }
            catch (final RecoveryMonitor.OutageException ex)
            {
                progress.say("FAIL the exchange did not recover from " + journal.latest() + ": " + ex.getMessage());
                outageCount++;
            }
            catch (final ViolationException ex)
            {
                progress.say("FAIL during " + journal.latest() + ": " + ex.getMessage());
            }
            final List<String> lines = new ArrayList<>(journal.summary());
            lines.addAll(workload.summary());
            final String result = lines.removeLast();
            lines.addAll(journal.unprovokedExits());
            lines.forEach(progress::say);
            progress.say(journal + ": " + result + ", unprovoked exits " + journal.unprovokedExits().size() +
                ", outages that needed an operator " + outageCount + leftOut);
            return isWell && journal.unprovokedExits().isEmpty();
        }
    }

    private boolean runRounds(final Progress progress, final long seed, final long deadlineMs)
    {
        boolean isLast = false;
        for (int round = 0; !isLast; round++)
        {
            workload.start(round, seed + round);
            final FaultInjector faults = rounds.get(round).get();
            while (faults.step(progress.elapsedMs()))
            {
                if (progress.elapsedMs() >= deadlineMs)
                {
                    faults.cancelPending();
                }
                RecoveryMonitor.pause(STEP_INTERVAL_MS);
            }
            isLast = round == rounds.size() - 1 || progress.elapsedMs() >= deadlineMs;
            if (!workload.check(isLast))
            {
                return false;
            }
        }
        return true;
    }
}
