package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;

import java.util.function.Consumer;

/** Has the bridge empty and rebuild a store, which has recovered once it reaches its previous eventSeq. */
final class WipeFaultInjector extends StagedFaultInjector
{
    private final ExchangeControl exchange;
    private final StoreProgressTracker stored;
    private long seqBefore;
    private long batchesBefore;

    WipeFaultInjector(final ExchangeControl exchange, final StoreProgressTracker stored,
        final Consumer<ChaosFault> done)
    {
        super(done);
        this.exchange = exchange;
        this.stored = stored;
    }

    private static Store store(final ChaosFault which)
    {
        return ChaosFault.TOPICS_WIPED == which ? Store.KAFKA : Store.DATABASE;
    }

    @Override
    long begin(final ChaosFault which)
    {
        seqBefore = stored.highestSeq(store(which));
        exchange.rebuild(store(which));
        return 0;
    }

    @Override
    boolean isOver(final ChaosFault which, final boolean isDue)
    {
        return exchange.isEmptied(store(which));
    }

    @Override
    ChaosFault end(final ChaosFault which, final long nowMs)
    {
        batchesBefore = stored.batches(store(which));
        return which;
    }

    @Override
    boolean hasRecovered(final ChaosFault which, final long nowMs)
    {
        return stored.batches(store(which)) > batchesBefore && stored.lastSeq(store(which)) >= seqBefore;
    }
}
