package io.lockstep.gateway.model;

import io.lockstep.projection.OrderState;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What one account ordered and traded, market by market. Mutable; only the read model's thread touches it. */
final class AccountHistory
{
    private static final Comparator<HistoryEntry> BY_ID = Comparator.comparingLong(HistoryEntry::entryId);
    private static final Comparator<HistoryEntry> BY_TIME =
        Comparator.comparingLong(HistoryEntry::timeNs).thenComparing(BY_ID);

    private final Map<Integer, AccountMarket> markets = new TreeMap<>();
    private MissingHistory missing;

    AccountMarket market(final int instrumentId)
    {
        return markets.computeIfAbsent(instrumentId, (id) -> new AccountMarket(missing));
    }

    /** Instruments in which it ever had an order. */
    Set<Integer> instrumentIds()
    {
        return markets.keySet();
    }

    OrderView order(final long orderId)
    {
        for (final AccountMarket market : markets.values())
        {
            final OrderView order = market.orders.get(orderId);
            if (null != order)
            {
                return order;
            }
        }
        return null;
    }

    /** All that are kept, by id. */
    Stream<OrderView> orders()
    {
        return markets.values().stream().flatMap((market) -> market.orders.values().stream()).sorted(BY_ID);
    }

    HistoryPage<OrderState> orders(final HistoryQuery query)
    {
        final HistoryPage<OrderView> page = page(
            query, (market) -> market.orders.values(), (market) -> market.endedOrders, (market) -> false);
        return new HistoryPage<>(
            List.copyOf(page.entries()), page.isWhole(), page.lastDroppedId(), page.lastDroppedNs(),
            page.lastDroppedEventSeq());
    }

    HistoryPage<AccountTrade> trades(final HistoryQuery query)
    {
        return page(
            query, (market) -> market.trades.entries(), (market) -> market.trades,
            (market) -> HistoryQuery.ANY_ORDER != query.orderId() && market.hasAllTradesOf(query.orderId()));
    }

    private <T extends HistoryEntry> HistoryPage<T> page(
        final HistoryQuery query,
        final Function<AccountMarket, Collection<T>> kept,
        final Function<AccountMarket, History<T>> history,
        final Predicate<AccountMarket> hasAll)
    {
        final List<AccountMarket> wantedMarkets = new ArrayList<>();
        if (null != missing)
        {
            // Stands for the markets that are only in the history that is missing.
            wantedMarkets.add(new AccountMarket(missing));
        }
        final List<T> entries = new ArrayList<>();
        markets.forEach((instrumentId, market) ->
        {
            if (HistoryQuery.EVERYWHERE == query.instrumentId() || instrumentId == query.instrumentId())
            {
                wantedMarkets.add(market);
                kept.apply(market).stream().filter(query::isWanted).forEach(entries::add);
            }
        });
        entries.sort(query.isByTime() ? BY_TIME : BY_ID);
        final int size = Math.min(query.limit(), entries.size());
        final int begin = query.isOldestFirst() ? 0 : entries.size() - size;
        final List<T> page = List.copyOf(entries.subList(begin, begin + size));
        final T oldest = size == query.limit() ? page.get(0) : null;

        boolean isWhole = true;
        long droppedId = 0;
        long droppedNs = 0;
        long droppedEventSeq = 0;
        for (final AccountMarket market : wantedMarkets)
        {
            final History<T> known = history.apply(market);
            isWhole &= !known.mayHaveDropped(query, oldest) || hasAll.test(market);
            droppedId = Math.max(droppedId, known.highestDroppedId());
            droppedNs = Math.max(droppedNs, known.lastDroppedNs());
            droppedEventSeq = Math.max(droppedEventSeq, known.lastDroppedEventSeq());
        }
        return new HistoryPage<>(page, isWhole, droppedId, droppedNs, droppedEventSeq);
    }

    /** What is known of the past; null when nothing is missing. */
    MissingHistory missing()
    {
        return missing;
    }

    /** For markets that are not there yet. */
    void miss(final MissingHistory history)
    {
        missing = history;
    }
}
