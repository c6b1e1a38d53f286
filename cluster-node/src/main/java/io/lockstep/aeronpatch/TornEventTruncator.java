package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.sbe.EventStream;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Truncates the event recording at its first torn frame. The archive does not fsync events, so a power loss can tear
 * them. Log replay regenerates the truncated events.
 */
public final class TornEventTruncator
{
    private static final Logger LOG = LoggerFactory.getLogger(TornEventTruncator.class);

    private TornEventTruncator()
    {
    }

    /**
     * Truncates a stopped event recording. Call this before the service starts.
     *
     * @param recordingId -1 if the node has no events yet.
     */
    public static void truncate(final AeronArchive archive, final Path archiveDir, final long recordingId)
    {
        final long stopPosition =
            Aeron.NULL_VALUE == recordingId ? AeronArchive.NULL_POSITION : archive.getStopPosition(recordingId);
        if (AeronArchive.NULL_POSITION != stopPosition)
        {
            final SegmentFiles recording = SegmentFiles.of(archive, recordingId, archiveDir);
            final long end = endOfIntact(recording, stopPosition);
            if (end < stopPosition)
            {
                LOG.info("truncating {} bytes of torn events; log replay regenerates them", stopPosition - end);
                putHeader(recording, end);
                archive.truncateRecording(recordingId, end);
            }
        }
    }

    /**
     * Writes a frame header at the position. The archive truncates only at a valid frame header, and after a power loss
     * the page with the original header may be missing from the disk.
     */
    private static void putHeader(final SegmentFiles recording, final long position)
    {
        final long begin = recording.beginOfFile(position);
        if (begin != position)
        {
            final ByteBuffer header = ByteBuffer.allocate(DataHeaderFlyweight.HEADER_LENGTH)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, (int)(position % EventStream.TERM_LENGTH))
                .putInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, EventStream.STREAM_ID)
                .putInt(DataHeaderFlyweight.TERM_ID_FIELD_OFFSET,
                    EventStream.INITIAL_TERM_ID + (int)(position / EventStream.TERM_LENGTH));
            try (FileChannel file = FileChannel.open(
                recording.file(begin), StandardOpenOption.CREATE, StandardOpenOption.WRITE))
            {
                file.write(header, position - begin);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }
    }

    /**
     * Truncates the segment files of a recording that has no stop position, while the archive is stopped. The archive
     * creates a segment as soon as the previous one is full, so the end may lie in the previous one. All bytes after
     * the end are zeroed, so that they cannot be mistaken for events.
     */
    static void truncateSegment(final SegmentFiles recording) throws IOException
    {
        long begin = recording.beginOfLastFile();
        long end = endOfIntact(recording, begin + recording.fileLength());
        if (begin == end && begin > recording.startPosition())
        {
            Files.delete(recording.file(begin));
            begin -= recording.fileLength();
            end = endOfIntact(recording, begin + recording.fileLength());
        }
        if (Files.exists(recording.file(begin)))
        {
            try (RandomAccessFile file = new RandomAccessFile(recording.file(begin).toFile(), "rw"))
            {
                file.setLength(end - begin);
                file.setLength(recording.fileLength());
            }
        }
    }

    /** Returns the position after the last intact event in the last segment. Earlier segments were fsynced. */
    static long endOfIntact(final SegmentFiles recording, final long stopPosition)
    {
        if (stopPosition == recording.startPosition())
        {
            return stopPosition;
        }
        final long begin = recording.beginOfFile(stopPosition - 1);
        final long start = Math.max(begin, recording.startPosition());
        final Path file = recording.file(begin);
        if (!Files.exists(file) || new File(file.toString()).length() <= start - begin)
        {
            return start;
        }
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file.toFile(), "events");
        try
        {
            final UnsafeBuffer frames = new UnsafeBuffer(mapped);
            final int stop = (int)Math.min(stopPosition - begin, frames.capacity());
            int frame = (int)(start - begin);
            while (frame + DataHeaderFlyweight.HEADER_LENGTH <= stop)
            {
                final int length = FrameDescriptor.frameLength(frames, frame);
                final int end = frame + BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
                if (length <= 0 || end < frame || end > stop || !TornRecordingRepairer.isWhole(frames, frame, end))
                {
                    break;
                }
                frame = end;
            }
            return begin + frame;
        }
        finally
        {
            IoUtil.unmap(mapped);
        }
    }
}
