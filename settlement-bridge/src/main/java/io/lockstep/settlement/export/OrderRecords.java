package io.lockstep.settlement.export;

import io.lockstep.client.OrderTypes;
import io.lockstep.client.event.EventView;
import io.lockstep.projection.EventDispatcher;
import io.lockstep.projection.EventListener;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.CommandRejectedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderPendingDecoder;
import io.lockstep.sbe.event.OrderRatesChangedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.StateHashTakenDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Exports one record per order lifecycle event. Single-threaded. */
final class OrderRecords implements DayRecords
{
    private final EventListener listener = new RecordListener();
    private final Markets markets = new Markets();
    private final Long2ObjectHashMap<OrderFacts> open = new Long2ObjectHashMap<>();
    private final List<OrderFacts> over = new ArrayList<>();
    private final OrderRecordEncoder encoder;
    private RecordedEvent event;
    private Consumer<String> target;
    private int recordInEvent;
    /** The aggressor order of the current command, or null. */
    private OrderFacts taker;

    OrderRecords(final Function<Markets, OrderRecordEncoder> encoderFactory)
    {
        encoder = encoderFactory.apply(markets);
    }

    @Override
    public void onEvent(final RecordedEvent recorded, final Consumer<String> lines)
    {
        event = recorded;
        target = lines;
        recordInEvent = 0;
        final EventView view = recorded.view();
        markets.learn(view);
        EventDispatcher.dispatch(view, listener);
        if (0 != view.header().lastOfCommand())
        {
            // Not earlier: an event after the last fill may still release the order's remaining hold.
            over.forEach((order) -> open.remove(order.orderId));
            over.clear();
            taker = null;
        }
    }

    private void pending(final OrderPendingDecoder order)
    {
        final OrderFacts facts = new OrderFacts(order, timeNs());
        open.put(facts.orderId, facts);
        write(facts, OrderEvent.ACCEPTED);
    }

    private void accepted(final OrderAcceptedDecoder order)
    {
        final boolean isConditional = OrderTypes.isConditional(order.orderType());
        final OrderFacts pending = open.get(order.orderId());
        if (null == pending)
        {
            final OrderFacts facts = new OrderFacts(order, timeNs(), isConditional);
            taker = isConditional ? taker : facts;
            open.put(facts.orderId, facts);
            write(facts, OrderEvent.ACCEPTED);
        }
        else if (!isConditional)
        {
            activate(pending);
        }
    }

    private void triggered(final OrderTriggeredDecoder order)
    {
        activate(open.get(order.orderId()));
    }

    private void activate(final OrderFacts facts)
    {
        taker = facts;
        facts.isWaiting = false;
        facts.priorityNs = timeNs();
        write(facts, OrderEvent.ACTIVATED);
    }

    private void reduced(final OrderReducedDecoder order)
    {
        final OrderFacts facts = open.get(order.orderId());
        facts.quantity = order.quantity();
        facts.leavesQuantity = order.leavesQuantity();
        final boolean isAmended = CloseReason.USER_REQUEST == order.closeReason();
        if (!isAmended && taker != facts)
        {
            facts.takeFromDisplayed(order.reducedQuantity(), timeNs());
        }
        write(facts, isAmended ? OrderEvent.AMENDED : OrderEvent.DECREMENTED);
    }

    private void moved(final OrderMovedDecoder order)
    {
        final OrderFacts facts = open.get(order.orderId());
        taker = facts;
        facts.displayAnew();
        facts.price = order.price();
        facts.priorityNs = timeNs();
        write(facts, OrderEvent.AMENDED);
    }

    private void replaced(final OrderReplacedDecoder order)
    {
        final OrderFacts old = open.get(order.replacedOrderId());
        finish(old);
        write(old, OrderEvent.REPLACED);
        final OrderFacts facts = new OrderFacts(order, timeNs());
        open.put(facts.orderId, facts);
        write(facts, OrderEvent.ACCEPTED);
    }

    private void closed(final OrderClosedDecoder order)
    {
        final OrderFacts facts = open.get(order.orderId());
        // An order that its last fill has closed needs no further record.
        if (!facts.isOver)
        {
            finish(facts);
            write(facts,
                OrderStatus.FILLED == order.orderStatus() ? OrderEvent.BUDGET_SPENT : endOf(order.closeReason()));
        }
    }

    /** Classifies a close by its cause: the owner, the order's own terms, the venue, or a late rejection. */
    private static OrderEvent endOf(final CloseReason reason)
    {
        return switch (reason)
        {
            case USER_REQUEST, MASS_CANCEL, DISCONNECT, REPLACED, COUNTDOWN -> OrderEvent.CANCELLED;
            case GTD_EXPIRED, IOC_REMAINDER, FOK_NOT_FILLABLE, NO_LIQUIDITY, BUDGET_SPENT, ORDER_LIST ->
                OrderEvent.EXPIRED;
            case SELF_TRADE, INSTRUMENT_STATUS, ACCOUNT_STATUS, PRICE_BAND -> OrderEvent.CANCELLED_BY_VENUE;
            case INSUFFICIENT_BALANCE, WOULD_TAKE_LIQUIDITY, NOTIONAL -> OrderEvent.REJECTED;
            case NONE, NON_REPRESENTABLE, SBE_UNKNOWN, NULL_VAL ->
                throw new IllegalStateException("an order closed with reason " + reason +
                    ", which this version does not know");
        };
    }

