package io.lockstep.core.reference;

import io.lockstep.core.types.RejectCode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's order rate limits, with the times of the orders that count against them. */
final class ModelRates
{
    private static final int ANY = 0;
    private static final int AS_ALL = -1;
    private static final long TEN_SECONDS_NS = 10_000_000_000L;
    private static final long DAY_NS = 24 * 360 * TEN_SECONDS_NS;

    private final Map<Long, Limits> own = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final ModelCatalog catalog;
    private final ModelEvents events;
    /** Null before the first limit, when nothing counts. */
    private Limits ofAll;
    long timeNs;

    /** Most orders in each span. */
    record Limits(int perTenSeconds, int perDay)
    {
    }

    ModelRates(final ModelCatalog catalog, final ModelEvents events)
    {
        this.catalog = catalog;
        this.events = events;
    }

    Answer set(final long accountId, final int perTenSeconds, final int perDay)
    {
        final boolean isOfAll = NULL_VALUE == accountId;
        final int least = isOfAll ? ANY : AS_ALL;
        if (!isOfAll)
        {
            catalog.tradingAccount(accountId);
        }
        Refused.when(perTenSeconds < least || perDay < least, RejectCode.INVALID_REFERENCE_DATA);
        final Limits wanted = new Limits(perTenSeconds, perDay);
        final Limits now = isOfAll ? ofAll() : own(accountId);
        if (wanted.equals(now))
        {
            return Answer.duplicate();
        }
        if (isOfAll)
        {
            ofAll = wanted;
        }
        else
        {
            ofAll = ofAll();
            own.put(accountId, wanted);
        }
        events.orderRatesChanged(accountId, wanted);
        return Answer.done();
    }

    private Limits ofAll()
    {
        return null == ofAll ? new Limits(ANY, ANY) : ofAll;
    }

    private Limits own(final long accountId)
    {
        return own.getOrDefault(accountId, new Limits(AS_ALL, AS_ALL));
    }

    /** Whether an account may place so many orders at once. */
    void check(final long accountId, final long nowNs, final int orders)
    {
        final Limits limits = own(accountId);
        check(
            AS_ALL == limits.perTenSeconds ? ofAll().perTenSeconds : limits.perTenSeconds,
            count(accountId, TEN_SECONDS_NS, nowNs) + orders, RejectCode.TOO_MANY_ORDERS_IN_10_SECONDS);
        check(
            AS_ALL == limits.perDay ? ofAll().perDay : limits.perDay, count(accountId, DAY_NS, nowNs) + orders,
            RejectCode.TOO_MANY_ORDERS_IN_A_DAY);
    }

    private static void check(final int limit, final int count, final RejectCode code)
    {
        if (ANY != limit && count > limit)
        {
            throw new Refused(code, null, limit);
        }
    }

    void add(final long accountId, final long nowNs)
    {
        if (null != ofAll)
        {
            counts.merge(key(accountId, TEN_SECONDS_NS, nowNs), 1, Integer::sum);
            counts.merge(key(accountId, DAY_NS, nowNs), 1, Integer::sum);
        }
    }

    void onFirstFill(final long accountId)
    {
        for (final long spanNs : List.of(TEN_SECONDS_NS, DAY_NS))
        {
            counts.computeIfPresent(key(accountId, spanNs, timeNs), (key, count) -> Math.max(0, count - 1));
        }
    }

    private int count(final long accountId, final long spanNs, final long nowNs)
    {
        return counts.getOrDefault(key(accountId, spanNs, nowNs), 0);
    }

    private static String key(final long accountId, final long spanNs, final long nowNs)
    {
        return accountId + " " + spanNs + " " + nowNs / spanNs;
    }

    /** In the words of the core's state. */
    void show(final long nowNs, final StateText text)
    {
        if (null != ofAll)
        {
            text.onOrderRates(NULL_VALUE, ofAll.perTenSeconds, ofAll.perDay, 0, 0);
            for (final long accountId : catalog.accounts.keySet())
            {
                final Limits limits = own(accountId);
                final int inDay = count(accountId, DAY_NS, nowNs);
                if (AS_ALL != limits.perTenSeconds || AS_ALL != limits.perDay || inDay > 0)
                {
                    text.onOrderRates(
                        accountId, limits.perTenSeconds, limits.perDay, count(accountId, TEN_SECONDS_NS, nowNs),
                        inDay);
                }
            }
        }
    }
}
