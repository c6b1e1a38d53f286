package io.lockstep.settlement.loss;

import io.lockstep.client.Checkpoint;

import java.util.stream.Stream;

/** Events in files that may be another exchange's. They count only if they share an event with this one. */
interface FileStore extends EventStore
{
    /** The first event of each file, newest first and without its position. */
    Stream<Checkpoint> fileStarts();

    long firstSeq();
}
