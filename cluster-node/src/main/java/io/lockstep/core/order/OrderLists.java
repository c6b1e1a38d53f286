package io.lockstep.core.order;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RequestId;

import java.util.Arrays;

/**
 * The order lists that have at least one open order.
 * <p>
 * The orders of a list have consecutive ids, and the list id is the first order's id. So an order needs only a flag,
 * not a reference to its list. Only growth allocates.
 */
public final class OrderLists
{
    /** No list. */
    public static final int NONE = 0;

    private static final int LENGTH = 64;
    private static final int LIST_ID = 0;
    private static final int ID_WORD_0 = 8;
    private static final int ID_WORD_4 = 40;
    private static final int ACCOUNT_INDEX = 44;
    private static final int CODE = 48;
    private static final int OPEN_COUNT = 52;
    private static final int ID_HASH = 56;
    private static final int NEXT_FREE = 60;

    private final OffHeapMemory memory = new OffHeapMemory(64 * LENGTH);
    private final HashIndex byListId = new HashIndex(64);
    private final HashIndex byClientId = new HashIndex(64);
    private final RequestId clientListId = new RequestId();
    private int end = 1;
    private int free = NONE;
    private int size;

    public int size()
    {
        return size;
    }

    /**
     * Adds a list.
     *
     * @param clientListId unique among the account's open lists.
     * @param idHash hash of the account id and the client list id.
     */
    public void add(
        final long listId,
        final int accountIndex,
        final ContingencyType contingencyType,
        final int openCount,
        final RequestId clientListId,
        final int idHash)
    {
        final int list = take();
        final long offset = (long)list * LENGTH;
        memory.putLong(offset + LIST_ID, listId);
        memory.putLong(offset + ID_WORD_0, clientListId.word0());
        memory.putLong(offset + ID_WORD_0 + 8, clientListId.word1());
        memory.putLong(offset + ID_WORD_0 + 16, clientListId.word2());
        memory.putLong(offset + ID_WORD_0 + 24, clientListId.word3());
        memory.putInt(offset + ID_WORD_4, clientListId.word4());
        memory.putInt(offset + ACCOUNT_INDEX, accountIndex);
        memory.putInt(offset + CODE, contingencyType.code());
        memory.putInt(offset + OPEN_COUNT, openCount);
        memory.putInt(offset + ID_HASH, idHash);
        byListId.add(hash(listId), list);
        byClientId.add(indexHash(idHash), list);
        size++;
    }

    private int take()
    {
        if (NONE == free)
        {
            memory.ensure((end + 1L) * LENGTH);
            return end++;
        }
        final int list = free;
        free = memory.getInt((long)list * LENGTH + NEXT_FREE);
        return list;
    }

    private static long hash(final long listId)
    {
        return Hashing64.finish(listId);
    }

    private static long indexHash(final int idHash)
    {
        return (long)idHash << Integer.SIZE;
    }

    /** Returns the list that contains this order id, or {@link #NONE} when none of the list's orders is open. */
    public int listOf(final long orderId)
    {
        for (int number = 0; number < ContingencyType.MAX_ORDERS; number++)
        {
            final int list = find(orderId - number);
            if (NONE != list && number < contingencyType(list).orderCount())
            {
                return list;
            }
        }
        return NONE;
    }

    /** Returns the id of the other order of this order's OCO pair, or 0 if it is in none. Its list must be open. */
    public long partnerOf(final long orderId)
    {
        final int list = listOf(orderId);
        final ContingencyType type = contingencyType(list);
        final long secondId = listId(list) + type.orderCount() - 1;
        if (!type.hasPair() || orderId < secondId - 1)
        {
            return 0;
        }
        return orderId == secondId ? secondId - 1 : secondId;
    }

    /** Returns the list with this id, or {@link #NONE}. */
    public int find(final long listId)
    {
        final long hash = hash(listId);
        for (int slot = byListId.first(hash); HashIndex.MISSING != slot; slot = byListId.next(hash, slot))
        {
            if (listId(byListId.reference(hash, slot)) == listId)
            {
                return byListId.reference(hash, slot);
            }
        }
        return NONE;
    }

    /** Returns the account's list with this client list id, or {@link #NONE}. {@code idHash} is the hash of both. */
    public int find(final int accountIndex, final RequestId clientListId, final int idHash)
    {
        final long hash = indexHash(idHash);
        for (int slot = byClientId.first(hash); HashIndex.MISSING != slot; slot = byClientId.next(hash, slot))
        {
            final int list = byClientId.reference(hash, slot);
            if (accountIndex(list) == accountIndex && clientListId(list).isSame(clientListId))
            {
                return list;
            }
        }
        return NONE;
    }

    /** Counts an order of a list as closed. The list is removed with its last open order. */
    public void onOrderClosed(final long orderId)
    {
        final int list = listOf(orderId);
        final long offset = (long)list * LENGTH;
        final int openCount = memory.getInt(offset + OPEN_COUNT) - 1;
        memory.putInt(offset + OPEN_COUNT, openCount);
        if (0 == openCount)
        {
            byListId.remove(hash(listId(list)), list);
            byClientId.remove(indexHash(memory.getInt(offset + ID_HASH)), list);
            memory.putInt(offset + NEXT_FREE, free);
            free = list;
            size--;
        }
    }

    /** Returns the ids of all lists in a new array, ascending. */
    public long[] ids()
    {
        final long[] ids = new long[size];
        int count = 0;
        for (int list = 1; list < end; list++)
        {
            if (list == find(listId(list)))
            {
                ids[count++] = listId(list);
            }
        }
        Invariants.require(count == size, "every list has an id");
        Arrays.sort(ids);
        return ids;
    }

    public long listId(final int list)
    {
        return memory.getLong((long)list * LENGTH + LIST_ID);
    }

    public int accountIndex(final int list)
    {
        return memory.getInt((long)list * LENGTH + ACCOUNT_INDEX);
    }

    public ContingencyType contingencyType(final int list)
    {
        return ContingencyType.of(memory.getInt((long)list * LENGTH + CODE));
    }

    public int openCount(final int list)
    {
        return memory.getInt((long)list * LENGTH + OPEN_COUNT);
    }

    /** Returns a reused object, valid until the next call. */
    public RequestId clientListId(final int list)
    {
        final long offset = (long)list * LENGTH + ID_WORD_0;
        return clientListId.set(memory.getLong(offset), memory.getLong(offset + 8), memory.getLong(offset + 16),
            memory.getLong(offset + 24), memory.getInt(offset + 32));
    }
}
