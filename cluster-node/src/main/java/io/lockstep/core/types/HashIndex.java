package io.lockstep.core.types;

/**
 * Hash table from a 64-bit hash to a non-zero int reference. It uses open addressing with linear probing.
 * <p>
 * A slot is one long: the upper half of the hash, then the reference. A probe thus touches one cache line. Several
 * references may share a hash, so the caller must compare the keys. Deletion shifts later entries back, so there are no
 * tombstones. Only growth allocates.
 * <p>
 * A large table is sharded by the top bits of the hash. Each shard grows alone, so no command rehashes the whole table.
 */
public final class HashIndex
{
    public static final int MISSING = -1;

    private static final int MAX_UNSHARDED_SLOTS = 16_384;
    private static final int SHARD_BITS = 8;
    private static final int SHARDS = 1 << SHARD_BITS;
    private static final long TAG_MASK = 0xFFFF_FFFF_0000_0000L;

    /** One table, or {@link #SHARDS} tables. Each is at most half full. */
    private long[][] shards;
    private int[] sizes = new int[1];
    private int shardBits;
    private int size;

    /** The initial capacity must be a power of two. */
    public HashIndex(final int initialCapacity)
    {
        shards = new long[1][initialCapacity];
    }

    public int size()
    {
        return size;
    }

    private int shard(final long hash)
    {
        return (int)(hash >>> Long.SIZE - SHARD_BITS) & shards.length - 1;
    }

    /**
     * Returns the slot at which probing starts. It uses only the upper half of the hash, which the slot stores, so
     * rehashing need not read the keys. It takes the highest bits after the shard's, because only those of a
     * multiplicative hash spread consecutive keys evenly.
     */
    private int home(final long[] slots, final long hash)
    {
        return (int)(((hash & TAG_MASK) << shardBits >>> Integer.SIZE) * slots.length >>> Integer.SIZE);
    }

    private static int after(final long[] slots, final int slot)
    {
        return slot + 1 & slots.length - 1;
    }

    /** Returns the first slot that may have this hash, or {@link #MISSING}. */
    public int first(final long hash)
    {
        final long[] slots = shards[shard(hash)];
        return scan(slots, hash, home(slots, hash));
    }

    /** Returns the reference in the slot that {@link #first} finds, or 0. */
    public int firstReference(final long hash)
    {
        final long[] slots = shards[shard(hash)];
        int slot = home(slots, hash);
        while (((slots[slot] ^ hash) & TAG_MASK) != 0 && 0 != slots[slot])
        {
            slot = after(slots, slot);
        }
        return (int)slots[slot];
    }

    /** Returns the next slot after {@code slot} that may have this hash, or {@link #MISSING}. */
    public int next(final long hash, final int slot)
    {
        final long[] slots = shards[shard(hash)];
        return scan(slots, hash, after(slots, slot));
    }

    /**
     * For prefetching: reads the slot where {@link #first} starts. Returns 0 for an empty slot. Otherwise the lower
     * half is a reference, most likely one with this hash.
     */
    public long peek(final long hash)
    {
        final long[] slots = shards[shard(hash)];
        return slots[home(slots, hash)];
    }

    private int scan(final long[] slots, final long hash, final int from)
    {
        int slot = from;
        for (long value = slots[slot]; 0 != value; value = slots[slot])
        {
            if (((value ^ hash) & TAG_MASK) == 0)
            {
                return slot;
            }
            slot = after(slots, slot);
        }
        return MISSING;
    }

    /** Returns the reference in a slot that {@link #first} or {@link #next} found for this hash. */
    public int reference(final long hash, final int slot)
    {
        return (int)shards[shard(hash)][slot];
    }

    /** Adds a non-zero reference. */
    public void add(final long hash, final int reference)
    {
        if (1 == shards.length && 2 * size >= MAX_UNSHARDED_SLOTS)
        {
            split();
        }
        insert(pack(hash, reference));
        size++;
    }

    private static long pack(final long hash, final int reference)
    {
        return hash & TAG_MASK | reference & 0xFFFF_FFFFL;
    }

    private void insert(final long value)
    {
        final int shard = shard(value);
        if (2 * sizes[shard] >= shards[shard].length)
        {
            shards[shard] = doubled(shards[shard]);
        }
        put(shards[shard], value);
        sizes[shard]++;
    }

    private void put(final long[] slots, final long value)
    {
        int slot = home(slots, value);
        while (slots[slot] != 0)
        {
            slot = after(slots, slot);
        }
        slots[slot] = value;
    }

    private int slotOf(final long[] slots, final long value)
    {
        int slot = home(slots, value);
        while (slots[slot] != value)
        {
            Invariants.require(slots[slot] != 0, "reference is indexed");
            slot = after(slots, slot);
        }
        return slot;
    }

    /** Removes a reference that is in the table. */
    public void remove(final long hash, final int reference)
    {
        final int shard = shard(hash);
        final long[] slots = shards[shard];
        final int mask = slots.length - 1;
        int hole = slotOf(slots, pack(hash, reference));
        slots[hole] = 0;
        sizes[shard]--;
        size--;
        for (int at = after(slots, hole); slots[at] != 0; at = after(slots, at))
        {
            if (((at - home(slots, slots[at])) & mask) >= ((at - hole) & mask))
            {
                slots[hole] = slots[at];
                slots[at] = 0;
                hole = at;
            }
        }
    }

    private long[] doubled(final long[] old)
    {
        final long[] slots = new long[old.length * 2];
        for (final long value : old)
        {
            if (0 != value)
            {
                put(slots, value);
            }
        }
        return slots;
    }

    private void split()
    {
        final long[] old = shards[0];
        shards = new long[SHARDS][2 * MAX_UNSHARDED_SLOTS / SHARDS];
        sizes = new int[SHARDS];
        shardBits = SHARD_BITS;
        for (final long value : old)
        {
            if (0 != value)
            {
                insert(value);
            }
        }
    }
}
