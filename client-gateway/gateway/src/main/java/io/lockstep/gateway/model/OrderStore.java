package io.lockstep.gateway.model;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.AccountTradeStore;
import io.lockstep.gateway.model.history.ClosedOrderStore;
import io.lockstep.gateway.model.history.HistoryEvictor;
import io.lockstep.gateway.model.history.HistoryGap;
import io.lockstep.gateway.model.history.TradeView;
import io.lockstep.gateway.model.order.ClientOrderIdIndex;
import io.lockstep.gateway.model.order.MassCancelCollector;
import io.lockstep.gateway.model.order.OrderAmendment;
import io.lockstep.gateway.model.order.OrderAmendments;
import io.lockstep.gateway.model.order.OrderChainIndex;
import io.lockstep.gateway.model.order.OrderListView;
import io.lockstep.gateway.model.order.OrderLists;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderListener;
import io.lockstep.projection.OrderProjection;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.sbe.order.OrderFieldValues;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Extends the {@link OrderProjection} for the gateway: indexes by account and client order id, price levels, and a
 * bounded history. The {@link ModelListener} gets every order from the projection, never from the history. Not
 * thread-safe.
 */
final class OrderStore implements OrderListener
{
    /** Closed orders retained across all accounts. */
    static final int MAX_CLOSED_ORDERS = 250_000;
    /** Fills retained across all accounts. A trade takes two entries, one per side. */
    static final int MAX_ACCOUNT_TRADES = 1_000_000;

    final OrderProjection projection = new OrderProjection(this);
    final OrderAmendments amendments = new OrderAmendments();
    final OrderChainIndex chains = new OrderChainIndex();
    final OrderLists lists = new OrderLists(OrderLists.MAX_CLOSED_LISTS);
    final PreventedMatchRecorder preventedMatches;

    private final ModelState state;
    private final ClosedOrderStore closedOrders = new ClosedOrderStore();
    private final AccountTradeStore accountTrades = new AccountTradeStore();
    private final ClientOrderIdIndex byClientOrderId = new ClientOrderIdIndex(closedOrders);
    private final HistoryEvictor<ClosedOrderStore.Entry> orderPool;
    private final HistoryEvictor<AccountTradeStore.Entry> tradePool;
    private long accountMarketCount;
    /** The estimated heap size of the optional fields of all open orders. */
    private long fieldsBytes;
    private long lastEvictedEventSeq;
    /** The fill currently being applied. */
    private AccountTrade fill;

    OrderStore(final ModelState state, final int maxClosedOrders, final int maxTrades)
    {
        this.state = state;
        this.preventedMatches = new PreventedMatchRecorder(state, projection);
        this.orderPool = new HistoryEvictor<>(maxClosedOrders, MAX_CLOSED_ORDERS, closedOrders.layout());
        this.tradePool = new HistoryEvictor<>(maxTrades, MAX_ACCOUNT_TRADES, accountTrades.layout());
    }

    /** Returns an open order, a copy of a recently closed one, or null. */
    OrderView order(final long orderId)
    {
        final OrderView open = projection.order(orderId);
        return null != open ? open : closedOrders.order(orderId);
    }

    OrderView order(final long accountId, final String clientOrderId)
    {
        return byClientOrderId.find(accountId, clientOrderId);
    }

    /** The last event that changed an order which has been evicted since the model was built or loaded. */
    long lastEvictedEventSeq()
    {
        return lastEvictedEventSeq;
    }

    void onAccountMarketCreated()
    {
        accountMarketCount++;
    }

    long heapBytes()
    {
        return fieldsBytes + projection.size() * HeapEstimator.OPEN_ORDER_BYTES +
            closedOrders.heapBytes() + orderPool.entryCount() * HeapEstimator.CLOSED_ORDER_INDEX_BYTES +
            accountTrades.heapBytes() + tradePool.entryCount() * HeapEstimator.ACCOUNT_TRADE_INDEX_BYTES +
            chains.chainCount() * HeapEstimator.CHAIN_BYTES +
            accountMarketCount * HeapEstimator.ACCOUNT_MARKET_BYTES +
            (preventedMatches.pool.entryCount() + 2L * chains.aliasCount()) * HeapEstimator.HISTORY_ENTRY_BYTES +
            amendments.count() * HeapEstimator.HISTORY_ENTRY_BYTES + lists.count() * HeapEstimator.ORDER_LIST_BYTES;
    }

