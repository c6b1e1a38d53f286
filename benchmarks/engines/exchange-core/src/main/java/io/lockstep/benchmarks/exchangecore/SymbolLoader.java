package io.lockstep.benchmarks.exchangecore;

import exchange.core2.core.ExchangeApi;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.config.InitialStateConfiguration;
import exchange.core2.core.processors.MatchingEngineRouter;
import exchange.core2.core.processors.RiskEngine;
import exchange.core2.core.processors.journaling.DiskSerializationProcessor;
import exchange.core2.core.processors.journaling.DummySerializationProcessor;
import net.openhft.chronicle.bytes.WriteBytesMarshallable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Adds symbols to the engines of a running pipeline. The documented way, a binary command, needs a serialisation
 * library that fails on current JDKs. A persist request instead passes each engine, on its own thread, to the
 * serialisation processor, which is this class. No snapshot is stored; journalling is delegated to exchange-core.
 * <p>
 * Each engine's thread calls {@link #storeData}. Call {@link #state} only after the persist request's result has
 * arrived.
 */
final class SymbolLoader extends DummySerializationProcessor
{
    private final List<CoreSymbolSpecification> symbols;
    private final DiskSerializationProcessor journal;
    private volatile RiskEngine riskEngine;
    private volatile MatchingEngineRouter matchingEngine;

    /** The journal may be null. */
    SymbolLoader(final List<CoreSymbolSpecification> symbols, final DiskSerializationProcessor journal)
    {
        this.symbols = symbols;
        this.journal = journal;
    }

    @Override
    public boolean storeData(
        final long snapshotId,
        final long sequence,
        final long timestampNs,
        final SerializedModuleType type,
        final int instanceId,
        final WriteBytesMarshallable engine)
    {
        if (engine instanceof RiskEngine && null == riskEngine)
        {
            riskEngine = (RiskEngine)engine;
            InlineExchange.addSymbols(riskEngine, symbols);
        }
        else if (engine instanceof MatchingEngineRouter && null == matchingEngine)
        {
            matchingEngine = (MatchingEngineRouter)engine;
            InlineExchange.addSymbols(matchingEngine, symbols);
        }
        return true;
    }

    @Override
    public void replayJournalFullAndThenEnableJouraling(
        final InitialStateConfiguration initialState, final ExchangeApi api)
    {
        if (null != journal)
        {
            journal.enableJournaling(0, api);
        }
    }

    @Override
    public void writeToJournal(final OrderCommand command, final long sequence, final boolean isEndOfBatch)
    {
        try
        {
            journal.writeToJournal(command, sequence, isEndOfBatch);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    ExchangeState state()
    {
        return new ExchangeState(riskEngine, matchingEngine);
    }
}
