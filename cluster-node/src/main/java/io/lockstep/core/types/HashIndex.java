package io.lockstep.core.types;

/**
 * Hash table from a 64-bit hash to a non-zero int reference. It uses open addressing with linear probing.
 * <p>
 * A slot is one long: the upper half of the hash, then the reference. A probe thus touches one cache line. Several
 * references may share a hash, so the caller must compare the keys. Deletion shifts later entries back, so there are no
 * tombstones. Only growth allocates.
 */
public final class HashIndex
{
    public static final int MISSING = -1;

    private static final int MAX_LOAD_PERCENT = 50;
    private static final long TAG_MASK = 0xFFFF_FFFF_0000_0000L;

    private long[] slots;
    private int size;
    private int mask;

    /** The initial capacity must be a power of two. */
    public HashIndex(final int initialCapacity)
    {
        slots = new long[initialCapacity];
        mask = initialCapacity - 1;
    }

    public int size()
    {
        return size;
    }

    /** Returns the first slot that may have this hash, or {@link #MISSING}. */
    public int first(final long hash)
    {
        return scan(hash, home(hash));
    }

    /** Returns the next slot after {@code slot} that may have this hash, or {@link #MISSING}. */
    public int next(final long hash, final int slot)
    {
        return scan(hash, (slot + 1) & mask);
    }

    /**
     * For prefetching: reads the slot where {@link #first} starts. Returns 0 for an empty slot. Otherwise the lower
     * half is a reference, most likely one with this hash.
     */
    public long peek(final long hash)
    {
        return slots[home(hash)];
    }

    /**
     * Returns the slot at which probing starts. It uses only the upper half of the hash, which the slot stores, so
     * rehashing need not read the keys.
     */
    private int home(final long hash)
    {
        return (int)(hash >>> 32) & mask;
    }

    private int scan(final long hash, final int from)
    {
        int slot = from;
        for (long value = slots[slot]; 0 != value; value = slots[slot])
        {
            if (((value ^ hash) & TAG_MASK) == 0)
            {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
        return MISSING;
    }

    /** Returns the reference in a slot that {@link #first} or {@link #next} found. */
    public int reference(final int slot)
    {
        return (int)slots[slot];
    }

    /** Replaces a reference that is in the table by another non-zero reference. */
    public void replace(final long hash, final int reference, final int other)
    {
        slots[slotOf(hash, reference)] = pack(hash, other);
    }

    /** Adds a non-zero reference. */
    public void add(final long hash, final int reference)
    {
        if ((size + 1) * 100L > slots.length * (long)MAX_LOAD_PERCENT)
        {
            grow();
        }
        put(pack(hash, reference));
        size++;
    }

    private static long pack(final long hash, final int reference)
    {
        return hash & TAG_MASK | reference & 0xFFFF_FFFFL;
    }

    private void put(final long value)
    {
        int slot = home(value);
        while (slots[slot] != 0)
        {
            slot = (slot + 1) & mask;
        }
        slots[slot] = value;
    }

    private int slotOf(final long hash, final int reference)
    {
        final long value = pack(hash, reference);
        int slot = home(hash);
        while (slots[slot] != value)
        {
            Invariants.require(slots[slot] != 0, "reference is indexed");
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** Removes a reference that is in the table. */
    public void remove(final long hash, final int reference)
    {
        int hole = slotOf(hash, reference);
        slots[hole] = 0;
        size--;
        for (int at = (hole + 1) & mask; slots[at] != 0; at = (at + 1) & mask)
        {
            if (((at - home(slots[at])) & mask) >= ((at - hole) & mask))
            {
                slots[hole] = slots[at];
                slots[at] = 0;
                hole = at;
            }
        }
    }

    private void grow()
    {
        final long[] old = slots;
        slots = new long[old.length * 2];
        mask = slots.length - 1;
        for (final long value : old)
        {
            if (0 != value)
            {
                put(value);
            }
        }
    }
}
