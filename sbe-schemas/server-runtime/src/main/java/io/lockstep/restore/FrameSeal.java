package io.lockstep.restore;

import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The checksum of a recorded frame's header. Aeron's own checksum covers only the payload, so a flipped bit could turn
 * a command into padding, or shorten it.
 * <p>
 * The seal covers length, version, flags, type, term offset and term id. It is stored in the header's reserved value,
 * which earlier releases ignore and leave at zero. A replay rewrites the session id and the stream id, so it omits
 * them.
 */
public final class FrameSeal
{
    /** Both multipliers are odd, so a change within one word always changes the seal. */
    private static final long PRIME_1 = 0x9E37_79B1_85EB_CA87L;
    private static final long PRIME_2 = 0xC2B2_AE3D_27D4_EB4FL;

    private FrameSeal()
    {
    }

    public static void put(final MutableDirectBuffer buffer, final int frame)
    {
        buffer.putLong(frame + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, of(buffer, frame), LITTLE_ENDIAN);
    }

    /** False for padding, and for the frames of release 0.7.0 and earlier. */
    public static boolean isPresent(final DirectBuffer buffer, final int frame)
    {
        return 0 != stored(buffer, frame);
    }

    /** Whether the frame has a seal that contradicts its header. */
    public static boolean isBroken(final DirectBuffer buffer, final int frame)
    {
        return isPresent(buffer, frame) && stored(buffer, frame) != of(buffer, frame);
    }

    private static long stored(final DirectBuffer buffer, final int frame)
    {
        return buffer.getLong(frame + DataHeaderFlyweight.RESERVED_VALUE_OFFSET, LITTLE_ENDIAN);
    }

    private static long of(final DirectBuffer buffer, final int frame)
    {
        final long termId = buffer.getInt(frame + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET, LITTLE_ENDIAN);
        final int termOffset = buffer.getInt(frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, LITTLE_ENDIAN);
        return buffer.getLong(frame, LITTLE_ENDIAN) * PRIME_1 ^
            (termId << Integer.SIZE | Integer.toUnsignedLong(termOffset)) * PRIME_2;
    }
}
