package io.lockstep.core.limit;

import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.Account;

/**
 * Limits an account's new orders per ten seconds and per UTC day, in fixed windows of cluster time. Counting starts
 * when the first limit is set, so a log without limits replays unchanged.
 */
public final class OrderRateLimiter
{
    public static final int UNLIMITED = 0;
    /** Sentinel: the account uses the exchange-wide limit. */
    public static final int EXCHANGE_WIDE = Account.EXCHANGE_WIDE;
    public static final int TEN_SECONDS = 0;
    public static final int DAY = 1;

    private static final long[] SPAN_NS = {10_000_000_000L, 86_400_000_000_000L};

    private final int[] limits = new int[SPAN_NS.length];
    private boolean isOn;

    /** Whether a limit was ever set. */
    public boolean isOn()
    {
        return isOn;
    }

    /** Sets the exchange-wide limits, which apply to accounts without their own. */
    public void set(final int perTenSeconds, final int perDay)
    {
        isOn = true;
        limits[TEN_SECONDS] = perTenSeconds;
        limits[DAY] = perDay;
    }

    /** Sets the limits of one account. */
    public void set(final Account account, final int perTenSeconds, final int perDay)
    {
        isOn = true;
        account.orderLimit(TEN_SECONDS, perTenSeconds);
        account.orderLimit(DAY, perDay);
    }

    public int limit(final int span)
    {
        return limits[span];
    }

    /** Returns the account's own limit, or else the exchange-wide limit. */
    public int limit(final Account account, final int span)
    {
        final int own = account.orderLimit(span);
        return EXCHANGE_WIDE == own ? limits[span] : own;
    }

    /** Returns the reject code if this many more orders would exceed a limit, else NONE. */
    public RejectCode check(final Account account, final long nowNs, final int orders)
    {
        if (isExceeded(account, TEN_SECONDS, nowNs, orders))
        {
            return RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS;
        }
        return isExceeded(account, DAY, nowNs, orders) ? RejectCode.TOO_MANY_ORDERS_IN_A_DAY : RejectCode.NONE;
    }

    private boolean isExceeded(final Account account, final int span, final long nowNs, final int orders)
    {
        final int limit = limit(account, span);
        return UNLIMITED != limit && count(account, span, nowNs) > limit - orders;
    }

    /** Returns the number of orders that the account has placed in the current window. */
    public int count(final Account account, final int span, final long nowNs)
    {
        return account.orderCount(span, spanNumber(span, nowNs));
    }

    public void add(final Account account, final long nowNs)
    {
        restore(account, nowNs, next(count(account, TEN_SECONDS, nowNs)), next(count(account, DAY, nowNs)));
    }

    /** Takes an order that has its first fill off the counts of the current windows, whenever it was placed. */
    public void onFirstFill(final Account account, final long nowNs)
    {
        restore(account, nowNs,
            Math.max(0, count(account, TEN_SECONDS, nowNs) - 1), Math.max(0, count(account, DAY, nowNs) - 1));
    }

    /**
     * Increments a count, but not beyond Integer.MAX_VALUE: 25,000 orders per second would overflow an int within a
     * day.
     */
    private static int next(final int count)
    {
        return Integer.MAX_VALUE == count ? count : count + 1;
    }

    public void restore(final Account account, final long nowNs, final int inTenSeconds, final int inDay)
    {
        account.orderCount(TEN_SECONDS, spanNumber(TEN_SECONDS, nowNs), inTenSeconds);
        account.orderCount(DAY, spanNumber(DAY, nowNs), inDay);
    }

    private static int spanNumber(final int span, final long nowNs)
    {
        return (int)(nowNs / SPAN_NS[span]);
    }
}
