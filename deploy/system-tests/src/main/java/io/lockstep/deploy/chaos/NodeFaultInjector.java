package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Injects node faults: kills, pauses, network partitions, full disks, clock jumps and power cuts. The cluster has
 * recovered when all nodes are ready and a client has received a response. If a single node is down, the injector
 * restarts it only once the others have a leader, as an operator should.
 */
final class NodeFaultInjector extends FaultInjector
{
    private static final List<Integer> NODES = VirtualHosts.NODES;
    private static final int MAX_AWAY_MS = 3_000;
    private static final int LEAST_MS = 100;
    private static final int MOST_MS = 20_000;
    private static final int MAX_SNAPSHOT_MS = 200;
    private static final int LEAST_LOSS_PERCENT = 2;
    private static final int MOST_LOSS_PERCENT = 30;
    private static final int MOST_CLOCK_SECONDS = 3_600;
    private static final long LEADER_WITHIN_MS = 120_000;

    private final ExchangeControl exchange;
    private final RecoveryMonitor recovery;
    private final VirtualHosts machines;
    private final TrafficGenerator traffic;
    private final OutageRecorder outages;
    private final Random random;
    private List<Integer> victims = List.of();
    /** Whether the victims have exited and must be restarted. */
    private boolean areDown;

    /** @param machines null if only process faults are possible. */
    NodeFaultInjector(
        final ExchangeControl exchange, final VirtualHosts machines, final TrafficGenerator traffic,
        final OutageRecorder outages, final Random random, final Consumer<Fault> done,
        final Consumer<String> progress)
    {
        super(done);
        this.exchange = exchange;
        this.machines = machines;
        recovery = new RecoveryMonitor(exchange, traffic, progress);
        this.traffic = traffic;
        this.outages = outages;
        this.random = random;
    }

    /** How often nodes or clients did not recover unaided. */
    int stuckCount()
    {
        return recovery.stuckCount();
    }

    @Override
    long begin(final Fault which)
    {
        victims = victims(which);
        areDown = false;
        traffic.watchSilence();
        final int victim = victims.get(0);
        final List<Integer> others = NODES.stream().filter((node) -> node != victim).toList();
        switch (which)
        {
            case LEADER_ASLEEP, FOLLOWER_ASLEEP -> exchange.freeze(Instance.node(victim));
            case LEADER_CUT_OFF, FOLLOWER_CUT_OFF ->
            {
                machines.dropPackets(victim, others, 100);
                others.forEach((node) -> machines.dropPackets(node, victims, 100));
            }
            case LEADER_UNHEARD -> others.forEach((node) -> machines.dropPackets(node, victims, 100));
            case LEADER_DEAF -> machines.dropPackets(victim, others, 100);
            case DATAGRAMS_LOST ->
            {
                final int percent = LEAST_LOSS_PERCENT + random.nextInt(MOST_LOSS_PERCENT - LEAST_LOSS_PERCENT);
                NODES.forEach((node) -> machines.dropPackets(node, NODES, percent));
            }
            case DISK_FULL -> machines.fill(victim);
            case CLOCK_SET ->
            {
                final int offset = MOST_CLOCK_SECONDS - random.nextInt(2 * MOST_CLOCK_SECONDS);
                victims.forEach((node) -> machines.setClock(node, offset));
            }
            default ->
            {
                end(which);
                return random.nextInt(MAX_AWAY_MS);
            }
        }
        return durationMs();
    }

    private void end(final Fault which)
    {
        areDown = true;
        if (Fault.LEADER_STOPPED == which)
        {
            exchange.stop(Instance.node(victims.get(0)));
            return;
        }
        if (Fault.SNAPSHOT_KILLED == which)
        {
            exchange.beginSnapshot();
            Await.until(random.nextInt(MAX_SNAPSHOT_MS), () -> false);
        }
        victims.forEach((node) -> exchange.kill(Instance.node(node)));
        if (Fault.POWER_CUT == which)
        {
            victims.forEach(machines::cutPower);
        }
    }

    /** Log-uniform, so that durations near the one-second timeouts are as likely as long ones. */
    private long durationMs()
    {
        return (long)(LEAST_MS * Math.pow((double)MOST_MS / LEAST_MS, random.nextDouble()));
    }

    private List<Integer> victims(final Fault which)
    {
        if (!Await.until(LEADER_WITHIN_MS, () -> ExchangeControl.NO_LEADER != exchange.leader()))
        {
            throw new CommandFailure(
                "no leader within " + LEADER_WITHIN_MS / 1000 + " s, before: " + which.words());
        }
        final int leader = Math.max(0, exchange.leader());
        final List<Integer> followers = new ArrayList<>(NODES);
        followers.remove(Integer.valueOf(leader));
        Collections.shuffle(followers, random);
        return switch (which)
        {
            case FOLLOWER_KILLED, FOLLOWER_ASLEEP, FOLLOWER_CUT_OFF -> List.of(followers.get(0));
            case DISK_FULL, SNAPSHOT_KILLED -> List.of(random.nextBoolean() ? leader : followers.get(0));
            case TWO_NODES_KILLED -> random.nextBoolean() ? followers : List.of(leader, followers.get(0));
            case CLOCK_SET -> random.nextInt(3) > 0 ? List.of(leader) : NODES;
            case ALL_NODES_KILLED, POWER_CUT -> NODES;
            default -> List.of(leader);
        };
    }

    @Override
    boolean isOver(final Fault which, final boolean isDue)
    {
        return isDue && (!areDown || victims.stream().map(Instance::node).noneMatch(exchange::isRunning) &&
            (victims.size() > 1 || ExchangeControl.NO_LEADER != exchange.leader()));
    }

    @Override
    Fault end(final Fault which, final long nowMs)
    {
        switch (which)
        {
            case LEADER_ASLEEP, FOLLOWER_ASLEEP -> exchange.thaw(Instance.node(victims.get(0)));
            case LEADER_CUT_OFF, FOLLOWER_CUT_OFF, LEADER_UNHEARD, LEADER_DEAF, DATAGRAMS_LOST -> machines.heal();
            case DISK_FULL -> machines.clear(victims.get(0));
            case CLOCK_SET -> victims.forEach((node) -> machines.setClock(node, 0));
            default -> victims.forEach((node) -> exchange.start(Instance.node(node)));
        }
        recovery.begin();
        return which;
    }

    @Override
    boolean hasRecovered(final Fault which, final long nowMs)
    {
        final boolean isDone = recovery.isDone();
        if (isDone)
        {
            outages.add(which, traffic.longestSilenceMs());
        }
        return isDone;
    }
}
