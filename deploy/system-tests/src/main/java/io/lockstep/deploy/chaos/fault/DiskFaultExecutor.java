package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.process.Progress;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Runs a fault that damages the nodes' files, judges its outcome, and keeps the totals. Not thread-safe. */
public final class DiskFaultExecutor
{
    /**
     * The faults that make their own deposits and withdrawals. The other presets exclude them, because their checkers
     * could not match those events to a client's request.
     */
    public static final Set<ChaosFault> WITH_WITHDRAWAL =
        Collections.unmodifiableSet(EnumSet.range(ChaosFault.DAMAGE_PEER_LAGS, ChaosFault.TWO_DISKS_EMPTIED));

    private final Topology topology;
    private final Workload workload;
    private final RecoveryMonitor recovery;
    private final FaultJournal journal;
    private final Random random;

    /**
     * What the steps of one fault share.
     *
     * @param peer the follower that lags or is absent.
     * @param follower the other one, which commits with the leader meanwhile.
     */
    record Context(
        Topology topology, Workload workload, Progress progress, NodeController nodes, DamageChecker checker,
        WithdrawalProbe probe, DamageTotals totals, int leader, int follower, int peer)
    {
        List<Integer> majority()
        {
            return List.of(leader, follower);
        }
    }

    DiskFaultExecutor(
        final Topology topology, final Workload workload, final RecoveryMonitor recovery, final FaultJournal journal,
        final Random random)
    {
        this.topology = topology;
        this.workload = workload;
        this.recovery = recovery;
        this.journal = journal;
        this.random = random;
    }

    public static boolean executes(final ChaosFault fault)
    {
        return ChaosFault.FILE_DAMAGED == fault || WITH_WITHDRAWAL.contains(fault);
    }

    /** Returns the nodes that it has stopped. */
    List<Integer> execute(final ChaosFault fault, final int leader)
    {
        final Progress progress = journal.progress();
        final long beginMs = progress.elapsedMs();
        final DamageTotals totals = journal.damageTotals();
        totals.faultCount++;
        final NodeController nodes = new NodeController(topology);
        final DamageChecker checker = new DamageChecker(topology, nodes, recovery, totals);
        final List<Integer> followers = NodeFaultExecutor.others(leader);
        final int index = random.nextInt(followers.size());
        final Context context = new Context(topology, workload, progress, nodes, checker,
            new WithdrawalProbe(topology, totals), totals, leader, followers.get(index), followers.get(1 - index));
        try
        {
            switch (fault)
            {
                case LOG_TYPE_FLIPPED -> new ScriptedDamageExecutor(context).flipLogType();
                case LOG_LENGTH_FLIPPED -> new ScriptedDamageExecutor(context).flipLogLength();
                case OLD_EVENT_FLIPPED -> new ScriptedDamageExecutor(context).flipOldEvents(random);
                case TWO_DISKS_EMPTIED -> new ScriptedDamageExecutor(context).emptyTwoDisks();
                // Use a separate random generator, because the number of values that the executor draws depends on the
                // files.
                default -> new RandomDamageExecutor(context, new Random(random.nextLong())).execute(fault);
            }
            progress.say("repairs " + checker.finish());
        }
        catch (final RecoveryMonitor.OutageException ex)
        {
            totals.operatorActionCount++;
            throw ex;
        }
        finally
        {
            totals.durationMs += progress.elapsedMs() - beginMs;
        }
        return List.copyOf(nodes.stopped());
    }
}
