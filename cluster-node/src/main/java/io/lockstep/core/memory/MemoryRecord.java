package io.lockstep.core.memory;

import io.lockstep.core.types.Invariants;
import org.agrona.UnsafeApi;

/**
 * A view of one record in a {@link Memory}. The view holds the record's address, so reading a field is one instruction.
 * <p>
 * {@link #moveTo} checks that the record begins within the memory, and its fields need no check of their own. The
 * memory has room for one more record behind its end.
 * <p>
 * A view lives as long as its memory. Make views once, and move them.
 */
public abstract class MemoryRecord
{
    private static final int CACHE_LINE_LENGTH = 64;

    /** Memory that holds the record. */
    protected final Memory memory;
    private long address;
    private long start;
    /** The bits that no offset within the memory has. */
    private long outside;

    /**
     * @param memory with records.
     * @param length of a record in bytes.
     */
    protected MemoryRecord(final Memory memory, final int length)
    {
        Invariants.require(length <= Memory.ALIGNMENT, "what lies behind the memory is longer than a record");
        this.memory = memory;
        memory.attach(this);
    }

    /** The view goes on to show the same record. */
    final void onResized(final long newStart, final long length)
    {
        address += newStart - start;
        start = newStart;
        outside = -length;
    }

    /**
     * View another record.
     *
     * @param offset of the record in bytes.
     */
    protected final void moveTo(final long offset)
    {
        if (Memory.IS_CHECKED && (offset & outside) != 0)
        {
            memory.refuse(offset);
        }
        address = start + offset;
    }

    /**
     * @param field offset in the record; the whole field must lie within the record.
     * @return the eight bytes there.
     */
    protected final long getLong(final int field)
    {
        return UnsafeApi.getLong(address + field);
    }

    /**
     * @param field offset in the record; the whole field must lie within the record.
     * @param value to put there.
     */
    protected final void putLong(final int field, final long value)
    {
        UnsafeApi.putLong(address + field, value);
    }

    /**
     * @param field offset in the record; the whole field must lie within the record.
     * @return the four bytes there.
     */
    protected final int getInt(final int field)
    {
        return UnsafeApi.getInt(address + field);
    }

    /**
     * @param field offset in the record; the whole field must lie within the record.
     * @param value to put there.
     */
    protected final void putInt(final int field, final int value)
    {
        UnsafeApi.putInt(address + field, value);
    }

    /** @param target that gets the two cache lines of this record. */
    protected final void copyTo(final MemoryRecord target)
    {
        copyLine(address, target.address);
        copyLine(address + CACHE_LINE_LENGTH, target.address + CACHE_LINE_LENGTH);
    }

    /** Word by word, because a wider read would wait for the writes that have just changed the record. */
    private static void copyLine(final long from, final long to)
    {
        for (int at = 0; at < CACHE_LINE_LENGTH; at += Long.BYTES)
        {
            UnsafeApi.putLong(to + at, UnsafeApi.getLong(from + at));
        }
    }
}
