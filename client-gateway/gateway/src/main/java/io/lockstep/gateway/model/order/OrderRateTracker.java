package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Mirrors the cluster's limits on new orders, and each account's order counts. The read model's thread writes; any
 * thread may read.
 */
public final class OrderRateTracker
{
    /** No limit. */
    public static final int NONE = 0;
    /** Sentinel: the account uses the exchange-wide limit. */
    public static final int AS_ALL = -1;
    private static final long TEN_SECONDS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final Orders NO_ORDERS = new Orders(0, 0, 0);

    private final Map<Long, Limits> own = new ConcurrentHashMap<>();
    private final Map<Long, Orders> placed = new ConcurrentHashMap<>();
    /** Not saved: it serves the gateway's own limiter, which starts empty too. */
    private final Map<Long, AtomicLong> firstFills = new ConcurrentHashMap<>();
    /** The exchange-wide limits. Null until the first limit is set, since the cluster counts no orders before that. */
    private volatile Limits ofAll;

    /** The maximum number of new orders per account; {@link #NONE} means unlimited. */
    public record Limits(int perTenSeconds, int perDay)
    {
        private Limits image(final ModelSerializer image)
        {
            return new Limits(image.value(perTenSeconds), image.value(perDay));
        }
    }

    /** An account's order counts in the windows that contain {@code timeNs}. */
    private record Orders(long timeNs, int inTenSeconds, int inDay)
    {
        private Orders image(final ModelSerializer image)
        {
            return new Orders(image.value(timeNs), image.value(inTenSeconds), image.value(inDay));
        }

        private int inTenSecondsOf(final long nowNs)
        {
            return timeNs / TEN_SECONDS_NS == nowNs / TEN_SECONDS_NS ? inTenSeconds : 0;
        }

        private int inDayOf(final long nowNs)
        {
            return timeNs / DAY_NS == nowNs / DAY_NS ? inDay : 0;
        }
    }

    /** Sets the exchange-wide limits. */
    public void set(final Limits limits)
    {
        ofAll = limits;
    }

    /** Overrides the limits for one account. */
    public void set(final long accountId, final Limits limits)
    {
        count();
        own.put(accountId, limits);
    }

    /** Starts counting the orders of all accounts, as the cluster does once any limit is set. */
    public void count()
    {
        ofAll = ofAll();
    }

    public int entryCount()
    {
        return own.size() + placed.size();
    }

    public void placed(final long accountId, final long timeNs)
    {
        if (null != ofAll)
        {
            final Orders before = placed.getOrDefault(accountId, NO_ORDERS);
            placed.put(accountId, new Orders(timeNs, before.inTenSecondsOf(timeNs) + 1, before.inDayOf(timeNs) + 1));
        }
    }

    /** The cluster has taken a filled order off the account's counts. */
    public void credit(final long accountId, final long timeNs)
    {
        final Orders before = placed.isEmpty() ? null : placed.get(accountId);
        if (null != before)
        {
            placed.put(accountId, new Orders(
                timeNs, Math.max(0, before.inTenSecondsOf(timeNs) - 1), Math.max(0, before.inDayOf(timeNs) - 1)));
        }
    }

    /** An order of the account has traded for the first time. */
    public void firstFill(final long accountId)
    {
        final AtomicLong count = firstFills.isEmpty() ? null : firstFills.get(accountId);
        if (null != count)
        {
            count.incrementAndGet();
        }
    }

    /** The account's orders that began to trade since the last call for that account; 0 at the first call. */
    public long takeFirstFills(final long accountId)
    {
        return firstFills.computeIfAbsent(accountId, (id) -> new AtomicLong()).getAndSet(0);
    }

    /** The exchange-wide limits, for accounts without an override. */
    public Limits ofAll()
    {
        final Limits limits = ofAll;
        return null == limits ? new Limits(NONE, NONE) : limits;
    }

    /** The effective limits of an account. */
    public Limits of(final long accountId)
    {
        final Limits all = ofAll();
        final Limits limits = own.getOrDefault(accountId, all);
        return new Limits(
            AS_ALL == limits.perTenSeconds ? all.perTenSeconds : limits.perTenSeconds,
            AS_ALL == limits.perDay ? all.perDay : limits.perDay);
    }

    /** The account's new orders in the 10-second window that contains the epoch time {@code nowNs}. */
    public int inTenSeconds(final long accountId, final long nowNs)
    {
        return placed.getOrDefault(accountId, NO_ORDERS).inTenSecondsOf(nowNs);
    }

    /** The account's new orders on the UTC day that contains the epoch time {@code nowNs}. */
    public int inDay(final long accountId, final long nowNs)
    {
        return placed.getOrDefault(accountId, NO_ORDERS).inDayOf(nowNs);
    }

    /** Saves or loads the exchange-wide limits. */
    public void image(final ModelSerializer image)
    {
        if (image.value(null != ofAll))
        {
            ofAll = ofAll().image(image);
        }
    }

    /** Saves or loads an account's limits and order counts. */
    public void image(final ModelSerializer image, final long accountId)
    {
        if (image.value(own.containsKey(accountId)))
        {
            own.put(accountId, own.getOrDefault(accountId, ofAll()).image(image));
        }
        if (image.value(placed.containsKey(accountId)))
        {
            placed.put(accountId, placed.getOrDefault(accountId, NO_ORDERS).image(image));
        }
    }

    /** Restores an account's limits and order counts from a node snapshot. */
    public void restore(
        final long accountId, final Limits limits, final long timeNs, final int inTenSeconds, final int inDay)
    {
        own.put(accountId, limits);
        placed.put(accountId, new Orders(timeNs, inTenSeconds, inDay));
    }
}
