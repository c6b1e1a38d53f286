package io.lockstep.deploy.checker;

import io.lockstep.sbe.common.Side;

/**
 * The displayed orders of all books after a command.
 *
 * @param timeNs the cluster time of the command.
 * @param digest the sum of the books' digests. That of an empty book is 0.
 */
record BookState(long timeNs, long digest)
{
    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    /** Extends a book's digest by its next order: bids and then asks, each from the best price, in queue order. */
    static long extend(final long digest, final int instrumentId, final Side side, final long price, final long shown)
    {
        return mix(mix(mix(mix(digest, instrumentId), side.value()), price), shown);
    }

    private static long mix(final long digest, final long value)
    {
        return Long.rotateLeft((digest + value) * MULTIPLIER, 31);
    }
}
