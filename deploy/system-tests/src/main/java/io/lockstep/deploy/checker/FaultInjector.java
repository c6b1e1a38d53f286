package io.lockstep.deploy.checker;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.LocalExchange;
import io.lockstep.deploy.parts.NodeStatus;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Injects one fault at a time, and counts those that had the intended effect. Single-threaded. */
final class FaultInjector
{
    /** Longer than any pause, so that a pause causes no election. The nodes still detect a killed leader at once. */
    static final int LEADER_TIMEOUT_MS = 30_000;

    private static final int MIN_HOLD_MS = 1_000;
    /**
     * Aeron terminates a node that stalls for 10 s, so a longer stall pauses the leader and the followers in
     * succession.
     */
    private static final int MAX_PAUSE_MS = 5_000;
    private static final int MAX_TRIES = 5;

    private final Instance instance;
    private final LocalExchange exchange;
    private final NodeStatus nodes;
    private final Progress progress;

    FaultInjector(final Instance instance, final LocalExchange exchange, final Progress progress)
    {
        this.instance = instance;
        this.exchange = exchange;
        this.nodes = new NodeStatus(instance);
        this.progress = progress;
    }

    /** @param pauseMs duration of the fault, if it pauses nodes. */
    void inject(
        final Fault fault, final long pauseMs, final ClientPool clients, final ClientHistory history,
        final Random random)
    {
        for (int i = 0; i < MAX_TRIES; i++)
        {
            history.write("fault: " + RunCounters.name(fault));
            final String outcome = switch (fault)
            {
                case FOLLOWERS_PAUSED, LEADER_PAUSED -> hold(Fault.LEADER_PAUSED == fault, pauseMs, clients, history);
                case LEADER_KILLED -> killLeader();
                case GATEWAY_KILLED -> restart(Set.of(Instance.gateway(1)));
                case SECOND_GATEWAY_KILLED -> restart(Set.of(Instance.gateway(2)));
                case CONNECTIONS_CUT -> cut(clients, random);
                case FEED_KILLED -> restart(Set.of(Instance.FEEDS.get(random.nextInt(Instance.FEEDS.size()))));
                case BOTH_FEEDS_KILLED -> restart(Set.copyOf(Instance.FEEDS));
            };
            if (null != outcome)
            {
                history.tally().add(fault, 1);
                progress.say(history.tally().requests() + " requests; " + RunCounters.name(fault) + outcome);
                return;
            }
        }
    }

    /**
     * Stalls the cluster with SIGSTOP, and describes the result. Returns null if the leader changed or responses kept
     * arriving; the attempt then does not count.
     */
    private String hold(
        final boolean pausesLeader, final long pauseMs, final ClientPool clients, final ClientHistory history)
    {
        final int leader = awaitCluster();
        final Object term = nodes.of(leader).get("leadershipTermId");
        final List<String> first =
            nodeIds().filter((node) -> pausesLeader == (node == leader)).mapToObj(Instance::node).toList();
        final List<String> others =
            nodeIds().mapToObj(Instance::node).filter((node) -> !first.contains(node)).toList();
        final long heldMs;
        try
        {
            signal("-STOP", first);
            clients.onAnswersHeld();
            long leftMs = pauseMs;
            if (leftMs > MAX_PAUSE_MS)
            {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MAX_PAUSE_MS));
                leftMs -= MAX_PAUSE_MS;
                signal("-STOP", others);
                signal("-CONT", first);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(leftMs));
            // On a busy machine, responses from before the pause keep arriving for a while.
            Await.until(MAX_PAUSE_MS - leftMs, () -> history.silenceMs() >= MIN_HOLD_MS);
            heldMs = history.silenceMs();
        }
        finally
        {
            signal("-CONT", first);
            signal("-CONT", others);
        }
        if (!Await.until(Await.TIMEOUT_MS, () -> history.silenceMs() < MIN_HOLD_MS))
        {
            throw new CommandFailure("no request succeeds after a pause of " + first);
        }
        final boolean hasStayed = leader == awaitCluster() && term.equals(nodes.of(leader).get("leadershipTermId"));
        if (!hasStayed || heldMs < MIN_HOLD_MS)
        {
            progress.say("a pause of " + pauseMs + " ms does not count: " +
                (hasStayed ? "responses kept arriving" : "there was an election"));
            return null;
        }
        return ": no answer for " + heldMs + " ms under node " + leader + ", term " + term;
    }

    private void signal(final String signal, final List<String> processes)
    {
        processes.forEach((process) -> exchange.signal(signal, process));
    }

    private String killLeader()
    {
        final int leader = awaitCluster();
        exchange.killNode(leader);
        if (!Await.until(Await.TIMEOUT_MS, () -> NodeStatus.NO_LEADER != nodes.leader()))
        {
            throw new CommandFailure("no leader was elected after node " + leader + " was killed");
        }
        exchange.start(Instance.node(leader));
        return ": node " + leader;
    }

    private String restart(final Set<String> names)
    {
        names.forEach(exchange.supervisor()::kill);
        exchange.up(names);
        return "";
    }

    private static String cut(final ClientPool clients, final Random random)
    {
        clients.cutConnections(random);
        return "";
    }

    /** Waits until all nodes are ready, and returns the leader's id. */
    int awaitCluster()
    {
        final AtomicInteger leader = new AtomicInteger();
        final boolean isReady = Await.until(Await.TIMEOUT_MS, () ->
        {
            nodeIds().mapToObj(Instance::node).filter((node) -> exchange.supervisor().livePid(node).isEmpty())
                .findFirst().ifPresent((node) ->
                {
                    throw new CommandFailure(node + " has exited; see " + instance.log(node));
                });
            leader.set(nodeIds().allMatch((node) -> Boolean.TRUE.equals(nodes.of(node).get("ready"))) ?
                nodes.leader() : NodeStatus.NO_LEADER);
            return NodeStatus.NO_LEADER != leader.get();
        });
        if (!isReady)
        {
            throw new CommandFailure("timed out waiting for the nodes to become ready");
        }
        return leader.get();
    }

    private IntStream nodeIds()
    {
        return IntStream.range(0, instance.settings().ports().nodes().size());
    }
}
