package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.ContingencyType;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CancelRequestedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.OrderClosedDecoder;
import io.lockstep.sbe.event.OrderFollowingDecoder;
import io.lockstep.sbe.event.OrderHoldRaisedDecoder;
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
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The verifier's independent model of orders. Checks each order's hold, fills, leaves quantity and close against the
 * events. Single-threaded.
 */
final class OrderModel
{
    private static final BigInteger MARGIN_DIVISOR = BigInteger.valueOf(20);
    private static final BigInteger BPS = BigInteger.valueOf(10_000);

    private final Ledger ledger;
    private final ReferenceDataModel reference;
    private final Check fills = new Check("fills within orders");
    private final Check holds = new Check("holds");
    private final Check triggers = new Check("triggers");
    private final Check sequences = new Check("account sequences");
    private final Long2LongHashMap accountSeqs = new Long2LongHashMap(0);
    private final Long2ObjectHashMap<ReplayedOrder> orders = new Long2ObjectHashMap<>();
    private long listId;
    private int listOrderCount;
    private ContingencyType listType;
    private long peggedOrderId;

    /**
     * The prices that may still trigger a stop, by instrument: of the current command's trades, and of auctions after
     * which trading has not resumed.
     */
    private final Map<Integer, Set<Long>> tradePrices = new HashMap<>();

    /** A stop market buy whose hold is right only if the next event shows it to be a trailing stop; or 0. */
    private long unexplainedOrderId;

    /** The instrument whose trading rules the current command has changed, or 0. */
    private int updatedInstrumentId;

    /** The price of the current command's latest prevented match. */
    private transient long preventedPrice;

    OrderModel(final Ledger ledger, final ReferenceDataModel reference)
    {
        this.ledger = ledger;
        this.reference = reference;
    }

    /** Evicts closed orders. */
    void beginRange()
    {
        orders.values().removeIf((order) -> !order.isOpen());
        orders.compact();
    }

    /** Starts an order list. Its orders have consecutive ids from the list's id. */
    void listed(final OrderListCreatedDecoder list)
    {
        listId = list.orderListId();
        listOrderCount = list.orderCount();
        listType = list.contingencyType();
    }

    /** Returns the id of the order whose hold this one shares, if it is the second of an OCO pair; otherwise 0. */
    private long sharesWith(final long orderId)
    {
        final long number = orderId - listId;
        final boolean isSecondOfPair = (1 == number && ContingencyType.OCO == listType) ||
            (2 == number && (ContingencyType.OTOCO == listType || ContingencyType.OPOCO == listType));
        return isSecondOfPair && number < listOrderCount ? orderId - 1 : 0;
    }

    /** A pending order has no hold until its list's working order is filled. */
    void pending(final EventView event, final OrderPendingDecoder order)
    {
        final long orderId = order.orderId();
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(order.instrumentId());
        final ReplayedOrder state = new ReplayedOrder(order, null == instrument ? 0 :
            Side.BUY == order.side() ? instrument.quoteAssetId : instrument.baseAssetId);
        state.workingOrderId = listId;
        state.isPegged = orderId == peggedOrderId;
        final ReplayedOrder working = orders.get(listId);
        if (null != working && (ContingencyType.OPO == listType || ContingencyType.OPOCO == listType))
        {
            state.proceeds = 0;
            working.paidOrderCount++;
        }
        state.sharesWith = sharesWith(orderId);
        fills.require(ContingencyType.OCO != listType && null == orders.put(orderId, state),
            () -> "order " + orderId + " is pending without a working order, or was accepted before");
        report(event, state, order.accountSeq());
    }

