package io.lockstep.core.order;

import io.lockstep.core.memory.Memory;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RequestId;

import java.util.Arrays;

/**
 * The order lists of which an order is open.
 * <p>
 * The orders of a list have consecutive ids, and the list has the id of the first. So an order needs no reference to
 * its list, only a flag. Only growth allocates.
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

    private final Memory memory = new Memory(64 * LENGTH);
    private final HashIndex byListId = new HashIndex(64);
    private final HashIndex byClientId = new HashIndex(64);
    private final RequestId clientListId = new RequestId();
    private int end = 1;
    private int free = NONE;
    private int size;

    /** @return number of lists. */
    public int size()
    {
        return size;
    }

    /**
     * @param listId          id of its first order.
     * @param accountIndex    owner of all its orders.
     * @param contingencyType how they depend on each other.
     * @param openCount       number of them that are open.
     * @param clientListId    the client's id. No other list of the account may have it.
     * @param idHash          of the account and the client's id.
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

    /**
     * @param orderId of an order.
     * @return the list that has it, or {@link #NONE} when none of the list's orders is open.
     */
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

    /**
     * @param listId any value.
     * @return the list, or {@link #NONE}.
     */
    public int find(final long listId)
    {
        final long hash = hash(listId);
        for (int slot = byListId.first(hash); HashIndex.MISSING != slot; slot = byListId.next(hash, slot))
        {
            if (listId(byListId.reference(slot)) == listId)
            {
                return byListId.reference(slot);
            }
        }
        return NONE;
    }

    /**
     * @param accountIndex owner.
     * @param clientListId the client's id of the list.
     * @param idHash       of both.
     * @return the list, or {@link #NONE}.
     */
    public int find(final int accountIndex, final RequestId clientListId, final int idHash)
    {
        final long hash = indexHash(idHash);
        for (int slot = byClientId.first(hash); HashIndex.MISSING != slot; slot = byClientId.next(hash, slot))
        {
            final int list = byClientId.reference(slot);
            if (accountIndex(list) == accountIndex && clientListId(list).isSame(clientListId))
            {
                return list;
            }
        }
        return NONE;
    }

    /**
     * Count an order of a list as ended. The list ends with its last order.
     *
     * @param orderId of an order in a list.
     */
    public void onOrderEnded(final long orderId)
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

    /** @return ids of all lists, ascending, as a new array. */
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

    /**
     * @param list that exists.
     * @return id of its first order.
     */
    public long listId(final int list)
    {
        return memory.getLong((long)list * LENGTH + LIST_ID);
    }

    /**
     * @param list that exists.
     * @return index of its owner's account.
     */
    public int accountIndex(final int list)
    {
        return memory.getInt((long)list * LENGTH + ACCOUNT_INDEX);
    }

    /**
     * @param list that exists.
     * @return how its orders depend on each other.
     */
    public ContingencyType contingencyType(final int list)
    {
        return ContingencyType.of(memory.getInt((long)list * LENGTH + CODE));
    }

    /**
     * @param list that exists.
     * @return number of its orders that are open.
     */
    public int openCount(final int list)
    {
        return memory.getInt((long)list * LENGTH + OPEN_COUNT);
    }

    /**
     * @param list that exists.
     * @return the client's id, valid until the next call.
     */
    public RequestId clientListId(final int list)
    {
        final long offset = (long)list * LENGTH + ID_WORD_0;
        return clientListId.set(memory.getLong(offset), memory.getLong(offset + 8), memory.getLong(offset + 16),
            memory.getLong(offset + 24), memory.getInt(offset + 32));
    }
}
