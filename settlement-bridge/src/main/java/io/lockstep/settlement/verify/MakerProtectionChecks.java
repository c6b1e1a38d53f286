package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.client.SetMakerProtectionDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CommandAttributedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderListCreatedDecoder;
import io.lockstep.sbe.event.OrderRenamedDecoder;
import io.lockstep.sbe.event.OrderReplacedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a maker protection pulls no quote before it has tripped, and that its quotes trade with no later taker.
 * A protection from before feature level 9 has no event, and is not checked. Single-threaded.
 */
final class MakerProtectionChecks
{
    private final Check fills;
    /** By account id and instrument id. A removed protection stays, with a quantity of 0. */
    private final Map<Long, Map<Integer, Protection>> protections = new HashMap<>();
    /** The open orders that a protection covers or may cover, by order id. */
    private final Map<Long, Cover> covers = new HashMap<>();
    private long lastListedOrderId;

    private enum Cover
    {
        /** A post-only order outside a list. */
        POST_ONLY,
        /** A limit order with a quote's id. Whether it is a quote depends on terms that this class does not follow. */
        POSSIBLE_QUOTE
    }

    private static final class Protection
    {
        private long maxQuantity;
        private long intervalNs;
        private long intervalEndNs;
        private long leftQuantity;
        /** The taker that has tripped it, or 0. */
        private long trippedByOrderId;
    }

    MakerProtectionChecks(final Check fills)
    {
        this.fills = fills;
    }

    void onEvent(final EventView view)
    {
        switch (view.templateId())
        {
            case CommandAttributedDecoder.TEMPLATE_ID -> set(view.attribution());
            case OrderListCreatedDecoder.TEMPLATE_ID ->
                lastListedOrderId = view.orderList().orderListId() + view.orderList().orderCount() - 1;
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                opened(view.accepted().orderId(), view.accepted().orderType(), view.accepted().clientOrderId());
            case OrderReplacedDecoder.TEMPLATE_ID ->
            {
                final OrderReplacedDecoder order = view.replaced();
                covers.remove(order.replacedOrderId());
                opened(order.orderId(), order.orderType(), order.clientOrderId());
            }
            case OrderRenamedDecoder.TEMPLATE_ID -> named(view.renamed().orderId(), view.renamed().clientOrderId());
            case OrderClosedDecoder.TEMPLATE_ID -> closed(view.closed());
            case TradeDecoder.TEMPLATE_ID -> trade(view.trade(), view.header().clusterTimeNs());
            default ->
            {
                // No protection and no covered order changes.
            }
        }
    }

    private void set(final CommandAttributedDecoder event)
    {
        if (SetMakerProtectionDecoder.TEMPLATE_ID == event.refTemplateId() &&
            CommandAttributedDecoder.maxQuantityNullValue() != event.maxQuantity())
        {
            final Protection protection = new Protection();
            protection.maxQuantity = event.maxQuantity();
            protection.intervalNs = event.intervalNs();
            protections.computeIfAbsent(event.accountId(), (id) -> new HashMap<>())
                .put(event.instrumentId(), protection);
        }
    }

    /** Order ids only rise, so this also leaves out a pending order of an earlier list that is accepted now. */
    private void opened(final long orderId, final OrderType type, final String clientOrderId)
    {
        if (orderId > lastListedOrderId && OrderType.LIMIT_MAKER == type)
        {
            covers.put(orderId, Cover.POST_ONLY);
        }
        named(orderId, clientOrderId);
    }

    private void named(final long orderId, final String clientOrderId)
    {
        if (clientOrderId.startsWith("q:") && clientOrderId.equals("q:" + orderId))
        {
            covers.putIfAbsent(orderId, Cover.POSSIBLE_QUOTE);
        }
    }

    private void trade(final TradeDecoder trade, final long nowNs)
    {
        final boolean isMakerBuyer = Side.SELL == trade.takerSide();
        final long makerOrderId = isMakerBuyer ? trade.buyerOrderId() : trade.sellerOrderId();
        final long accountId = isMakerBuyer ? trade.buyerAccountId() : trade.sellerAccountId();
        final Protection protection = find(accountId, trade.instrumentId());
        if (null != protection && 0 != protection.maxQuantity && Bool.TRUE != trade.auction())
        {
            final Cover cover = covers.get(makerOrderId);
            if (Cover.POST_ONLY == cover)
            {
                fill(protection, makerOrderId, isMakerBuyer ? trade.sellerOrderId() : trade.buyerOrderId(),
                    trade.quantity(), nowNs);
            }
            else if (Cover.POSSIBLE_QUOTE == cover)
            {
                protections.get(accountId).remove(trade.instrumentId());
            }
        }
        if (0 == trade.buyerLeavesQuantity())
        {
            covers.remove(trade.buyerOrderId());
        }
        if (0 == trade.sellerLeavesQuantity())
        {
            covers.remove(trade.sellerOrderId());
        }
    }

    private void fill(
        final Protection protection, final long makerOrderId, final long takerOrderId, final long quantity,
        final long nowNs)
    {
        if (0 == protection.trippedByOrderId)
        {
            if (nowNs >= protection.intervalEndNs)
            {
                protection.intervalEndNs = nowNs + protection.intervalNs;
                protection.leftQuantity = protection.maxQuantity;
            }
            protection.leftQuantity -= quantity;
            protection.trippedByOrderId = protection.leftQuantity < 0 ? takerOrderId : 0;
        }
        else if (takerOrderId != protection.trippedByOrderId)
        {
            fills.fail("order " + makerOrderId + " traded after order " + protection.trippedByOrderId +
                " had tripped its maker protection");
        }
    }

    private void closed(final OrderClosedDecoder order)
    {
        covers.remove(order.orderId());
        if (CloseReason.MAKER_PROTECTION.value() == order.reserved())
        {
            final Protection protection = find(order.accountId(), order.instrumentId());
            if (null != protection && 0 == protection.trippedByOrderId)
            {
                fills.fail("order " + order.orderId() + " was pulled by a maker protection that had not tripped");
            }
        }
    }

    private Protection find(final long accountId, final int instrumentId)
    {
        final Map<Integer, Protection> byInstrument = protections.get(accountId);
        return null == byInstrument ? null : byInstrument.get(instrumentId);
    }
}