    /** Checks the activation of a pending order. */
    private void place(final long orderId, final ReplayedOrder pending, final ReplayedOrder state)
    {
        final ReplayedOrder working = orders.get(pending.workingOrderId);
        fills.require(
            (null == working || OrderStatus.FILLED == working.status) && pending.accountId == state.accountId &&
            (pending.price == state.price || pending.isPegged) && 0 == pending.reserved &&
            (Fields.MISSING == pending.proceeds ? pending.quantity == state.quantity : isPaid(state, pending.proceeds)),
            () -> "order " + orderId + " was placed before its working order was filled, or with other terms");
        state.sharesWith = pending.sharesWith;
        state.isPegged = pending.isPegged;
        orders.remove(orderId);
    }

    private boolean isPaid(final ReplayedOrder state, final long proceeds)
    {
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(state.instrumentId);
        return null != instrument &&
            reference.baseAmount(instrument, state.quantity).compareTo(BigInteger.valueOf(proceeds)) <= 0;
    }

    void options(final OrderOptionsSetDecoder order)
    {
        fills.require(!orders.containsKey(order.orderId()),
            () -> "order " + order.orderId() + " got options after it was accepted");
        peggedOrderId = PegPriceType.NONE == order.pegPriceType() ? 0 : order.orderId();
    }

    void pegged(final OrderPeggedDecoder order)
    {
        final ReplayedOrder state = orders.get(order.orderId());
        triggers.require(
            null != state && state.isPegged && !state.hasPrice() && OrderStatus.PENDING_TRIGGER == state.status,
            () -> "order " + order.orderId() + " got a pegged price, but is not a pegged stop without one");
        if (null != state)
        {
            state.price = order.price();
        }
    }

    void prevented(final SelfTradePreventedDecoder match)
    {
        final ReplayedOrder taker = orders.get(match.takerOrderId());
        final ReplayedOrder maker = orders.get(match.makerOrderId());
        fills.require(
            null != taker && null != maker && taker.isWorking() && maker.isWorking() && taker.side != maker.side &&
            taker.accountId == match.accountId() && maker.accountId == match.accountId() &&
            maker.price == match.price() && match.makerPreventedQuantity() <= maker.leavesQuantity &&
            match.takerPreventedQuantity() <= taker.leavesQuantity,
            () -> "orders " + match.takerOrderId() + " and " + match.makerOrderId() + " had no match to prevent");
        preventedPrice = match.price();
    }

    void cancelRequested(final CancelRequestedDecoder order)
    {
        final ReplayedOrder state = orders.get(order.orderId());
        fills.require(null != state && state.isOpen() && state.accountId == order.accountId(),
            () -> "order " + order.orderId() + " is to be cancelled, but is not an open order of account " +
            order.accountId());
    }

    void rulesChanged(final int instrumentId)
    {
        updatedInstrumentId = instrumentId;
    }

    /** Checks that an update has cancelled every order that is off the new tick or lot size. */
    private void requireOrdersFit(final ReferenceDataModel.InstrumentState instrument)
    {
        orders.forEach((orderId, order) ->
        {
            if (order.isOpen() && order.instrumentId == updatedInstrumentId)
            {
                fills.require(
                    isMultiple(order.price, instrument.tickSize) && isMultiple(order.stopPrice, instrument.tickSize) &&
                    isMultiple(order.quantity, instrument.lotSize) && isMultiple(order.cumQuantity, instrument.lotSize),
                    () -> "order " + orderId + " stays open, but is off the new tick or lot size");
            }
        });
    }

    private static boolean isMultiple(final long value, final long step)
    {
        return Fields.MISSING == value || 0 == value % step;
    }

    void endCommand()
    {
        if (0 != updatedInstrumentId && null != reference.instrument(updatedInstrumentId))
        {
            requireOrdersFit(reference.instrument(updatedInstrumentId));
        }
        updatedInstrumentId = 0;
        requireHoldExplained();
        tradePrices.keySet().removeIf(reference::isTrading);
    }

    private void requireHoldExplained()
    {
        if (0 != unexplainedOrderId)
        {
            holds.fail("order " + unexplainedOrderId + " holds more than its stop price needs");
            unexplainedOrderId = 0;
        }
    }

