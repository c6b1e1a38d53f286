package io.lockstep.node.integrity;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.lockstep.aeronpatch.CatalogImage;
import io.lockstep.aeronpatch.FrameScanner;
import io.lockstep.aeronpatch.RecordedFrames;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.StoredRecording;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.snapshot.SnapshotBeginDecoder;
import org.agrona.DirectBuffer;

/** Verifies both recordings of a snapshot, and that they are those that the recording log means. */
final class SnapshotVerifier
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CatalogImage catalog;
    private boolean isMarked;
    private long eventPosition;
    private long chainHash;

    SnapshotVerifier(final CatalogImage catalog)
    {
        this.catalog = catalog;
    }

    boolean isIntact(final RecordingLogImage.Snapshot snapshot)
    {
        eventPosition = Aeron.NULL_VALUE;
        final boolean isIntact = isIntact(snapshot.consensusModule()) && isIntact(snapshot.service());
        // A benchmark's service writes no events, so its snapshot has no event position.
        eventPosition = Math.max(0, eventPosition);
        return isIntact;
    }

    /** Where the events ended when the last verified snapshot was taken. */
    long eventPosition()
    {
        return eventPosition;
    }

    long chainHash()
    {
        return chainHash;
    }

    private boolean isIntact(final RecordingLogImage.Entry entry)
    {
        final StoredRecording recording = catalog.find(entry.recordingId());
        if (null == recording || recording.isLog() || recording.isEvents())
        {
            return false;
        }

        isMarked = false;
        final long end = new FrameScanner(recording).scan(recording.startPosition(), recording.stopPosition(),
            (position, buffer, frame) ->
            {
                if (position == recording.startPosition())
                {
                    onFirstRecord(entry, buffer, frame + RecordedFrames.HEADER_LENGTH);
                }
                else if (Aeron.NULL_VALUE == eventPosition && RecordedFrames.beginsMessage(buffer, frame) &&
                    !RecordedFrames.isPadding(buffer, frame))
                {
                    onRecord(buffer, frame + RecordedFrames.HEADER_LENGTH);
                }
            });
        return isMarked && end == recording.stopPosition();
    }

    private void onFirstRecord(final RecordingLogImage.Entry entry, final DirectBuffer buffer, final int offset)
    {
        if (isRecord(buffer, offset, SnapshotMarkerDecoder.SCHEMA_ID, SnapshotMarkerDecoder.TEMPLATE_ID))
        {
            final SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder()
                .wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
            isMarked = marker.logPosition() == entry.logPosition();
        }
    }

    private void onRecord(final DirectBuffer buffer, final int offset)
    {
        if (isRecord(buffer, offset, SnapshotBeginDecoder.SCHEMA_ID, SnapshotBeginDecoder.TEMPLATE_ID))
        {
            final SnapshotBeginDecoder begin = new SnapshotBeginDecoder().wrapAndApplyHeader(buffer, offset, header);
            eventPosition = begin.eventPosition();
            chainHash = begin.chainHash();
        }
    }

    private boolean isRecord(final DirectBuffer buffer, final int offset, final int schemaId, final int templateId)
    {
        return schemaId == header.wrap(buffer, offset).schemaId() && templateId == header.templateId();
    }
}
