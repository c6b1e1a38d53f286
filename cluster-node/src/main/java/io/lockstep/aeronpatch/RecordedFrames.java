package io.lockstep.aeronpatch;

import io.aeron.driver.Configuration;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.lockstep.restore.FrameSeal;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.zip.CRC32C;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Reads the headers of frames as the archive has recorded them. */
public final class RecordedFrames
{
    public static final int HEADER_LENGTH = DataHeaderFlyweight.HEADER_LENGTH;

    private static final int WHOLE = FrameDescriptor.UNFRAGMENTED & 0xFF;

    private RecordedFrames()
    {
    }

    /** The length with the header, and without the alignment. */
    public static int length(final DirectBuffer buffer, final int frame)
    {
        return buffer.getInt(frame, LITTLE_ENDIAN);
    }

    public static int alignedLength(final DirectBuffer buffer, final int frame)
    {
        return BitUtil.align(length(buffer, frame), FrameDescriptor.FRAME_ALIGNMENT);
    }

    public static boolean isPadding(final DirectBuffer buffer, final int frame)
    {
        return DataHeaderFlyweight.HDR_TYPE_PAD == type(buffer, frame);
    }

    public static boolean beginsMessage(final DirectBuffer buffer, final int frame)
    {
        return 0 != (flags(buffer, frame) & FrameDescriptor.BEGIN_FRAG_FLAG);
    }

    static boolean endsMessage(final DirectBuffer buffer, final int frame)
    {
        return 0 != (flags(buffer, frame) & FrameDescriptor.END_FRAG_FLAG);
    }

    /** The archive stores the payload's CRC-32C in the field of the session id. Padding has none. */
    public static int checksum(final DirectBuffer buffer, final int frame)
    {
        return buffer.getInt(frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET, LITTLE_ENDIAN);
    }

    static int termOffset(final DirectBuffer buffer, final int frame)
    {
        return buffer.getInt(frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, LITTLE_ENDIAN);
    }

    static int termId(final DirectBuffer buffer, final int frame)
    {
        return buffer.getInt(frame + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, LITTLE_ENDIAN);
    }

    static int streamId(final DirectBuffer buffer, final int frame)
    {
        return buffer.getInt(frame + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, LITTLE_ENDIAN);
    }

    /** Avoids {@code getShort}, which {@link VerifyingReplayBuffer} overrides. */
    static int type(final DirectBuffer buffer, final int frame)
    {
        return buffer.getInt(frame + DataHeaderFlyweight.VERSION_FIELD_OFFSET, LITTLE_ENDIAN) >>> Short.SIZE;
    }

    private static int flags(final DirectBuffer buffer, final int frame)
    {
        return buffer.getByte(frame + DataHeaderFlyweight.FLAGS_FIELD_OFFSET) & 0xFF;
    }

    /** Returns a padding frame that fills a range within one term. */
    public static byte[] padding(final StoredRecording recording, final long from, final long to)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[(int)(to - from)]);
        header(recording, from, frame).headerType(DataHeaderFlyweight.HDR_TYPE_PAD).frameLength(frame.capacity());
        return frame.byteArray();
    }

    /** Returns the frame of an unfragmented message, as the archive records it at this position. */
    public static byte[] message(
        final StoredRecording recording,
        final long position,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final UnsafeBuffer frame =
            new UnsafeBuffer(new byte[BitUtil.align(HEADER_LENGTH + length, FrameDescriptor.FRAME_ALIGNMENT)]);
        frame.putBytes(HEADER_LENGTH, buffer, offset, length);
        final CRC32C crc = new CRC32C();
        crc.update(frame.byteArray(), HEADER_LENGTH, frame.capacity() - HEADER_LENGTH);
        header(recording, position, frame).sessionId((int)crc.getValue())
            .headerType(DataHeaderFlyweight.HDR_TYPE_DATA).frameLength(HEADER_LENGTH + length);
        FrameSeal.put(frame, 0);
        return frame.byteArray();
    }

    private static DataHeaderFlyweight header(
        final StoredRecording recording, final long position, final UnsafeBuffer frame)
    {
        final int termLength = recording.files().termLength();
        final DataHeaderFlyweight header = new DataHeaderFlyweight(frame);
        header.termOffset((int)(position % termLength)).termId(recording.initialTermId() + (int)(position / termLength))
            .streamId(recording.streamId()).version(DataHeaderFlyweight.CURRENT_VERSION).flags((short)WHOLE);
        return header;
    }

    /** Makes the checks that need nothing but the header. */
    static boolean isWellFormed(final DirectBuffer buffer, final int frame)
    {
        if (length(buffer, frame) < HEADER_LENGTH || alignedLength(buffer, frame) < HEADER_LENGTH ||
            DataHeaderFlyweight.CURRENT_VERSION != buffer.getByte(frame + DataHeaderFlyweight.VERSION_FIELD_OFFSET))
        {
            return false;
        }
        if (isPadding(buffer, frame))
        {
            return WHOLE == flags(buffer, frame) && !FrameSeal.isPresent(buffer, frame);
        }
        return DataHeaderFlyweight.HDR_TYPE_DATA == type(buffer, frame) && 0 == (flags(buffer, frame) & ~WHOLE) &&
            length(buffer, frame) <= Configuration.MAX_UDP_PAYLOAD_LENGTH && !FrameSeal.isBroken(buffer, frame);
    }

    static boolean isZero(final DirectBuffer buffer, final int from, final int to)
    {
        int at = from;
        while (at + Long.BYTES <= to && 0 == buffer.getLong(at))
        {
            at += Long.BYTES;
        }
        while (at < to && 0 == buffer.getByte(at))
        {
            at++;
        }
        return at >= to;
    }
}