    /** A trailing stop triggers on a retracement of the price, not at its stop price. */
    void following(final OrderFollowingDecoder order)
    {
        final ReplayedOrder state = orders.get(order.orderId());
        triggers.require(
            null != state && OrderStatus.PENDING_TRIGGER == state.status && order.trailingDelta() > 0 &&
            (0 == state.trailingDelta || state.trailingDelta == order.trailingDelta()),
            () -> "order " + order.orderId() + " trails the price, but is not an untriggered stop");
        if (null != state)
        {
            state.trailingDelta = order.trailingDelta();
        }
        if (null != state && order.orderId() == unexplainedOrderId)
        {
            // From feature level 6 on, the hold covers the trailing distance.
            final ReferenceDataModel.InstrumentState instrument = reference.instrument(state.instrumentId);
            final BigInteger tick = BigInteger.valueOf(instrument.tickSize);
            final BigInteger distance = BigInteger.valueOf(state.stopPrice / instrument.tickSize)
                .multiply(BigInteger.valueOf(state.trailingDelta)).add(BPS).subtract(BigInteger.ONE).divide(BPS);
            final BigInteger cost = reference.quoteAmount(instrument, state.stopPrice, state.quantity)
                .add(reference.quoteAmount(instrument, distance.multiply(tick).longValue(), state.quantity));
            unexplainedOrderId = isEqual(lessShared(withMargin(cost), state), state.reserved) ? 0 : order.orderId();
        }
    }

    void raised(final OrderHoldRaisedDecoder order)
    {
        final long orderId = order.orderId();
        final ReplayedOrder state = orders.get(orderId);
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(order.instrumentId());
        if (null == state || null == instrument)
        {
            fills.fail("order " + orderId + " holds more but was never accepted");
            return;
        }
        final long added = order.addedAmount();
        state.reserved += added;
        ledger.reserve(state.accountId, state.holdAssetId, added);
        final boolean isPending = OrderStatus.PENDING_NEW == state.status;
        final BigInteger expected =
            isPending ? BigInteger.valueOf(added > 0 ? state.proceeds : 0) : expectedHold(instrument, state);
        // A trailing stop without a limit price takes over its list's whole hold.
        final boolean takesAll = !isPending && 0 != state.trailingDelta && !state.hasPrice();
        holds.require(state.isWaiting() && (added > 0 || isPending || (state.isPegged && state.hasPrice())) &&
            (takesAll || (null != expected && isEqual(expected, state.reserved))),
            () -> "order " + orderId + ", " + state.status + ", holds " + state.reserved + " instead of " + expected);
        ledger.leg(0, state.accountId, state.holdAssetId, -added, added, order.balance(), "relock",
            Long.toString(orderId));
    }

    void accepted(final EventView event, final OrderAcceptedDecoder order)
    {
        final ReplayedOrder state = new ReplayedOrder(order);
        final long orderId = order.orderId();
        final long amount = order.holdAmount();
        final ReplayedOrder before = orders.get(orderId);
        if (null != before && OrderStatus.PENDING_NEW == before.status)
        {
            place(orderId, before, state);
        }
        else
        {
            state.sharesWith = sharesWith(orderId);
            state.isPegged = orderId == peggedOrderId;
        }
        add(orderId, state);
        ledger.reserve(state.accountId, state.holdAssetId, amount);
        if (0 != amount)
        {
            ledger.leg(0, state.accountId, state.holdAssetId, -amount, amount, order.balance(), "lock",
                Long.toString(orderId));
        }
        report(event, state, order.accountSeq());
    }

