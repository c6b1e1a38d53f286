package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.TestClocks;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Progress;
import io.lockstep.json.Json;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Causes a fault of the nodes or their machines, and removes its cause again. A single node that is down stays down
 * until the other two serve. Not thread-safe.
 */
final class NodeFaultExecutor
{
    private static final List<Integer> NODES = Topology.NODES;
    private static final int MAX_AWAY_MS = 3_000;
    private static final int LEAST_MS = 100;
    private static final int MOST_MS = 20_000;
    private static final int MAX_SNAPSHOT_MS = 200;
    private static final int LAG_MS = 1_000;
    private static final int LEAST_LOSS_PERCENT = 2;
    private static final int MOST_LOSS_PERCENT = 30;
    private static final int MOST_CLOCK_SECONDS = 3_600;
    private static final long STARTS_WITHIN_MS = 40_000;

    private final Topology topology;
    private final Workload workload;
    private final RecoveryMonitor recovery;
    private final Progress progress;
    private final Random random;

    NodeFaultExecutor(
        final Topology topology, final Workload workload, final RecoveryMonitor recovery, final Progress progress,
        final Random random)
    {
        this.topology = topology;
        this.workload = workload;
        this.recovery = recovery;
        this.progress = progress;
        this.random = random;
    }

    /** Returns the nodes that may have exited. A pause can end a node too. */
    List<Integer> execute(final ChaosFault fault)
    {
        final int leader = awaitLeader();
        final List<Integer> followers = new ArrayList<>(others(leader));
        Collections.shuffle(followers, random);
        final int follower = followers.get(0);
        final int either = random.nextBoolean() ? leader : follower;
        switch (fault)
        {
            case LEADER_KILLED -> kill(List.of(leader));
            case FOLLOWER_KILLED -> kill(List.of(follower));
            case TWO_NODES_KILLED -> kill(others(either));
            case ALL_NODES_KILLED -> kill(NODES);
            case SNAPSHOT_KILLED -> killInSnapshot(either);
            case LEADER_STOPPED -> stop(leader);
            case LEADER_ASLEEP -> freeze(leader);
            case FOLLOWER_ASLEEP -> freeze(follower);
            case LEADER_PAUSED, FOLLOWERS_PAUSED ->
                new StallExecutor(topology, workload, recovery, progress, random).execute(fault);
            case LEADER_CUT_OFF -> filter(() -> new NodeController(topology).cutOff(leader));
            case FOLLOWER_CUT_OFF -> filter(() -> new NodeController(topology).cutOff(follower));
            case LEADER_UNHEARD -> filter(() -> dropFrom(leader));
            case LEADER_DEAF -> filter(() -> topology.network().dropPackets(leader, followers, 100));
            case DATAGRAMS_LOST -> filter(this::loseDatagrams);
            case DISK_FULL -> endanger(either, topology.disk(either)::fill, topology.disk(either)::clear);
            case DISK_EMPTIED -> empty(either);
            case CLOCK_SET -> setClocks(random.nextInt(3) > 0 ? List.of(leader) : NODES);
            case CLOCK_AHEAD -> new ClockFaultExecutor(topology, recovery, random).startAhead(follower);
            case CLOCK_CORRECTED -> new ClockFaultExecutor(topology, recovery, random).startSlow(follower);
            case POWER_CUT -> cutPower(NODES);
            case LEADER_HOST_LOST -> cutPower(List.of(leader));
            case FOLLOWER_HOST_LOST -> cutPower(List.of(follower));
            case FOLLOWER_LAGS -> loseLeaderOf(follower, leader);
            default -> throw new IllegalArgumentException("not a fault of the nodes: " + fault.words());
        }
        return switch (fault)
        {
            case LEADER_KILLED, LEADER_STOPPED, LEADER_ASLEEP, LEADER_HOST_LOST, FOLLOWER_LAGS -> List.of(leader);
            case FOLLOWER_KILLED, FOLLOWER_ASLEEP, FOLLOWER_HOST_LOST -> List.of(follower);
            case CLOCK_AHEAD, CLOCK_CORRECTED -> List.of(follower);
            case SNAPSHOT_KILLED, DISK_FULL, DISK_EMPTIED -> List.of(either);
            case TWO_NODES_KILLED -> others(either);
            case ALL_NODES_KILLED, POWER_CUT -> NODES;
            default -> List.of();
        };
    }

