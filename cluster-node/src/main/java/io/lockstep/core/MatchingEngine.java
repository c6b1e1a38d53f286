package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Books;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.StopOrderBook;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.SelfTradePrevention;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;
import io.lockstep.sbe.order.ChainRole;

/**
 * Matches and closes the orders that {@link OrderCommandHandler} has accepted. Matching follows
 * price-time priority, and trades happen at the maker's price.
 */
final class MatchingEngine
{
    final MakerProtectionHandler protections;
    private final ExchangeState state;
    private final UBSCore ubs;
    private final Books books;
    private final ExchangeEvents events;
    private final Settlement settlement;
    private final ContingencyHandler contingencies;
    private final StopTrigger stops;
    private final BalanceLeg leg = new BalanceLeg();
    private final Order maker;
    /**
     * The part of the taker's quote amount that DECREMENT has used. An order by quote amount never rests, so the value
     * need not outlive one match.
     */
    private long decrementedAmount;

    MatchingEngine(final ExchangeState state, final ExchangeEvents events)
    {
        this.state = state;
        this.events = events;
        ubs = state.ubs;
        books = state.books;
        settlement = new Settlement(state);
        contingencies = new ContingencyHandler(state, this);
        stops = new StopTrigger(state, this, contingencies, events);
        protections = new MakerProtectionHandler(state, this);
        maker = state.memory.newView();
    }

    /**
     * Matches an accepted order that is not in a book. The remainder rests or expires.
     *
     * @param limitTicks the worst price at which the order may trade.
     */
    void execute(final Order taker, final long limitTicks)
    {
        assert OrderInvariants.isMatching(taker, ubs);
        final BookSide opposite = books.opposite(taker);
        final CloseReason stop = opposite.isReachedBy(limitTicks) ?
            match(taker, limitTicks, opposite) : CloseReason.NONE;
        if (0 == taker.leavesLots() && taker.cumLots() > 0)
        {
            if (0 == taker.heldAmount())
            {
                forgetFilled(taker);
            }
            else
            {
                end(taker, OrderStatus.FILLED, CloseReason.BUDGET_SPENT);
            }
        }
        else if (CloseReason.NONE != stop)
        {
            final boolean isDone = CloseReason.BUDGET_SPENT == stop && taker.isByQuote() && taker.cumLots() > 0;
            if (isDone)
            {
                taker.leavesLots(0);
            }
            end(taker, isDone ? OrderStatus.FILLED : OrderStatus.EXPIRED, stop);
        }
        else if (taker.mayRest())
        {
            assert !opposite.isReachedBy(taker.priceTicks()) : "an order rests only once it no longer crosses";
            rest(taker);
        }
        else
        {
            end(taker, OrderStatus.EXPIRED, remainderReason(taker, opposite));
        }
        protections.pullTripped();
    }

    private static CloseReason remainderReason(final Order taker, final BookSide opposite)
    {
        if (taker.hasLimit())
        {
            return CloseReason.IOC_REMAINDER;
        }
        return opposite.isEmpty() ? CloseReason.NO_LIQUIDITY : CloseReason.PRICE_BAND;
    }

    /** Matches against the opposite side. Returns the reason why the order must close, or NONE. */
    private CloseReason match(final Order taker, final long limitTicks, final BookSide opposite)
    {
        final Instrument instrument = taker.instrument();
        final int owner = taker.accountIndex();
        long leftFills = state.fillLimits.inForce(taker.instrumentId());
        decrementedAmount = 0;
        while ((taker.leavesLots() > 0 || taker.isByQuote()) && opposite.isReachedBy(limitTicks))
        {
            final long priceTicks = opposite.bestTicks();
            final long wantedLots = wantedLots(taker, priceTicks * instrument.quotePerTickLot());
            if (0 == wantedLots)
            {
                return decrementedAmount > 0 && 0 == taker.cumLots() ?
                    CloseReason.SELF_TRADE : CloseReason.BUDGET_SPENT;
            }
            if (0 == leftFills--)
            {
                return CloseReason.FILL_LIMIT;
            }
            maker.at(opposite.firstOrder());
            assert priceTicks == maker.priceTicks() && OrderInvariants.isResting(maker, ubs);
            if (maker.accountIndex() == owner && SelfTradePrevention.NONE != taker.selfTradePrevention())
            {
                if (endsBySelfTrade(taker, Math.min(wantedLots, maker.shownLots())))
                {
                    return CloseReason.SELF_TRADE;
                }
                continue;
            }

            fill(taker, Math.min(wantedLots, maker.shownLots()), priceTicks, instrument);
            if (taker.isByQuote() && 0 == taker.leavesLots())
            {
                return CloseReason.NONE;
            }
        }
        return CloseReason.NONE;
    }

