package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.BrokerSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Replicas that need some steps to catch up after any fault. Records what happened to them. */
final class SimulatedReplicas implements BrokerSet
{
    private static final int STEPS_TO_CATCH_UP = 20;

    /** The replicas that were held back, in order. */
    final List<String> held = new ArrayList<>();
    /** The replicas that dropped out of sync, in order. */
    final List<String> lost = new ArrayList<>();
    int mostOutOfSync;
    int shortestHoldSteps = Integer.MAX_VALUE;
    int moves;

    private final List<String> processes;
    private final Predicate<String> answers;
    private final Map<String, Integer> stepsBehind = new HashMap<>();
    private String heldNow;
    private int holdSteps;

    SimulatedReplicas(final List<String> processes, final Predicate<String> answers)
    {
        this.processes = processes;
        this.answers = answers;
    }

    void step()
    {
        holdSteps++;
        stepsBehind.replaceAll((process, steps) -> steps - 1);
        stepsBehind.values().removeIf((steps) -> 0 == steps);
        for (final String process : processes)
        {
            if ((!answers.test(process) || process.equals(heldNow)) &&
                null == stepsBehind.put(process, STEPS_TO_CATCH_UP))
            {
                lost.add(process);
            }
        }
        mostOutOfSync = Math.max(mostOutOfSync, stepsBehind.size());
    }

    @Override
    public List<String> processes()
    {
        return processes;
    }

    @Override
    public boolean isInSync()
    {
        return stepsBehind.isEmpty();
    }

    @Override
    public String leaseLeader()
    {
        return processes.get(1);
    }

    @Override
    public void holdBack(final String process)
    {
        held.add(process);
        heldNow = process;
        holdSteps = 0;
    }

    @Override
    public void release(final String process)
    {
        if (process.equals(heldNow))
        {
            heldNow = null;
            shortestHoldSteps = Math.min(shortestHoldSteps, holdSteps);
        }
    }

    @Override
    public void moveLeadership()
    {
        moves++;
    }
}
