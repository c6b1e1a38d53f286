package io.lockstep.service.codec;

import io.lockstep.core.types.RequestId;

import static org.agrona.UnsafeApi.putLong;

/**
 * Packs adjacent event fields into 64-bit words, because the chain hash reads those words right afterwards.
 * <p>
 * The processor can forward one 64-bit store directly to a load of the same word (store forwarding). It cannot do so if
 * the word was written by several smaller stores. The load would then stall on a cache miss, because a new event's
 * cache line comes from memory.
 */
public final class EventWordPacker
{
    private static final long LOW_HALF = 0xFFFF_FFFFL;

    private EventWordPacker()
    {
    }

    /** Joins two fields of four bytes. The first one comes first in memory. */
    public static long join(final long low, final long high)
    {
        return low & LOW_HALF | high << Integer.SIZE;
    }

    /** Writes four fields of one byte and the id that follows them. Together they fill five words. */
    public static void put(final long address, final int codes, final RequestId id)
    {
        putLong(address, join(codes, id.word0()));
        putLong(address + 8, join(id.word0() >>> Integer.SIZE, id.word1()));
        putLong(address + 16, join(id.word1() >>> Integer.SIZE, id.word2()));
        putLong(address + 24, join(id.word2() >>> Integer.SIZE, id.word3()));
        putLong(address + 32, join(id.word3() >>> Integer.SIZE, id.word4()));
    }
}
