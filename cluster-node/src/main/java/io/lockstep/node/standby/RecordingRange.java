package io.lockstep.node.standby;

import io.aeron.archive.client.AeronArchive;

import java.util.ArrayList;
import java.util.List;

/**
 * The positions that one recording holds.
 *
 * @param stop {@link Long#MAX_VALUE} while it is being recorded.
 */
record RecordingRange(long id, long start, long stop)
{
    /** The recordings of a stream, oldest first. */
    static List<RecordingRange> list(final AeronArchive archive, final int streamId)
    {
        final List<RecordingRange> found = new ArrayList<>();
        archive.listRecordingsForUri(0, Integer.MAX_VALUE, "aeron:", streamId,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, recordedStreamId,
                strippedChannel, originalChannel, sourceIdentity) -> found.add(new RecordingRange(recordingId,
                startPosition, AeronArchive.NULL_POSITION == stopPosition ? Long.MAX_VALUE : stopPosition)));
        return found;
    }

    /** Whether a copy that ends at this position can continue from this recording. */
    boolean continues(final long position)
    {
        return start <= position && position < stop;
    }

    boolean isActive()
    {
        return Long.MAX_VALUE == stop;
    }
}
