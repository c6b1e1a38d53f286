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
 * The spare memory is the file system's free space, less what the node's own streams will still touch. Below the
 * reserve, the largest buffers of the lowest priority are evicted. Their memory returns only after Aeron's linger. So
 * each priority also has a floor within the reserve, below which a buffer is evicted as soon as it grows.
 * <p>
 * Any thread may call {@link #find} and {@link #lack}. All else runs on the driver's conductor.
 */
final class LogBufferBudget
{
    /** It holds the log of the next leadership term. */
    static final long RESERVE_BYTES = 64L << 20;
    /** A logon takes less, and evicting such a buffer would gain nothing. */
    static final long NEGLIGIBLE_BYTES = 32 * 1024;

    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long CHECK_INTERVAL_BYTES = 4L << 20;
    private static final int EIGHTHS = 8;
    private static final Comparator<BudgetedLog> EVICTION_ORDER = Comparator.comparing(BudgetedLog::priority)
        .thenComparing(Comparator.comparingLong(BudgetedLog::usedBytes).reversed());

    private final List<BudgetedLog> logs = new ArrayList<>();
    private final Map<Long, BudgetedLog> logById = new ConcurrentHashMap<>();
    private final LongSupplier freeBytes;
    private final long reserveBytes;
    private final long maxOwedBytes;
    private final int maxCount;
    private volatile long spareBytes = Long.MAX_VALUE;
    private long checkedNs;
    private long uncheckedBytes;

    /** In the order of eviction. */
    enum Priority
    {
        /** An image whose sender has not logged on. */
        ANONYMOUS(6),
        /** An image that has touched more than the documented term length allows. */
        LARGE_TERMS(6),
        CLIENT(3),
        /** From or to a member's address, which a client on that host shares. */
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
    LogBufferBudget(final long totalBytes, final LongSupplier freeBytes, final int maxCount)
    {
        this.freeBytes = freeBytes;
        this.maxCount = maxCount;
        // A quiet exchange runs in less shared memory than its streams could touch.
        reserveBytes = Math.min(RESERVE_BYTES, totalBytes / 16);
        maxOwedBytes = totalBytes / 4;
    }

    BudgetedLog add(final BudgetedLog log)
    {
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

    /** Why there is no room for a new buffer, or null if there is. */
    String lack(final Priority priority)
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
        return spareBytes < floorBytes ? shortage(floorBytes) : null;
    }

    /** @param consumedBytes how far an image has advanced. The driver is about to clean as much. */
    void poll(final long nowNs, final long consumedBytes)
    {
        uncheckedBytes += consumedBytes;
        if (uncheckedBytes >= CHECK_INTERVAL_BYTES || Math.abs(nowNs - checkedNs) >= CHECK_INTERVAL_NS)
        {
            checkedNs = nowNs;
            uncheckedBytes = 0;
            check();
        }
    }

    private void check()
    {
        long owedBytes = 0;
        for (int i = 0; i < logs.size(); i++)
        {
            owedBytes += logs.get(i).owedBytes();
        }
        spareBytes = freeBytes.getAsLong() - Math.min(owedBytes, maxOwedBytes);

        long expectedBytes = spareBytes;
        for (int i = 0; i < logs.size(); i++)
        {
            final BudgetedLog log = logs.get(i);
            if (log.measure() && isEvictable(log) && spareBytes < floorBytes(log.priority()))
            {
                log.evict(shortage(floorBytes(log.priority())));
            }
            expectedBytes += log.isEvicted() ? log.usedBytes() : 0;
        }
        while (expectedBytes < reserveBytes)
        {
            final BudgetedLog victim = logs.stream().filter(this::isEvictable).min(EVICTION_ORDER).orElse(null);
            // Other programs may have taken the reserve, and a node without its peers serves nobody.
            if (null == victim || Priority.PEER == victim.priority() && expectedBytes >= floorBytes(Priority.PEER))
            {
                return;
            }
            victim.evict(shortage(reserveBytes));
            expectedBytes += victim.usedBytes();
        }
    }

    private boolean isEvictable(final BudgetedLog log)
    {
        return Priority.NODE != log.priority() && !log.isEvicted() && log.usedBytes() > NEGLIGIBLE_BYTES;
    }

    private long floorBytes(final Priority priority)
    {
        return reserveBytes / EIGHTHS * priority.floorEighths;
    }

    private String shortage(final long neededBytes)
    {
        return "the node has " + Math.max(0, spareBytes) + " bytes of shared memory to spare, and keeps " + neededBytes;
    }
}
