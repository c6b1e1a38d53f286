package io.lockstep.projection;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A hash set of objects that carry their own 64-bit key. It uses open addressing and stores each element's hash, so
 * probing and resizing dereference no other element. The table is sharded, so a resize never moves millions of entries
 * at once or needs a second full-size table. Not thread-safe.
 *
 * @param <T> the element type; an element's key must not change while it is in the index.
 */
public final class KeyedSet<T>
{
    private static final int SHARD_BITS = 10;
    private static final int INITIAL_SLOTS = 4;
    private static final Shard EMPTY = new Shard(1);

    private final Shard[] shards = new Shard[1 << SHARD_BITS];
    private final ToLongFunction<T> keyOf;
    private int size;

    private static final class Shard
    {
        private final Object[] elements;
        private final int[] hashes;
        private final int mask;
        private int size;

        private Shard(final int slots)
        {
            elements = new Object[slots];
            hashes = new int[slots];
            mask = slots - 1;
        }

        private void insert(final int hash, final Object element)
        {
            int i = hash & mask;
            while (null != elements[i])
            {
                i = (i + 1) & mask;
            }
            elements[i] = element;
            hashes[i] = hash;
            size++;
        }

        private Shard doubled()
        {
            final Shard larger = new Shard(Math.max(INITIAL_SLOTS, 2 * elements.length));
            for (int i = 0; i < elements.length; i++)
            {
                if (null != elements[i])
                {
                    larger.insert(hashes[i], elements[i]);
                }
            }
            return larger;
        }

        /**
         * Backward-shift deletion: each following entry moves into the gap, unless that would put it before its home
         * slot.
         */
        private void removeAt(final int slot)
        {
            int gap = slot;
            for (int i = (gap + 1) & mask; null != elements[i]; i = (i + 1) & mask)
            {
                if (((i - hashes[i]) & mask) >= ((i - gap) & mask))
                {
                    elements[gap] = elements[i];
                    hashes[gap] = hashes[i];
                    gap = i;
                }
            }
            elements[gap] = null;
            size--;
        }
    }

    public KeyedSet(final ToLongFunction<T> keyOf)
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
        return find(key, null);
    }

    /**
     * The element that has this key and that the filter accepts, or null. The filter may also be called for elements
     * with other keys. Without a filter, the keys are compared.
     */
    @SuppressWarnings("unchecked")
    public T find(final long key, final Predicate<T> filter)
    {
        final long hash = mix(key);
        final Shard shard = shards[shardOf(hash)];
        for (int i = (int)hash & shard.mask; null != shard.elements[i]; i = (i + 1) & shard.mask)
        {
            if ((int)hash == shard.hashes[i] &&
                (null == filter ? key == keyOf.applyAsLong((T)shard.elements[i]) : filter.test((T)shard.elements[i])))
            {
                return (T)shard.elements[i];
            }
        }
        return null;
    }

    /** Adds an element that is not in the index. */
    public void add(final T element)
    {
        final long hash = mix(keyOf.applyAsLong(element));
        final int index = shardOf(hash);
        if ((shards[index].size + 1L) * 4 > shards[index].elements.length * 3L)
        {
            shards[index] = shards[index].doubled();
        }
        shards[index].insert((int)hash, element);
        size++;
    }

    /** Removes an element by identity. Returns whether it was present. */
    public boolean remove(final T element)
    {
        final long hash = mix(keyOf.applyAsLong(element));
        final Shard shard = shards[shardOf(hash)];
        for (int i = (int)hash & shard.mask; null != shard.elements[i]; i = (i + 1) & shard.mask)
        {
            if (element == shard.elements[i])
            {
                shard.removeAt(i);
                size--;
                return true;
            }
        }
        return false;
    }

    private static int shardOf(final long hash)
    {
        return (int)(hash >>> (Long.SIZE - SHARD_BITS));
    }
}
