package io.lockstep.core.memory;

import io.lockstep.core.types.InvariantViolation;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.ref.Cleaner;
import java.util.Arrays;

/**
 * A growable block of off-heap memory. The garbage collector never scans it, and its records have no object headers.
 * <p>
 * New memory is not zeroed. Offsets and lengths are in bytes, and are bounds-checked unless
 * {@code agrona.disable.bounds.checks} is set. The block is freed when this object is garbage collected.
 * Single-threaded.
 */
public final class OffHeapMemory
{
    static final boolean IS_CHECKED = UnsafeBuffer.SHOULD_BOUNDS_CHECK;
    /** Two cache lines, because processors prefetch lines in pairs. No record is longer. */
    static final int ALIGNMENT = 128;
    /**
     * Tests fill new memory with a pattern, because the zeros that malloc usually returns would hide an unwritten
     * field.
     */
    private static final boolean IS_POISONED = Boolean.getBoolean("lockstep.memory.poison");
    private static final long MAX_POISONED_LENGTH = 1 << 20;
    private static final byte POISON = (byte)0xA5;
    /** A block that grows beyond this length reserves {@link #MAPPED_LENGTH} of address space. */
    private static final long MAX_COPIED_LENGTH = 64 << 10;
    /** From this length on, glibc always maps a block by itself, so realloc remaps its pages and copies nothing. */
    private static final long MAPPED_LENGTH = 32 << 20;
    private static final Cleaner CLEANER = Cleaner.create();

    private final Allocation allocation = new Allocation();
    private final long alignment;
    private OffHeapRecord[] views = new OffHeapRecord[4];
    private int viewCount;
    private long address;
    /** A power of two. */
    private long length;
    private long reservedLength;
    /** Keeps the JIT compiler from eliminating the prefetching reads. */
    private int prefetched;

    public OffHeapMemory(final long initialLength)
    {
        this(initialLength, ALIGNMENT);
    }

    private OffHeapMemory(final long initialLength, final long alignment)
    {
        this.alignment = alignment;
        CLEANER.register(this, allocation);
        resize(initialLength);
    }

    /**
     * Returns a block for a table of fixed size. A large one starts at the boundary of a huge page, so that
     * {@link #preTouch} can put all of it on huge pages.
     */
    public static OffHeapMemory forTable(final long length)
    {
        final boolean fillsHugePage = length >= HugePageAdviser.PAGE_LENGTH;
        return new OffHeapMemory(length, fillsHugePage ? HugePageAdviser.PAGE_LENGTH : ALIGNMENT);
    }

    /** Grows the block to at least this length. The length doubles, so growth is rare. */
    public void ensure(final long neededLength)
    {
        if (neededLength > length)
        {
            resize(neededLength);
        }
    }

    private void resize(final long neededLength)
    {
        final long newLength = Math.max(Long.BYTES, Long.highestOneBit(neededLength - 1) << 1);
        if (newLength > reservedLength)
        {
            reserve(length > 0 && newLength > MAX_COPIED_LENGTH ? Math.max(newLength, MAPPED_LENGTH) : newLength);
        }
        if (IS_POISONED)
        {
            UnsafeApi.setMemory(address + length, Math.min(newLength - length, MAX_POISONED_LENGTH), POISON);
        }
        length = newLength;
        for (int i = 0; i < viewCount; i++)
        {
            views[i].onResized(address, length);
        }
    }

    private void reserve(final long newReservedLength)
    {
        final long oldShift = address - allocation.start;
        allocation.start = UnsafeApi.reallocateMemory(allocation.start, alignment + newReservedLength + ALIGNMENT);
        address = allocation.start + alignment - 1 & -alignment;
        if (length > 0 && address - allocation.start != oldShift)
        {
            UnsafeApi.copyMemory(allocation.start + oldShift, address, length);
        }
        reservedLength = newReservedLength;
    }

    /** Registers a flyweight for the life of this block. It holds a raw address, which must be updated after growth. */
    void attach(final OffHeapRecord view)
    {
        if (viewCount == views.length)
        {
            views = Arrays.copyOf(views, 2 * viewCount);
        }
        views[viewCount++] = view;
        view.onResized(address, length);
    }

    /** Fills the whole block with zeros. */
    public OffHeapMemory clear()
    {
        UnsafeApi.setMemory(address, length, (byte)0);
        return this;
    }

    /**
     * As {@link #clear}, on huge pages if the kernel grants them. Only for a block that never grows: the advice splits
     * its mapping, so growth would copy it.
     */
    public OffHeapMemory preTouch()
    {
        if (length >= HugePageAdviser.PAGE_LENGTH)
        {
            HugePageAdviser.advise(address, length);
        }
        return clear();
    }

    /** Throws if a range is out of bounds. */
    private void check(final long offset, final int bytes)
    {
        if (IS_CHECKED && (offset < 0 || offset > length - bytes))
        {
            throwOutOfBounds(offset);
        }
    }

    void throwOutOfBounds(final long offset)
    {
        throw new InvariantViolation("offset " + offset + " is out of bounds for length " + length);
    }

    public long getLong(final long offset)
    {
        check(offset, Long.BYTES);
        return UnsafeApi.getLong(address + offset);
    }

    public void putLong(final long offset, final long value)
    {
        check(offset, Long.BYTES);
        UnsafeApi.putLong(address + offset, value);
    }

    public int getInt(final long offset)
    {
        check(offset, Integer.BYTES);
        return UnsafeApi.getInt(address + offset);
    }

    public void putInt(final long offset, final int value)
    {
        check(offset, Integer.BYTES);
        UnsafeApi.putInt(address + offset, value);
    }

    public byte getByte(final long offset)
    {
        check(offset, Byte.BYTES);
        return UnsafeApi.getByte(address + offset);
    }

    public void putByte(final long offset, final byte value)
    {
        check(offset, Byte.BYTES);
        UnsafeApi.putByte(address + offset, value);
    }

    /**
     * Loads the cache lines of many records. The loop has no stores and few instructions, so the processor overlaps
     * as many misses as it can. An offset outside the block wraps around.
     *
     * @param indexes the records' offsets, in units of {@code unitLength} bytes, which is a multiple of four.
     */
    public void prefetch(final int[] indexes, final int count, final int unitLength)
    {
        final long start = address;
        final long blockLength = length;
        int read = 0;
        for (int i = 0; i < count; i++)
        {
            read += UnsafeApi.getInt(start + wrappedOffset(indexes[i], unitLength, blockLength));
        }
        prefetched += read;
    }

    /** @param blockLength a power of two. */
    static long wrappedOffset(final int index, final int unitLength, final long blockLength)
    {
        return (long)index * unitLength & blockLength - 1;
    }

    public void copyTo(final long from, final OffHeapMemory target, final long to, final int bytes)
    {
        check(from, bytes);
        target.check(to, bytes);
        UnsafeApi.copyMemory(address + from, target.address + to, bytes);
    }

    /**
     * Frees the block for the Cleaner. It must not refer to its {@link OffHeapMemory}, because that object would then
     * never be garbage collected.
     */
    private static final class Allocation implements Runnable
    {
        private long start;

        @Override
        public void run()
        {
            UnsafeApi.freeMemory(start);
        }
    }
}
