package io.lockstep.settlement.export;

import io.lockstep.client.event.EventView;
import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderListener;
import io.lockstep.projection.OrderProjection;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.collections.Long2LongHashMap;

import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Exports one record per change of the shared {@link OrderProjection}. It adds only the time priority, which the
 * projection does not track. Single-threaded.
 */
final class OrderRecordMapper implements RecordMapper, OrderListener
{
    private final OrderProjection projection = new OrderProjection(this);
    private final MarketFormatter markets = new MarketFormatter();
    /** By id of an open order: when it was last moved to another price. */
    private final Long2LongHashMap movedNs = new Long2LongHashMap(OrderInfo.NONE);
    /** By id of an open iceberg: when it last replenished its displayed quantity. */
    private final Long2LongHashMap replenishedNs = new Long2LongHashMap(OrderInfo.NONE);
    /** It has the options of one run and no state, so a checkpoint leaves it out. */
    private final transient OrderRecordEncoder encoder;
    private EventView event;
    private Consumer<String> target;
    private int recordInEvent;
    /** The order that the current event has opened, or null. */
    private OrderView opened;
    /** Whether the current event places a pending order with another quantity, as an OPO does. */
    private boolean isResized;

    OrderRecordMapper(final Function<MarketFormatter, OrderRecordEncoder> encoderFactory)
    {
        encoder = encoderFactory.apply(markets);
    }

    @Override
    public void onEvent(final RecordedEvent recorded, final Consumer<String> lines)
    {
        event = recorded.view();
        target = lines;
        recordInEvent = 0;
        opened = null;
        markets.learn(event);
        trackPriority();
        isResized = OrderAcceptedDecoder.TEMPLATE_ID == event.templateId() && isResizedBy(event.accepted());
        EventDispatcher.dispatch(event, projection);
        if (CommandRejectedDecoder.TEMPLATE_ID == event.templateId())
        {
            final String line = encoder.encodeReject(nextSequence(), timeNs(), event.rejected());
            if (null != line)
            {
                target.accept(line);
            }
        }
    }

    private boolean isResizedBy(final OrderAcceptedDecoder accepted)
    {
        final OrderView pending = projection.order(accepted.orderId());
        return null != pending && pending.quantity() != accepted.quantity();
    }

    /** Runs before the projection applies the event, because it needs the previous displayed quantity. */
    private void trackPriority()
    {
        if (OrderMovedDecoder.TEMPLATE_ID == event.templateId())
        {
            movedNs.put(event.moved().orderId(), timeNs());
        }
        else if (OrderReducedDecoder.TEMPLATE_ID == event.templateId() &&
            CloseReason.SELF_TRADE == event.reduced().closeReason())
        {
            final OrderReducedDecoder reduced = event.reduced();
            trackReplenishment(reduced.orderId(), reduced.reducedQuantity(), reduced.leavesQuantity());
        }
        else if (TradeDecoder.TEMPLATE_ID == event.templateId() && Bool.TRUE != event.trade().auction())
        {
            final TradeDecoder trade = event.trade();
            final boolean isBuyerMaker = Side.SELL == trade.takerSide();
            trackReplenishment(isBuyerMaker ? trade.buyerOrderId() : trade.sellerOrderId(), trade.quantity(),
                isBuyerMaker ? trade.buyerLeavesQuantity() : trade.sellerLeavesQuantity());
        }
    }

    private void trackReplenishment(final long orderId, final long takenQuantity, final long leavesQuantity)
    {
        final OrderView order = projection.order(orderId);
        if (OrderInfo.NONE != order.displayQuantity() && takenQuantity >= order.displayedQuantity() &&
            leavesQuantity > 0)
        {
            replenishedNs.put(orderId, timeNs());
        }
    }

    @Override
    public void onOpened(final OrderView order)
    {
        opened = order;
    }

    @Override
    public void onDisplayed(final OrderView order, final long quantityBefore, final long quantityAfter)
    {
    }

    @Override
    public void onClosed(final OrderView order)
    {
    }

    @Override
    public void onChanged(final OrderView view, final OrderChange change)
    {
        final ExportedOrder order = export(view);
        final OrderEvent type = switch (change)
        {
            // A pending stop that is placed stays inactive, so it gets a record only for a new quantity.
            case ACCEPTED -> view == opened ? OrderEvent.ACCEPTED : order.isActivated() ? OrderEvent.ACTIVATED :
                isResized ? OrderEvent.DECREMENTED : null;
            case TRIGGERED -> OrderEvent.ACTIVATED;
            case AMENDED -> OrderEvent.AMENDED;
            case DECREMENTED -> OrderEvent.DECREMENTED;
            case COMPLETED -> OrderEvent.BUDGET_SPENT;
            case ENDED -> endOf(view.closeReason());
        };
        // An exhausted order already has its final record: its last fill.
        if (null != type && !order.isExhausted())
        {
            target.accept(encoder.encode(nextSequence(), timeNs(), order, type, null));
        }
    }

    @Override
    public void onFill(final OrderView view, final TradeDecoder trade)
    {
        final ExportedOrder order = export(view);
        final OrderRecordEncoder.Fill fill = new OrderRecordEncoder.Fill(
            trade.tradeId(), trade.price(), trade.quantity(), view.side() == trade.takerSide());
        target.accept(encoder.encode(
            nextSequence(), timeNs(), order, order.isExhausted() ? OrderEvent.FILLED : OrderEvent.PARTLY_FILLED, fill));
    }

    /**
     * Returns the order with its time priority. If the order has closed, its entries in the priority maps are removed.
     */
    private ExportedOrder export(final OrderView order)
    {
        final long orderId = order.orderId();
        final long enteredNs = OrderInfo.NONE == order.workingTimeNs() ? order.createTimeNs() : order.workingTimeNs();
        final long priorityNs = movedNs.getOrDefault(orderId, enteredNs);
        final long requeuedNs = Math.max(priorityNs, replenishedNs.get(orderId));
        if (!order.isOpen())
        {
            movedNs.remove(orderId);
            replenishedNs.remove(orderId);
        }
        return new ExportedOrder(order, priorityNs, requeuedNs);
    }

    /** Classifies a close by its cause: the owner, the order's own terms, the venue, or a late rejection. */
    private static OrderEvent endOf(final CloseReason reason)
    {
        return switch (reason)
        {
            case REPLACED -> OrderEvent.REPLACED;
            case USER_REQUEST, MASS_CANCEL, DISCONNECT, COUNTDOWN, REDUCED_TO_FILLED, MAKER_PROTECTION ->
                OrderEvent.CANCELLED;
            case GTD_EXPIRED, IOC_REMAINDER, FOK_NOT_FILLABLE, NO_LIQUIDITY, BUDGET_SPENT, ORDER_LIST ->
                OrderEvent.EXPIRED;
            case SELF_TRADE, INSTRUMENT_STATUS, ACCOUNT_STATUS, PRICE_BAND, FILL_LIMIT -> OrderEvent.CANCELLED_BY_VENUE;
            case INSUFFICIENT_BALANCE, WOULD_TAKE_LIQUIDITY, NOTIONAL -> OrderEvent.REJECTED;
            case NONE, NON_REPRESENTABLE, SBE_UNKNOWN, NULL_VAL -> throw new IllegalStateException(
                "an order closed with reason " + reason + ", which this version does not know");
        };
    }

    private long nextSequence()
    {
        return event.header().eventSeq() * OrderRecordEncoder.RECORDS_PER_EVENT + recordInEvent++;
    }

    private long timeNs()
    {
        return event.header().clusterTimeNs();
    }
}
