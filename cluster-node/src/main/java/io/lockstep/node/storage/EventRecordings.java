package io.lockstep.node.storage;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.lockstep.sbe.EventStream;

/** Finds recordings of the event stream in an archive. */
public final class EventRecordings
{
    private EventRecordings()
    {
    }

    /** Returns the id of the newest recording of the event stream, or -1. */
    public static long newestId(final AeronArchive archive)
    {
        final long[] newest = {Aeron.NULL_VALUE};
        archive.listRecordingsForUri(0, Integer.MAX_VALUE, "alias=" + EventStream.ALIAS, EventStream.STREAM_ID,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition,
                initialTermId, segmentFileLength, termBufferLength, mtuLength, sessionId, streamId, strippedChannel,
                originalChannel, sourceIdentity) -> newest[0] = recordingId);
        return newest[0];
    }
}