    private void add(final long orderId, final ReplayedOrder state)
    {
        fills.require(null == orders.put(orderId, state), () -> "order " + orderId + " was accepted twice");
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(state.instrumentId);
        if (null == instrument)
        {
            holds.fail("order " + orderId + " is in instrument " + state.instrumentId + ", which does not exist");
            return;
        }
        final BigInteger needed = expectedHold(instrument, state);
        final ReplayedOrder sharer = orders.get(state.sharesWith);
        final BigInteger expected = null == needed ? null : lessShared(needed, state);
        final boolean mayTrail = null != expected && Side.BUY == state.side && state.isConditional() &&
            !state.hasPrice() && BigInteger.valueOf(state.reserved).compareTo(expected) > 0;
        requireHoldExplained();
        unexplainedOrderId = mayTrail ? orderId : 0;
        holds.require((Side.BUY == state.side ? instrument.quoteAssetId : instrument.baseAssetId) ==
            state.holdAssetId &&
            (null == expected ? state.reserved > 0 || null != sharer : mayTrail || isEqual(expected, state.reserved)),
            () -> "order " + orderId + " holds " + state.reserved + " of asset " + state.holdAssetId +
            (null == expected ? "" : " instead of " + expected));
    }

    private BigInteger lessShared(final BigInteger needed, final ReplayedOrder state)
    {
        final ReplayedOrder sharer = orders.get(state.sharesWith);
        return null == sharer ? needed : needed.subtract(BigInteger.valueOf(sharer.reserved)).max(BigInteger.ZERO);
    }

    /** Returns the hold that docs/trading/money.md specifies, or null if it depends on the book. */
    private BigInteger expectedHold(final ReferenceDataModel.InstrumentState instrument, final ReplayedOrder order)
    {
        if (order.hasPrice())
        {
            return reserved(instrument, order, order.quantity);
        }
        if (Side.SELL == order.side)
        {
            return Fields.MISSING == order.quantity ? null : reference.baseAmount(instrument, order.quantity);
        }
        if (Fields.MISSING != order.quoteQuantity)
        {
            return BigInteger.valueOf(order.quoteQuantity);
        }
        if (!order.isConditional())
        {
            return null;
        }
        if (Fields.MISSING == order.stopPrice)
        {
            return null;
        }
        return withMargin(reference.quoteAmount(instrument, order.stopPrice, order.quantity));
    }

    private static BigInteger withMargin(final BigInteger amount)
    {
        return amount.add(amount.add(MARGIN_DIVISOR).subtract(BigInteger.ONE).divide(MARGIN_DIVISOR));
    }

    /** Returns the hold that a quantity of a limit order needs. */
    private BigInteger reserved(
        final ReferenceDataModel.InstrumentState instrument, final ReplayedOrder order, final long quantity)
    {
        return Side.BUY == order.side ? reference.quoteAmount(instrument, order.price, quantity) :
            reference.baseAmount(instrument, quantity);
    }

    private static boolean isEqual(final BigInteger expected, final long actual)
    {
        return expected.equals(BigInteger.valueOf(actual));
    }

    void triggered(final EventView event, final OrderTriggeredDecoder order)
    {
        final long orderId = order.orderId();
        final ReplayedOrder state = orders.get(orderId);
        if (null == state)
        {
            triggers.fail("order " + orderId + " was triggered but never accepted");
            return;
        }
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(order.instrumentId());
        final long lastPrice = order.lastPrice();
        triggers.require(OrderStatus.PENDING_TRIGGER == state.status && state.stopPrice == order.stopPrice() &&
            null != instrument && (instrument.lastPrice == lastPrice ||
                tradePrices.getOrDefault(order.instrumentId(), Set.of()).contains(lastPrice)) &&
            (0 != state.trailingDelta ||
                (state.isRising() ? lastPrice >= state.stopPrice : lastPrice <= state.stopPrice)),
            () -> "order " + orderId + ", " + state.status + " for " + state.stopPrice + ", was triggered at " +
            lastPrice + (null == instrument ? "" : ", the last trade was at " + instrument.lastPrice));
        state.status = OrderStatus.NEW;
        report(event, state, order.accountSeq());
    }

