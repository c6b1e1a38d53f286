package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;

import java.util.stream.Stream;

/**
 * Events in files that may belong to another exchange. They are used only if they share an event with this exchange.
 */
interface FileStore extends EventStore
{
    /** The first event of each file, newest first and without its position. */
    Stream<Checkpoint> fileStarts();

    long firstSeq();
}
