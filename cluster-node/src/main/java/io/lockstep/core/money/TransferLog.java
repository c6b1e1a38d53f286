package io.lockstep.core.money;

import io.lockstep.core.memory.OffHeapMemory;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.HashIndex;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.RequestId;

/**
 * Retains the money commands of the last seven days, so that a resent command is deduplicated.
 * <p>
 * A two-phase withdrawal has two records: its hold and its completion. The records form a ring, sorted by time. A full
 * ring rejects new commands and never evicts early.
 */
public final class TransferLog
{
    public static final int NONE = -1;
    /** Any money command except the second phase of a withdrawal. */
    public static final int COMMAND = 0;
    /** A held withdrawal was settled. */
    public static final int SETTLED = 1;
    /** A held withdrawal was released. */
    public static final int RELEASED = 2;
    /** The approval of a command with this id was declined. */
    public static final int DECLINED = 3;

    private static final int LONGS_PER_RECORD = 10;
    private static final int ACCOUNT_ID = 0;
    private static final int APPLIED_TIME_NS = 1;
    private static final int FINGERPRINT = 2;
    private static final int AVAILABLE = 3;
    private static final int HELD = 4;
    private static final int ID_WORD_0 = 5;
    private static final int ID_WORD_4_AND_KIND = 9;
    private static final int RECORDS_PER_PAGE = 1024;
    private static final long PAGE_LENGTH = RECORDS_PER_PAGE * LONGS_PER_RECORD * Long.BYTES;

    private final HashIndex byTransferId = new HashIndex(4 * RECORDS_PER_PAGE);
    private final RequestId scratchId = new RequestId();
    private final OffHeapMemory memory = new OffHeapMemory(PAGE_LENGTH);
    /** The page table, from ring page to memory page. Paging lets the ring grow without a copy. */
    private int[] pages;
    private int maxSize;
    private int pageCount;
    /** The head of a list of expired pages, which are linked by their first int. */
    private int freePage = NONE;
    private long head;
    private long tail;
    /** Time of the oldest record, cached because every command checks it. */
    private long oldestTimeNs = Long.MAX_VALUE;

    public TransferLog(final int maxSize)
    {
        this.maxSize = maxSize;
        pages = new int[pageTableLength(maxSize)];
    }

    private static int pageTableLength(final int maxSize)
    {
        return 2 * Integer.highestOneBit(maxSize / RECORDS_PER_PAGE + 1);
    }

    public int capacity()
    {
        return maxSize;
    }

    /** Only the page table grows. Records take memory when they are added. */
    public void capacity(final int capacity)
    {
        Invariants.require(capacity >= size(), "the capacity covers the records");
        maxSize = capacity;
        if (pageTableLength(capacity) > pages.length)
        {
            final int[] grown = new int[pageTableLength(capacity)];
            for (long page = head / RECORDS_PER_PAGE; page * RECORDS_PER_PAGE < tail; page++)
            {
                grown[(int)page & grown.length - 1] = pages[(int)page & pages.length - 1];
            }
            pages = grown;
        }
    }

    public int size()
    {
        return (int)(tail - head);
    }

    public boolean hasRoomFor(final int count)
    {
        return size() + count <= maxSize;
    }

    public void expire(final long nowNs)
    {
        while (oldestTimeNs < nowNs - ExchangeLimits.TRANSFER_MEMORY_NS)
        {
            copyId(0, scratchId);
            byTransferId.remove(scratchId.hash(longAt(head, ACCOUNT_ID)), reference(head));
            if (0 == (head + 1) % RECORDS_PER_PAGE)
            {
                memory.putInt(pages[page(head)] * PAGE_LENGTH, freePage);
                freePage = pages[page(head)];
            }
            head++;
            oldestTimeNs = head < tail ? longAt(head, APPLIED_TIME_NS) : Long.MAX_VALUE;
        }
    }

    /** Returns the index of the command with this id, or NONE. The oldest record has index 0. */
    public int find(final long accountId, final RequestId transferId)
    {
        return find(accountId, transferId, 1 << COMMAND);
    }

    /** Returns the index of the completion of the withdrawal with this id, or NONE. */
    public int findCompletion(final long accountId, final RequestId transferId)
    {
        return find(accountId, transferId, 1 << SETTLED | 1 << RELEASED);
    }

