package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.AccountTradeStore;
import io.lockstep.gateway.model.history.BoundedHistory;
import io.lockstep.gateway.model.history.HistoryPage;
import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.OrderHistoryEntry;
import io.lockstep.gateway.model.history.PageCollector;
import io.lockstep.gateway.model.order.EvictedIdSet;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.order.ChainRole;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * One account in the read model: its balances and, per market, its open orders, recent closed orders and recent trades.
 * Confined to the read model's thread.
 */
public final class AccountView
{
    private static final Comparator<OrderInfo> BY_ID = Comparator.comparingLong(OrderInfo::orderId);
    private static final int BALANCE_LONGS = 4;
    private static final long[] NO_BALANCES = new long[0];
    private static final AccountMarketView[] NO_MARKETS = new AccountMarketView[0];
    private static final int[] NO_IDS = new int[0];

    private final long accountId;
    private final OrderStore orders;
    private final FundingHistory money = new FundingHistory();
    /** The fields of each {@link BalanceView}, sorted by asset id. Packed because there may be millions of accounts. */
    private long[] balances = NO_BALANCES;
    /** Sorted by instrument id. */
    private AccountMarketView[] markets = NO_MARKETS;
    /**
     * The instrument ids of {@link #markets}, kept separately so that a search does not cause a cache miss for each
     * market that it visits.
     */
    private int[] instrumentIds = NO_IDS;
    private AccountStatus status = AccountStatus.ACTIVE;
    private int feeGroupId;
    private long updateTimeNs;
    private long restoredEventSeq;

    AccountView(final long accountId, final OrderStore orders)
    {
        this.orders = orders;
        this.accountId = accountId;
    }

    public long accountId()
    {
        return accountId;
    }

    public AccountStatus status()
    {
        return status;
    }

    /** Group 0 pays each instrument's own fee rates. */
    public int feeGroupId()
    {
        return feeGroupId;
    }

    /** Epoch time of the last balance change; 0 if there was none. */
    public long updateTimeNs()
    {
        return updateTimeNs;
    }

    /** Every balance that has ever changed, sorted by asset id. */
    public Collection<BalanceView> balances()
    {
        return IntStream.range(0, balanceCount()).mapToObj(this::balanceAt).toList();
    }

    /** Returns a zero balance for an asset that the account has never held. */
    public BalanceView balance(final int assetId)
    {
        final int index = indexOfBalance(assetId);
        return index < 0 ? new BalanceView(assetId, 0, 0, 0) : balanceAt(index);
    }

    /** Returns an open or recently closed order of this account, or null. */
    public OrderInfo order(final long orderId)
    {
        return own(orderId);
    }

    /** Returns the latest open or recently closed order with this client order id, or null. */
    public OrderInfo order(final String clientOrderId)
    {
        return orders.order(accountId, clientOrderId);
    }

    /** As {@link #order(String)}, but it also finds an order that an amendment has renamed since. */
    public OrderInfo orderEverNamed(final String clientOrderId)
    {
        final OrderView named = orders.order(accountId, clientOrderId);
        final OrderInfo renamed = latestOfChain(orders.chains.chainOf(accountId, clientOrderId));
        // In a model loaded from a file, the id may also map to an older closed order that had it before the renamed
        // order reused it. Prefer the renamed order then.
        final boolean isSuperseded =
            null != named && null != renamed && !named.isOpen() && named.orderId() < renamed.chainOrderId();

        return null == named || isSuperseded ? renamed : named;
    }

    /** Returns the latest retained order of the chain that has or had this order id, or null. */
    public OrderInfo latestOfChain(final long orderId)
    {
        final OrderView named = own(orderId);
        final OrderView latest = orders.chains.latest(null == named ? orderId : named.chainOrderId());
        return null != latest && accountId == latest.accountId() ? latest : named;
    }

    /** Returns the latest retained order of the chain that has or had this client order id, or null. */
    public OrderInfo latestOfChain(final String clientOrderId)
    {
        final OrderInfo named = order(clientOrderId);
        return latestOfChain(null == named ? orders.chains.chainOf(accountId, clientOrderId) : named.orderId());
    }

    /** Whether this id is known to identify a chain from which the model has evicted a replacement order. */
    public boolean hasEvictedChain(final long orderId)
    {
        return orders.chains.evicted().contains(orderId);
    }

    /** Whether this id may be that of a chain whose later orders the model lacks. */
    public boolean mayLackChain(final long orderId)
    {
        return orders.chains.evicted().mayContain(orderId) || isBeforeSnapshot(orderId);
    }

    /** The chain role of an evicted order that was not replaced; UNKNOWN if the model cannot tell. */
    public ChainRole roleOfEvictedEnd(final long orderId)
    {
        final EvictedIdSet afterFills = orders.chains.evictedEnds(true);
        final EvictedIdSet others = orders.chains.evictedEnds(false);
        if (afterFills.contains(orderId))
        {
            return ChainRole.AFTER_FILLS;
        }
        if (others.contains(orderId))
        {
            return ChainRole.LATER;
        }
        final boolean mayLack = afterFills.mayContain(orderId) || others.mayContain(orderId);
        return mayLack || isBeforeSnapshot(orderId) ? ChainRole.UNKNOWN : ChainRole.NONE;
    }