    void reduced(final EventView event, final OrderReducedDecoder order)
    {
        final long orderId = order.orderId();
        final ReplayedOrder state = orders.get(orderId);
        if (null == state)
        {
            fills.fail("order " + orderId + " was reduced but never accepted");
            return;
        }
        final long quantity = order.reducedQuantity();
        state.quantity -= quantity;
        state.leavesQuantity -= quantity;
        fills.require(state.isOpen() && quantity > 0 && state.leavesQuantity > 0 &&
            state.quantity == order.quantity() && state.leavesQuantity == order.leavesQuantity(),
            () -> "order " + orderId + " was reduced by " + quantity + " to " + order.leavesQuantity() + " of " +
            order.quantity() + ", computed " + state.leavesQuantity + " of " + state.quantity + ", " + state.status);
        if (state.isWaiting())
        {
            checkShare(orderId, state, quantity, order.releasedAmount());
        }
        else if (state.hasPrice())
        {
            checkRelease(orderId, state, quantity, order.releasedAmount());
        }
        else
        {
            checkMarketDecrement(orderId, state, quantity, order.releasedAmount());
        }
        release(state, order.releasedAmount());
        if (0 != order.releasedAmount())
        {
            ledger.leg(0, state.accountId, state.holdAssetId, order.releasedAmount(), -order.releasedAmount(),
                order.balance(), "unlock", Long.toString(orderId));
        }
        report(event, state, order.accountSeq());
    }

    /**
     * Checks the amount by which a limit order's hold shrinks when a part of its quantity is reduced or filled. For a
     * fill, that is the amount spent plus any refund.
     */
    private void checkRelease(final long orderId, final ReplayedOrder state, final long quantity, final long amount)
    {
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(state.instrumentId);
        if (state.hasPrice() && null != instrument)
        {
            final BigInteger expected = reserved(instrument, state, quantity);
            holds.require(isEqual(expected, amount), () -> "order " + orderId + " releases " + amount + " for " +
                quantity + " instead of " + expected);
        }
    }

    /** Checks that a decremented market order releases what the prevented match would have cost it. */
    private void checkMarketDecrement(
        final long orderId, final ReplayedOrder state, final long quantity, final long amount)
    {
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(state.instrumentId);
        if (null != instrument)
        {
            final BigInteger expected = Side.BUY == state.side ?
                reference.quoteAmount(instrument, preventedPrice, quantity) :
                reference.baseAmount(instrument, quantity);
            holds.require(isEqual(expected, amount),
                () -> "order " + orderId + " releases " + amount + " for " + quantity + " instead of " + expected);
        }
    }

    /** Checks that the hold of an amended order outside the book shrinks in proportion, or to what it can spend. */
    private void checkShare(final long orderId, final ReplayedOrder state, final long quantity, final long amount)
    {
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(state.instrumentId);
        if (null == instrument || state.leavesQuantity <= 0 || quantity <= 0)
        {
            return;
        }

        final long lotsBefore = Math.max(1, (state.leavesQuantity + quantity) / instrument.lotSize);
        final BigInteger share = BigInteger.valueOf(state.reserved / lotsBefore * (quantity / instrument.lotSize));
        final BigInteger expected = !state.hasPrice() ? share :
            share.max(BigInteger.valueOf(state.reserved).subtract(reserved(instrument, state, state.leavesQuantity)));
        holds.require(isEqual(expected, amount),
            () -> "order " + orderId + " releases " + amount + " for " + quantity + " instead of " + expected);
    }

    void renamed(final OrderRenamedDecoder order)
    {
        final ReplayedOrder state = orders.get(order.orderId());
        fills.require(null != state && state.isOpen() && state.accountId == order.accountId() &&
            state.instrumentId == order.instrumentId(),
            () -> "order " + order.orderId() + " was renamed, but is not an open order of account " +
            order.accountId());
    }

