package io.lockstep.deploy.checker;

import io.lockstep.client.OrderRequest;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.deploy.chaos.topology.Endpoints;
import io.lockstep.deploy.chaos.topology.NodeEventReader;
import io.lockstep.deploy.chaos.topology.Topology;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.event.BalanceChangedDecoder;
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

import java.util.concurrent.TimeUnit;

/**
 * Reads the cluster's events into a new {@link EventLedger} per call, resuming where the previous call ended.
 * Single-threaded.
 */
final class EventReader
{
    private final NodeEventReader reader;
    private final EventBookModel books = new EventBookModel();
    private EventLedger ledger;

    EventReader(final Endpoints endpoints)
    {
        reader = new NodeEventReader(endpoints, Topology.NODES);
    }

    /** @param toSeq the last event of a command. */
    EventLedger read(final long toSeq)
    {
        ledger = new EventLedger();
        books.forgetHistory();
        reader.read(toSeq, this::onEvent);
        final EventLedger complete = ledger;
        ledger = null;
        return complete;
    }

    /** Returns a checker for the events of the last {@link #read}. */
    FeedChecker feedChecker()
    {
        return new FeedChecker(books.states, books.trades);
    }

    private void onEvent(final EventView view)
    {
        ledger.begin(view.header().eventSeq(), TimeUnit.NANOSECONDS.toMillis(view.header().clusterTimeNs()));
        switch (view.templateId())
        {
            case OrderAcceptedDecoder.TEMPLATE_ID -> onAccepted(view.accepted());
            case OrderPendingDecoder.TEMPLATE_ID -> onPending(view.pending());
            case OrderReplacedDecoder.TEMPLATE_ID -> onReplaced(view.replaced());
            case OrderListCreatedDecoder.TEMPLATE_ID -> onList(view.orderList());
            case TradeDecoder.TEMPLATE_ID -> onTrade(view.trade());
            case BalanceChangedDecoder.TEMPLATE_ID -> onMoney(view.balance());
            case OrderTriggeredDecoder.TEMPLATE_ID -> ledger.onActivated(view.triggered().orderId());
            case OrderFollowingDecoder.TEMPLATE_ID ->
                ledger.onTrailing(view.following().orderId(), view.following().trailingDelta());
            case OrderRenamedDecoder.TEMPLATE_ID ->
                ledger.onRenamed(view.renamed().orderId(), view.renamed().clientOrderId());
            // Always an amend: no client uses the self-trade prevention mode DECREMENT, which also emits this event.
            case OrderReducedDecoder.TEMPLATE_ID ->
                ledger.onAmended(view.reduced().orderId(), view.reduced().quantity());
            case OrderMovedDecoder.TEMPLATE_ID -> ledger.onMoved(view.moved().orderId(), view.moved().price());
            case OrderClosedDecoder.TEMPLATE_ID ->
                ledger.onClosed(view.closed().orderId(), view.closed().orderStatus(), view.closed().closeReason());
            default -> view.requireKnownOrSkippable();
        }
        books.onEvent(view);
        LedgerLegs.forEach(view,
            (leg) -> ledger.onBalance(leg.accountId(), new Balance(leg.assetId(), leg.available(), leg.held())));
        if (0 != view.header().lastOfCommand())
        {
            ledger.endCommand();
        }
    }

    private void onAccepted(final OrderAcceptedDecoder order)
    {
        final long price = orZero(order.price());
        final String id = order.clientOrderId();
        final OrderTerms terms = new OrderTerms(
            id.startsWith(OrderTerms.ID_PREFIX) ? id : "", order.side(), order.orderType(),
            0 == price ? TimeInForce.GTC : order.timeInForce(), price, orZero(order.quantity()),
            orZero(order.quoteQuantity()), orZero(order.stopPrice()), orZero(order.displayQuantity()),
            TimeUnit.NANOSECONDS.toMillis(orZero(order.expireTimeNs())), 0);
        final RecordedOrder placed = new RecordedOrder(order.orderId(), order.accountId(), order.instrumentId(), terms);
        placed.isQuote = id.equals("q:" + order.orderId());
        ledger.onPlaced(placed, OrderStatus.NEW, 0);
    }

    private void onPending(final OrderPendingDecoder order)
    {
        final long price = orZero(order.price());
        ledger.onPlaced(new RecordedOrder(order.orderId(), order.accountId(), order.instrumentId(), new OrderTerms(
            order.clientOrderId(), order.side(), order.orderType(), 0 == price ? TimeInForce.GTC : order.timeInForce(),
            price, order.quantity(), 0, orZero(order.stopPrice()), orZero(order.displayQuantity()), 0,
            order.trailingDelta())), OrderStatus.PENDING_NEW, 0);
    }

    private void onReplaced(final OrderReplacedDecoder order)
    {
        final OrderTerms terms = OrderTerms
            .of(order.clientOrderId(), order.side(), order.orderType(), order.price(), order.quantity(), 0)
            .lasting(order.timeInForce(), 0);
        ledger.onPlaced(new RecordedOrder(order.orderId(), order.accountId(), order.instrumentId(), terms),
            OrderStatus.NEW, order.replacedOrderId());
    }

    private void onList(final OrderListCreatedDecoder list)
    {
        ledger.onList(list.orderListId(), list.accountId(), list.instrumentId(), list.clientListId(),
            list.contingencyType(), list.orderCount());
    }

    private void onTrade(final TradeDecoder trade)
    {
        ledger.onFill(
            trade.buyerOrderId(), new Fill(trade.tradeId(), trade.price(), trade.quantity(), trade.buyerFee()),
            trade.buyerCumQuantity(), trade.buyerCumQuoteAmount(), trade.buyerLeavesQuantity());
        ledger.onFill(
            trade.sellerOrderId(), new Fill(trade.tradeId(), trade.price(), trade.quantity(), trade.sellerFee()),
            trade.sellerCumQuantity(), trade.sellerCumQuoteAmount(), trade.sellerLeavesQuantity());
    }

    private void onMoney(final BalanceChangedDecoder change)
    {
        final long amount = Math.max(Math.abs(change.availableDelta()), Math.abs(change.heldDelta()));
        ledger.onMoney(new Action.Money(change.accountId(), change.reason(), change.assetId(), amount,
            change.transferId(), orZero(change.counterpartyAccountId())), change.availableDelta());
    }

    /** Maps SBE's null value to 0. */
    static long orZero(final long value)
    {
        return OrderRequest.NULL_VALUE == value ? 0 : value;
    }
}
