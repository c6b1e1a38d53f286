package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.ExchangeControl;
import io.lockstep.deploy.chaos.topology.Store;

import java.util.Arrays;

/**
 * Tracks the bridge's write progress per store, from which injectors infer that a store has recovered. Not thread-safe.
 */
final class StoreProgressTracker
{
    private static final long UNKNOWN = 0;

    private final ExchangeControl exchange;
    private final SettlementPauseSampler pauses;
    private final long[] storedSeq = new long[Store.values().length];
    private final long[] highestSeq = new long[storedSeq.length];
    private final long[] batches = new long[storedSeq.length];

    StoreProgressTracker(final ExchangeControl exchange, final SettlementPauseSampler pauses)
    {
        this.exchange = exchange;
        this.pauses = pauses;
    }

    /** Call it when the bridge restarts, so that the first positions it reports do not count as batches. */
    void forget()
    {
        Arrays.fill(storedSeq, UNKNOWN);
        pauses.onBridgeRestart();
    }

    void poll()
    {
        final long[] now = exchange.storedSeqs();
        for (int i = 0; i < now.length; i++)
        {
            if (UNKNOWN != storedSeq[i] && now[i] > storedSeq[i])
            {
                batches[i]++;
            }
            storedSeq[i] = now[i];
            highestSeq[i] = Math.max(highestSeq[i], now[i]);
        }
    }

    /** A counter that increases whenever a poll finds the store's position advanced. */
    long batches(final Store store)
    {
        return batches[store.ordinal()];
    }

    /** The highest eventSeq that the store ever held. */
    long highestSeq(final Store store)
    {
        return highestSeq[store.ordinal()];
    }

    long lastSeq(final Store store)
    {
        return storedSeq[store.ordinal()];
    }
}
