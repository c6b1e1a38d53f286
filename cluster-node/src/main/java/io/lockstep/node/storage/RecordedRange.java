package io.lockstep.node.storage;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.sbe.EventStream;

import java.util.ArrayList;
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
        final List<RecordedRange> found = new ArrayList<>();
        archive.listRecordingsForUri(0, Integer.MAX_VALUE, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                originalChannel, sourceIdentity) -> found.add(new RecordedRange(recordingId, startPosition,
                stopPosition, AeronArchive.NULL_POSITION == stopPosition, segmentFileLength)));
        found.replaceAll((range) -> !range.isActive ? range : new RecordedRange(
            range.recordingId, range.startPosition, archive.getMaxRecordedPosition(range.recordingId), true,
            range.segmentLength));
        return found;
    }

    /** The base position of the segment that contains this position. */
    long segmentBase(final long position)
    {
        return AeronArchive.segmentFileBasePosition(startPosition, position, EventStream.TERM_LENGTH, segmentLength);
    }
}
