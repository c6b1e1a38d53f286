package io.lockstep.aeronpatch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps a reserve of shared memory free, by evicting the log buffers of clients. The buffers are sparse files, and a
 * process dies if it touches a page that the file system cannot back.
 * <p>
 * The spare memory is the file system's free space, less what the Raft log and the events will still touch. Below the
 * reserve, the largest buffers of the lowest priority are evicted. Their memory returns only after Aeron's linger. So
 * each priority also has a floor within the reserve, below which a buffer is evicted as soon as it grows.
 * <p>
 * A quiet exchange may never touch what it could. So new buffers, and the small ones of clients that have logged on,
 * depend only on the free space, and only on their floor.
 * <p>
 * Any thread may call {@link #find}, {@link #spareBytes} and the methods that tell a lack. All else runs on the
 * driver's conductor.
 */
final class LogBufferBudget
{
    /**
     * Room for one more log buffer: that of the next leadership term, or of a replay for a catch-up or a background
     * snapshot.
     */
    static final long RESERVE_BYTES = 3L * LogBufferAllocator.LOG_TERM_LENGTH;
    /** The memory that the buffers of the Raft log and the events use once all their terms have been touched. */
    static final long LIVE_BYTES = 2 * RESERVE_BYTES;
    /** A buffer up to this size is never evicted, because that would gain nothing. A logon needs less than this. */
    static final long NEGLIGIBLE_BYTES = 32 * 1024;

    private static final long MIN_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CHECK_INTERVAL_BYTES = 4L << 20;
    private static final int EIGHTHS = 8;
    private static final Comparator<BudgetedLog> EVICTION_ORDER = Comparator.comparing(BudgetedLog::isSmall)
        .thenComparing(BudgetedLog::priority)
        .thenComparing(Comparator.comparingLong(BudgetedLog::usedBytes).reversed());

    private final List<BudgetedLog> logs = new ArrayList<>();
    private final Map<Long, BudgetedLog> logById = new ConcurrentHashMap<>();
    private final LongSupplier freeSpace;
    private final long logReserveBytes;
    private final long maxOwedBytes;
    private final int maxCount;
    private volatile long freeBytes = Long.MAX_VALUE;
    private volatile long owedBytes;
    private volatile long runAheadBytes;
    private long snapshotBytes;
    private long checkedNs;
    private long checkIntervalNs = MIN_CHECK_INTERVAL_NS;
    private long uncheckedBytes;

    /** In the order of eviction. */
    enum Priority
    {
        /** An image whose sender has not logged on. */
        ANONYMOUS(6),
        /** An image that has touched more than the documented term length allows. */
        LARGE_TERMS(6),
        CLIENT(3),
        /** From or to a member's address, which a client on that host shares. A replay of events is a client's. */
        PEER(1),
        /** Never evicted. */
        NODE(0);

        private final int floorEighths;

        Priority(final int floorEighths)
        {
            this.floorEighths = floorEighths;
        }
    }

    /** @param maxCount the number of buffers at which clients are rejected. Peers have a fifth more. */
    LogBufferBudget(final long totalBytes, final LongSupplier freeSpace, final int maxCount)
    {
        this.freeSpace = freeSpace;
        this.maxCount = maxCount;
        // Cap the reserves on a small file system: a quiet exchange runs in less shared memory than its streams could
        // touch.
        logReserveBytes = Math.min(RESERVE_BYTES, totalBytes / 16);
        maxOwedBytes = totalBytes / 4;
        owedBytes = Math.min(LIVE_BYTES, maxOwedBytes);
    }

    BudgetedLog add(final BudgetedLog log)
    {
        checkIntervalNs = MIN_CHECK_INTERVAL_NS;
        logs.add(log);
        logById.put(log.id(), log);
        return log;
    }

    void remove(final BudgetedLog log)
    {
        logs.remove(log);
        logById.remove(log.id());
    }

    /** Null if the buffer has been freed. */
    BudgetedLog find(final long id)
    {
        return logById.get(id);
    }

    /** Negative if the Raft log and the events could not wrap. */
    long spareBytes()
    {
        return freeSpace.getAsLong() - owedBytes;
    }

    /** Why there is no room for a new buffer, or null if there is. */
    String lack(final Priority priority)
    {
        return lack(priority, freeBytes);
    }

    /** As {@link #lack(Priority)}, for a buffer that fills before an eviction could stop it. */
    String lackForReplay(final Priority priority)
    {
        return lack(priority, freeBytes - runAheadBytes);
    }

    private String lack(final Priority priority, final long availableBytes)
    {
        if (Priority.NODE == priority)
        {
            return null;
        }
        final boolean isPeer = Priority.PEER == priority;
        final int limit = isPeer ? maxCount + maxCount / 5 : maxCount;
        if (logById.size() >= limit)
        {
            return "the node has reached its limit of " + limit + " log buffers";
        }
        final long floorBytes = floorBytes(isPeer ? Priority.PEER : Priority.CLIENT);
        return availableBytes < floorBytes ? shortage(availableBytes, floorBytes) : null;
    }

    /** @param consumedBytes how far an image has advanced. The driver is about to clean as much. */
    void poll(final long nowNs, final long consumedBytes)
    {
        uncheckedBytes += consumedBytes;
        if (uncheckedBytes >= CHECK_INTERVAL_BYTES || Math.abs(nowNs - checkedNs) >= checkIntervalNs)
        {
            checkedNs = nowNs;
            uncheckedBytes = 0;
            check();
        }
    }

    private void check()
    {
        long ownBytes = 0;
        long ownSnapshotBytes = 0;
        long aheadBytes = 0;
        for (int i = 0; i < logs.size(); i++)
        {
            final BudgetedLog log = logs.get(i);
            log.measure();
            aheadBytes += log.runAheadBytes();
            if (Priority.NODE == log.priority() && log.termLength() >= LogBufferAllocator.LOG_TERM_LENGTH)
            {
                ownBytes += log.usedBytes();
            }
            else if (Priority.NODE == log.priority() && log.termLength() > LogBufferAllocator.SESSION_TERM_LENGTH)
            {
                ownSnapshotBytes += log.usedBytes();
                snapshotBytes = Math.max(snapshotBytes, log.usedBytes());
            }
        }
        freeBytes = freeSpace.getAsLong();
        owedBytes = Math.min(Math.max(0, LIVE_BYTES - ownBytes), maxOwedBytes);
        runAheadBytes = aheadBytes;

        // Add room for two snapshots: a background snapshot reads the previous one and writes the next, while its
        // replay of the log still lingers.
        final long reserveBytes = logReserveBytes + Math.min(2 * snapshotBytes, logReserveBytes / 2);
        // What the node's own buffers have taken from the reserve counts as free: that is the reserve's purpose, so no
        // client is evicted to refill it.
        final long borrowedBytes = Math.min(Math.max(0, ownBytes - LIVE_BYTES) + ownSnapshotBytes, reserveBytes);
        long returningBytes = borrowedBytes;
        // Even so, keep the clients' floor free, so that large buffers are evicted before small ones reach that floor.
        final long keptBytes = Math.max(reserveBytes, borrowedBytes + floorBytes(Priority.CLIENT));
        for (int i = 0; i < logs.size(); i++)
        {
            final BudgetedLog log = logs.get(i);
            final long availableBytes = availableBytes(log) - (log.runAheadBytes() > 0 ? aheadBytes : 0);
            if (log.hasGrown() && isEvictable(log) && availableBytes < floorBytes(log.priority()))
            {
                log.evict(shortage(availableBytes, floorBytes(log.priority())));
            }
            returningBytes += log.isEvicted() ? log.usedBytes() : 0;
        }
        BudgetedLog victim;
        while (null != (victim = nextVictim(keptBytes, returningBytes)))
        {
            victim.evict(shortage(availableBytes(victim), neededBytes(victim, keptBytes)));
            returningBytes += victim.usedBytes();
        }
        checkIntervalNs = checkIntervalNs(freeBytes - owedBytes - aheadBytes - keptBytes);
    }

    /**
     * A check costs a system call on the log's path, so it is rarer while memory is plentiful. Each further interval
     * needs a surplus of a whole reserve, which no sender fills in that time.
     */
    private static long checkIntervalNs(final long surplusBytes)
    {
        final long intervalCount =
            Math.clamp(surplusBytes / RESERVE_BYTES, 1, MAX_CHECK_INTERVAL_NS / MIN_CHECK_INTERVAL_NS);
        return intervalCount * MIN_CHECK_INTERVAL_NS;
    }

    /**
     * Returns the next buffer to evict, or null. It allocates nothing, because a node may be short of its reserve
     * permanently and then calls it at every check.
     */
    private BudgetedLog nextVictim(final long reserveBytes, final long returningBytes)
    {
        BudgetedLog victim = null;
        for (int i = 0; i < logs.size(); i++)
        {
            final BudgetedLog log = logs.get(i);
            if (isEvictable(log) && availableBytes(log) + returningBytes < neededBytes(log, reserveBytes) &&
                (null == victim || EVICTION_ORDER.compare(log, victim) < 0))
            {
                victim = log;
            }
        }
        return victim;
    }

    /**
     * The free memory below which a buffer is evicted. Small buffers and those of peers need only their floor: other
     * programs may have taken the reserve, and a node without its peers or its sessions serves no client.
     */
    private long neededBytes(final BudgetedLog log, final long reserveBytes)
    {
        return log.isSmall() || Priority.PEER == log.priority() ? floorBytes(log.priority()) : reserveBytes;
    }

    private long availableBytes(final BudgetedLog log)
    {
        return log.isSmall() ? freeBytes : freeBytes - owedBytes;
    }

    private boolean isEvictable(final BudgetedLog log)
    {
        return Priority.NODE != log.priority() && !log.isEvicted() && log.usedBytes() > NEGLIGIBLE_BYTES;
    }

    private long floorBytes(final Priority priority)
    {
        return logReserveBytes / EIGHTHS * priority.floorEighths;
    }

    private static String shortage(final long availableBytes, final long neededBytes)
    {
        return "the node has " + Math.max(0, availableBytes) + " bytes of shared memory to spare, and keeps " +
            neededBytes;
    }
}