    private static long fieldsBytesOf(final OrderView order)
    {
        final OrderFieldValues fields = order.extras().whole();
        return null == fields || fields.isEmpty() ? 0 :
            HeapEstimator.ORDER_FIELDS_BYTES + (0 == fields.memoSize() ? 0 : HeapEstimator.MEMO_BYTES);
    }

    void rename(final OrderView order, final OrderRenamedDecoder event)
    {
        byClientOrderId.removeOpen(order);
        chains.addAlias(order, order.clientOrderId());
        projection.onOrderRenamed(event);
        byClientOrderId.putOpen(order);
    }

    void reduce(final OrderView order, final OrderReducedDecoder event)
    {
        if (CloseReason.SELF_TRADE != event.closeReason())
        {
            final String id = order.clientOrderId();
            final String oldId = order.oldClientOrderId().isEmpty() ? id : order.oldClientOrderId();
            amendments.add(order.orderId(), new OrderAmendment(
                state.eventSeq, oldId, id, order.quantity(), event.quantity(), state.clusterTimeNs));
        }
        projection.onOrderReduced(event);
    }

    /** Applies one account's side of a trade. */
    void fill(final TradeDecoder event, final Side side, final TradeView view)
    {
        final boolean isBuyer = Side.BUY == side;
        final long orderId = isBuyer ? event.buyerOrderId() : event.sellerOrderId();
        final OrderView order = projection.order(orderId);
        fill = new AccountTrade(
            view, event.instrumentId(), orderId, null == order ? OrderInfo.NO_LIST : order.orderListId(),
            isBuyer ? event.buyerFee() : event.sellerFee(), isBuyer ? event.baseAssetId() : event.quoteAssetId(),
            isBuyer, side != event.takerSide(), state.eventSeq);
        final AccountView account = state.accountOf(isBuyer ? event.buyerAccountId() : event.sellerAccountId());
        final AccountTradeStore.Entry evicted =
            account.market(event.instrumentId()).add(tradePool, accountTrades.add(fill));
        if (null != evicted)
        {
            accountTrades.remove(evicted);
        }
        projection.onTrade(event, side);
    }

    private AccountMarketView marketOf(final OrderView order)
    {
        return state.accountOf(order.accountId()).market(order.instrumentId());
    }

    @Override
    public void onOpened(final OrderView order)
    {
        marketOf(order).openOrders.add(order);
        byClientOrderId.putOpen(order);
        chains.add(order);
        fieldsBytes += fieldsBytesOf(order);
        final OrderListView list = lists.accepted(order);
        if (null != list && list.isComplete())
        {
            state.listener.onOrderList(list);
        }
    }

    @Override
    public void onDisplayed(final OrderView order, final long quantityBefore, final long quantityAfter)
    {
        final long quantityDelta = quantityAfter - quantityBefore;
        final int orderDelta = 0 == quantityBefore ? 1 : 0 == quantityAfter ? -1 : 0;
        state.bookOf(order.instrumentId())
            .change(order.side(), order.price(), quantityDelta, orderDelta, state.eventSeq);
        state.listener.onLevel(order.instrumentId(), order.side(), order.price(), quantityDelta);
    }

    @Override
    public void onChanged(final OrderView order, final OrderChange change)
    {
        state.listener.onOrder(order, change);
    }

    @Override
    public void onFill(final OrderView order, final TradeDecoder trade)
    {
        state.listener.onFill(order, fill);
    }

    @Override
    public void onClosed(final OrderView order)
    {
        final AccountMarketView market = marketOf(order);
        market.openOrders.remove(order);
        fieldsBytes -= fieldsBytesOf(order);
        final ClosedOrderStore.Entry closed = addClosed(order);
        byClientOrderId.onClosed(order, closed);
        final ClosedOrderStore.Entry evicted = market.add(orderPool, closed);
        if (null != evicted)
        {
            evict(evicted);
        }
        final OrderListView done = lists.ended(order.orderId(), state.clusterTimeNs);
        if (null != done)
        {
            state.listener.onOrderList(done);
        }
        final List<MassCancelCollector> collectors = state.cancelCollectors.get(order.accountId());
        if (null != collectors)
        {
            collectors.forEach((collector) -> collector.onClosed(order, done));
        }
    }

    @Override
    public void onReleased(final OrderView order)
    {
        closedOrders.update(order);
    }