    void moved(final EventView event, final OrderMovedDecoder order)
    {
        final long orderId = order.orderId();
        final ReplayedOrder state = orders.get(orderId);
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(order.instrumentId());
        if (null == state || null == instrument)
        {
            fills.fail("order " + orderId + " was moved but never accepted");
            return;
        }
        final long price = order.price();
        fills.require(state.isWorking() && state.hasPrice() && state.price != price &&
            state.accountId == order.accountId() && state.instrumentId == order.instrumentId(),
            () -> "order " + orderId + ", " + state.status + " at " + state.price + ", was moved to " + price);
        state.price = price;
        final long added = order.addedAmount();
        state.reserved += added;
        ledger.reserve(state.accountId, state.holdAssetId, added);
        holds.require(isEqual(reserved(instrument, state, state.leavesQuantity), state.reserved),
            () -> "order " + orderId + " holds " + state.reserved + " after its move to " + price);
        if (0 != added)
        {
            ledger.leg(0, state.accountId, state.holdAssetId, -added, added, order.balance(), "relock",
                Long.toString(orderId));
        }
        report(event, state, order.accountSeq());
    }

    void replaced(final EventView event, final OrderReplacedDecoder order)
    {
        final long oldOrderId = order.replacedOrderId();
        final ReplayedOrder old = orders.get(oldOrderId);
        if (null == old)
        {
            fills.fail("order " + oldOrderId + " was replaced but never accepted");
            return;
        }
        final ReplayedOrder state = new ReplayedOrder(order);
        fills.require(old.isWorking() && old.side == state.side && old.accountId == state.accountId &&
            old.instrumentId == state.instrumentId && old.price == order.replacedPrice() &&
            old.leavesQuantity == order.replacedLeavesQuantity(),
            () -> "order " + oldOrderId + ", " + old.status + " with " + old.leavesQuantity +
            " left, was replaced with " + order.replacedLeavesQuantity() + " left");
        release(old, order.releasedAmount());
        requireAllReleased(oldOrderId, old);
        old.status = OrderStatus.CANCELED;
        old.reason = CloseReason.REPLACED;
        old.leavesQuantity = order.replacedLeavesQuantity();
        add(order.orderId(), state);
        ledger.reserve(state.accountId, state.holdAssetId, order.holdAmount());
        final long amount = order.holdAmount() - order.releasedAmount();
        ledger.leg(0, state.accountId, state.holdAssetId, -amount, amount, order.balance(), "relock",
            Long.toString(order.orderId()));
        report(event, state, order.accountSeq());
    }

    void closed(final EventView event, final OrderClosedDecoder order)
    {
        final long orderId = order.orderId();
        final ReplayedOrder state = orders.get(orderId);
        if (null == state)
        {
            fills.fail("order " + orderId + " was closed but never accepted");
            return;
        }
        fills.require(state.cumQuantity == order.cumQuantity() && state.cumQuoteAmount == order.cumQuoteAmount(),
            () -> "order " + orderId + " closed with " + order.cumQuantity() + " filled, fills add up to " +
            state.cumQuantity);
        fills.require(null == state.reason,
            () -> "order " + orderId + " was closed twice, first for " + state.reason);
        release(state, order.releasedAmount());
        requireAllReleased(orderId, state);
        if (0 != order.releasedAmount())
        {
            ledger.leg(0, state.accountId, state.holdAssetId, order.releasedAmount(), -order.releasedAmount(),
                order.balance(), "unlock", Long.toString(orderId));
        }
        state.status = order.orderStatus();
        state.reason = order.closeReason();
        state.leavesQuantity = order.leavesQuantity();
        report(event, state, order.accountSeq());
    }

    private void requireAllReleased(final long orderId, final ReplayedOrder state)
    {
        fills.require(0 == state.reserved, () -> "order " + orderId + " is closed but still reserves " +
            state.reserved);
    }

