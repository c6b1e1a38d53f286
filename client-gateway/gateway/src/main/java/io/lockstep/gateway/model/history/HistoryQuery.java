package io.lockstep.gateway.model.history;

import java.util.List;

/**
 * Selects a page of orders, trades or other history entries.
 *
 * @param instrumentId {@link #EVERYWHERE} for all instruments.
 * @param orderId selects the trades of one order; {@link #ANY_ORDER} for all.
 * @param fromId the lowest entry id.
 * @param startNs epoch time, inclusive.
 * @param endNs epoch time, inclusive.
 * @param isByTime whether entries are sorted by the time of their last change instead of by id.
 * @param isOldestFirst whether the page holds the oldest matching entries instead of the newest.
 * @param isByCreation whether the time range applies to the creation of an order instead of its last change.
 */
public record HistoryQuery(
    int instrumentId,
    long orderId,
    long fromId,
    long startNs,
    long endNs,
    boolean isByTime,
    boolean isOldestFirst,
    int limit,
    boolean isByCreation)
{
    /** Instrument id that matches all instruments. */
    public static final int EVERYWHERE = 0;
    /** Order id that matches all orders. */
    public static final long ANY_ORDER = 0;

    public HistoryQuery(
        final int instrumentId,
        final long orderId,
        final long fromId,
        final long startNs,
        final long endNs,
        final boolean isByTime,
        final boolean isOldestFirst,
        final int limit)
    {
        this(instrumentId, orderId, fromId, startNs, endNs, isByTime, isOldestFirst, limit, false);
    }

    /** Selects the orders that were created in this query's time range, sorted by id. */
    public HistoryQuery byCreation()
    {
        return new HistoryQuery(instrumentId, orderId, fromId, startNs, endNs, false, isOldestFirst, limit, true);
    }

    /** Selects the newest entries of one instrument, or of {@link #EVERYWHERE}. */
    public static HistoryQuery newest(final int instrumentId, final int limit)
    {
        return new HistoryQuery(instrumentId, ANY_ORDER, 0, 0, Long.MAX_VALUE, false, false, limit);
    }

    /** Selects all trades of one order. */
    public static HistoryQuery ofOrder(final int instrumentId, final long orderId)
    {
        return new HistoryQuery(instrumentId, orderId, 0, 0, Long.MAX_VALUE, false, true, Integer.MAX_VALUE);
    }

    /** Whether a trade matches the order, id and time range. The instrument is not checked. */
    public boolean isWanted(final AccountTrade trade)
    {
        return isWanted((EvictableRecord)trade);
    }

    /** Whether an entry lies within the id and time range. */
    public boolean isWanted(final long id, final long timeNs)
    {
        return id >= fromId && timeNs >= startNs && timeNs <= endNs;
    }

    /**
     * Builds a page from a market's retained trades or aggregate trades.
     *
     * @param wanted all matching entries, oldest first.
     * @param evictedId id of the newest evicted entry; negative if none was evicted.
     * @param lastTradeId id of that entry's last fill.
     * @param evictedNs epoch time of that entry.
     */
    public <T> HistoryPage<T> page(
        final List<T> wanted, final long evictedId, final long lastTradeId, final long evictedNs)
    {
        final boolean isLacking = evictedId >= 0 && isWanted(evictedId, Math.min(evictedNs, endNs)) &&
            (isOldestFirst || wanted.size() < limit);
        final int size = Math.min(limit, wanted.size());
        final int first = isOldestFirst ? 0 : wanted.size() - size;
        return new HistoryPage<>(
            wanted.subList(first, first + size), !isLacking, lastTradeId, evictedNs, 0);
    }

    public boolean isWanted(final EvictableRecord entry)
    {
        final long timeNs =
            isByCreation && entry instanceof OrderHistoryEntry order ? order.createTimeNs() : entry.timeNs();

        return (ANY_ORDER == orderId || entry.orderId() == orderId) && isWanted(entry.entryId(), timeNs);
    }
}