    private boolean isBeforeSnapshot(final long orderId)
    {
        return null != money.missing() && orderId <= money.missing().orderId();
    }

    /** Returns the order that the given order replaced; null if there is none or it was evicted. */
    public OrderInfo replacedBy(final long orderId)
    {
        final OrderView order = own(orderId);
        return null == order ? null : own(order.replacedOrderId());
    }

    /** Returns the orders that closed for one of the reasons within an inclusive event range, sorted by id. */
    public List<OrderInfo> closedOrders(
        final Set<CloseReason> reasons, final long beginEventSeq, final long endEventSeq)
    {
        final List<OrderInfo> found = new ArrayList<>();
        for (final AccountMarketView market : markets)
        {
            for (final OrderHistoryEntry entry : market.closedOrders().entries())
            {
                if (entry.eventSeq() >= beginEventSeq && entry.eventSeq() <= endEventSeq &&
                    reasons.contains(entry.order().closeReason()))
                {
                    found.add(entry.order());
                }
            }
        }
        found.sort(BY_ID);
        return found;
    }

    /** Returns false for an order that is unknown or evicted. */
    public boolean hasChangedAfter(final long orderId, final long eventSeq)
    {
        final OrderView order = own(orderId);
        return null != order && order.updateEventSeq() > eventSeq;
    }

    public boolean isOpen(final long orderId)
    {
        final OrderView order = own(orderId);
        return null != order && order.isOpen();
    }

    /** Returns the matching open orders, sorted by id. */
    public List<OrderInfo> openOrders(final Predicate<OrderInfo> filter)
    {
        final List<OrderInfo> found = new ArrayList<>();
        for (final AccountMarketView market : markets)
        {
            market.openOrders.forEach((order) ->
            {
                if (filter.test(order))
                {
                    found.add(order);
                }
            });
        }
        found.sort(BY_ID);
        return found;
    }

    /** Returns a page of open orders. */
    public HistoryPage<OrderInfo> openOrderPage(final HistoryQuery query)
    {
        final PageCollector<OrderHistoryEntry> collector = new PageCollector<>(query);
        for (final AccountMarketView market : marketsOf(query))
        {
            market.openOrders.forEach((order) -> collector.add(new OrderHistoryEntry.Open(order)));
        }
        return collector.page(OrderHistoryEntry::order);
    }

    /** The number of open orders in all markets. */
    public int openOrderCount()
    {
        return Arrays.stream(markets).mapToInt((market) -> market.openOrders.size()).sum();
    }

    public int openOrderCount(final int instrumentId)
    {
        final int index = indexOfMarket(instrumentId);
        return index < 0 ? 0 : markets[index].openOrders.size();
    }

    /** Returns a page of open and recently closed orders. */
    public HistoryPage<OrderInfo> orders(final HistoryQuery query)
    {
        final PageCollector<OrderHistoryEntry> collector = new PageCollector<>(query);
        for (final AccountMarketView market : marketsOf(query))
        {
            market.openOrders.forEach((order) -> collector.add(new OrderHistoryEntry.Open(order)));
            collector.add(market.closedOrders(), false);
        }
        return collector.page(OrderHistoryEntry::order);
    }

    /** Returns a page of recent trades. */
    public HistoryPage<AccountTrade> trades(final HistoryQuery query)
    {
        final PageCollector<AccountTradeStore.Entry> collector = new PageCollector<>(query);
        for (final AccountMarketView market : marketsOf(query))
        {
            collector.add(market.trades(), market.hasAllTradesOf(own(query.orderId())));
        }
        return collector.page(AccountTradeStore.Entry::trade);
    }

    /**
     * Returns the retained prevented matches from an id on, oldest first.
     *
     * @param orderId their taker or maker, or {@link HistoryQuery#ANY_ORDER}.
     */
    public HistoryPage<PreventedMatch> preventedMatches(final int instrumentId, final long orderId, final long fromId)
    {
        final int index = indexOfMarket(instrumentId);
        final BoundedHistory<PreventedMatch> history =
            (index < 0 ? new AccountMarketView(instrumentId, money.missing()) : markets[index]).preventedMatches();
        final List<PreventedMatch> matches = history.entries().stream()
            .filter((match) -> match.matchId() >= fromId && (HistoryQuery.ANY_ORDER == orderId ||
                match.takerOrderId() == orderId || match.makerOrderId() == orderId))
            .toList();
        final HistoryQuery query = new HistoryQuery(instrumentId, orderId, fromId, 0, Long.MAX_VALUE, false, true, 1);

        return new HistoryPage<>(
            matches, !history.mayHaveDropped(query, null), history.highestDroppedId(), history.lastDroppedNs(),
            history.lastDroppedEventSeq());
    }

