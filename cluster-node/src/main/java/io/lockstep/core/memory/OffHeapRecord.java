package io.lockstep.core.memory;

import io.lockstep.core.types.Invariants;
import org.agrona.UnsafeApi;

/**
 * A flyweight over one record in a {@link OffHeapMemory}. It holds the record's raw address, so reading a field is one
 * instruction.
 * <p>
 * Only {@link #moveTo} checks bounds: the record must start inside the block, which is padded by one record. A field
 * offset must lie within the record.
 * <p>
 * A flyweight stays registered as long as its block lives, so create it once and move it.
 */
public abstract class OffHeapRecord
{
    private static final int CACHE_LINE_LENGTH = 64;

    protected final OffHeapMemory memory;
    private long address;
    private long start;
    private long blockLength;

    protected OffHeapRecord(final OffHeapMemory memory, final int length)
    {
        Invariants.require(length <= OffHeapMemory.ALIGNMENT, "a record fits in the padding after the block");
        this.memory = memory;
        memory.attach(this);
    }

    /** Keeps the flyweight on the same record after the block has moved. */
    final void onResized(final long newStart, final long length)
    {
        address += newStart - start;
        start = newStart;
        blockLength = length;
    }

    /**
     * Moves the flyweight to the record at this byte offset. If that comes from an unsigned int, the JIT compiler
     * reduces the bounds check to one comparison.
     */
    protected final void moveTo(final long offset)
    {
        if (OffHeapMemory.IS_CHECKED && (offset < 0 || offset >= blockLength))
        {
            memory.throwOutOfBounds(offset);
        }
        address = start + offset;
    }

    protected final long getLong(final int field)
    {
        return UnsafeApi.getLong(address + field);
    }

    protected final void putLong(final int field, final long value)
    {
        UnsafeApi.putLong(address + field, value);
    }

    protected final int getInt(final int field)
    {
        return UnsafeApi.getInt(address + field);
    }

    protected final void putInt(final int field, final int value)
    {
        UnsafeApi.putInt(address + field, value);
    }

    /** Copies the two cache lines of this record to the target's record. */
    protected final void copyTo(final OffHeapRecord target)
    {
        copyLine(address, target.address);
        copyLine(address + CACHE_LINE_LENGTH, target.address + CACHE_LINE_LENGTH);
    }

    /** Copies word by word, because a wider load would stall on the recent stores to the record (store forwarding). */
    private static void copyLine(final long from, final long to)
    {
        for (int at = 0; at < CACHE_LINE_LENGTH; at += Long.BYTES)
        {
            UnsafeApi.putLong(to + at, UnsafeApi.getLong(from + at));
        }
    }
}