    public boolean isDeclined(final long accountId, final RequestId transferId)
    {
        return NONE != find(accountId, transferId, 1 << DECLINED);
    }

    private int find(final long accountId, final RequestId transferId, final int kindBits)
    {
        final long hash = transferId.hash(accountId);
        for (int slot = byTransferId.first(hash); HashIndex.MISSING != slot; slot = byTransferId.next(hash, slot))
        {
            final int index = (int)(positionOf(byTransferId.reference(hash, slot)) - head);
            copyId(index, scratchId);
            if (accountId(index) == accountId && scratchId.isSame(transferId) && 0 != (kindBits & 1 << kind(index)))
            {
                return index;
            }
        }
        return NONE;
    }

    public void add(
        final long accountId,
        final RequestId transferId,
        final int kind,
        final long appliedTimeNs,
        final long fingerprint,
        final long available,
        final long held)
    {
        Invariants.require(hasRoomFor(1), "room for a transfer was checked");
        if (0 == tail % RECORDS_PER_PAGE)
        {
            pages[page(tail)] = takePage();
        }
        memory.putLong(offset(tail, ACCOUNT_ID), accountId);
        memory.putLong(offset(tail, APPLIED_TIME_NS), appliedTimeNs);
        memory.putLong(offset(tail, FINGERPRINT), fingerprint);
        memory.putLong(offset(tail, AVAILABLE), available);
        memory.putLong(offset(tail, HELD), held);
        memory.putLong(offset(tail, ID_WORD_0), transferId.word0());
        memory.putLong(offset(tail, ID_WORD_0 + 1), transferId.word1());
        memory.putLong(offset(tail, ID_WORD_0 + 2), transferId.word2());
        memory.putLong(offset(tail, ID_WORD_0 + 3), transferId.word3());
        memory.putLong(offset(tail, ID_WORD_4_AND_KIND), (long)kind << 32 | transferId.word4() & 0xFFFF_FFFFL);
        byTransferId.add(transferId.hash(accountId), reference(tail));
        tail++;
        oldestTimeNs = longAt(head, APPLIED_TIME_NS);
    }

    public long accountId(final int index)
    {
        return longAt(head + index, ACCOUNT_ID);
    }

    public long appliedTimeNs(final int index)
    {
        return longAt(head + index, APPLIED_TIME_NS);
    }

    public int kind(final int index)
    {
        return (int)(longAt(head + index, ID_WORD_4_AND_KIND) >>> 32);
    }

    public long fingerprint(final int index)
    {
        return longAt(head + index, FINGERPRINT);
    }

    public long available(final int index)
    {
        return longAt(head + index, AVAILABLE);
    }

    public long held(final int index)
    {
        return longAt(head + index, HELD);
    }

    public void copyId(final int index, final RequestId to)
    {
        final long at = head + index;
        to.set(longAt(at, ID_WORD_0), longAt(at, ID_WORD_0 + 1), longAt(at, ID_WORD_0 + 2), longAt(at, ID_WORD_0 + 3),
            (int)longAt(at, ID_WORD_4_AND_KIND));
    }

    /** Off-heap bytes that records have used. */
    public long recordBytes()
    {
        return pageCount * PAGE_LENGTH;
    }

    private int takePage()
    {
        if (NONE == freePage)
        {
            memory.ensure((pageCount + 1) * PAGE_LENGTH);
            return pageCount++;
        }
        final int page = freePage;
        freePage = memory.getInt(page * PAGE_LENGTH);
        return page;
    }

    /** Encodes a ring position for the hash index: its low 30 bits plus 1. Unique up to 2^30 records. */
    private static int reference(final long position)
    {
        return (int)(position & 0x3FFF_FFFF) + 1;
    }

    private long positionOf(final int reference)
    {
        final long low = reference - 1;
        final long candidate = (head & ~0x3FFF_FFFFL) | low;
        return candidate < head ? candidate + 0x4000_0000L : candidate;
    }

    private long longAt(final long position, final int field)
    {
        return memory.getLong(offset(position, field));
    }

    private int page(final long position)
    {
        return (int)(position / RECORDS_PER_PAGE) & pages.length - 1;
    }

    private long offset(final long position, final int field)
    {
        return pages[page(position)] * PAGE_LENGTH +
            (position % RECORDS_PER_PAGE * LONGS_PER_RECORD + field) * Long.BYTES;
    }
}
