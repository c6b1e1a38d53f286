package io.lockstep.benchmarks;

import io.lockstep.core.types.RequestId;

/**
 * Encodes a counter as a client order id of sixteen letters, A to P. It takes only a few shifts, so that id generation
 * does not distort the measurement.
 */
final class ClientOrderIdEncoder
{
    private static final long LETTER_A = 0x4141_4141_4141_4141L;

    private ClientOrderIdEncoder()
    {
    }

    static void set(final RequestId id, final long value)
    {
        id.set(letters(value & 0xFFFF_FFFFL), letters(value >>> Integer.SIZE), 0, 0, 0);
    }

    /** Expands eight nibbles into eight ASCII letters. */
    private static long letters(final long low)
    {
        long spread = (low | (low << 16)) & 0x0000_FFFF_0000_FFFFL;
        spread = (spread | (spread << 8)) & 0x00FF_00FF_00FF_00FFL;
        spread = (spread | (spread << 4)) & 0x0F0F_0F0F_0F0F_0F0FL;
        return spread + LETTER_A;
    }
}
