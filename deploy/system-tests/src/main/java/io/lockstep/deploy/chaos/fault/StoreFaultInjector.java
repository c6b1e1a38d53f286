package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;
import io.lockstep.deploy.process.CommandFailure;

import java.util.Random;
import java.util.function.Consumer;

/** Kills or pauses an unreplicated store. The store has recovered once the bridge has written to it again. */
final class StoreFaultInjector extends StagedFaultInjector
{
    private static final int MAX_AWAY_MS = 3_000;
    /** The longest pause. It exceeds the bridge's request timeout. */
    private static final int MAX_ASLEEP_MS = 12_000;

    private final Store store;
    private final ExchangeControl exchange;
    private final StoreProgressTracker stored;
    private final Random random;
    private long batchesBefore;

    StoreFaultInjector(
        final Store store, final ExchangeControl exchange, final StoreProgressTracker stored, final Random random,
        final Consumer<ChaosFault> done)
    {
        super(done);
        this.store = store;
        this.exchange = exchange;
        this.stored = stored;
        this.random = random;
    }

    private static boolean isKill(final ChaosFault which)
    {
        return ChaosFault.KAFKA_KILLED == which || ChaosFault.DATABASE_KILLED == which;
    }

    @Override
    long begin(final ChaosFault which)
    {
        if (isKill(which))
        {
            exchange.kill(store.process());
            return random.nextInt(MAX_AWAY_MS);
        }
        exchange.freeze(store.process());
        return random.nextInt(MAX_ASLEEP_MS);
    }

    @Override
    ChaosFault end(final ChaosFault which, final long nowMs)
    {
        if (isKill(which))
        {
            exchange.start(store.process());
        }
        else
        {
            exchange.thaw(store.process());
        }
        batchesBefore = stored.batches(store);
        return which;
    }

    @Override
    boolean hasRecovered(final ChaosFault which, final long nowMs)
    {
        if (!exchange.isRunning(store.process()))
        {
            throw new CommandFailure(store.process() + " exited unexpectedly after: " + which.words());
        }
        return stored.batches(store) > batchesBefore;
    }
}
