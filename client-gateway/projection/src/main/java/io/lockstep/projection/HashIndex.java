package io.lockstep.projection;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A set of objects that carry their own 64-bit key. It stores one reference for each, by open addressing. The table is
 * sharded, so that growing never rehashes millions of entries at once or needs a second table of full size. Not
 * thread-safe.
 *
 * @param <T> the elements; the key of one must not change while it is in the index.
 */
public final class HashIndex<T>
{
    private static final int SHARD_BITS = 10;
    private static final int INITIAL_SLOTS = 4;
    private static final Object[] EMPTY = new Object[1];

    private final Object[][] shards = new Object[1 << SHARD_BITS][];
    private final int[] shardSizes = new int[1 << SHARD_BITS];
    private final ToLongFunction<T> keyOf;
    private int size;

    public HashIndex(final ToLongFunction<T> keyOf)
    {
        this.keyOf = keyOf;
        Arrays.fill(shards, EMPTY);
    }

    /** The finalizer of SplitMix64: every input bit changes about half of the output bits. */
    public static long mix(final long value)
    {
        final long first = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        final long second = (first ^ first >>> 27) * 0x94D049BB133111EBL;
        return second ^ second >>> 31;
    }

    public int size()
    {
        return size;
    }

    /** The element with a key, or null. For indexes whose keys are unique. */
    public T get(final long key)
    {
        return find(key, (element) -> key == keyOf.applyAsLong(element));
    }

    /** The element that a filter accepts, or null. The filter also sees elements with other keys. */
    public T find(final long key, final Predicate<T> filter)
    {
        final long hash = mix(key);
        final Object[] slots = shards[shardOf(hash)];
        final int mask = slots.length - 1;
        for (int i = (int)hash & mask; null != slots[i]; i = (i + 1) & mask)
        {
            if (filter.test(cast(slots[i])))
            {
                return cast(slots[i]);
            }
        }
        return null;
    }

    /** Adds an element that is not in the index. */
    public void add(final T element)
    {
        final long hash = hashOf(element);
        final int shard = shardOf(hash);
        if (++shardSizes[shard] * 8L > shards[shard].length * 5L)
        {
            final Object[] larger = new Object[Math.max(INITIAL_SLOTS, 2 * shards[shard].length)];
            for (final Object known : shards[shard])
            {
                if (null != known)
                {
                    insert(larger, hashOf(known), known);
                }
            }
            shards[shard] = larger;
        }
        insert(shards[shard], hash, element);
        size++;
    }

    /** Removes this very object, if it is in the index. */
    public void remove(final T element)
    {
        final long hash = hashOf(element);
        final Object[] slots = shards[shardOf(hash)];
        final int mask = slots.length - 1;
        int gap = (int)hash & mask;
        while (element != slots[gap])
        {
            if (null == slots[gap])
            {
                return;
            }
            gap = (gap + 1) & mask;
        }
        // Backward-shift deletion: an entry moves into the gap unless its home slot lies behind the gap.
        for (int i = (gap + 1) & mask; null != slots[i]; i = (i + 1) & mask)
        {
            if (((i - (int)hashOf(slots[i])) & mask) >= ((i - gap) & mask))
            {
                slots[gap] = slots[i];
                gap = i;
            }
        }
        slots[gap] = null;
        shardSizes[shardOf(hash)]--;
        size--;
    }

    private static void insert(final Object[] slots, final long hash, final Object element)
    {
        final int mask = slots.length - 1;
        int i = (int)hash & mask;
        while (null != slots[i])
        {
            i = (i + 1) & mask;
        }
        slots[i] = element;
    }

    private static int shardOf(final long hash)
    {
        return (int)(hash >>> (Long.SIZE - SHARD_BITS));
    }

    private long hashOf(final Object element)
    {
        return mix(keyOf.applyAsLong(cast(element)));
    }

    @SuppressWarnings("unchecked")
    private T cast(final Object element)
    {
        return (T)element;
    }
}