    private void evict(final ClosedOrderStore.Entry order)
    {
        lastEvictedEventSeq = Math.max(lastEvictedEventSeq, order.eventSeq());
        byClientOrderId.evict(order);
        if (order.hasExtras())
        {
            chains.evict(order.order());
        }
        amendments.evict(order.orderId());
        closedOrders.remove(order);
    }

    /**
     * Saves or loads an account's orders, trades and lists. A large account's open orders follow separately, through
     * {@link #imageOfOpenOrder}.
     */
    void image(final ModelSerializer image, final AccountView account, final boolean hasOpenOrders)
    {
        image.each(new ArrayList<>(account.markets()), null, (known) ->
        {
            final AccountMarketView market = account.market(image.value(null == known ? 0 : known.instrumentId));
            final List<OrderView> open = new ArrayList<>();
            if (hasOpenOrders)
            {
                market.openOrders.forEach(open::add);
                open.sort(Comparator.comparingLong(OrderView::orderId));
            }
            image.each(open, OrderCodec.BLANK, (order) -> image(image, order));
            market.image(image, orderPool, (order) -> imageOfClosed(image, order), tradePool,
                (trade) -> accountTrades.image(image, trade));
            market.imageOfPreventedMatches(image, preventedMatches.pool);
            if (image.isReading())
            {
                chains.evictedSets().forEach((ids) -> ids.onUnknownUpTo(market.closedOrders().highestDroppedId()));
            }

            return market;
        });
        // Every order causes an event, so the last event sequence is an upper bound for order ids.
        final long lastSeq = account.restoredEventSeq();
        lists.image(
            image, account.accountId(), new HistoryGap(lastSeq, 0, state.clusterTimeNs, lastSeq), this::order);
    }

    private OrderView image(final ModelSerializer image, final OrderView known)
    {
        final OrderView order = OrderCodec.image(image, known);
        amendments.image(image, order);
        if (image.isReading())
        {
            restore(order);
        }
        return order;
    }

    private ClosedOrderStore.Entry imageOfClosed(final ModelSerializer image, final ClosedOrderStore.Entry known)
    {
        if (!image.isReading())
        {
            closedOrders.save(image, known);
            amendments.image(image, known.orderId());
            return known;
        }
        final OrderView order = OrderCodec.image(image, OrderCodec.BLANK);
        amendments.image(image, order);
        restoreChain(order);
        final ClosedOrderStore.Entry closed = addClosed(order);
        byClientOrderId.restoreClosed(order, closed);
        return closed;
    }

    /**
     * Saves or loads one open order whose account was saved in an earlier part. If an order occurs twice, the first
     * copy wins.
     */
    void imageOfOpenOrder(final ModelSerializer image, final OrderView known)
    {
        final OrderView order = OrderCodec.image(image, known);
        final boolean isCopy = image.isReading() && null != projection.order(order.orderId());
        (isCopy ? new OrderAmendments() : amendments).image(image, order);
        if (image.isReading() && !isCopy)
        {
            // Reuse the instance that was loaded with the order's list, so that list and model share it.
            final OrderView listed = lists.openOrder(order.orderId());
            restore(null == listed ? order : listed);
        }
    }

    private ClosedOrderStore.Entry addClosed(final OrderView order)
    {
        if (CloseReason.REDUCED_TO_FILLED == order.closeReason())
        {
            chains.addAlias(order, order.cancelClientOrderId());
        }
        return closedOrders.add(order);
    }

    private void restoreChain(final OrderView order)
    {
        chains.add(order);
        amendments.of(order.orderId(), 0, Integer.MAX_VALUE)
            .forEach((amendment) -> chains.addAlias(order, amendment.oldClientOrderId()));
    }

    /** Adds an open order. */
    void restore(final OrderView order)
    {
        byClientOrderId.putOpen(order);
        restoreChain(order);
        fieldsBytes += fieldsBytesOf(order);
        projection.restore(order);
        marketOf(order).openOrders.add(order);
        if (0 != order.displayedQuantity())
        {
            onDisplayed(order, 0, order.displayedQuantity());
        }
    }

    /** Restores a list from a node snapshot, which holds only the list's open orders. */
    void restore(final OrderListView list)
    {
        for (int i = 0; i < list.orderCount(); i++)
        {
            final OrderView order = projection.order(list.orderListId() + i);
            if (null == order)
            {
                list.onOrderClosed(list.updateTimeNs());
            }
            else
            {
                list.add(order);
                projection.restoreListId(order, list.orderListId());
            }
        }
        lists.restore(list);
    }
}
