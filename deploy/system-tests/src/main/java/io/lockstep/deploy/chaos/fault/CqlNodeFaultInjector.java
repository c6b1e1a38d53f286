package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;

import java.util.Random;
import java.util.function.Consumer;

/**
 * Injects faults into one CQL node at a time. To make a node slow, the injector pauses it repeatedly, and lets it run
 * for one polling step between pauses. The node responds late, often after a coordinator's timeout, but no failure
 * detector marks it down.
 */
final class CqlNodeFaultInjector extends ReplicaFaultInjector
{
    private static final int MIN_SLOW_MS = 4_000;
    private static final int MAX_SLOW_MS = 10_000;
    /** The longest pause of a slow node. It exceeds Cassandra's write timeout of 2 s. */
    private static final int MAX_DELAY_MS = 3_000;

    /**
     * Draws the pause lengths. It is separate from the generator that draws the faults, because the number of pauses
     * depends on timing and would make a seed irreproducible.
     */
    private Random delays;
    private String slow;
    private boolean isFrozen;
    private long thawAtMs;

    CqlNodeFaultInjector(
        final ReplicatedStores replication, final ExchangeControl exchange, final StoreProgressTracker stored,
        final Random random, final Consumer<ChaosFault> done)
    {
        super(Store.DATABASE, replication.cqlNodes(), exchange, stored, replication.failovers(), random, done);
    }

    @Override
    Outage outage(final ChaosFault which)
    {
        return switch (which)
        {
            case CQL_NODE_KILLED -> Outage.KILL;
            case CQL_NODE_PAUSED -> Outage.PAUSE;
            case CQL_NODES_RESTARTED -> Outage.ROLLING_RESTART;
            default -> Outage.OTHER;
        };
    }

    @Override
    long beginOther(final ChaosFault which)
    {
        slow = anyReplica();
        delays = new Random(random.nextLong());
        awaitProof(slow);
        continueOther();
        return MIN_SLOW_MS + random.nextInt(MAX_SLOW_MS - MIN_SLOW_MS);
    }

    @Override
    void continueOther()
    {
        if (!isFrozen)
        {
            exchange.freeze(slow);
            isFrozen = true;
            thawAtMs = nowMs() + delays.nextInt(MAX_DELAY_MS);
        }
        else if (nowMs() >= thawAtMs)
        {
            thaw();
        }
    }

    @Override
    void endOther(final ChaosFault which)
    {
        thaw();
    }

    private void thaw()
    {
        exchange.thaw(slow);
        isFrozen = false;
    }
}
