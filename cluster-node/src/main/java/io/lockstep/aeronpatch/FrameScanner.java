package io.lockstep.aeronpatch;

import io.aeron.archive.checksum.Checksum;
import io.aeron.archive.checksum.Checksums;
import io.aeron.logbuffer.FrameDescriptor;
import io.lockstep.restore.FrameSeal;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;

import static io.lockstep.aeronpatch.RecordedFrames.HEADER_LENGTH;

/**
 * Reads and verifies the frames of a recording straight from its segment files. It needs no archive, so it works before
 * a start, and costs nothing on the archive's thread, which also records the Raft log.
 * <p>
 * Bytes that are missing or unreadable count as zeros, which no frame consists of. Not thread-safe.
 */
public final class FrameScanner
{
    private static final Checksum CRC_32C = Checksums.crc32c();
    private static final int WINDOW_LENGTH = 256 * 1024;
    /** Direct I/O has no readahead, so one read covers a step of the scrub. */
    private static final int DIRECT_WINDOW_LENGTH = (1024 + 128) * 1024;
    private static final int DIRECT_BLOCK_LENGTH = 4096;
    private static final OpenOption DIRECT = directOption();
    private static final int SECTOR_LENGTH = 512;
    private static final int ALIGNMENT = FrameDescriptor.FRAME_ALIGNMENT;
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(WINDOW_LENGTH).asReadOnlyBuffer();
    private static final ThreadLocal<UnsafeBuffer> WINDOWS = ThreadLocal.withInitial(
        () -> new UnsafeBuffer(BufferUtil.allocateDirectAligned(WINDOW_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
    private static final ThreadLocal<UnsafeBuffer> DIRECT_WINDOWS = ThreadLocal.withInitial(
        () -> new UnsafeBuffer(BufferUtil.allocateDirectAligned(DIRECT_WINDOW_LENGTH, DIRECT_BLOCK_LENGTH)));

    private final boolean isDirect;
    private final UnsafeBuffer window;
    private final StoredRecording recording;
    private final SegmentFiles files;
    private long windowStart;
    private long windowEnd;
    private long readLimit;

    /** Receives an intact frame with its header. The buffer is valid only during the call, which must not scan. */
    @FunctionalInterface
    public interface FrameHandler
    {
        FrameHandler NONE = (position, buffer, frame) -> {};

        /** Of padding, the buffer has only the header. */
        void onFrame(long position, DirectBuffer buffer, int frame);
    }

    /** Use it on the thread that creates it. */
    public FrameScanner(final StoredRecording recording)
    {
        this(recording, false);
    }

    private FrameScanner(final StoredRecording recording, final boolean isDirect)
    {
        this.recording = recording;
        this.isDirect = isDirect;
        files = recording.files();
        window = (isDirect ? DIRECT_WINDOWS : WINDOWS).get();
    }

    /** Uses reflection, because the compiler's warning about this class of the JDK cannot be suppressed. */
    private static OpenOption directOption()
    {
        try
        {
            return (OpenOption)Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** Whether {@link #scanDirect} works on the file system of this file. */
    public static boolean supportsDirectIo(final Path file)
    {
        try (FileChannel channel = FileChannel.open(file, DIRECT))
        {
            return channel.read(DIRECT_WINDOWS.get().byteBuffer().clear().limit(DIRECT_BLOCK_LENGTH), 0) > 0;
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            return false;
        }
    }

    /**
     * As {@link #scan}, but verifies the disk's copy and bypasses the page cache. A direct read blocks the writers of
     * its file, and one unreadable sector fails all of it.
     */
    public static long scanDirect(final StoredRecording recording, final long from, final long to)
    {
        return new FrameScanner(recording, true).scan(from, to, FrameHandler.NONE);
    }

    /**
     * Verifies the frames that begin in a range.
     *
     * @param from the position of a frame.
     * @return the position of the first frame that is not intact, or else the end of the last one.
     */
    public long scan(final long from, final long to, final FrameHandler handler)
    {
        reset(to);
        long position = from;
        boolean isInMessage = false;
        while (position < to && isIntact(position))
        {
            final int frame = load(position, HEADER_LENGTH);
            // A continuation fragment outside a message is corrupt. A message that lacks its last fragment is not: a
            // new leadership term may begin in the middle of a message that was not fully replicated.
            if (position > from && !isInMessage && !RecordedFrames.beginsMessage(window, frame))
            {
                break;
            }
            isInMessage = !RecordedFrames.endsMessage(window, frame);
            handler.onFrame(position, window, frame);
            position += RecordedFrames.alignedLength(window, frame);
        }
        return position;
    }

    /** Returns the position of the first intact frame that begins in a range, or else the range's end. */
    public long nextIntact(final long from, final long to)
    {
        reset(to);
        long position = from;
        while (position < to && !isIntact(position))
        {
            position += ALIGNMENT;
        }
        return Math.min(position, to);
    }

    /** Returns the aligned end of the last byte in a range that is not zero, or else the range's start. */
    public long endOfData(final long from, final long to)
    {
        reset(to);
        long end = from;
        for (long position = from; position < to; position = windowEnd)
        {
            load(position, 1);
            int length = (int)(Math.min(to, windowEnd) - position);
            if (window.byteBuffer().slice(0, length).mismatch(ZEROS.slice(0, length)) >= 0)
            {
                while (0 == window.getByte(length - 1))
                {
                    length--;
                }
                end = BitUtil.align(position + length, ALIGNMENT);
            }
        }
        return end;
    }

    /**
     * Whether an interrupted write explains the frame at this position: its header or one of its sectors was never
     * written. A flipped bit does not look like that.
     */
    public boolean isTorn(final long position)
    {
        reset(Long.MAX_VALUE);
        final int frame = load(position, HEADER_LENGTH);
        final int length = RecordedFrames.length(window, frame);
        // One flipped bit zeroes at most one of these fields in a header, and sets at most one in unused space.
        final int writtenFields = (0 == length ? 0 : 1) + (0 == RecordedFrames.type(window, frame) ? 0 : 1) +
            (0 == RecordedFrames.streamId(window, frame) ? 0 : 1);
        if (writtenFields < 2)
        {
            return true;
        }
        if (!hasSoundHeader(position, frame) || length > recording.mtuLength())
        {
            return false;
        }

        for (long at = BitUtil.align(position + 1, SECTOR_LENGTH); at < position + length; at += SECTOR_LENGTH)
        {
            if (isZero(at, at + SECTOR_LENGTH))
            {
                return true;
            }
        }
        return false;
    }

    private boolean isIntact(final long position)
    {
        final int header = load(position, HEADER_LENGTH);
        if (!hasSoundHeader(position, header))
        {
            return false;
        }

        final int length = RecordedFrames.alignedLength(window, header);
        if (RecordedFrames.isPadding(window, header))
        {
            return isPadding(position, RecordedFrames.length(window, header), length);
        }
        if (RecordedFrames.length(window, header) > recording.mtuLength())
        {
            return false;
        }

        final int frame = load(position, length);
        return RecordedFrames.checksum(window, frame) ==
            CRC_32C.compute(window.addressOffset(), frame + HEADER_LENGTH, length - HEADER_LENGTH) &&
            (FrameSeal.isPresent(window, frame) || isLengthPlausible(frame));
    }

    private boolean hasSoundHeader(final long position, final int frame)
    {
        final int termOffset = (int)(position & files.termLength() - 1);
        return termOffset == RecordedFrames.termOffset(window, frame) &&
            recording.streamId() == RecordedFrames.streamId(window, frame) &&
            recording.initialTermId() + (int)(position / files.termLength()) == RecordedFrames.termId(window, frame) &&
            RecordedFrames.isWellFormed(window, frame) &&
            RecordedFrames.alignedLength(window, frame) <= files.termLength() - termOffset;
    }

    /**
     * Whether this is valid padding. Padding normally fills the rest of a term. In the event recording it also replaces
     * events whose loss was accepted, or a last event that an earlier release left unfinished. Padding has no checksum,
     * so what follows it must confirm its length.
     */
    private boolean isPadding(final long position, final int length, final int alignedLength)
    {
        final long end = position + alignedLength;
        final boolean fillsTerm = length == alignedLength && 0 == end % files.termLength();
        return isZero(position + HEADER_LENGTH, end) && (fillsTerm || recording.isEvents() &&
            (end == recording.stopPosition() || end == readLimit || hasSoundHeader(end, load(end, HEADER_LENGTH))));
    }

    /**
     * Checks the exact length of a frame that has no seal. The payload's checksum then proves only the aligned length.
     */
    private boolean isLengthPlausible(final int frame)
    {
        final int length = RecordedFrames.length(window, frame);
        if (recording.isEvents())
        {
            final int blockLength = window.getShort(frame + HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
            return length == HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH + blockLength &&
                RecordedFrames.beginsMessage(window, frame) && RecordedFrames.endsMessage(window, frame);
        }
        return (RecordedFrames.endsMessage(window, frame) || length == recording.mtuLength()) &&
            RecordedFrames.isZero(window, frame + length, frame + RecordedFrames.alignedLength(window, frame));
    }

    private boolean isZero(final long from, final long to)
    {
        for (long position = from; position < to; position = windowEnd)
        {
            final int offset = load(position, 1);
            if (!RecordedFrames.isZero(window, offset, (int)(Math.min(to, windowEnd) - windowStart)))
            {
                return false;
            }
        }
        return true;
    }

    /** The files may have changed since the last call, and another scanner may have used the window. */
    private void reset(final long to)
    {
        windowStart = 0;
        windowEnd = 0;
        readLimit = to;
    }

    /** Makes the window hold a range within one segment, and returns the range's offset. */
    private int load(final long position, final int length)
    {
        if (position < windowStart || position + length > windowEnd)
        {
            if (isDirect)
            {
                // The last frame may end beyond the limit.
                final long end = Math.max(readLimit, position) + recording.mtuLength();
                final long start = position & -DIRECT_BLOCK_LENGTH;
                fill(start, BitUtil.align(end, DIRECT_BLOCK_LENGTH) - start, DIRECT);
            }
            else
            {
                fill(position, Math.max(readLimit - position, Math.max(length, recording.mtuLength())));
            }
        }
        return (int)(position - windowStart);
    }

    private void fill(final long start, final long wantedLength, final OpenOption... options)
    {
        windowStart = start;
        windowEnd = Math.min(start + Math.min(window.capacity(), wantedLength), files.endOfFile(start));
        final long base = files.beginOfFile(start);
        read(files.file(base), start - base, window.byteBuffer().clear().limit((int)(windowEnd - start)), options);
    }

    /** Fills a buffer from its start with the bytes of a file, and with zeros where those cannot be read. */
    public static void read(final Path file, final long offset, final ByteBuffer into, final OpenOption... options)
    {
        try (FileChannel channel = FileChannel.open(file, options))
        {
            for (int count = 0; count >= 0 && into.hasRemaining();)
            {
                count = channel.read(into, offset + into.position());
            }
        }
        catch (final IOException ex)
        {
            DamagedFileException.requireDamage(ex);
        }
        while (into.hasRemaining())
        {
            into.put(ZEROS.slice(0, Math.min(into.remaining(), WINDOW_LENGTH)));
        }
    }
}
