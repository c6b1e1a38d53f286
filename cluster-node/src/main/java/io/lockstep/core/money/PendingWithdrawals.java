package io.lockstep.core.money;

import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RequestId;

import java.util.Arrays;

/**
 * Two-phase withdrawals whose amount is held until they are settled or released. They never expire. A linked list
 * orders them from oldest to newest. A hold is pending or unconfirmed, and it ends once.
 */
public final class PendingWithdrawals
{
    public static final int NONE = -1;

    private static final int PAGE_BITS = 10;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;
    private static final int PAGE_MASK = PAGE_SIZE - 1;
    private static final int LONGS_PER_RECORD = 8;
    private static final int ACCOUNT_ID = 0;
    private static final int AMOUNT = 1;
    private static final int ID_WORD_0 = 2;
    private static final int ID_WORD_4_AND_ASSET = 6;
    private static final int OLDER_AND_NEWER = 7;
    /** A bit above every asset id. */
    private static final int UNCONFIRMED = 1 << 30;
    private static final int INITIAL_SLOTS = 256;

    private final HashIndex byTransferId = new HashIndex(INITIAL_SLOTS);
    private final RequestId scratchId = new RequestId();
    private final int maxSize;
    private long[][] pages = new long[16][];
    private int recordLimit;
    private int freeRecord = NONE;
    private int oldest = NONE;
    private int newest = NONE;
    private int size;
    private int unconfirmedCount;

    public PendingWithdrawals(final int maxSize)
    {
        this.maxSize = maxSize;
    }

    public int size()
    {
        return size;
    }

    public boolean hasRoom()
    {
        return size < maxSize;
    }

    /** Returns the record of the account's withdrawal with this id, or NONE. */
    public int find(final long accountId, final RequestId transferId)
    {
        final long hash = transferId.hash(accountId);
        for (int slot = byTransferId.first(hash); HashIndex.MISSING != slot; slot = byTransferId.next(hash, slot))
        {
            final int record = byTransferId.reference(hash, slot) - 1;
            copyId(record, scratchId);
            if (accountId(record) == accountId && scratchId.isSame(transferId))
            {
                return record;
            }
        }
        return NONE;
    }

    public void add(final long accountId, final RequestId transferId, final int assetId, final long amount)
    {
        Invariants.require(hasRoom(), "room for a pending withdrawal was checked");
        Invariants.require(amount > 0, "a hold has an amount");
        Invariants.require(NONE == find(accountId, transferId), "a transfer id has at most one hold");
        final int record = take();
        final long[] page = pages[record >>> PAGE_BITS];
        final int at = (record & PAGE_MASK) * LONGS_PER_RECORD;
        page[at + ACCOUNT_ID] = accountId;
        page[at + AMOUNT] = amount;
        page[at + ID_WORD_0] = transferId.word0();
        page[at + ID_WORD_0 + 1] = transferId.word1();
        page[at + ID_WORD_0 + 2] = transferId.word2();
        page[at + ID_WORD_0 + 3] = transferId.word3();
        page[at + ID_WORD_4_AND_ASSET] = pack(transferId.word4(), assetId);
        page[at + OLDER_AND_NEWER] = pack(newest, NONE);
        if (NONE == newest)
        {
            oldest = record;
        }
        else
        {
            setNewer(newest, record);
        }
        newest = record;
        size++;
        byTransferId.add(transferId.hash(accountId), record + 1);
    }

    /** Marks a hold as waiting for confirmation, or as confirmed. */
    public void mark(final int record, final boolean isUnconfirmed)
    {
        if (isUnconfirmed != isUnconfirmed(record))
        {
            pages[record >>> PAGE_BITS][(record & PAGE_MASK) * LONGS_PER_RECORD + ID_WORD_4_AND_ASSET] ^= UNCONFIRMED;
            unconfirmedCount += isUnconfirmed ? 1 : -1;
        }
    }

    public void markAll(final boolean areUnconfirmed)
    {
        for (int record = oldest; NONE != record; record = newer(record))
        {
            mark(record, areUnconfirmed);
        }
    }

    public boolean isUnconfirmed(final int record)
    {
        return 0 != (longAt(record, ID_WORD_4_AND_ASSET) & UNCONFIRMED);
    }

    public int unconfirmedCount()
    {
        return unconfirmedCount;
    }

    public void remove(final int record)
    {
        Invariants.require(size > 0 && amount(record) > 0, "a hold ends once");
        mark(record, false);
        pages[record >>> PAGE_BITS][(record & PAGE_MASK) * LONGS_PER_RECORD + AMOUNT] = 0;
        copyId(record, scratchId);
        byTransferId.remove(scratchId.hash(accountId(record)), record + 1);
        final int older = older(record);
        final int newer = newer(record);
        if (NONE == older)
        {
            oldest = newer;
        }
        else
        {
            setNewer(older, newer);
        }
        if (NONE == newer)
        {
            newest = older;
        }
        else
        {
            setOlder(newer, older);
        }
        size--;
        Invariants.require(unconfirmedCount <= size, "only a pending hold is unconfirmed");
        setNewer(record, freeRecord);
        freeRecord = record;
    }

    private int take()
    {
        if (NONE != freeRecord)
        {
            final int record = freeRecord;
            freeRecord = newer(record);
            return record;
        }
        final int record = recordLimit++;
        final int page = record >>> PAGE_BITS;
        if (page == pages.length)
        {
            pages = Arrays.copyOf(pages, page * 2);
        }
        if (null == pages[page])
        {
            pages[page] = new long[PAGE_SIZE * LONGS_PER_RECORD];
        }
        return record;
    }

    public int oldest()
    {
        return oldest;
    }

    public int newer(final int record)
    {
        return (int)longAt(record, OLDER_AND_NEWER);
    }

    private int older(final int record)
    {
        return (int)(longAt(record, OLDER_AND_NEWER) >>> 32);
    }

    public long accountId(final int record)
    {
        return longAt(record, ACCOUNT_ID);
    }

    public long amount(final int record)
    {
        return longAt(record, AMOUNT);
    }

    public int assetId(final int record)
    {
        return (int)longAt(record, ID_WORD_4_AND_ASSET) & ~UNCONFIRMED;
    }

    public void copyId(final int record, final RequestId to)
    {
        to.set(longAt(record, ID_WORD_0), longAt(record, ID_WORD_0 + 1), longAt(record, ID_WORD_0 + 2),
            longAt(record, ID_WORD_0 + 3), (int)(longAt(record, ID_WORD_4_AND_ASSET) >>> 32));
    }

    private long longAt(final int record, final int field)
    {
        return pages[record >>> PAGE_BITS][(record & PAGE_MASK) * LONGS_PER_RECORD + field];
    }

    private void setNewer(final int record, final int newer)
    {
        setLinks(record, older(record), newer);
    }

    private void setOlder(final int record, final int older)
    {
        setLinks(record, older, newer(record));
    }

    private void setLinks(final int record, final int older, final int newer)
    {
        pages[record >>> PAGE_BITS][(record & PAGE_MASK) * LONGS_PER_RECORD + OLDER_AND_NEWER] = pack(older, newer);
    }

    private static long pack(final int high, final int low)
    {
        return (long)high << 32 | low & 0xFFFF_FFFFL;
    }
}