    void filled(final EventView event, final TradeDecoder trade, final long paid)
    {
        tradePrices.computeIfAbsent(trade.instrumentId(), (any) -> new HashSet<>()).add(trade.price());
        final ReplayedOrder buyer = orders.get(trade.buyerOrderId());
        for (int i = 1; null != buyer && i <= buyer.paidOrderCount; i++)
        {
            final ReplayedOrder pending = orders.get(trade.buyerOrderId() + i);
            if (null != pending)
            {
                pending.proceeds += trade.baseAmount() - trade.buyerFee();
            }
        }

        // A self-trade gives one account two reports; apply them in the core's order.
        final boolean sellerFirst = trade.buyerAccountId() == trade.sellerAccountId() &&
            trade.sellerAccountSeq() < trade.buyerAccountSeq();
        if (sellerFirst)
        {
            sellerFilled(event, trade);
        }
        fill(event, trade, trade.buyerOrderId(), trade.buyerAccountSeq(), paid,
            new long[]{trade.buyerCumQuantity(), trade.buyerCumQuoteAmount(), trade.buyerLeavesQuantity()});
        if (!sellerFirst)
        {
            sellerFilled(event, trade);
        }
    }

    private void sellerFilled(final EventView event, final TradeDecoder trade)
    {
        fill(event, trade, trade.sellerOrderId(), trade.sellerAccountSeq(), trade.baseAmount(),
            new long[]{trade.sellerCumQuantity(), trade.sellerCumQuoteAmount(), trade.sellerLeavesQuantity()});
    }

    private void fill(
        final EventView event,
        final TradeDecoder trade,
        final long orderId,
        final long accountSeq,
        final long paid,
        final long[] after)
    {
        final ReplayedOrder state = orders.get(orderId);
        if (null == state)
        {
            fills.fail("trade " + trade.tradeId() + " fills order " + orderId + " that was never accepted");
            return;
        }
        fills.require(!state.isWaiting() && null == state.reason,
            () -> "trade " + trade.tradeId() + " fills order " + orderId + ", which is " + state.status);
        state.cumQuantity += trade.quantity();
        state.cumQuoteAmount += trade.quoteAmount();
        state.leavesQuantity = after[2];
        fills.require(state.cumQuantity == after[0] && state.cumQuoteAmount == after[1],
            () -> "trade " + trade.tradeId() + " says order " + orderId + " has filled " + after[0] +
            ", fills add up to " + state.cumQuantity);
        if (Fields.MISSING != state.quantity)
        {
            final long left = state.quantity - state.cumQuantity;
            fills.require(after[2] >= 0 && (state.hasPrice() ? after[2] == left : after[2] <= left),
                () -> "trade " + trade.tradeId() + " leaves " + after[2] + " of order " + orderId + ", computed " +
                left);
        }
        state.status = 0 == after[2] ? OrderStatus.FILLED : OrderStatus.PARTIALLY_FILLED;
        checkRelease(orderId, state, trade.quantity(), paid);
        release(state, paid);
        report(event, state, accountSeq);
    }

    private void release(final ReplayedOrder state, final long amount)
    {
        state.reserved -= amount;
        ledger.reserve(state.accountId, state.holdAssetId, -amount);
    }

    /** Checks that an account's execution reports are numbered without gaps. */
    private void report(final EventView event, final ReplayedOrder state, final long accountSeq)
    {
        final long before = accountSeqs.get(state.accountId);
        sequences.require(accountSeq == before + 1, () -> "event " + event.header().eventSeq() + " account " +
            state.accountId + " has report " + accountSeq + " after " + before);
        accountSeqs.put(state.accountId, accountSeq);
    }

    long accountSeq(final long accountId)
    {
        return accountSeqs.get(accountId);
    }

    Long2ObjectHashMap<ReplayedOrder> orders()
    {
        return orders;
    }

    Check sequences()
    {
        return sequences;
    }

    Check fills()
    {
        fills.note(orders.size() + " orders");
        return fills;
    }

    Check holds()
    {
        return holds;
    }

    Check triggers()
    {
        return triggers;
    }
}
