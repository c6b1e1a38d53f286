package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.deploy.instance.Instance;

import java.util.Random;
import java.util.function.Consumer;

/** Kills the cluster's leader and restarts it. The fault is over when that node is ready again. */
final class LeaderFaultInjector extends StagedFaultInjector
{
    private static final int MAX_AWAY_MS = 5_000;

    private final ExchangeControl exchange;
    private final Random random;
    private int victim = Topology.NO_LEADER;

    LeaderFaultInjector(final ExchangeControl exchange, final Random random, final Consumer<ChaosFault> done)
    {
        super(done);
        this.exchange = exchange;
        this.random = random;
    }

    @Override
    long begin(final ChaosFault which)
    {
        victim = Topology.NO_LEADER;
        return random.nextInt(MAX_AWAY_MS);
    }

    @Override
    boolean isOver(final ChaosFault which, final boolean isDue)
    {
        if (Topology.NO_LEADER == victim)
        {
            victim = exchange.leader();
            if (Topology.NO_LEADER != victim)
            {
                exchange.kill(Instance.node(victim));
            }
            return false;
        }
        return isDue;
    }

    @Override
    ChaosFault end(final ChaosFault which, final long nowMs)
    {
        exchange.start(Instance.node(victim));
        return which;
    }

    @Override
    boolean hasRecovered(final ChaosFault which, final long nowMs)
    {
        if (!exchange.isRunning(Instance.node(victim)))
        {
            // On a busy machine an internal timeout may abort a node's first start.
            exchange.start(Instance.node(victim));
        }
        return exchange.isNodeReady(victim);
    }
}