    private void trade(final TradeDecoder trade)
    {
        fill(trade, open.get(trade.buyerOrderId()), trade.buyerLeavesQuantity());
        fill(trade, open.get(trade.sellerOrderId()), trade.sellerLeavesQuantity());
    }

    private void fill(final TradeDecoder trade, final OrderFacts facts, final long leavesQuantity)
    {
        final boolean isTaker = facts.side == trade.takerSide();
        facts.leavesQuantity = leavesQuantity;
        facts.cumQuoteAmount += trade.quoteAmount();
        if (isTaker || Bool.TRUE == trade.auction())
        {
            facts.displayAnew();
        }
        else
        {
            facts.takeFromDisplayed(trade.quantity(), timeNs());
        }
        if (0 == leavesQuantity)
        {
            finish(facts);
        }
        target.accept(encoder.encode(nextSequence(), timeNs(), facts,
            0 == leavesQuantity ? OrderEvent.FILLED : OrderEvent.PARTLY_FILLED,
            new OrderRecordEncoder.Fill(trade.tradeId(), trade.price(), trade.quantity(), isTaker)));
    }

    private void rejected(final CommandRejectedDecoder reject)
    {
        final String line = encoder.encodeReject(nextSequence(), timeNs(), reject);
        if (null != line)
        {
            target.accept(line);
        }
    }

    private long nextSequence()
    {
        return event.view().header().eventSeq() * OrderRecordEncoder.RECORDS_PER_EVENT + recordInEvent++;
    }

    private void finish(final OrderFacts order)
    {
        order.isOver = true;
        over.add(order);
    }

    private void write(final OrderFacts order, final OrderEvent type)
    {
        target.accept(encoder.encode(nextSequence(), timeNs(), order, type, null));
    }

    private long timeNs()
    {
        return event.view().header().clusterTimeNs();
    }

    private final class RecordListener implements EventListener
    {
        @Override
        public void onOrderPending(final OrderPendingDecoder decoder)
        {
            pending(decoder);
        }

        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder decoder)
        {
            accepted(decoder);
        }

        @Override
        public void onOrderTriggered(final OrderTriggeredDecoder decoder)
        {
            triggered(decoder);
        }

        @Override
        public void onOrderReduced(final OrderReducedDecoder decoder)
        {
            reduced(decoder);
        }

        @Override
        public void onOrderMoved(final OrderMovedDecoder decoder)
        {
            moved(decoder);
        }

        @Override
        public void onOrderReplaced(final OrderReplacedDecoder decoder)
        {
            replaced(decoder);
        }

        @Override
        public void onOrderClosed(final OrderClosedDecoder decoder)
        {
            closed(decoder);
        }

        @Override
        public void onTrade(final TradeDecoder decoder)
        {
            trade(decoder);
        }

        @Override
        public void onCommandRejected(final CommandRejectedDecoder decoder)
        {
            rejected(decoder);
        }

        // The other events have no order record.

        @Override
        public void onGenesisRecorded(final GenesisRecordedDecoder decoder)
        {
        }

        @Override
        public void onAssetCreated(final AssetCreatedDecoder decoder)
        {
        }

        @Override
        public void onInstrumentCreated(final InstrumentCreatedDecoder decoder)
        {
        }

        @Override
        public void onAccountCreated(final AccountCreatedDecoder decoder)
        {
        }

        @Override
        public void onBalanceChanged(final BalanceChangedDecoder decoder)
        {
        }

        @Override
        public void onStateHashTaken(final StateHashTakenDecoder decoder)
        {
        }

        @Override
        public void onAccountChanged(final AccountChangedDecoder decoder)
        {
        }

        @Override
        public void onInstrumentStatusChanged(final InstrumentStatusChangedDecoder decoder)
        {
        }

        @Override
        public void onFeesChanged(final FeesChangedDecoder decoder)
        {
        }

        @Override
        public void onOrderListCreated(final OrderListCreatedDecoder decoder)
        {
        }

        @Override
        public void onOrderHoldRaised(final OrderHoldRaisedDecoder decoder)
        {
        }

        @Override
        public void onOrderRatesChanged(final OrderRatesChangedDecoder decoder)
        {
        }

        @Override
        public void onOrderRenamed(final OrderRenamedDecoder decoder)
        {
        }

        @Override
        public void onOrderFollowing(final OrderFollowingDecoder decoder)
        {
        }

        @Override
        public void onCommandAttributed(final CommandAttributedDecoder decoder)
        {
        }
    }
}