    /** A live view; read it before the next event is applied. */
    public FundingHistory money()
    {
        return money;
    }

    void change(final AccountStatus newStatus, final int newFeeGroupId)
    {
        status = newStatus;
        feeGroupId = newFeeGroupId;
    }

    /**
     * Applies a balance leg, which is an event's new balance for one asset, unless its version is stale. Returns the
     * number of versions skipped.
     */
    long leg(final int assetId, final long available, final long held, final long version, final long timeNs)
    {
        final int index = indexOfBalance(assetId);
        final long previous = index < 0 ? 0 : balances[index * BALANCE_LONGS + 3];
        if (version <= previous)
        {
            return 0;
        }
        put(index, assetId, available, held, version);
        updateTimeNs = timeNs;
        return version - previous - 1;
    }

    int balanceCount()
    {
        return balances.length / BALANCE_LONGS;
    }

    private BalanceView balanceAt(final int index)
    {
        final int at = index * BALANCE_LONGS;
        return new BalanceView((int)balances[at], balances[at + 1], balances[at + 2], balances[at + 3]);
    }

    private void put(final BalanceView balance)
    {
        put(indexOfBalance(balance.assetId()), balance.assetId(), balance.available(), balance.held(),
            balance.version());
    }

    private void put(final int index, final int assetId, final long available, final long held, final long version)
    {
        final int at = (index < 0 ? ~index : index) * BALANCE_LONGS;
        if (index < 0)
        {
            balances = Arrays.copyOf(balances, balances.length + BALANCE_LONGS);
            System.arraycopy(balances, at, balances, at + BALANCE_LONGS, balances.length - BALANCE_LONGS - at);
        }
        balances[at] = assetId;
        balances[at + 1] = available;
        balances[at + 2] = held;
        balances[at + 3] = version;
    }

    private int indexOfMarket(final int instrumentId)
    {
        return Arrays.binarySearch(instrumentIds, instrumentId);
    }

    /** Binary search. Returns the complement of the insertion point when the id is absent. */
    private int indexOfBalance(final int assetId)
    {
        final int count = balanceCount();
        int low = 0;
        int high = count;
        while (low < high)
        {
            final int middle = (low + high) >>> 1;
            if (balances[middle * BALANCE_LONGS] < assetId)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low < count && balances[low * BALANCE_LONGS] == assetId ? low : ~low;
    }

    private OrderView own(final long orderId)
    {
        final OrderView order = orders.order(orderId);
        return null != order && accountId == order.accountId() ? order : null;
    }

    /** Creates the market on first use. */
    AccountMarketView market(final int instrumentId)
    {
        final int index = indexOfMarket(instrumentId);
        if (index >= 0)
        {
            return markets[index];
        }
        final int at = ~index;
        markets = Arrays.copyOf(markets, markets.length + 1);
        System.arraycopy(markets, at, markets, at + 1, markets.length - 1 - at);
        markets[at] = new AccountMarketView(instrumentId, money.missing());
        instrumentIds = Arrays.copyOf(instrumentIds, markets.length);
        System.arraycopy(instrumentIds, at, instrumentIds, at + 1, markets.length - 1 - at);
        instrumentIds[at] = instrumentId;
        orders.onAccountMarketCreated();
        return markets[at];
    }

    /** Every market in which the account has ever had an order, sorted by instrument id. */
    List<AccountMarketView> markets()
    {
        return List.of(markets);
    }

    private List<AccountMarketView> marketsOf(final HistoryQuery query)
    {
        final List<AccountMarketView> wanted = new ArrayList<>();
        if (null != money.missing())
        {
            // A placeholder for markets whose orders all lie in the missing history.
            wanted.add(new AccountMarketView(HistoryQuery.EVERYWHERE, money.missing()));
        }
        for (final AccountMarketView market : markets)
        {
            if (HistoryQuery.EVERYWHERE == query.instrumentId() || market.instrumentId == query.instrumentId())
            {
                wanted.add(market);
            }
        }
        return wanted;
    }

    /** The last event applied to this account before it was saved. Replay skips events up to this one. */
    long restoredEventSeq()
    {
        return restoredEventSeq;
    }

    /** Saves or loads the account, except its orders and trades. */
    void image(final ModelSerializer image, final FundingHistory.Pools moneyPools, final long eventSeq)
    {
        restoredEventSeq = image.value(image.isReading() ? 0 : eventSeq);
        status = AccountStatus.get(image.code(status.value()));
        feeGroupId = image.value(feeGroupId);
        updateTimeNs = image.value(updateTimeNs);
        final List<BalanceView> known = new ArrayList<>(balances());
        image.each(known, BalanceView.NONE, (balance) -> balance.image(image));
        known.forEach(this::put);
        money.image(image, moneyPools);
    }

    void restore(final BalanceView balance, final long timeNs)
    {
        put(balance);
        updateTimeNs = timeNs;
    }
}
