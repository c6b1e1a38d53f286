package io.lockstep.core.limit;

import io.lockstep.core.memory.OffHeapIntArray;
import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.ubs.UBSCore;

import java.util.Arrays;

/**
 * The armed dead man's switches. Each is a countdown, for one account in one or all instruments, at whose deadline the
 * open orders are cancelled.
 * <p>
 * A binary heap orders the countdowns by deadline, account id and instrument id. Only growth allocates.
 */
public final class DeadMansSwitches
{
    /** No countdown. */
    public static final int NONE = 0;
    /** Sentinel instrument id: the countdown covers all instruments. */
    static final int EVERYWHERE = 0;

    private static final int LENGTH = 24;
    private static final int DEADLINE_NS = 0;
    private static final int ACCOUNT_INDEX = 8;
    private static final int INSTRUMENT_ID = 12;
    /** In a free record this field links to the next free record. */
    private static final int HEAP_INDEX = 16;

    private final UBSCore ubs;
    private final int maxSize;
    private final OffHeapMemory memory = new OffHeapMemory(64 * LENGTH);
    private final HashIndex byOwner = new HashIndex(64);
    private final OffHeapIntArray heap = new OffHeapIntArray(64);
    private int size;
    private int end = 1;
    private int free = NONE;
    private long nextDeadlineNs = Long.MAX_VALUE;

    public DeadMansSwitches(final UBSCore ubs, final int maxSize)
    {
        this.ubs = ubs;
        this.maxSize = maxSize;
    }

    public boolean isDue(final long nowNs)
    {
        return nextDeadlineNs <= nowNs;
    }

    /** Returns the countdown with the earliest deadline. */
    public int first()
    {
        return heap.get(0);
    }

    public boolean hasRoom()
    {
        return size < maxSize;
    }

    public int find(final int accountIndex, final int instrumentId)
    {
        final long hash = hash(accountIndex, instrumentId);
        for (int slot = byOwner.first(hash); HashIndex.MISSING != slot; slot = byOwner.next(hash, slot))
        {
            final int countdown = byOwner.reference(hash, slot);
            if (accountIndex(countdown) == accountIndex && instrumentId(countdown) == instrumentId)
            {
                return countdown;
            }
        }
        return NONE;
    }

    private static long hash(final int accountIndex, final int instrumentId)
    {
        return Hashing64.finish((long)accountIndex << Integer.SIZE | instrumentId);
    }

    /** Starts or restarts a countdown. */
    public void set(final int accountIndex, final int instrumentId, final long deadlineNs)
    {
        final int known = find(accountIndex, instrumentId);
        if (NONE != known)
        {
            remove(known);
        }
        Invariants.require(hasRoom(), "room for a countdown was checked");
        final int countdown = take();
        final long offset = (long)countdown * LENGTH;
        memory.putLong(offset + DEADLINE_NS, deadlineNs);
        memory.putInt(offset + ACCOUNT_INDEX, accountIndex);
        memory.putInt(offset + INSTRUMENT_ID, instrumentId);
        byOwner.add(hash(accountIndex, instrumentId), countdown);
        heap.ensure(size + 1);
        rise(countdown, size++);
        nextDeadlineNs = deadlineNs(heap.get(0));
    }

    private int take()
    {
        if (NONE == free)
        {
            memory.ensure((end + 1L) * LENGTH);
            return end++;
        }
        final int countdown = free;
        free = memory.getInt((long)countdown * LENGTH + HEAP_INDEX);
        return countdown;
    }

    public void remove(final int countdown)
    {
        final long offset = (long)countdown * LENGTH + HEAP_INDEX;
        final int index = memory.getInt(offset);
        final int last = heap.get(--size);
        byOwner.remove(hash(accountIndex(countdown), instrumentId(countdown)), countdown);
        memory.putInt(offset, free);
        free = countdown;
        if (last != countdown)
        {
            if (index > 0 && isBefore(last, heap.get((index - 1) / 2)))
            {
                rise(last, index);
            }
            else
            {
                sink(last, index);
            }
        }
        nextDeadlineNs = 0 == size ? Long.MAX_VALUE : deadlineNs(heap.get(0));
    }

    private void rise(final int countdown, final int from)
    {
        int index = from;
        while (index > 0 && isBefore(countdown, heap.get((index - 1) / 2)))
        {
            final int parent = (index - 1) / 2;
            put(heap.get(parent), index);
            index = parent;
        }
        put(countdown, index);
    }

    private void sink(final int countdown, final int from)
    {
        int index = from;
        for (int child = 2 * index + 1; child < size; child = 2 * index + 1)
        {
            if (child + 1 < size && isBefore(heap.get(child + 1), heap.get(child)))
            {
                child++;
            }
            if (!isBefore(heap.get(child), countdown))
            {
                break;
            }
            put(heap.get(child), index);
            index = child;
        }
        put(countdown, index);
    }

    private void put(final int countdown, final int index)
    {
        heap.set(index, countdown);
        memory.putInt((long)countdown * LENGTH + HEAP_INDEX, index);
    }

    /** Ties are broken by account id, because account indexes may differ between nodes. */
    private boolean isBefore(final int countdown, final int other)
    {
        if (deadlineNs(countdown) != deadlineNs(other))
        {
            return deadlineNs(countdown) < deadlineNs(other);
        }
        final long accountId = ubs.accountAt(accountIndex(countdown)).accountId();
        final long otherAccountId = ubs.accountAt(accountIndex(other)).accountId();
        return accountId < otherAccountId ||
            (accountId == otherAccountId && instrumentId(countdown) < instrumentId(other));
    }

    public long deadlineNs(final int countdown)
    {
        return memory.getLong((long)countdown * LENGTH + DEADLINE_NS);
    }

    public int accountIndex(final int countdown)
    {
        return memory.getInt((long)countdown * LENGTH + ACCOUNT_INDEX);
    }

    public int instrumentId(final int countdown)
    {
        return memory.getInt((long)countdown * LENGTH + INSTRUMENT_ID);
    }

    /** Returns all countdowns in a new array, earliest deadline first. */
    public int[] inOrder()
    {
        final Integer[] sorted = new Integer[size];
        Arrays.setAll(sorted, i -> heap.get(i));
        Arrays.sort(sorted, (one, other) -> isBefore(one, other) ? -1 : 1);
        return Arrays.stream(sorted).mapToInt(Integer::intValue).toArray();
    }
}
