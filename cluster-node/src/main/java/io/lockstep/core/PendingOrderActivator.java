package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;

import java.util.Arrays;

/**
 * Activates the pending orders of an OTO or OTOCO list once its working order has filled. Only now are their funds held
 * and their market-dependent checks run; all other checks ran when the list was placed.
 */
final class PendingOrderActivator
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final MatchingEngine engine;
    private final ExchangeEvents events;
    private final OrderRules rules;
    private final OrderDraft[] drafts = new OrderDraft[ContingencyType.MAX_ORDERS - 1];
    private final BalanceLeg leg = new BalanceLeg();
    private final Order order;

    PendingOrderActivator(final ExchangeState state, final MatchingEngine engine, final ExchangeEvents events)
    {
        this.state = state;
        this.engine = engine;
        this.events = events;
        ubs = state.ubs;
        rules = new OrderRules(state);
        order = state.memory.newView();
        Arrays.setAll(drafts, i -> new OrderDraft());
    }

    /**
     * Activates all pending orders of the list that {@code first} belongs to, or expires them all if one fails a check.
     */
    void place(final Order first)
    {
        final OrderLists lists = state.lists;
        final int list = lists.listOf(first.orderId());
        final int count = lists.contingencyType(list).orderCount() - 1;
        final long firstId = first.orderId();
        for (int i = 0; i < count; i++)
        {
            order.at(state.orders.open(firstId + i));
            final CloseReason reason = check(drafts[i]);
            if (CloseReason.NONE != reason)
            {
                engine.cancel(order, OrderStatus.EXPIRED, reason);
                return;
            }
        }
        OrderListHandler.shareHold(drafts, count);
        state.books.waiting(first.instrumentId()).remove(first);
        for (int i = 0; i < count; i++)
        {
            accept(order.at(state.orders.open(firstId + i)), drafts[i]);
        }
    }

    private CloseReason check(final OrderDraft draft)
    {
        if (!order.owner().isActive())
        {
            return CloseReason.ACCOUNT_STATUS;
        }
        draft.accountIndex = order.accountIndex();
        draft.instrument = order.instrument();
        draft.side = order.side();
        draft.orderType = order.orderType();
        draft.timeInForce = order.timeInForce();
        draft.selfTradePrevention = order.selfTradePrevention();
        draft.priceTicks = order.priceTicks();
        draft.limitTicks =
            order.hasLimit() ? order.priceTicks() : OrderRules.edgeTicks(draft.instrument, draft.side);
        draft.stopTicks = TrailingStopRules.stopTicks(order);
        draft.quantityLots = order.quantityLots();
        draft.quoteQuantity = order.quoteQuantity();
        draft.payHandle = order.payHandle();
        return reason(rules.checkNow(draft));
    }

    private static CloseReason reason(final RejectCode broken)
    {
        return switch (broken)
        {
            case NONE -> CloseReason.NONE;
            case PRICE_OUTSIDE_BAND -> CloseReason.PRICE_BAND;
            case NO_LIQUIDITY -> CloseReason.NO_LIQUIDITY;
            case WOULD_TAKE_LIQUIDITY -> CloseReason.WOULD_TAKE_LIQUIDITY;
            case INSUFFICIENT_BALANCE -> CloseReason.INSUFFICIENT_BALANCE;
            default -> CloseReason.NOTIONAL;
        };
    }

    private void accept(final Order placed, final OrderDraft draft)
    {
        if (draft.holdAmount > 0)
        {
            ubs.hold(draft.payHandle, draft.holdAmount, leg);
        }
        else
        {
            ubs.read(draft.payHandle, leg);
        }
        placed.heldAmount(draft.holdAmount);
        placed.isPending(false);
        events.onOrderAccepted(
            placed, ubs.accountAt(draft.accountIndex).nextAccountSeq(), draft.instrument.payAssetId(draft.side), leg);
        if (placed.isWaiting())
        {
            engine.addWaiting(placed);
        }
        else if (rules.isUnfillable())
        {
            engine.end(placed, OrderStatus.EXPIRED, CloseReason.FOK_NOT_FILLABLE);
        }
        else
        {
            engine.execute(placed, draft.limitTicks);
        }
    }
}
