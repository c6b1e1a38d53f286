package io.lockstep.core.ubs;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.memory.OffHeapRecord;

/**
 * A flyweight over one balance's off-heap record. {@link #at} moves it to another balance. Amounts are in minor units.
 */
final class Balance extends OffHeapRecord
{
    static final int LENGTH = 32;

    private static final int AVAILABLE = 0;
    private static final int HELD = 8;
    private static final int VERSION = 16;
    private static final int OWNER_AND_NEXT = 24;

    Balance(final OffHeapMemory memory)
    {
        super(memory, LENGTH);
    }

    Balance at(final int handle)
    {
        moveTo(Integer.toUnsignedLong(handle) * LENGTH);
        return this;
    }

    long available()
    {
        return getLong(AVAILABLE);
    }

    long held()
    {
        return getLong(HELD);
    }

    long version()
    {
        return getLong(VERSION);
    }

    void set(final long available, final long held, final long version)
    {
        putLong(AVAILABLE, available);
        putLong(HELD, held);
        putLong(VERSION, version);
    }

    /** Packed, from the lowest bit: asset id, account index, and the handle + 1 of the account's previous balance. */
    long ownerAndNext()
    {
        return getLong(OWNER_AND_NEXT);
    }

    void ownerAndNext(final long ownerAndNext)
    {
        putLong(OWNER_AND_NEXT, ownerAndNext);
    }
}
