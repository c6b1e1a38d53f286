package io.lockstep.restore;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.util.UncheckedIo;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * One segment file of a node's archive. It is read without the archive and its catalog, so a stopped or damaged node's
 * files are readable too.
 *
 * @param basePosition the stream position of the file's first byte.
 */
public record RecordedSegment(Path file, long recordingId, long basePosition)
{
    private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})\\.rec");
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int ALIGNMENT = FrameDescriptor.FRAME_ALIGNMENT;

    /** A data frame whose checksum is right. It has its own copy of the payload. */
    public record Frame(RecordedSegment segment, long position, int streamId, int flags, UnsafeBuffer payload)
    {
        public long endPosition()
        {
            return position + BitUtil.align(HEADER + payload.capacity(), ALIGNMENT);
        }

        public boolean beginsMessage()
        {
            return 0 != (flags & FrameDescriptor.BEGIN_FRAG_FLAG);
        }

        public boolean endsMessage()
        {
            return 0 != (flags & FrameDescriptor.END_FRAG_FLAG);
        }

        /** Writes the payload back into the file, with its new checksum. No archive may be using the file. */
        public void store()
        {
            final byte[] padded = Arrays.copyOf(payload.byteArray(), (int)(endPosition() - position) - HEADER);
            UncheckedIo.run(() ->
            {
                try (RandomAccessFile out = new RandomAccessFile(segment.file.toFile(), "rw"))
                {
                    out.seek(position - segment.basePosition + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
                    out.writeInt(Integer.reverseBytes(checksum(ByteBuffer.wrap(padded))));
                    out.seek(position - segment.basePosition + HEADER);
                    out.write(padded);
                }
            });
        }
    }

    /** The segments of one stream, by position. */
    public static List<RecordedSegment> list(final Path archiveDir, final int streamId)
    {
        return list(archiveDir, streamId, 0, Long.MAX_VALUE);
    }

    /** The segments of one stream that overlap a range of positions, which includes both ends. */
    public static List<RecordedSegment> list(
        final Path archiveDir, final int streamId, final long from, final long to)
    {
        return UncheckedIo.list(archiveDir).stream().map((file) -> NAME.matcher(file.getFileName().toString()))
            .filter(Matcher::matches)
            .map((name) -> new RecordedSegment(
                archiveDir.resolve(name.group()), Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
            .filter((it) -> it.basePosition <= to && from < it.basePosition + it.file.toFile().length())
            .filter((it) -> it.first(0).filter((frame) -> streamId == frame.streamId).isPresent())
            .sorted(Comparator.comparingLong(RecordedSegment::basePosition)).toList();
    }

    /** The first frame that does not begin before a position. */
    public Optional<Frame> first(final long from)
    {
        return find(from, (frame) -> true);
    }

    /** Tests the frames from a position on, and returns the first that passes. Padding and damage are skipped. */
    public Optional<Frame> find(final long from, final Predicate<Frame> test)
    {
        final MappedByteBuffer bytes = UncheckedIo.get(() ->
        {
            try (FileChannel channel = FileChannel.open(file))
            {
                return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            }
        });
        try
        {
            bytes.order(ByteOrder.LITTLE_ENDIAN);
            long offset = BitUtil.align(Math.max(0, from - basePosition), ALIGNMENT);
            while (offset + HEADER < bytes.capacity())
            {
                final Frame frame = frameAt(bytes, (int)offset);
                if (null != frame && test.test(frame))
                {
                    return Optional.of(frame);
                }
                offset = null == frame ? offset + ALIGNMENT : frame.endPosition() - basePosition;
            }
            return Optional.empty();
        }
        finally
        {
            BufferUtil.free(bytes);
        }
    }

    /** The archive stores a frame's checksum in the field of the session id. */
    private Frame frameAt(final ByteBuffer bytes, final int offset)
    {
        final int length = bytes.getInt(offset);
        if (length <= HEADER || length > (bytes.capacity() - offset & -ALIGNMENT) ||
            DataHeaderFlyweight.HDR_TYPE_DATA != bytes.getShort(offset + DataHeaderFlyweight.TYPE_FIELD_OFFSET) ||
            FrameSeal.isBroken(new UnsafeBuffer(bytes), offset) ||
            bytes.getInt(offset + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET) !=
            checksum(bytes.slice(offset + HEADER, BitUtil.align(length, ALIGNMENT) - HEADER)))
        {
            return null;
        }
        final byte[] payload = new byte[length - HEADER];
        bytes.get(offset + HEADER, payload);
        return new Frame(this, basePosition + offset, bytes.getInt(offset + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET),
            bytes.get(offset + DataHeaderFlyweight.FLAGS_FIELD_OFFSET), new UnsafeBuffer(payload));
    }

    private static int checksum(final ByteBuffer bytes)
    {
        final CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int)crc.getValue();
    }
}
