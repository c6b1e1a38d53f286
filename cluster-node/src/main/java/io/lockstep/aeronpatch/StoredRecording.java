package io.lockstep.aeronpatch;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.lockstep.sbe.EventStream;

/**
 * A recording as the catalog describes it.
 *
 * @param stopPosition {@link AeronArchive#NULL_POSITION} while the recording is active, and after a crash.
 */
public record StoredRecording(SegmentFiles files, long stopPosition, int streamId, int initialTermId, int mtuLength)
{
    public static final int LOG_STREAM_ID = ConsensusModule.Configuration.logStreamId();

    public long id()
    {
        return files.recordingId();
    }

    public long startPosition()
    {
        return files.startPosition();
    }

    public boolean isStopped()
    {
        return AeronArchive.NULL_POSITION != stopPosition;
    }

    public boolean isLog()
    {
        return LOG_STREAM_ID == streamId;
    }

    public boolean isEvents()
    {
        return EventStream.STREAM_ID == streamId;
    }

    /** The name of the segment file that has this position. */
    public String segmentName(final long position)
    {
        return SegmentFiles.name(id(), files.beginOfFile(position));
    }

    /** Returns the word for the recording's content in log and error messages. */
    public String content()
    {
        if (isLog())
        {
            return "log";
        }
        return isEvents() ? "events" : "snapshot";
    }

    /** The recording as it would be with another start, which must be in the first term of one of its segments. */
    public StoredRecording startingAt(final long position)
    {
        return new StoredRecording(
            new SegmentFiles(files.archiveDir(), id(), position, files.fileLength(), files.termLength()),
            stopPosition, streamId, initialTermId, mtuLength);
    }
}