    private long wantedLots(final Order taker, final long lotPrice)
    {
        if (taker.isByQuote())
        {
            return affordableLots(taker, lotPrice);
        }
        // A new MARKET order holds exactly the planned cost. A triggered stop holds an earlier estimate, which caps the
        // quantity that it can buy.
        return !taker.hasLimit() && taker.isTriggered() && Side.BUY == taker.side() ?
            Math.min(taker.leavesLots(), taker.heldAmount() / lotPrice) : taker.leavesLots();
    }

    private long affordableLots(final Order taker, final long lotPrice)
    {
        return (taker.quoteQuantity() - taker.cumQuoteAmount() - decrementedAmount) / lotPrice;
    }

    /**
     * Returns the lots that the order's remaining quote amount buys at this price. The result is capped, because at a
     * tiny price the quantity would overflow a long.
     */
    private long leavesByQuote(final Order taker, final long priceTicks, final Instrument instrument)
    {
        final long lots = affordableLots(taker, priceTicks * instrument.quotePerTickLot());
        return Feature.SATURATED_LEAVES.isOn(state.featureLevel) ?
            Math.min(lots, Long.MAX_VALUE / instrument.lotSize()) : lots;
    }

    private void fill(final Order taker, final long lots, final long priceTicks, final Instrument instrument)
    {
        final Trade trade = settlement.settle(taker, maker, lots, priceTicks, false);
        books.fill(maker, lots);
        taker.leavesLots(taker.isByQuote() ? leavesByQuote(taker, priceTicks, instrument) : taker.leavesLots() - lots);
        instrument.onTrade(priceTicks);
        protections.onFill(maker, lots);
        onTrade(trade);
        if (maker.isInList())
        {
            contingencies.onExecuted(maker);
        }
        if (0 == maker.leavesLots())
        {
            forgetFilled(maker);
        }
        if (instrument.isStopReached())
        {
            stops.queueReached(instrument);
        }
    }

    private void onTrade(final Trade trade)
    {
        events.onTrade(trade);
        if (trade.isCreditingFirstFills && state.orderRates.isOn())
        {
            countFill(trade.buyer, trade.lots);
            countFill(trade.seller, trade.lots);
        }
        if (trade.buyer.isInList())
        {
            contingencies.onBought(trade);
        }
    }

    private void countFill(final Order order, final long lots)
    {
        if (order.cumLots() == lots)
        {
            state.orderRates.onFirstFill(order.owner(), state.nowNs);
        }
    }

    /** Applies the taker's self-trade prevention mode to a match of these lots. Returns whether it must close. */
    private boolean endsBySelfTrade(final Order taker, final long lots)
    {
        if (Feature.PREVENTED_MATCHES.isOn(state.featureLevel))
        {
            reportPrevented(taker, lots);
        }

        switch (taker.selfTradePrevention())
        {
            case EXPIRE_MAKER:
                expireMaker();
                return false;

            case EXPIRE_BOTH:
                expireMaker();
                return true;

            case DECREMENT:
                return endsByDecrement(taker, lots);

            default:
                return true;
        }
    }

    private void reportPrevented(final Order taker, final long lots)
    {
        final SelfTradePrevention mode = taker.selfTradePrevention();
        if (SelfTradePrevention.DECREMENT == mode)
        {
            events.onSelfTradePrevented(taker, maker, taker.isByQuote() ? Quantities.NULL_VALUE : lots, lots);
            return;
        }

        events.onSelfTradePrevented(
            taker,
            maker,
            SelfTradePrevention.EXPIRE_MAKER == mode || taker.isByQuote() ? Quantities.NULL_VALUE : taker.leavesLots(),
            SelfTradePrevention.EXPIRE_TAKER == mode ? Quantities.NULL_VALUE : maker.leavesLots());
    }

    private void expireMaker()
    {
        books.remove(maker);
        end(maker, OrderStatus.EXPIRED, CloseReason.SELF_TRADE);
    }

