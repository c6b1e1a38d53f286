package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.sbe.EventStream;

import java.util.List;

/**
 * The range of the event stream that one of the node's recordings holds.
 *
 * @param endPosition the stop position, or for an active recording the position that it has reached.
 */
record RecordedRange(long recordingId, long startPosition, long endPosition, boolean isActive, int segmentLength)
{
    /** Returns the ranges of all recordings of the event stream, oldest first. */
    static List<RecordedRange> list(final AeronArchive archive)
    {
        return EventRecordings.list(archive).stream().map((it) -> new RecordedRange(
            it.id(), it.startPosition(), it.isActive() ? archive.getMaxRecordedPosition(it.id()) : it.stopPosition(),
            it.isActive(), it.segmentLength())).toList();
    }

    /** The base position of the segment that contains this position. */
    long segmentBase(final long position)
    {
        return AeronArchive.segmentFileBasePosition(startPosition, position, EventStream.TERM_LENGTH, segmentLength);
    }
}
