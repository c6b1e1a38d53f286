package io.lockstep.deploy.checker;

import io.lockstep.client.OrderTypes;
import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderMovedDecoder;
import io.lockstep.sbe.event.OrderReducedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.OrderTriggeredDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rebuilds the displayed books from the events, and shares no code with the feed. It omits what no client of the run
 * causes: auctions, pegs and the self-trade prevention mode DECREMENT.
 */
final class EventBookModel
{
    private static final class Order
    {
        final int instrumentId;
        final Side side;
        final long displayQuantity;
        long price;
        long leaves;
        long shown;

        Order(final int instrumentId, final Side side, final long price, final long quantity, final long display)
        {
            this.instrumentId = instrumentId;
            this.side = side;
            this.price = price;
            this.leaves = quantity;
            this.displayQuantity = 0 == display ? Long.MAX_VALUE : display;
        }
    }

    private static final Comparator<Order> BY_PRICE = Comparator.<Order, Side>comparing((order) -> order.side)
        .thenComparingLong((order) -> Side.BUY == order.side ? -order.price : order.price);

    /** The state after each command. */
    final List<BookState> states = new ArrayList<>();
    final Set<PublicTrade> trades = new HashSet<>();
    private final Map<Long, Order> orders = new HashMap<>();
    /** Each instrument's working orders, in time priority. At the end of a command all of them rest. */
    private final Map<Integer, Set<Order>> queues = new HashMap<>();
    private final Map<Integer, Long> digests = new HashMap<>();
    private final Set<Integer> changed = new HashSet<>();

    void onEvent(final EventView event)
    {
        switch (event.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID -> onAccepted(event.accepted());
            case OrderReplacedDecoder.TEMPLATE_ID -> onReplaced(event.replaced());
            case OrderTriggeredDecoder.TEMPLATE_ID -> enqueue(orders.get(event.triggered().orderId()));
            case OrderMovedDecoder.TEMPLATE_ID ->
            {
                final Order order = orders.get(event.moved().orderId());
                order.price = event.moved().price();
                enqueue(order);
            }
            case OrderReducedDecoder.TEMPLATE_ID -> shrink(event.reduced().orderId(), event.reduced().leavesQuantity());
            case OrderClosedDecoder.TEMPLATE_ID -> shrink(event.closed().orderId(), 0);
            case TradeDecoder.TEMPLATE_ID -> onTrade(event.trade());
            default -> event.requireKnownOrSkippable();
        }
        if (0 != event.header().lastOfCommand())
        {
            changed.forEach((instrumentId) -> digests.put(instrumentId, digest(instrumentId)));
            changed.clear();
            states.add(new BookState(event.header().clusterTimeNs(), digests.values().stream().reduce(0L, Long::sum)));
        }
    }

    /** Drops the states and trades so far, and keeps the books. */
    void forgetHistory()
    {
        states.clear();
        trades.clear();
    }

    private void onAccepted(final OrderAcceptedDecoder event)
    {
        final Order order = new Order(event.instrumentId(), event.side(), event.price(), event.quantity(),
            EventReader.orZero(event.displayQuantity()));
        orders.put(event.orderId(), order);
        if (!OrderTypes.isConditional(event.orderType()))
        {
            enqueue(order);
        }
    }

    private void onReplaced(final OrderReplacedDecoder event)
    {
        shrink(event.replacedOrderId(), 0);
        final Order order = new Order(event.instrumentId(), event.side(), event.price(), event.quantity(), 0);
        orders.put(event.orderId(), order);
        enqueue(order);
    }

    private void onTrade(final TradeDecoder trade)
    {
        final boolean isBuyerMaker = Side.SELL == trade.takerSide();
        final Order maker = orders.get(isBuyerMaker ? trade.buyerOrderId() : trade.sellerOrderId());
        trades.add(new PublicTrade(trade.tradeId(), trade.instrumentId(), maker.side, trade.price(), trade.quantity()));
        maker.shown -= trade.quantity();
        shrink(trade.buyerOrderId(), trade.buyerLeavesQuantity());
        shrink(trade.sellerOrderId(), trade.sellerLeavesQuantity());
        if (0 == maker.shown && maker.leaves > 0)
        {
            enqueue(maker);
        }
    }

    /** Puts an order at the back of its queue, with a fresh displayed quantity. */
    private void enqueue(final Order order)
    {
        queueOf(order).remove(order);
        queueOf(order).add(order);
        order.shown = Math.min(order.displayQuantity, order.leaves);
    }

    private void shrink(final long orderId, final long leaves)
    {
        // Null for a list's pending order, and for an order that its last trade has closed.
        final Order order = orders.get(orderId);
        if (null != order)
        {
            order.leaves = leaves;
            order.shown = Math.min(order.shown, leaves);
            final Set<Order> queue = queueOf(order);
            if (0 == leaves)
            {
                queue.remove(orders.remove(orderId));
            }
        }
    }

    private Set<Order> queueOf(final Order order)
    {
        changed.add(order.instrumentId);
        return queues.computeIfAbsent(order.instrumentId, (id) -> new LinkedHashSet<>());
    }

    private long digest(final int instrumentId)
    {
        long digest = 0;
        // The sort is stable, so each price keeps its time priority.
        for (final Order order : queues.get(instrumentId).stream().sorted(BY_PRICE).toList())
        {
            digest = BookState.extend(digest, instrumentId, order.side, order.price, order.shown);
        }
        return digest;
    }
}
