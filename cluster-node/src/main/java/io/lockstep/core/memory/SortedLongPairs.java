package io.lockstep.core.memory;

/** An off-heap array of key-value pairs in ascending key order. It grows without a copy of its elements. */
public final class SortedLongPairs
{
    private static final int PAIR_LENGTH = 2 * Long.BYTES;

    private final OffHeapMemory memory = new OffHeapMemory(8 * PAIR_LENGTH);
    private int size;

    private static long offset(final int index)
    {
        return (long)index * PAIR_LENGTH;
    }

    public int size()
    {
        return size;
    }

    /** Drops the pairs from this index on. */
    public void truncate(final int newSize)
    {
        size = newSize;
    }

    public long key(final int index)
    {
        return memory.getLong(offset(index));
    }

    public long value(final int index)
    {
        return memory.getLong(offset(index) + Long.BYTES);
    }

    /** Returns the index of the first key that is at least this key, or the size if there is none. */
    public int ceilingIndex(final long key)
    {
        int low = 0;
        int high = size;
        while (low < high)
        {
            final int middle = low + high >>> 1;
            if (key(middle) < key)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    public long get(final long key, final long missingValue)
    {
        final int index = ceilingIndex(key);
        return index < size && key(index) == key ? value(index) : missingValue;
    }

    /** Adds or replaces a pair. A new key shifts the greater keys, so ascending keys are the cheapest. */
    public void put(final long key, final long value)
    {
        final int index = ceilingIndex(key);
        if (index == size || key(index) != key)
        {
            memory.ensure(offset(size + 1));
            memory.copyTo(offset(index), memory, offset(index + 1), (size - index) * PAIR_LENGTH);
            memory.putLong(offset(index), key);
            size++;
        }
        memory.putLong(offset(index) + Long.BYTES, value);
    }
}
