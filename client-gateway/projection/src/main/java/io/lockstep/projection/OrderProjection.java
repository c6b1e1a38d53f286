package io.lockstep.projection;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.ApiKeyChangedDecoder;
import io.lockstep.sbe.event.ApiKeyRevokedDecoder;
import io.lockstep.sbe.event.ApprovalChangedDecoder;
import io.lockstep.sbe.event.ApprovalRuleChangedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.EventHeaderDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.sbe.event.ListenKeyChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderLimitsChangedDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import io.lockstep.sbe.event.OrderPeggedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.StateHashTakenDecoder;
import io.lockstep.sbe.event.TradeDecoder;

/**
 * The open orders of all accounts, as a function of the events. It keeps no closed order: a consumer that wants history
 * takes them from {@link OrderListener#onClosed}. Events of orders that it does not hold are ignored, so a consumer may
 * leave out accounts. Not thread-safe.
 */
public final class OrderProjection implements EventListener
{
    private final KeyedSet<OrderView> orders = new KeyedSet<>(OrderView::orderId);
    private final OrderListener listener;
    /** The latest aggressing order, and the first event of its command. */
    private OrderView taker;
    private long commandEventSeq;
    /** The id range of the latest list's orders: {@code listId} inclusive to {@code listEndId} exclusive. */
    private long listId;
    private long listEndId;

    /** The latest options, which precede the first event of their order. */
    private OrderExtras options;
    private long optionsOrderId;

    /** The id of the latest cancel that had one, and the first event of its command. */
    private String cancelId;
    private long attributedEventSeq = -1;
    private long cancelEventSeq = OrderInfo.NONE;

    /** The latest order that closed for a reason of its own. The other orders of its list close next. */
    private long closedOrderId;

    public OrderProjection(final OrderListener listener)
    {
        this.listener = listener;
    }

    /** An open order, or null. */
    public OrderView order(final long orderId)
    {
        return orders.get(orderId);
    }

    public int size()
    {
        return orders.size();
    }

    /** Adds a saved open order. The listener is not called. */
    public void restore(final OrderView order)
    {
        orders.add(order);
    }

    /** Assigns a restored order to its list, for sources that store the list after its orders. */
    public void restoreListId(final OrderView order, final long orderListId)
    {
        order.join(orderListId);
    }

    @Override
    public void onOrderListCreated(final OrderListCreatedDecoder event)
    {
        listId = event.orderListId();
        listEndId = listId + event.orderCount();
    }

    @Override
    public void onOrderOptionsSet(final OrderOptionsSetDecoder event)
    {
        options = OrderExtras.of(event);
        optionsOrderId = event.orderId();
    }

