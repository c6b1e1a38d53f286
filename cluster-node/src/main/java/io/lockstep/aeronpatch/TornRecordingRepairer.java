package io.lockstep.aeronpatch;

import io.aeron.archive.CatalogView;
import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.sbe.EventStream;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Repairs recordings that were active when the archive was killed or lost power. At start-up, Aeron scans the last
 * segment of each such recording to find where it ends.
 * <p>
 * Aeron fails to start if the last frame is torn, with only its first pages on disk. Such a frame was never
 * acknowledged, so it is erased. The log is never truncated further: a bad frame with data after it is corruption.
 * <p>
 * Events are truncated at the first torn frame, see {@link TornEventTruncator}.
 */
public final class TornRecordingRepairer
{
    private static final Logger LOG = LoggerFactory.getLogger(TornRecordingRepairer.class);
    private static final String CATALOG = "archive.catalog";
    private static final int PAGE_LENGTH = 4096;
    private static final Checksum CHECKSUM = Checksums.crc32c();

    private TornRecordingRepairer()
    {
    }

    /**
     * Repairs all recordings that have no stop position. The archive must be stopped.
     *
     * @param archiveDir may be missing.
     * @param isSynced whether to fsync the repaired segments, because the archive assumes that they are durable.
     */
    public static void repair(final Path archiveDir, final boolean isSynced)
    {
        if (!Files.exists(archiveDir.resolve(CATALOG)))
        {
            return;
        }
        final List<SegmentFiles> events = new ArrayList<>();
        final List<SegmentFiles> others = new ArrayList<>();
        CatalogView.listRecordings(archiveDir.toFile(), (controlSessionId, correlationId, recordingId, startTimestamp,
            stopTimestamp, startPosition, stopPosition, initialTermId, segmentFileLength, termBufferLength, mtuLength,
            sessionId, streamId, strippedChannel, originalChannel, sourceIdentity) ->
        {
            if (AeronArchive.NULL_POSITION == stopPosition)
            {
                (EventStream.STREAM_ID == streamId ? events : others).add(new SegmentFiles(
                    archiveDir, recordingId, startPosition, segmentFileLength, termBufferLength));
            }
        });
        try
        {
            for (final SegmentFiles recording : events)
            {
                TornEventTruncator.truncateSegment(recording);
            }
            for (final SegmentFiles recording : others)
            {
                eraseTornFrame(recording);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        if (isSynced)
        {
            events.forEach((recording) -> recording.syncFrom(recording.beginOfLastFile()));
            others.forEach((recording) -> recording.syncFrom(recording.beginOfLastFile()));
        }
    }

    static void eraseTornFrame(final SegmentFiles recording) throws IOException
    {
        final long begin = recording.beginOfLastFile();
        final Path file = recording.file(begin);
        if (!Files.exists(file) || 0 == Files.size(file))
        {
            return;
        }
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file.toFile(), "recording");
        try
        {
            final UnsafeBuffer frames = new UnsafeBuffer(mapped);
            int frame = 0;
            long end = Math.max(0, recording.startPosition() - begin);
            while (end <= frames.capacity() - DataHeaderFlyweight.HEADER_LENGTH &&
                FrameDescriptor.frameLength(frames, (int)end) > 0)
            {
                frame = (int)end;
                end += BitUtil.align((long)FrameDescriptor.frameLength(frames, frame), FrameDescriptor.FRAME_ALIGNMENT);
            }
            if (end <= frames.capacity() && isTorn(frames, frame, (int)end) &&
                isEmpty(frames, (int)end, frames.capacity()))
            {
                LOG.info("erasing a torn frame at the end of recording {}", recording.recordingId());
                frames.setMemory(frame, (int)end - frame, (byte)0);
            }
        }
        finally
        {
            IoUtil.unmap(mapped);
        }
    }

    /**
     * A frame is torn if a page of it is all zeros and its checksum is wrong. An intact frame may contain zeros too.
     */
    private static boolean isTorn(final UnsafeBuffer frames, final int frame, final int end)
    {
        boolean isPageMissing = false;
        for (int page = BitUtil.align(frame + 1, PAGE_LENGTH); page < end; page += PAGE_LENGTH)
        {
            isPageMissing |= isEmpty(frames, page, Math.min(end, page + PAGE_LENGTH));
        }
        return isPageMissing && !isWhole(frames, frame, end);
    }

    /** The archive stores the checksum in the session id field. A padding frame has no checksum. */
    static boolean isWhole(final UnsafeBuffer frames, final int frame, final int end)
    {
        final int content = frame + DataHeaderFlyweight.HEADER_LENGTH;
        return FrameDescriptor.isPaddingFrame(frames, frame) || FrameDescriptor.frameSessionId(frames, frame) ==
            CHECKSUM.compute(frames.addressOffset(), content, end - content);
    }

    private static boolean isEmpty(final UnsafeBuffer frames, final int from, final int to)
    {
        for (int at = from; at < to; at += Long.BYTES)
        {
            if (0 != frames.getLong(at))
            {
                return false;
            }
        }
        return true;
    }
}
