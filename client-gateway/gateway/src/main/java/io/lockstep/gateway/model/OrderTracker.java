package io.lockstep.gateway.model;

import io.lockstep.gateway.model.ModelListener.OrderChange;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * Orders of all accounts, and what of them everybody may see in the books. Orders that wait for their stop price are in
 * no book; an iceberg is with the part that it shows. Mutable; only the read model's thread touches it.
 */
final class OrderTracker
{
    /** Ended orders that are kept of all accounts together. */
    static final int MAX_ENDED_ORDERS = 250_000;
    /** Trades that are kept of all accounts together; one between two accounts counts for both. */
    static final int MAX_ACCOUNT_TRADES = 1_000_000;

    private final LongFunction<AccountView> accounts;
    private final Long2ObjectHashMap<OrderView> orders = new Long2ObjectHashMap<>();
    private final Int2ObjectHashMap<BookView> books = new Int2ObjectHashMap<>();
    private final CandlePool candles = new CandlePool(Candles.MAX_CANDLES);
    private final HistoryPool<OrderView> endedOrders;
    private final HistoryPool<AccountTrade> accountTrades;
    private final OrderAmendments amendments = new OrderAmendments();
    private final OrderLists lists = new OrderLists(OrderLists.MAX_ENDED_LISTS);
    private final int maxTrades;
    private ModelListener listener = ModelListener.NONE;
    private OrderView arriving;
    private long eventSeq;
    private long timeNs;
    private long restoredEventSeq;
    private boolean isRestoring;

    OrderTracker(final LongFunction<AccountView> accounts, final int maxClosedOrders, final int maxTrades)
    {
        this.accounts = accounts;
        this.endedOrders = new HistoryPool<>(maxClosedOrders, MAX_ENDED_ORDERS);
        this.accountTrades = new HistoryPool<>(maxTrades, MAX_ACCOUNT_TRADES);
        this.maxTrades = maxTrades;
    }

    void listen(final ModelListener modelListener)
    {
        listener = modelListener;
    }

    /** All that follows belongs to this event. */
    void begin(final long nextEventSeq, final long clusterTimeNs, final boolean isFirstOfCommand)
    {
        eventSeq = nextEventSeq;
        timeNs = clusterTimeNs;
        isRestoring = nextEventSeq <= restoredEventSeq;
        if (isFirstOfCommand)
        {
            arriving = null;
        }
    }

    OrderState order(final long orderId)
    {
        return orders.get(orderId);
    }

    BookView book(final int instrumentId)
    {
        return books.get(instrumentId);
    }

    BookView open(final int instrumentId)
    {
        return books.computeIfAbsent(instrumentId, (id) -> new BookView(maxTrades, candles));
    }

    OrderLists lists()
    {
        return lists;
    }

    OrderAmendments amendments()
    {
        return amendments;
    }

    /** Accounts and books were written one after the other: up to this event some have more than others. */
    void restoredUntil(final long lastEventSeq)
    {
        restoredEventSeq = lastEventSeq;
    }

    long restoredEventSeq()
    {
        return restoredEventSeq;
    }

    /** Whether all have the same events. */
    boolean isWhole()
    {
        return eventSeq >= restoredEventSeq;
    }

    /** Whether an account had this event already when it was written. */
    boolean isKnown(final long accountId)
    {
        return isRestoring && accounts.apply(accountId).restoredEventSeq() >= eventSeq;
    }

    /** An order that this event changes; null when it is not kept, or has the event already. */
    private OrderView changing(final long orderId)
    {
        final OrderView order = orders.get(orderId);
        return null == order || isKnown(order.accountId()) ? null : order;
    }

    void listCreated(final OrderListCreatedDecoder event)
    {
        if (!isKnown(event.accountId()))
        {
            lists.created(event, timeNs);
        }
    }

    void accepted(final OrderAcceptedDecoder event)
    {
        if (isKnown(event.accountId()))
        {
            return;
        }
        final OrderView pending = orders.get(event.orderId());
        if (null != pending)
        {
            place(pending);
            return;
        }
        final OrderView order = new OrderView(event, timeNs, eventSeq);
        final OrderListView list = join(order);
        if (OrderStatus.PENDING_TRIGGER != order.status())
        {
            arriving = order;
        }
        add(order);
        if (null != list && list.isComplete())
        {
            listener.onOrderList(list);
        }
    }

    /** An order of a list whose turn comes when another is filled. */
    void pending(final OrderPendingDecoder event)
    {
        if (!isKnown(event.accountId()))
        {
            final OrderView order = new OrderView(event, timeNs, eventSeq);
            final OrderListView list = join(order);
            add(order);
            if (null != list && list.isComplete())
            {
                listener.onOrderList(list);
            }
        }
    }