    private boolean endsByDecrement(final Order taker, final long lots)
    {
        final long priceTicks = maker.priceTicks();
        if (maker.leavesLots() == lots)
        {
            expireMaker();
        }
        else
        {
            final long releasedAmount = heldFor(maker, lots);
            books.reduceShown(maker, lots, releasedAmount);
            releaseReduced(maker, lots, releasedAmount, CloseReason.SELF_TRADE);
            if (maker.isInList())
            {
                contingencies.onExecuted(maker);
            }
        }
        if (taker.isByQuote())
        {
            // OrderReduced cannot describe an order without a quantity, so the hold is released when the order closes.
            final long lotPrice = priceTicks * taker.instrument().quotePerTickLot();
            decrementedAmount += lots * lotPrice;
            return 0 == affordableLots(taker, lotPrice);
        }
        if (taker.leavesLots() == lots)
        {
            return true;
        }
        final long releasedAmount = OrderRules.heldFor(
            taker.instrument(), taker.side(), lots, taker.hasLimit() ? taker.priceTicks() : priceTicks);
        taker.onReduce(lots, releasedAmount);
        releaseReduced(taker, lots, releasedAmount, CloseReason.SELF_TRADE);
        return false;
    }

    private static long heldFor(final Order order, final long lots)
    {
        return OrderRules.heldFor(order.instrument(), order.side(), lots, order.priceTicks());
    }

    /** Reduces an open order, which keeps its time priority. */
    void amend(final Order order, final long lots)
    {
        assert lots > 0 && lots < order.leavesLots() : "an amendment leaves a part of the order";
        // Release a proportional share of the hold, because the hold may be an estimate or part of an OCO pair's hold.
        // The share is rounded down, so a limit order also releases whatever its remainder cannot spend.
        final long shareAmount = order.heldAmount() / order.leavesLots() * lots;
        final long releasedAmount = !order.hasLimit() ? shareAmount :
            Math.max(shareAmount, order.heldAmount() - heldFor(order, order.leavesLots() - lots));
        books.reduce(order, lots, releasedAmount);
        releaseReduced(order, lots, releasedAmount, CloseReason.USER_REQUEST);
        assert order.isWaiting() ? OrderInvariants.isOpen(order, ubs) : OrderInvariants.isResting(order, ubs);
    }

    private void releaseReduced(
        final Order order, final long lots, final long releasedAmount, final CloseReason reason)
    {
        if (CloseReason.SELF_TRADE == reason && Feature.PREVENTED_MATCHES.isOn(state.featureLevel))
        {
            state.memory.addToCounters(order, lots, 0);
        }
        release(order, releasedAmount);
        events.onOrderReduced(
            order, order.owner().nextAccountSeq(), reason, lots,
            ubs.assetId(order.payHandle()), releasedAmount, leg);
    }

    /**
     * Trades two resting orders with each other at the auction price. Filled orders leave the book. The limit on fills
     * does not apply, because the book must not stay crossed.
     *
     * @param lots from 1 to the smaller open quantity.
     * @param priceTicks within the limits of both orders.
     */
    void cross(final Order bid, final Order ask, final long lots, final long priceTicks)
    {
        assert OrderInvariants.isResting(bid, ubs) && OrderInvariants.isResting(ask, ubs);
        final boolean isBidLater = bid.orderId() > ask.orderId();
        final Order later = isBidLater ? bid : ask;
        final Order earlier = isBidLater ? ask : bid;
        final Trade trade = settlement.settle(later, earlier, lots, priceTicks, true);
        books.fillInPlace(bid, lots);
        books.fillInPlace(ask, lots);
        bid.instrument().onTrade(priceTicks);
        onTrade(trade);
        if (bid.isInList())
        {
            contingencies.onExecuted(bid);
        }
        if (ask.isInList())
        {
            contingencies.onExecuted(ask);
        }
        if (0 == earlier.leavesLots())
        {
            forgetFilled(earlier);
        }
        if (0 == later.leavesLots())
        {
            forgetFilled(later);
        }
    }

    /** Adds an order to its book, at the back of its price level. */
    void rest(final Order order)
    {
        books.add(order);
        list(order);
        assert OrderInvariants.isResting(order, ubs);
    }

    /** Adds an untriggered stop order. A trailing stop without a stop price starts trailing at once. */
    void addWaiting(final Order order)
    {
        final StopOrderBook waiting = books.waiting(order.instrumentId());
        final boolean followsNow = 0 != order.trailingBps() && Quantities.NULL_VALUE == order.stopPriceTicks();
        if (followsNow)
        {
            waiting.follow(order);
        }
        else
        {
            waiting.add(order);
        }
        list(order);
        assert OrderInvariants.isUntriggered(order, ubs);
        if (0 != order.trailingBps())
        {
            events.onOrderFollowing(
                order, followsNow ? order.instrument().triggerPrice() : Quantities.NULL_VALUE);
        }
    }