    /** The listener is notified at the OrderTriggered event that follows. */
    @Override
    public void onOrderPegged(final OrderPeggedDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            order.resolve(event.price(), order.quantity());
        }
    }

    @Override
    public void onCancelRequested(final CancelRequestedDecoder event)
    {
        cancelId = event.cancelClientOrderId();
        cancelEventSeq = commandOf(event.eventHeader());
    }

    /** The listener is notified at the OrderReduced and OrderClosed events that follow. */
    @Override
    public void onSelfTradePrevented(final SelfTradePreventedDecoder event)
    {
        if (SelfTradePrevention.EXPIRE_MAKER != event.selfTradePrevention())
        {
            prevent(orders.get(event.takerOrderId()), event.eventHeader());
        }
        if (SelfTradePrevention.EXPIRE_TAKER != event.selfTradePrevention())
        {
            prevent(orders.get(event.makerOrderId()), event.eventHeader());
        }
        final OrderView byQuote = isQuoteDecrement(event) ? orders.get(event.takerOrderId()) : null;
        if (null != byQuote)
        {
            byQuote.extras(byQuote.extras().decrementedBy(event.makerPreventedQuantity()));
        }
    }

    /**
     * Whether DECREMENT reduces a taker by quote quantity by the quantity that the maker lost. Such a taker gets no
     * OrderReduced event.
     */
    public static boolean isQuoteDecrement(final SelfTradePreventedDecoder event)
    {
        return SelfTradePrevention.DECREMENT == event.selfTradePrevention() &&
            SelfTradePreventedDecoder.takerPreventedQuantityNullValue() == event.takerPreventedQuantity();
    }

    private static void prevent(final OrderView order, final EventHeaderDecoder header)
    {
        if (null != order)
        {
            order.extras(order.extras().preventedBy(header.eventSeq()));
        }
    }

    @Override
    public void onOrderPending(final OrderPendingDecoder event)
    {
        final OrderView order = new OrderView(new OrderTerms(
            event.orderId(), event.accountId(), event.instrumentId(), event.clientOrderId(), event.price(),
            event.quantity(), OrderInfo.NONE, event.stopPrice(), event.displayQuantity(), OrderInfo.NONE,
            event.side(), event.orderType(), event.timeInForce(), event.selfTradePrevention(),
            event.eventHeader().clusterTimeNs(), OrderView.NO_ORDER));
        order.trail(event.trailingDelta(), OrderInfo.NONE);
        order.pend();
        open(order, event.eventHeader());
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event)
    {
        final long timeNs = event.eventHeader().clusterTimeNs();
        final OrderView pending = orders.get(event.orderId());
        final OrderView order = null != pending ? pending : new OrderView(event);
        if (null != pending)
        {
            pending.resolve(event.price(), event.quantity());
        }
        order.accept(timeNs);
        if (!order.isConditional())
        {
            arrive(order, event.eventHeader());
        }
        if (null == pending)
        {
            open(order, event.eventHeader());
        }
        else
        {
            update(order, 0, event.eventHeader());
            listener.onChanged(order, OrderChange.ACCEPTED);
        }
    }

    @Override
    public void onOrderFollowing(final OrderFollowingDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            order.trail(event.trailingDelta(), OrderFollowingDecoder.priceNullValue() == event.price() ?
                order.trailingTimeNs() : event.eventHeader().clusterTimeNs());
        }
    }

    @Override
    public void onOrderTriggered(final OrderTriggeredDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            arrive(order, event.eventHeader());
            order.startWorking(event.eventHeader().clusterTimeNs());
            update(order, 0, event.eventHeader());
            listener.onChanged(order, OrderChange.TRIGGERED);
        }
    }

    @Override
    public void onOrderMoved(final OrderMovedDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            arrive(order, event.eventHeader());
            if (0 != order.displayedQuantity())
            {
                listener.onDisplayed(order, order.displayedQuantity(), 0);
            }
            order.move(event.price());
            update(order, 0, event.eventHeader());
            listener.onChanged(order, OrderChange.AMENDED);
        }
    }

    /** The listener is notified at the OrderReduced event that follows. */
    @Override
    public void onOrderRenamed(final OrderRenamedDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            order.rename(event.clientOrderId());
        }
    }

    @Override
    public void onOrderReduced(final OrderReducedDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            final long before = order.displayedQuantity();
            final boolean isSelfTrade = CloseReason.SELF_TRADE == event.closeReason();
            order.reduce(event, order == taker && commandEventSeq == commandOf(event.eventHeader()));
            update(order, before, event.eventHeader());
            listener.onChanged(order, isSelfTrade ? OrderChange.DECREMENTED : OrderChange.AMENDED);
            order.clearOldClientOrderId();
        }
    }

    @Override
    public void onOrderReplaced(final OrderReplacedDecoder event)
    {
        final OrderView old = orders.get(event.replacedOrderId());
        if (null != old)
        {
            final long before = old.displayedQuantity();
            old.close(OrderStatus.CANCELED, CloseReason.REPLACED);
            end(old, before, event.eventHeader());
        }
        final long timeNs = event.eventHeader().clusterTimeNs();
        final OrderView order = new OrderView(new OrderTerms(
            event.orderId(), event.accountId(), event.instrumentId(), event.clientOrderId(), event.price(),
            event.quantity(), OrderInfo.NONE, OrderInfo.NONE, OrderInfo.NONE, OrderInfo.NONE, event.side(),
            event.orderType(), event.timeInForce(), event.selfTradePrevention(), timeNs, event.replacedOrderId()));
        order.startWorking(timeNs);
        arrive(order, event.eventHeader());
        open(order, event.eventHeader());
    }

    @Override
    public void onOrderClosed(final OrderClosedDecoder event)
    {
        final OrderView order = orders.get(event.orderId());
        if (null != order)
        {
            final long before = order.displayedQuantity();
            if (CloseReason.ORDER_LIST != event.closeReason())
            {
                closedOrderId = order.orderId();
            }
            else if (OrderStatus.PENDING_NEW == order.status() && closedOrderId == order.orderListId())
            {
                order.extras(order.extras().closedWhilePending());
            }
            order.close(event);
            end(order, before, event.eventHeader());
        }
        else if (null != taker && taker.orderId() == event.orderId())
        {
            // The taker's last fill already closed it. This event only releases the rest of its hold.
            taker.close(event);
            taker.updated(event.eventHeader().clusterTimeNs(), event.eventHeader().eventSeq());
            listener.onReleased(taker);
        }
    }

    @Override
    public void onTrade(final TradeDecoder event)
    {
        onTrade(event, Side.BUY);
        onTrade(event, Side.SELL);
    }

    /** Applies one side of a trade. */
    public void onTrade(final TradeDecoder event, final Side side)
    {
        final OrderView order = orders.get(Side.BUY == side ? event.buyerOrderId() : event.sellerOrderId());
        if (null != order)
        {
            final long before = order.displayedQuantity();
            order.fill(event, Bool.TRUE != event.auction() && side != event.takerSide());
            update(order, before, event.eventHeader());
            listener.onFill(order, event);
        }
    }

    private static long commandOf(final EventHeaderDecoder header)
    {
        return header.eventSeq() - header.indexInCommand();
    }

    private void arrive(final OrderView order, final EventHeaderDecoder header)
    {
        taker = order;
        commandEventSeq = commandOf(header);
    }

    private void open(final OrderView order, final EventHeaderDecoder header)
    {
        if (order.orderId() >= listId && order.orderId() < listEndId)
        {
            order.join(listId);
        }
        if (order.orderId() == optionsOrderId)
        {
            order.extras(options);
        }
        orders.add(order);
        listener.onOpened(order);
        update(order, 0, header);
        listener.onChanged(order, OrderChange.ACCEPTED);
    }

    private void end(final OrderView order, final long displayedBefore, final EventHeaderDecoder header)
    {
        // A replacement's trades may trigger maker protection, which cancels another account's quotes. Those must not
        // get this cancel's id.
        if (OrderStatus.CANCELED == order.status() && cancelEventSeq == commandOf(header) &&
            CloseReason.MAKER_PROTECTION != order.closeReason())
        {
            order.cancelledByStaff(attributedEventSeq == cancelEventSeq).cancelClientOrderId(cancelId);
        }
        update(order, displayedBefore, header);
        listener.onChanged(order, OrderStatus.FILLED == order.status() ? OrderChange.COMPLETED : OrderChange.ENDED);
        // Keep the cancel id of an order that was reduced to filled, because FIX identifies it by the id of the replace
        // request that ended its chain.
        order.cancelledByStaff(false).cancelClientOrderId(
            CloseReason.REDUCED_TO_FILLED == order.closeReason() ? order.cancelClientOrderId() : "");
    }

    private void update(final OrderView order, final long displayedBefore, final EventHeaderDecoder header)
    {
        order.updated(header.clusterTimeNs(), header.eventSeq());
        if (displayedBefore != order.displayedQuantity())
        {
            listener.onDisplayed(order, displayedBefore, order.displayedQuantity());
        }
        if (!order.isOpen())
        {
            orders.remove(order);
            listener.onClosed(order);
        }
    }

    // The other events change no order.

    @Override
    public void onGenesisRecorded(final GenesisRecordedDecoder event)
    {
    }

    @Override
    public void onAssetCreated(final AssetCreatedDecoder event)
    {
    }

    @Override
    public void onInstrumentCreated(final InstrumentCreatedDecoder event)
    {
    }

    @Override
    public void onAccountCreated(final AccountCreatedDecoder event)
    {
    }

    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event)
    {
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event)
    {
    }

    @Override
    public void onStateHashTaken(final StateHashTakenDecoder event)
    {
    }

    @Override
    public void onAccountChanged(final AccountChangedDecoder event)
    {
    }

    @Override
    public void onInstrumentUpdated(final InstrumentUpdatedDecoder event)
    {
    }

    @Override
    public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder event)
    {
    }

    @Override
    public void onFeesChanged(final FeesChangedDecoder event)
    {
    }

    @Override
    public void onOrderHoldRaised(final OrderHoldRaisedDecoder event)
    {
    }

    @Override
    public void onClosureChanged(final ClosureChangedDecoder event)
    {
    }

    @Override
    public void onApprovalRuleChanged(final ApprovalRuleChangedDecoder event)
    {
    }

    @Override
    public void onApprovalChanged(final ApprovalChangedDecoder event)
    {
    }

    @Override
    public void onOrderRatesChanged(final OrderRatesChangedDecoder event)
    {
    }

    @Override
    public void onCommandAttributed(final CommandAttributedDecoder event)
    {
        attributedEventSeq = commandOf(event.eventHeader());
    }

    @Override
    public void onApiKeyChanged(final ApiKeyChangedDecoder event)
    {
    }

    @Override
    public void onApiKeyRevoked(final ApiKeyRevokedDecoder event)
    {
    }

    @Override
    public void onListenKeyChanged(final ListenKeyChangedDecoder event)
    {
    }

    @Override
    public void onOrderLimitsChanged(final OrderLimitsChangedDecoder event)
    {
    }
}
