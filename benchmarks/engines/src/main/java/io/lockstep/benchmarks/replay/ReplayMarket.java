package io.lockstep.benchmarks.replay;

import io.lockstep.core.ExchangeStateMachine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** Creates the assets and instruments that a stream's commands need, identically in every state machine. */
interface ReplayMarket
{
    /** Returns the market for a stream file of either format. */
    static ReplayMarket of(final Path streamFile) throws IOException
    {
        final ByteBuffer buffer = StreamFiles.map(streamFile);
        return CommandStream.MAGIC == buffer.getLong(0) ?
            new StreamSymbolMapper(new CommandStream(streamFile, buffer)) :
            new BookReplayMarket(new BookMessages(streamFile, buffer));
    }

    /** Initialises a new state machine with the assets and instruments. */
    void open(ExchangeStateMachine machine, InstrumentRules rules);
}
