package io.lockstep.projection.compact;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderOptionsSetDecoder;
import io.lockstep.sbe.event.OrderPeggedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.SelfTradePreventedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A flyweight that extracts the orders and accounts that an event concerns. Side 0 is the event's only order, or else
 * the buyer's order, the replacement or the taker. Side 1 is the seller's order, the replaced order or the maker. Not
 * thread-safe.
 */
public final class EventKeys
{
    /** No order, account, report or instrument has this number. */
    public static final int NONE = 0;
    public static final int SIDES = 2;

    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final EventView view = new EventView();
    private final long[] orderIds = new long[SIDES];
    private final long[] accountIds = new long[SIDES];
    private final long[] accountSeqs = new long[SIDES];
    private int instrumentId;

    /** Throws for an unknown event that is not skippable, because it may change an order. */
    public EventKeys wrap(final byte[] event)
    {
        buffer.wrap(event);
        view.wrap(buffer, 0);
        setOther(NONE, NONE, NONE);
        switch (view.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID ->
            {
                final OrderAcceptedDecoder order = view.accepted();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
            }
            case OrderPendingDecoder.TEMPLATE_ID ->
            {
                final OrderPendingDecoder order = view.pending();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
            }
            case OrderTriggeredDecoder.TEMPLATE_ID ->
            {
                final OrderTriggeredDecoder order = view.triggered();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
            }
            case OrderReducedDecoder.TEMPLATE_ID ->
            {
                final OrderReducedDecoder order = view.reduced();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
            }
            case OrderMovedDecoder.TEMPLATE_ID ->
            {
                final OrderMovedDecoder order = view.moved();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
            }
            case OrderClosedDecoder.TEMPLATE_ID ->
            {
                final OrderClosedDecoder order = view.closed();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
            }
            case OrderRenamedDecoder.TEMPLATE_ID ->
            {
                final OrderRenamedDecoder order = view.renamed();
                set(order.instrumentId(), order.orderId(), order.accountId(), NONE);
            }
            case OrderFollowingDecoder.TEMPLATE_ID ->
            {
                final OrderFollowingDecoder order = view.following();
                set(order.instrumentId(), order.orderId(), order.accountId(), NONE);
            }
            case OrderOptionsSetDecoder.TEMPLATE_ID ->
            {
                final OrderOptionsSetDecoder order = view.options();
                set(order.instrumentId(), order.orderId(), order.accountId(), NONE);
            }
            case OrderPeggedDecoder.TEMPLATE_ID ->
            {
                final OrderPeggedDecoder order = view.pegged();
                set(order.instrumentId(), order.orderId(), order.accountId(), NONE);
            }
            default -> wrapOther();
        }
        return this;
    }

    private void wrapOther()
    {
        switch (view.templateId())
        {
            case TradeDecoder.TEMPLATE_ID ->
            {
                final TradeDecoder trade = view.trade();
                set(trade.instrumentId(), trade.buyerOrderId(), trade.buyerAccountId(), trade.buyerAccountSeq());
                setOther(trade.sellerOrderId(), trade.sellerAccountId(), trade.sellerAccountSeq());
            }
            case OrderReplacedDecoder.TEMPLATE_ID ->
            {
                final OrderReplacedDecoder order = view.replaced();
                set(order.instrumentId(), order.orderId(), order.accountId(), order.accountSeq());
                setOther(order.replacedOrderId(), order.accountId(), order.accountSeq());
            }
            case SelfTradePreventedDecoder.TEMPLATE_ID ->
            {
                final SelfTradePreventedDecoder match = view.prevented();
                set(match.instrumentId(), match.takerOrderId(), match.accountId(), NONE);
                setOther(match.makerOrderId(), match.accountId(), NONE);
            }
            case OrderListCreatedDecoder.TEMPLATE_ID ->
                set(view.orderList().instrumentId(), NONE, view.orderList().accountId(), NONE);
            default ->
            {
                view.requireKnownOrSkippable();
                set(NONE, NONE, NONE, NONE);
            }
        }
    }

    private void set(final int marketId, final long orderId, final long accountId, final long accountSeq)
    {
        instrumentId = marketId;
        orderIds[0] = orderId;
        accountIds[0] = accountId;
        accountSeqs[0] = accountSeq;
    }

    private void setOther(final long orderId, final long accountId, final long accountSeq)
    {
        orderIds[1] = orderId;
        accountIds[1] = accountId;
        accountSeqs[1] = accountSeq;
    }

    public EventView view()
    {
        return view;
    }

    public long eventSeq()
    {
        return view.header().eventSeq();
    }

    public long timeNs()
    {
        return view.header().clusterTimeNs();
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public long orderId(final int side)
    {
        return orderIds[side];
    }

    public long accountId(final int side)
    {
        return accountIds[side];
    }

    /** {@link #NONE} unless the event is a report to that side's account. */
    public long accountSeq(final int side)
    {
        return accountSeqs[side];
    }

    public boolean isReportTo(final long accountId)
    {
        return accountId == accountIds[0] && NONE != accountSeqs[0] ||
            accountId == accountIds[1] && NONE != accountSeqs[1];
    }

    public boolean isTrade()
    {
        return TradeDecoder.TEMPLATE_ID == view.templateId();
    }

    public boolean isList()
    {
        return OrderListCreatedDecoder.TEMPLATE_ID == view.templateId();
    }

    /** Whether the event places the order of side 0. A pending order is placed twice. */
    public boolean isPlacement()
    {
        final int templateId = view.templateId();
        return OrderAcceptedDecoder.TEMPLATE_ID == templateId || OrderPendingDecoder.TEMPLATE_ID == templateId ||
            OrderReplacedDecoder.TEMPLATE_ID == templateId;
    }

    /** Whether the event can be the last of that side's order. */
    public boolean isEnd(final int side)
    {
        return switch (view.templateId())
        {
            case OrderClosedDecoder.TEMPLATE_ID -> 0 == side;
            case OrderReplacedDecoder.TEMPLATE_ID -> 1 == side;
            case TradeDecoder.TEMPLATE_ID ->
                0 == (0 == side ? view.trade().buyerLeavesQuantity() : view.trade().sellerLeavesQuantity());
            default -> false;
        };
    }

    /** The client id that the event gives to an order or a list, or null. */
    public String clientId()
    {
        return switch (view.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID -> view.accepted().clientOrderId();
            case OrderPendingDecoder.TEMPLATE_ID -> view.pending().clientOrderId();
            case OrderReplacedDecoder.TEMPLATE_ID -> view.replaced().clientOrderId();
            case OrderRenamedDecoder.TEMPLATE_ID -> view.renamed().clientOrderId();
            case OrderListCreatedDecoder.TEMPLATE_ID -> view.orderList().clientListId();
            default -> null;
        };
    }
}
