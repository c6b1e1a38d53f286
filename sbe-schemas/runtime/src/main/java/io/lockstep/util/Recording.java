package io.lockstep.util;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.RecordingDescriptorConsumer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A recording in an Aeron Archive, as it was when it was listed. Listing blocks, and returns the oldest first.
 *
 * @param stopPosition {@link AeronArchive#NULL_POSITION} while the recording is active.
 * @param channel without the parameters that the archive strips.
 */
public record Recording(
    long id,
    long startPosition,
    long stopPosition,
    int segmentLength,
    int termLength,
    int sessionId,
    int streamId,
    String channel)
{
    public static List<Recording> list(final AeronArchive archive)
    {
        return collect((consumer) -> archive.listRecordings(0, Integer.MAX_VALUE, consumer));
    }

    /** Lists the recordings of one stream whose channel contains a text. */
    public static List<Recording> list(final AeronArchive archive, final String channelPart, final int streamId)
    {
        return collect(
            (consumer) -> archive.listRecordingsForUri(0, Integer.MAX_VALUE, channelPart, streamId, consumer));
    }

    /** Returns null if the archive has no such recording. */
    public static Recording find(final AeronArchive archive, final long id)
    {
        return collect((consumer) -> archive.listRecording(id, consumer)).stream().findAny().orElse(null);
    }

    private static List<Recording> collect(final Consumer<RecordingDescriptorConsumer> query)
    {
        final List<Recording> found = new ArrayList<>();
        query.accept((controlSessionId, correlationId, id, startTimestamp, stopTimestamp, start, stop, initialTermId,
            segmentLength, termLength, mtuLength, sessionId, streamId, channel, originalChannel, sourceIdentity) ->
            found.add(new Recording(id, start, stop, segmentLength, termLength, sessionId, streamId, channel)));
        return found;
    }

    public boolean isActive()
    {
        return AeronArchive.NULL_POSITION == stopPosition;
    }

    /** Whether a copy that ends at this position can continue from this recording. */
    public boolean continues(final long position)
    {
        return startPosition <= position && (isActive() || position < stopPosition);
    }
}