    private void list(final Order order)
    {
        state.orders.list(order);
        if (order.isGoodTillDate())
        {
            books.expiry().add(order);
        }
    }

    /** Whether other orders of this order's list are open. Such an order cannot be moved or replaced. */
    boolean isLinked(final Order order)
    {
        return order.isInList() && state.lists.openCount(state.lists.listOf(order.orderId())) > 1;
    }

    /** Removes an order from the order book or the stop order book, without closing it. */
    void takeOut(final Order order)
    {
        assert order.isListed() && OrderInvariants.isOpen(order, ubs);
        if (order.isWaiting())
        {
            books.waiting(order.instrumentId()).remove(order);
        }
        else
        {
            books.remove(order);
        }
    }

    /** Closes a resting order or an untriggered stop. */
    void cancel(final Order order, final OrderStatus status, final CloseReason reason)
    {
        takeOut(order);
        end(order, status, reason);
    }

    /** Closes an order that is not in a book, and releases the rest of its hold. */
    void end(final Order order, final OrderStatus status, final CloseReason reason)
    {
        final long releasedAmount = order.heldAmount();
        release(order, releasedAmount);
        order.heldAmount(0);
        events.onOrderClosed(
            order, order.owner().nextAccountSeq(), status, reason,
            ubs.assetId(order.payHandle()), releasedAmount, leg);
        final long orderId = order.orderId();
        final boolean closesOthers = order.isInList() && CloseReason.ORDER_LIST != reason;
        remember(order, status, reason);
        state.orders.discard(order);
        if (closesOthers)
        {
            contingencies.closeOthers(orderId, OrderStatus.CANCELED == status ? status : OrderStatus.EXPIRED);
        }
    }

    private void release(final Order order, final long amount)
    {
        if (amount > 0)
        {
            ubs.release(order.payHandle(), amount, leg);
        }
        else
        {
            leg.clear();
        }
    }

    /** Closes a filled order. No event is needed, because the trade event implies the close. */
    private void forgetFilled(final Order order)
    {
        Invariants.require(0 == order.heldAmount(), "a filled order holds nothing");
        remember(order, OrderStatus.FILLED, CloseReason.NONE);
        state.orders.discard(order);
    }

    /** Records an order as closed. Its record stays valid until the caller discards it. */
    void remember(final Order order, final OrderStatus status, final CloseReason reason)
    {
        assert OrderInvariants.mayClose(order, status, reason);
        if (order.isGoodTillDate())
        {
            books.expiry().remove(order);
        }
        if (order.isInList())
        {
            rememberOfList(order, status, reason);
            return;
        }
        state.orders.end(order, status, reason, chainRoleOf(order));
    }

    private void rememberOfList(final Order order, final OrderStatus status, final CloseReason reason)
    {
        // The list is forgotten with its last order, so its id is read first.
        final long listId = state.lists.listId(state.lists.listOf(order.orderId()));
        contingencies.onClosed(order, status);
        state.orders.end(order, status, reason, chainRoleOf(order));
        if (Feature.KNOWN_CHAIN_ROLES.isOn(state.featureLevel))
        {
            state.orders.closed().latest().placeInList((int)(order.orderId() - listId + 1));
        }
    }

    private ChainRole chainRoleOf(final Order order)
    {
        if (!Feature.KNOWN_CHAIN_ROLES.isOn(state.featureLevel))
        {
            return ChainRole.UNKNOWN;
        }
        return order.hasExtras() ? ChainRole.of(order.fields()) : ChainRole.NONE;
    }

    /** Triggers the stop orders that trades have reached, and activates the pending orders that are due. */
    void triggerReached(final Instrument instrument)
    {
        if (instrument.isStopReached() && !state.isClosed())
        {
            stops.triggerReached(instrument);
        }
    }

    /** Raises the hold of an order that is not in the book, or lowers it by a negative amount. */
    void changeHold(final Order order, final long addedAmount)
    {
        if (0 == addedAmount)
        {
            return;
        }

        if (addedAmount > 0)
        {
            ubs.hold(order.payHandle(), addedAmount, leg);
        }
        else
        {
            ubs.release(order.payHandle(), -addedAmount, leg);
        }
        order.heldAmount(order.heldAmount() + addedAmount);
        events.onOrderHoldRaised(order, ubs.assetId(order.payHandle()), addedAmount, leg);
    }
}
