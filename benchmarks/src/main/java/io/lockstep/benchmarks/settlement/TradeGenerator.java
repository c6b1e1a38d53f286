package io.lockstep.benchmarks.settlement;

import io.lockstep.benchmarks.CoreFixture;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.service.StandaloneEventEncoder;
import io.lockstep.settlement.journal.EventJournal;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Generates trades on an in-process state machine, and appends their events to a journal as the bridge would.
 * Single-threaded; other threads may read the journal.
 */
final class TradeGenerator implements AutoCloseable
{
    private final EventJournal journal;
    private final CoreFixture core;
    private long trades;

    TradeGenerator(final Path folder)
    {
        journal = EventJournal.open(folder);
        final StandaloneEventEncoder events =
            new StandaloneEventEncoder((buffer, offset, length, eventSeq, endPosition, chainHash) ->
            journal.append(buffer, offset, length, eventSeq, endPosition, chainHash, CoreFixture.CHAIN_ID));
        core = new CoreFixture(
            new ExchangeStateMachine(events.listener()), events::beginCommand, events::endCommand, nowNs());
    }

    private static long nowNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    /** Adds one trade, made of two matching orders. */
    void add()
    {
        core.trade(trades++, nowNs());
        journal.wakeReaders();
    }

    void add(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            add();
        }
    }

    EventJournal journal()
    {
        return journal;
    }

    @Override
    public void close()
    {
        journal.close();
    }
}
