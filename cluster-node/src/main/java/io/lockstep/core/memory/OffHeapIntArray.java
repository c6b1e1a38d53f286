package io.lockstep.core.memory;

/** A growable array of ints that grows without a copy of its elements. New elements are not zeroed. */
public final class OffHeapIntArray
{
    private final OffHeapMemory memory;

    /** The initial elements are zero. */
    public OffHeapIntArray(final int initialLength)
    {
        memory = new OffHeapMemory(offset(initialLength)).clear();
    }

    private static long offset(final int index)
    {
        return Integer.toUnsignedLong(index) * Integer.BYTES;
    }

    public void ensure(final int length)
    {
        memory.ensure(offset(length));
    }

    public int get(final int index)
    {
        return memory.getInt(offset(index));
    }

    public void set(final int index, final int value)
    {
        memory.putInt(offset(index), value);
    }
}
