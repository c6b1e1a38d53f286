package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;

import java.util.List;
import java.util.Random;

/** Stalls the cluster with SIGSTOP, without an election, so that clients retry commands that are still in flight. */
final class StallExecutor
{
    /** Even the shortest stall is long enough for {@code ExchangeClient} to resend a command. */
    private static final int MIN_MS = 1_600;
    private static final int MAX_SHORT_MS = 2_500;
    /** This exceeds the timeouts of the clients and the gateway. */
    private static final int MAX_LONG_MS = 10_000;
    private static final int STALLS_TO_A_LONG_ONE = 3;
    private static final int MIN_SILENCE_MS = 1_000;
    /** Aeron terminates a node that stalls for 10 s, so a longer stall pauses the followers and then the leader. */
    private static final int MAX_PAUSE_MS = 5_000;
    private static final int MAX_TRIES = 5;

    private final Topology topology;
    private final Workload workload;
    private final RecoveryMonitor recovery;
    private final Progress progress;
    private final Random random;

    StallExecutor(
        final Topology topology, final Workload workload, final RecoveryMonitor recovery, final Progress progress,
        final Random random)
    {
        this.topology = topology;
        this.workload = workload;
        this.recovery = recovery;
        this.progress = progress;
        this.random = random;
    }

    /** Repeats the stall until it has had its effect. */
    void execute(final ChaosFault fault)
    {
        final boolean isLong = ChaosFault.FOLLOWERS_PAUSED == fault && 0 == random.nextInt(STALLS_TO_A_LONG_ONE);
        final int stallMs = MIN_MS + random.nextInt((isLong ? MAX_LONG_MS : MAX_SHORT_MS) - MIN_MS);
        for (int i = 0; i < MAX_TRIES; i++)
        {
            final int leader = topology.leader();
            final long term = Topology.term(topology.status(leader));
            final boolean wasSilent = stall(fault, leader, stallMs);
            recovery.awaitRecovery();
            final boolean hasStayed = term == Topology.term(topology.status(leader));
            if (wasSilent && hasStayed)
            {
                return;
            }
            progress.say("a pause of " + stallMs + " ms does not count: " +
                (hasStayed ? "responses kept arriving" : "there was an election"));
        }
        throw new CommandFailure("never happened: " + fault.words());
    }

    private boolean stall(final ChaosFault fault, final int leader, final int stallMs)
    {
        final boolean isLeaderFirst = ChaosFault.LEADER_PAUSED == fault;
        final List<Integer> first = isLeaderFirst ? List.of(leader) : NodeFaultExecutor.others(leader);
        final List<Integer> second = isLeaderFirst ? NodeFaultExecutor.others(leader) : List.of(leader);
        try
        {
            signal("-STOP", first);
            workload.onFault(fault);
            int leftMs = stallMs;
            if (leftMs > MAX_PAUSE_MS)
            {
                RecoveryMonitor.pause(MAX_PAUSE_MS);
                leftMs -= MAX_PAUSE_MS;
                signal("-STOP", second);
                signal("-CONT", first);
            }
            RecoveryMonitor.pause(leftMs);
            // On a busy machine, responses from before the pause keep arriving for a while.
            return Await.until(MAX_PAUSE_MS - leftMs,
                () -> workload.meters().values().stream().allMatch((meter) -> meter.silenceMs() >= MIN_SILENCE_MS));
        }
        finally
        {
            signal("-CONT", Topology.NODES);
        }
    }

    private void signal(final String signal, final List<Integer> nodes)
    {
        nodes.forEach((node) -> topology.signal(signal, Instance.node(node)));
    }
}