    /** An election may have begun since the last recovery, on a busy machine. */
    int awaitLeader()
    {
        int leader;
        while (Topology.NO_LEADER == (leader = topology.leader()))
        {
            recovery.awaitRecovery();
        }
        return leader;
    }

    private static String name(final int node)
    {
        return Instance.node(node);
    }

    static List<Integer> others(final int node)
    {
        return NODES.stream().filter((other) -> other != node).toList();
    }

    /** The duration is log-uniform, so that those near the one-second timeouts are as likely as long ones. */
    private void during(final Runnable begin, final Runnable end)
    {
        begin.run();
        RecoveryMonitor.pause((long)(LEAST_MS * Math.pow((double)MOST_MS / LEAST_MS, random.nextDouble())));
        end.run();
    }

    private void freeze(final int node)
    {
        endanger(node, () -> topology.freeze(name(node)), () -> topology.thaw(name(node)));
    }

    /**
     * Causes a fault that the node may or may not survive. A terminating node stays ready for a moment, so this waits
     * until it exits, or applies new log entries without an error. Otherwise the next fault would get the blame.
     */
    private void endanger(final int node, final Runnable begin, final Runnable end)
    {
        final Optional<Long> pid = topology.pid(name(node));
        final long errorCount = Json.number(topology.status(node).get("errors"));
        during(begin, end);
        final long position = NODES.stream().mapToLong(this::logPosition).max().orElseThrow();
        Await.until(STARTS_WITHIN_MS, () -> !pid.equals(topology.pid(name(node))) ||
            logPosition(node) > position && errorCount == Json.number(topology.status(node).get("errors")));
    }

    private void stayAway(final List<Integer> victims)
    {
        RecoveryMonitor.pause(random.nextInt(MAX_AWAY_MS));
        if (1 == victims.size())
        {
            recovery.awaitServiceWithout(victims.get(0));
        }
    }

    private void kill(final List<Integer> victims)
    {
        victims.forEach((node) -> topology.kill(name(node)));
        stayAway(victims);
    }

    private void killInSnapshot(final int node)
    {
        topology.beginSnapshot();
        RecoveryMonitor.pause(random.nextInt(MAX_SNAPSHOT_MS));
        kill(List.of(node));
    }

    private void stop(final int node)
    {
        topology.stop(name(node));
        Await.require(Await.TIMEOUT_MS, () -> !topology.isRunning(name(node)), () -> name(node) + " does not stop");
        stayAway(List.of(node));
    }

    private void filter(final Runnable rules)
    {
        during(rules, () -> topology.network().heal(NODES));
    }

    private void dropFrom(final int node)
    {
        others(node).forEach((other) -> topology.network().dropPackets(other, List.of(node), 100));
    }

    private void loseDatagrams()
    {
        final int percent = LEAST_LOSS_PERCENT + random.nextInt(MOST_LOSS_PERCENT - LEAST_LOSS_PERCENT);
        NODES.forEach((node) -> topology.network().dropPackets(node, NODES, percent));
    }

    private void setClocks(final List<Integer> victims)
    {
        final int offsetSeconds = MOST_CLOCK_SECONDS - random.nextInt(2 * MOST_CLOCK_SECONDS);
        during(() -> victims.forEach((node) -> TestClocks.set(node, offsetSeconds)),
            () -> victims.forEach((node) -> TestClocks.set(node, 0)));
    }

    private void cutPower(final List<Integer> victims)
    {
        topology.cutPower(victims);
        stayAway(victims);
        topology.restorePower();
    }

    /** The next leader must replicate its log to the follower before either can serve. */
    private void loseLeaderOf(final int follower, final int leader)
    {
        topology.network().dropPackets(follower, List.of(leader), 100);
        RecoveryMonitor.pause(LAG_MS);
        final int third = others(leader).stream().filter((node) -> node != follower).findFirst().orElseThrow();
        Await.require(STARTS_WITHIN_MS, () -> logPosition(follower) < logPosition(third),
            () -> name(follower) + " does not lag, although it gets no packet from the leader");
        topology.cutPower(List.of(leader));
        topology.network().heal(List.of(follower));
        stayAway(List.of(leader));
        topology.restorePower();
    }

    private long logPosition(final int node)
    {
        return Json.number(topology.status(node).get("logPosition"));
    }

    private void empty(final int node)
    {
        topology.halt(name(node));
        topology.erase(node);
        stayAway(List.of(node));
    }
}
