package io.lockstep.deploy.chaos;

import io.lockstep.deploy.instance.Instance;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Kills a node and corrupts one of its files. The node must then either fail to start or agree with its peers. Either
 * way its disk is erased afterwards, and it rebuilds from the peers.
 */
final class FileFaultInjector extends FaultInjector
{
    private static final long STARTS_WITHIN_MS = TimeUnit.SECONDS.toMillis(40);

    private final ExchangeControl exchange;
    private final RecoveryMonitor recovery;
    private final Random random;
    private int victim = ExchangeControl.NO_LEADER;
    private long startDeadlineMs;
    private boolean isErased;
    private int failedStartCount;
    private int harmlessCount;

    FileFaultInjector(
        final ExchangeControl exchange, final TrafficGenerator traffic, final Random random, final Consumer<Fault> done,
        final Consumer<String> progress)
    {
        super(done);
        this.exchange = exchange;
        this.random = random;
        recovery = new RecoveryMonitor(exchange, traffic, progress);
    }

    /** How often a node failed to start with a corrupt file. */
    int failedStartCount()
    {
        return failedStartCount;
    }

    /** How often a node started with a corrupt file and agreed with its peers. */
    int harmlessCount()
    {
        return harmlessCount;
    }

    /** How often nodes or clients did not recover unaided. */
    int stuckCount()
    {
        return recovery.stuckCount();
    }

    @Override
    long begin(final Fault which)
    {
        victim = random.nextInt(VirtualHosts.NODES.size());
        isErased = false;
        exchange.kill(Instance.node(victim));
        exchange.damageFile(victim, random);
        return 0;
    }

    @Override
    boolean isOver(final Fault which, final boolean isDue)
    {
        return ExchangeControl.NO_LEADER != exchange.leader();
    }

    @Override
    Fault end(final Fault which, final long nowMs)
    {
        startDeadlineMs = nowMs + STARTS_WITHIN_MS;
        exchange.start(Instance.node(victim));
        return which;
    }

    @Override
    boolean hasRecovered(final Fault which, final long nowMs)
    {
        if (isErased)
        {
            return recovery.isDone();
        }
        if (exchange.hasAgreed(victim))
        {
            harmlessCount++;
            replace();
        }
        else if (!exchange.isRunning(Instance.node(victim)) || nowMs >= startDeadlineMs)
        {
            failedStartCount++;
            replace();
        }
        return false;
    }

    private void replace()
    {
        exchange.kill(Instance.node(victim));
        exchange.erase(victim);
        isErased = true;
        recovery.begin();
    }
}
