package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.order.OrderLists;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;

import java.util.Arrays;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Activates the pending orders of a list once its working order has filled. Only now are their funds held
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
        final boolean isSizedByProceeds = lists.contingencyType(list).isSizedByProceeds();
        final long proceedsLots = isSizedByProceeds ? releaseProceeds(first) : 0;
        for (int i = 0; i < count; i++)
        {
            order.at(state.orders.open(firstId + i));
            drafts[i].quantityLots = isSizedByProceeds ? proceedsLots : order.quantityLots();
            final CloseReason reason = check(drafts[i], isSizedByProceeds);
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

    /** Releases the proceeds that an OPO list's first pending order holds. Returns the quantity that they can sell. */
    private long releaseProceeds(final Order first)
    {
        final Instrument instrument = first.instrument();
        final long amount = first.heldAmount();
        engine.changeHold(first, -amount);
        return Math.min(amount / instrument.basePerLot(), instrument.maxQuantityLots());
    }

    private CloseReason check(final OrderDraft draft, final boolean isSizedByProceeds)
    {
        if (!order.owner().isActive())
        {
            return CloseReason.ACCOUNT_STATUS;
        }
        if (isSizedByProceeds && draft.quantityLots < order.instrument().minQuantityLots())
        {
            return CloseReason.NOTIONAL;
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
        draft.trailingBps = order.trailingBps();
        draft.trailingFromPrice = NULL_VALUE == order.stopPriceTicks() ?
            draft.instrument.lastPrice() : draft.instrument.price(order.stopPriceTicks());
        draft.quoteQuantity = order.quoteQuantity();
        draft.payHandle = order.payHandle();
        final RejectCode code = order.awaitsPeg() && NULL_VALUE == draft.stopTicks ?
            rules.peg(draft, order.pegPriceType(), order.pegOffset()) : RejectCode.NONE;
        return reason(RejectCode.NONE == code ? rules.checkNow(draft) : code);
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
        placed.priceTicks(draft.priceTicks);
        placed.leavesLots(placed.isByQuote() ? 0 : draft.quantityLots);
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
