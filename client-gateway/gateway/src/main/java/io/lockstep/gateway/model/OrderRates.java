package io.lockstep.gateway.model;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The exchange's limits on new orders, and how many each account has placed. The read model's thread changes it, any
 * thread may read it.
 */
public final class OrderRates
{
    /** No limit. */
    public static final int NONE = 0;
    /** Of one account: the limit of all. */
    public static final int AS_ALL = -1;
    private static final long TEN_SECONDS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final Orders NO_ORDERS = new Orders(0, 0, 0);

    private final Map<Long, Limits> own = new ConcurrentHashMap<>();
    private final Map<Long, Orders> placed = new ConcurrentHashMap<>();
    /** Null before the first limit, when the exchange does not count. */
    private volatile Limits ofAll;

    /**
     * Most new orders of one account.
     *
     * @param perTenSeconds {@link #NONE} for any.
     * @param perDay        {@link #NONE} for any.
     */
    public record Limits(int perTenSeconds, int perDay)
    {
        private Limits image(final ModelImage image)
        {
            return new Limits(image.value(perTenSeconds), image.value(perDay));
        }
    }

    /** What an account placed until a moment. */
    private record Orders(long timeNs, int inTenSeconds, int inDay)
    {
        private Orders image(final ModelImage image)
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

    /** Limits of all accounts that have none of their own. */
    void set(final Limits limits)
    {
        ofAll = limits;
    }

    /** Limits of one account. */
    void set(final long accountId, final Limits limits)
    {
        count();
        own.put(accountId, limits);
    }

    /** Count the orders of all accounts from here on, as the exchange does from the first limit on. */
    void count()
    {
        ofAll = ofAll();
    }

    int entryCount()
    {
        return own.size() + placed.size();
    }

    void placed(final long accountId, final long timeNs)
    {
        if (null != ofAll)
        {
            final Orders before = placed.getOrDefault(accountId, NO_ORDERS);
            placed.put(accountId, new Orders(timeNs, before.inTenSecondsOf(timeNs) + 1, before.inDayOf(timeNs) + 1));
        }
    }

    /**
     * Limits of all accounts that have none of their own.
     *
     * @return them.
     */
    public Limits ofAll()
    {
        final Limits limits = ofAll;
        return null == limits ? new Limits(NONE, NONE) : limits;
    }

    /**
     * Limits that hold for an account.
     *
     * @param accountId of it.
     * @return them.
     */
    public Limits of(final long accountId)
    {
        final Limits all = ofAll();
        final Limits limits = own.getOrDefault(accountId, all);
        return new Limits(
            AS_ALL == limits.perTenSeconds ? all.perTenSeconds : limits.perTenSeconds,
            AS_ALL == limits.perDay ? all.perDay : limits.perDay);
    }

    /**
     * Count an account's new orders.
     *
     * @param accountId of it.
     * @param nowNs     nanoseconds since the epoch.
     * @return how many it has placed in the ten seconds that are now.
     */
    public int inTenSeconds(final long accountId, final long nowNs)
    {
        return placed.getOrDefault(accountId, NO_ORDERS).inTenSecondsOf(nowNs);
    }

    /**
     * Count an account's new orders.
     *
     * @param accountId of it.
     * @param nowNs     nanoseconds since the epoch.
     * @return how many it has placed today, in UTC.
     */
    public int inDay(final long accountId, final long nowNs)
    {
        return placed.getOrDefault(accountId, NO_ORDERS).inDayOf(nowNs);
    }

    /** The limits of all accounts. */
    void image(final ModelImage image)
    {
        if (image.value(null != ofAll))
        {
            ofAll = ofAll().image(image);
        }
    }

    /** The limits of an account, and what it has placed. */
    void image(final ModelImage image, final long accountId)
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

    /** Take what a snapshot has of an account. */
    void restore(
        final long accountId, final Limits limits, final long timeNs, final int inTenSeconds, final int inDay)
    {
        own.put(accountId, limits);
        placed.put(accountId, new Orders(timeNs, inTenSeconds, inDay));
    }
}