    private void place(final OrderView order)
    {
        order.place(timeNs, eventSeq);
        if (OrderStatus.PENDING_TRIGGER != order.status())
        {
            arriving = order;
        }
        show(order, 0);
        listener.onOrder(order, OrderChange.ACCEPTED);
    }

    private OrderListView join(final OrderView order)
    {
        final OrderListView list = lists.accepted(order);
        if (null != list)
        {
            order.join(list);
        }
        return list;
    }

    private void add(final OrderView order)
    {
        orders.put(order.orderId(), order);
        accounts.apply(order.accountId()).add(order);
        show(order, 0);
        listener.onOrder(order, OrderChange.ACCEPTED);
    }

    void following(final OrderFollowingDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            order.trailingDelta(event.trailingDelta());
            if (OrderFollowingDecoder.priceNullValue() != event.price())
            {
                order.follow(timeNs);
            }
        }
    }

    void triggered(final OrderTriggeredDecoder event)
    {
        final OrderView order = changing(event.orderId());
        if (null != order)
        {
            arriving = order;
            final long before = order.shownQuantity();
            order.trigger(timeNs);
            show(order, before);
            listener.onOrder(order, OrderChange.TRIGGERED);
        }
    }

    void moved(final OrderMovedDecoder event)
    {
        final OrderView order = changing(event.orderId());
        if (null != order)
        {
            arriving = order;
            changeLevel(order, order.shownQuantity(), 0);
            order.move(event.price());
            show(order, 0);
            listener.onOrder(order, OrderChange.AMENDED);
        }
    }

    /** What shrinks it follows, and tells the listener. */
    void renamed(final OrderRenamedDecoder event)
    {
        final OrderView order = changing(event.orderId());
        if (null != order)
        {
            accounts.apply(order.accountId()).rename(order, event.clientOrderId());
        }
    }

    void reduced(final OrderReducedDecoder event)
    {
        final OrderView order = changing(event.orderId());
        if (null != order)
        {
            final long before = order.shownQuantity();
            final boolean isByOwner = CloseReason.SELF_TRADE != event.closeReason();
            if (isByOwner)
            {
                amendments.add(order.orderId(), amendment(order, event.quantity()));
            }
            order.reduce(event, order == arriving);
            show(order, before);
            listener.onOrder(order, isByOwner ? OrderChange.AMENDED : OrderChange.DECREMENTED);
            order.forgetOldId();
        }
    }

    private OrderAmendment amendment(final OrderView order, final long quantity)
    {
        final String id = order.clientOrderId();
        final String oldId = order.oldClientOrderId().isEmpty() ? id : order.oldClientOrderId();
        return new OrderAmendment(eventSeq, oldId, id, order.quantity(), quantity, timeNs);
    }

    void replaced(final OrderReplacedDecoder event)
    {
        final OrderView old = changing(event.replacedOrderId());
        if (null != old)
        {
            final long before = old.shownQuantity();
            old.end(OrderStatus.CANCELED, CloseReason.REPLACED);
            show(old, before);
            close(old);
            listener.onOrder(old, OrderChange.ENDED);
        }
        if (!isKnown(event.accountId()))
        {
            arriving = new OrderView(event, timeNs, eventSeq);
            add(arriving);
        }
    }

    void closed(final OrderClosedDecoder event)
    {
        final OrderView order = changing(event.orderId());
        if (null != order)
        {
            final long before = order.shownQuantity();
            order.close(event.cumQuantity(), event.cumQuoteAmount(), event.orderStatus(), event.closeReason());
            show(order, before);
            close(order);
            if (OrderStatus.FILLED != order.status())
            {
                listener.onOrder(order, OrderChange.ENDED);
            }
        }
    }

    void trade(final TradeDecoder event, final TradeView trade)
    {
        final boolean isAuction = Bool.TRUE == event.auction();
        final BookView book = open(event.instrumentId());
        if (!isRestoring || book.restoredEventSeq() < eventSeq)
        {
            book.add(trade);
            book.aggregateTrades().add(trade, isAuction ? AggregateTrades.NO_TAKER :
                Side.BUY == event.takerSide() ? event.buyerOrderId() : event.sellerOrderId());
        }
        fill(event.buyerOrderId(), event.quantity(), event.buyerCumQuantity(), event.buyerCumQuoteAmount(),
            event.buyerLeavesQuantity(), isAuction || Side.BUY == event.takerSide());
        fill(event.sellerOrderId(), event.quantity(), event.sellerCumQuantity(), event.sellerCumQuoteAmount(),
            event.sellerLeavesQuantity(), isAuction || Side.SELL == event.takerSide());
    }

    /** Id of an order's list, or none. */
    long listOf(final long orderId)
    {
        final OrderView order = orders.get(orderId);
        return null == order ? OrderState.NO_LIST : order.orderListId();
    }

    /** An account's side of a trade. */
    void traded(final long accountId, final AccountTrade trade)
    {
        if (!isKnown(accountId))
        {
            accountTrades.add(accounts.apply(accountId).market(trade.instrumentId()).trades, trade);
        }
    }

    /** The order is as the trade left it. */
    void tellFill(final AccountTrade fill)
    {
        final OrderView order = orders.get(fill.orderId());
        if (null != order)
        {
            listener.onFill(order, fill);
        }
    }

    private void fill(
        final long orderId,
        final long quantity,
        final long cumQuantity,
        final long cumQuoteAmount,
        final long leavesQuantity,
        final boolean isWhole)
    {
        final OrderView order = changing(orderId);
        if (null != order)
        {
            final long before = order.shownQuantity();
            order.fill(quantity, cumQuantity, cumQuoteAmount, leavesQuantity, isWhole);
            show(order, before);
            if (!order.isOpen())
            {
                close(order);
            }
        }
    }

    /** The order changed: so does what its level shows. */
    private void show(final OrderView order, final long before)
    {
        order.updated(timeNs, eventSeq);
        changeLevel(order, before, order.shownQuantity());
    }

    private void changeLevel(final OrderView order, final long before, final long after)
    {
        final long quantityDelta = after - before;
        if (0 != quantityDelta)
        {
            final int orderDelta = 0 == before ? 1 : 0 == after ? -1 : 0;
            open(order.instrumentId()).change(order.side(), order.price(), quantityDelta, orderDelta, eventSeq);
            listener.onLevel(order.instrumentId(), order.side(), order.price(), quantityDelta);
        }
    }

    private void close(final OrderView order)
    {
        final AccountView account = accounts.apply(order.accountId());
        if (account.close(order))
        {
            final OrderView dropped = endedOrders.add(account.market(order.instrumentId()).endedOrders, order);
            if (null != dropped)
            {
                orders.remove(dropped.orderId());
                amendments.forget(dropped.orderId());
                accounts.apply(dropped.accountId()).forget(dropped);
            }
            final OrderListView done = lists.ended(order.orderId(), timeNs);
            if (null != done)
            {
                listener.onOrderList(done);
            }
        }
    }

    /** Orders and trades of an account. The time is that of the first part of the image. */
    void image(final ModelImage image, final AccountView account, final long imageTimeNs)
    {
        final List<Integer> instrumentIds = new ArrayList<>(account.instrumentIds());
        image.each(instrumentIds, 0, (known) ->
        {
            final int instrumentId = image.value((int)known);
            image(image, account, account.market(instrumentId));
            return instrumentId;
        });
        if (image.isReading())
        {
            account.restoreEndedClientOrderIds();
        }
        // There are no more orders than events, so no order has a higher id than the last event.
        final long lastSeq = account.restoredEventSeq();
        lists.image(
            image, account.accountId(), new MissingHistory(lastSeq, 0, imageTimeNs, lastSeq), orders::get);
    }

    private void image(final ModelImage image, final AccountView account, final AccountMarket market)
    {
        final List<OrderView> open = new ArrayList<>();
        market.orders.values().stream().filter(OrderView::isOpen).forEach(open::add);
        image.each(open, null, (order) -> image(image, order));
        endedOrders.image(image, market.endedOrders, null, (order) -> image(image, order));
        accountTrades.image(image, market.trades, AccountTrade.NONE, (trade) -> trade.image(image));
        if (image.isReading())
        {
            open.forEach((order) -> restore(account, order));
            market.endedOrders.entries().forEach((order) -> restore(account, order));
        }
    }

    private OrderView image(final ModelImage image, final OrderView known)
    {
        final OrderView order = OrderView.image(image, known);
        amendments.image(image, order);
        return order;
    }

    void restore(final AccountView account, final OrderView order)
    {
        orders.put(order.orderId(), order);
        account.restore(order);
        changeLevel(order, 0, order.shownQuantity());
    }

    /** Take a list of a snapshot, which has its open orders alone. */
    void restore(final OrderListView list)
    {
        for (int i = 0; i < list.orderCount(); i++)
        {
            final OrderView order = orders.get(list.orderListId() + i);
            if (null == order)
            {
                list.onEnded(list.updateTimeNs());
            }
            else
            {
                list.add(order);
                order.join(list);
            }
        }
        lists.restore(list);
    }

    /** Go on with the books that others know, each of which becomes the one that is here. */
    void keepBooks(final OrderTracker known)
    {
        known.books.forEach((instrumentId, book) ->
        {
            book.take(open(instrumentId));
            books.put(instrumentId, book);
        });
    }
}
