package io.lockstep.core;

import io.lockstep.core.book.BookSide;
import io.lockstep.core.book.Order;
import io.lockstep.core.book.OrderDraft;
import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.PegPriceType;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.Side;
import io.lockstep.core.types.TimeInForce;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Validates an order against its instrument's rules and the account's balance, in the order of
 * docs/api/rejects.md. The first failure is the reject code. Validation also converts the order to ticks and lots.
 */
final class OrderRules
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final FillPlanner planner;
    private boolean isUnfillable;

    OrderRules(final ExchangeState state)
    {
        this.state = state;
        ubs = state.ubs;
        planner = new FillPlanner(state);
    }

    /** Whether the last validated order is all-or-nothing and cannot fill. Such an order is accepted, then expires. */
    boolean isUnfillable()
    {
        return isUnfillable;
    }

    /**
     * Validates an order that is placed now.
     *
     * @param command its enum fields must not be null.
     * @param draft has the account, instrument and enums; this method sets prices, quantities and the hold.
     * @param replaced order whose hold the new one may use, or null.
     * @return NONE, or the first failure.
     */
    RejectCode check(final PlaceOrder command, final OrderDraft draft, final Order replaced)
    {
        final Instrument instrument = draft.instrument;
        if (!isOpenFor(instrument.status(), command))
        {
            return RejectCode.INSTRUMENT_NOT_TRADING;
        }
        if (!OrderFieldValidator.isAllowed(command, state.featureLevel) ||
            (null != replaced && !OrderFieldValidator.isAllowedAsReplacement(command)))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        if (NULL_VALUE != command.expireTimeNs && command.expireTimeNs <= state.nowNs)
        {
            return RejectCode.INVALID_EXPIRY;
        }
        RejectCode code = checkPrices(command, draft);
        if (command.isPegged() && NULL_VALUE == command.stopPrice)
        {
            code = peg(draft, command.pegPriceType(), command.pegOffset());
        }
        if (RejectCode.NONE != code)
        {
            return code;
        }
        code = checkQuantities(command, draft);
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (null == replaced && state.orders.hasOpen(
            ubs.accountAt(draft.accountIndex), instrument.instrumentId(), instrument.definition().maxOpenOrders()))
        {
            return RejectCode.TOO_MANY_OPEN_ORDERS;
        }
        code = checkAmounts(draft);
        if (RejectCode.BELOW_MIN_NOTIONAL == code && 0 != command.creditedQuantity())
        {
            code = checkSmallRest(command, draft);
        }
        if (RejectCode.NONE != code)
        {
            return code;
        }
        code = checkMoment(draft);
        if (RejectCode.NONE != code)
        {
            return code;
        }
        draft.payHandle = null == replaced ?
            ubs.balance(draft.accountIndex, instrument.payAssetId(draft.side)) : replaced.payHandle();
        final long spendable = ubs.available(draft.payHandle) + (null == replaced ? 0 : replaced.heldAmount());
        return spendable < draft.holdAmount ? RejectCode.INSUFFICIENT_BALANCE : RejectCode.NONE;
    }

    /**
     * Applies the minimum notional to the chain's total and not to its rest. Otherwise a fill that arrives just before
     * the replacement could get the replacement rejected.
     */
    private RejectCode checkSmallRest(final PlaceOrder command, final OrderDraft draft)
    {
        final Instrument instrument = draft.instrument;
        final long totalLots = draft.quantityLots + instrument.lots(command.creditedQuantity());
        final long total = Quantities.multiply(draft.priceTicks, totalLots, instrument.quotePerTickLot());
        draft.holdAmount = holdAmount(draft, notional(draft));
        if (total >= 0 && total < instrument.definition().minNotional())
        {
            return RejectCode.BELOW_MIN_NOTIONAL;
        }
        return draft.holdAmount < 0 ? RejectCode.AMOUNT_OVERFLOW : RejectCode.NONE;
    }

    /** Checks the price, quantity and notional value of a quote. Sets the draft's prices, quantities and hold. */
    RejectCode checkQuote(final PlaceOrder command, final OrderDraft draft)
    {
        RejectCode code = NULL_VALUE == command.price ? RejectCode.INVALID_PRICE : checkPrices(command, draft);
        if (RejectCode.NONE == code)
        {
            code = NULL_VALUE == command.quantity ? RejectCode.INVALID_QUANTITY : checkQuantities(command, draft);
        }
        return RejectCode.NONE == code ? checkAmounts(draft) : code;
    }

    /** Runs the checks of a pending order that do not depend on the market. Sets the draft's prices and quantities. */
    RejectCode checkLater(final PlaceOrder command, final OrderDraft draft)
    {
        if (!OrderFieldValidator.isAllowed(command, state.featureLevel))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        RejectCode code = checkPrices(command, draft);
        if (RejectCode.PRICE_OUTSIDE_BAND == code)
        {
            // The price band is checked at activation, because it moves until then.
            draft.priceTicks = draft.instrument.ticks(command.price);
            code = RejectCode.NONE;
        }
        code = RejectCode.NONE == code ? checkQuantities(command, draft) : code;
        if (RejectCode.NONE != code || (NULL_VALUE == draft.priceTicks && NULL_VALUE == draft.stopTicks))
        {
            return code;
        }
        final long notional = notional(draft);
        code = checkNotional(notional, draft.instrument.definition());
        return RejectCode.NONE == code && holdAmount(draft, notional) < 0 ? RejectCode.AMOUNT_OVERFLOW : code;
    }

    /**
     * Runs the market-dependent checks when a pending order is activated, after {@link #checkLater} accepted it. Sets
     * the draft's hold. A stop price that is already reached is allowed.
     */
    RejectCode checkNow(final OrderDraft draft)
    {
        final Instrument instrument = draft.instrument;
        if (NULL_VALUE == draft.stopTicks && !instrument.isInBand(draft.limitTicks))
        {
            return RejectCode.PRICE_OUTSIDE_BAND;
        }
        final RejectCode code = checkAmounts(draft);
        if (RejectCode.NONE != code)
        {
            return code;
        }
        if (OrderType.LIMIT_MAKER == draft.orderType &&
            state.books.opposite(instrument.instrumentId(), draft.side).isReachedBy(draft.limitTicks))
        {
            return RejectCode.WOULD_TAKE_LIQUIDITY;
        }
        return ubs.available(draft.payHandle) < draft.holdAmount ? RejectCode.INSUFFICIENT_BALANCE : RejectCode.NONE;
    }

    private static boolean isOpenFor(final InstrumentStatus status, final PlaceOrder command)
    {
        switch (status)
        {
            case TRADING:
                return true;

            case PRE_OPEN:
                return command.orderType.isConditional() || (OrderType.LIMIT == command.orderType &&
                    (TimeInForce.GTC == command.timeInForce || TimeInForce.GTD == command.timeInForce));

            case POST_ONLY:
                return OrderType.LIMIT_MAKER == command.orderType;

            default:
                return false;
        }
    }

    private static RejectCode checkPrices(final PlaceOrder command, final OrderDraft draft)
    {
        final Instrument instrument = draft.instrument;
        final boolean isConditional = NULL_VALUE != command.stopPrice;
        draft.stopTicks = NULL_VALUE;
        draft.priceTicks = NULL_VALUE;
        if (NULL_VALUE == command.price)
        {
            draft.limitTicks = edgeTicks(instrument, draft.side);
        }
        else
        {
            final long priceTicks = instrument.ticks(command.price);
            draft.limitTicks = priceTicks;
            final RejectCode code = isConditional ? checkPrice(command.price, priceTicks, instrument) :
                checkLimitPrice(command.price, priceTicks, instrument);
            if (RejectCode.NONE != code)
            {
                return code;
            }
            draft.priceTicks = priceTicks;
        }
        if (isConditional)
        {
            draft.stopTicks = instrument.ticks(command.stopPrice);
            return checkPrice(command.stopPrice, draft.stopTicks, instrument);
        }
        return RejectCode.NONE;
    }

    /** Gives the draft of a pegged order its limit price from the book. */
    RejectCode peg(final OrderDraft draft, final PegPriceType type, final int offset)
    {
        draft.priceTicks = state.books.pegTicks(draft.instrument.instrumentId(), draft.side, type, offset);
        draft.limitTicks = draft.priceTicks;
        if (BookSide.NONE == draft.priceTicks)
        {
            return RejectCode.NO_LIQUIDITY;
        }
        return draft.instrument.isInBand(draft.priceTicks) ? RejectCode.NONE : RejectCode.PRICE_OUTSIDE_BAND;
    }

    /** Returns the worst price within the price band, which serves as the limit of a market order. */
    static long edgeTicks(final Instrument instrument, final Side side)
    {
        return Side.BUY == side ? instrument.highestBandTicks() : instrument.lowestBandTicks();
    }

    /** Checks the price of an order that can trade now. Unlike a stop order, it must be inside the price band. */
    static RejectCode checkLimitPrice(final long price, final long priceTicks, final Instrument instrument)
    {
        // The price band lies within the instrument's minimum and maximum price, so a price inside the band needs no
        // check against those limits.
        if (priceTicks >= instrument.lowestBandTicks() && priceTicks <= instrument.highestBandTicks() &&
            instrument.price(priceTicks) == price)
        {
            return RejectCode.NONE;
        }
        final RejectCode code = checkPrice(price, priceTicks, instrument);
        return RejectCode.NONE == code ? RejectCode.PRICE_OUTSIDE_BAND : code;
    }

    private static RejectCode checkPrice(final long price, final long priceTicks, final Instrument instrument)
    {
        if (price < instrument.definition().minPrice() || price > instrument.definition().maxPrice())
        {
            return RejectCode.INVALID_PRICE;
        }
        return instrument.price(priceTicks) == price ? RejectCode.NONE : RejectCode.PRICE_NOT_ON_TICK;
    }

    private static RejectCode checkQuantities(final PlaceOrder command, final OrderDraft draft)
    {
        final InstrumentDefinition definition = draft.instrument.definition();
        draft.quoteQuantity = command.quoteQuantity;
        draft.quantityLots = NULL_VALUE;
        draft.displayLots = NULL_VALUE;
        if (NULL_VALUE != command.quoteQuantity && command.quoteQuantity <= 0)
        {
            return RejectCode.INVALID_QUANTITY;
        }
        final long quantity = command.quantity;
        if (NULL_VALUE != quantity)
        {
            if (quantity + command.creditedQuantity() < definition.minQuantity() || quantity > definition.maxQuantity())
            {
                return RejectCode.INVALID_QUANTITY;
            }
            draft.quantityLots = draft.instrument.lots(quantity);
            if (draft.instrument.quantity(draft.quantityLots) != quantity)
            {
                return RejectCode.QUANTITY_NOT_ON_LOT;
            }
        }
        final long display = command.displayQuantity;
        if (NULL_VALUE != display)
        {
            // The rest of a chain may have shrunk to its last slice, so its display quantity may reach its quantity.
            if (display < definition.minQuantity() || (display >= quantity && !command.continuesChain()) ||
                display <= (quantity - 1) / ExchangeLimits.MAX_ICEBERG_PARTS)
            {
                return RejectCode.INVALID_QUANTITY;
            }
            draft.displayLots = draft.instrument.lots(display);
            if (draft.instrument.quantity(draft.displayLots) != display)
            {
                return RejectCode.QUANTITY_NOT_ON_LOT;
            }
        }
        return RejectCode.NONE;
    }

    /** Checks the notional value and computes the hold. For a MARKET order both depend on the book. */
    private RejectCode checkAmounts(final OrderDraft draft)
    {
        isUnfillable = false;
        if (NULL_VALUE == draft.stopTicks && !isInTheBook(draft))
        {
            return RejectCode.NO_LIQUIDITY;
        }
        final long notional = notional(draft);
        final RejectCode code = checkNotional(notional, draft.instrument.definition());
        if (RejectCode.NONE != code)
        {
            return code;
        }
        draft.holdAmount = holdAmount(draft, notional);
        return draft.holdAmount < 0 ? RejectCode.AMOUNT_OVERFLOW : RejectCode.NONE;
    }

    private long holdAmount(final OrderDraft draft, final long notional)
    {
        if (Side.SELL == draft.side)
        {
            final long soldLots = NULL_VALUE == draft.quantityLots ? planner.lots() : draft.quantityLots;
            return Quantities.multiply(soldLots, draft.instrument.basePerLot());
        }
        if (NULL_VALUE != draft.priceTicks || NULL_VALUE != draft.quoteQuantity || NULL_VALUE == draft.stopTicks)
        {
            return notional;
        }
        if (0 == draft.trailingBps || !Feature.TRAILING_HOLD.isOn(state.featureLevel))
        {
            return withMargin(notional);
        }

        // Hold for the highest possible trigger price. It applies if the market rises at once; if the market falls
        // first, the order triggers lower.
        final long triggerTicks =
            TrailingStopRules.ticksAbove(draft.trailingFromPrice, draft.trailingBps, draft.instrument);
        final long cost = triggerTicks < 0 ? Quantities.OVERFLOW :
            Quantities.multiply(triggerTicks, draft.quantityLots, draft.instrument.quotePerTickLot());
        return cost < 0 ? cost : withMargin(cost);
    }

    /**
     * Adds 5 % to the hold of a stop market buy, because the price may move. The order never spends beyond its hold.
     */
    private static long withMargin(final long notional)
    {
        return notional + notional / 20 + (0 == notional % 20 ? 0 : 1);
    }

    /**
     * Returns the hold that an untriggered stop order needs on its own, when it no longer shares a hold with its OCO
     * partner. The order must have a base quantity. The result cannot overflow, because that was checked when the order
     * was placed.
     */
    static long fullHold(final Order order)
    {
        final Instrument instrument = order.instrument();
        return Side.SELL == order.side() || order.hasLimit() ?
            heldFor(instrument, order.side(), order.leavesLots(), order.priceTicks()) :
            withMargin(heldFor(instrument, Side.BUY, order.leavesLots(), order.stopPriceTicks()));
    }

    /** Checks a notional value, which may be OVERFLOW, against the instrument's limits. */
    static RejectCode checkNotional(final long notional, final InstrumentDefinition definition)
    {
        if (notional < 0)
        {
            return RejectCode.AMOUNT_OVERFLOW;
        }
        if (notional < definition.minNotional())
        {
            return RejectCode.BELOW_MIN_NOTIONAL;
        }
        return notional > definition.maxNotional() ? RejectCode.ABOVE_MAX_NOTIONAL : RejectCode.NONE;
    }

    /** Plans the fills of MARKET and FOK orders. Returns false when a MARKET order would trade nothing. */
    private boolean isInTheBook(final OrderDraft draft)
    {
        final boolean isMarket = OrderType.MARKET == draft.orderType;
        final boolean isCapped = isMarket && NULL_VALUE != draft.quantityLots && NULL_VALUE != draft.quoteQuantity;
        final boolean isAllOrNothing = isCapped || TimeInForce.FOK == draft.timeInForce;
        if (!isMarket && !isAllOrNothing)
        {
            return true;
        }
        planner.plan(draft, false, isAllOrNothing);
        isUnfillable = isAllOrNothing && (!planner.isWhole(draft) || (isCapped &&
            (Side.BUY == draft.side ? planner.quoteAmount() > draft.quoteQuantity :
                planner.quoteAmount() < draft.quoteQuantity)));
        return isAllOrNothing || planner.lots() > 0 || Quantities.OVERFLOW == planner.quoteAmount();
    }

    private long notional(final OrderDraft draft)
    {
        final long unit = draft.instrument.quotePerTickLot();
        if (NULL_VALUE != draft.priceTicks)
        {
            return Quantities.multiply(draft.priceTicks, draft.quantityLots, unit);
        }
        if (NULL_VALUE != draft.quoteQuantity)
        {
            return draft.quoteQuantity;
        }
        return NULL_VALUE == draft.stopTicks ? planner.quoteAmount() :
            Quantities.multiply(draft.stopTicks, draft.quantityLots, unit);
    }

    /** Checks against the current market: a LIMIT_MAKER order must not cross, and a stop must not trigger at once. */
    private RejectCode checkMoment(final OrderDraft draft)
    {
        if (OrderType.LIMIT_MAKER == draft.orderType)
        {
            return state.books.opposite(draft.instrument.instrumentId(), draft.side).isReachedBy(draft.limitTicks) ?
                RejectCode.WOULD_TAKE_LIQUIDITY : RejectCode.NONE;
        }
        return NULL_VALUE != draft.stopTicks && isStopReached(draft) ? RejectCode.STOP_WOULD_TRIGGER : RejectCode.NONE;
    }

    private static boolean isStopReached(final OrderDraft draft)
    {
        final long lastPrice = draft.instrument.lastPrice();
        final long stopPrice = draft.instrument.price(draft.stopTicks);
        return NULL_VALUE != lastPrice &&
            (draft.orderType.isRising(draft.side) ? lastPrice >= stopPrice : lastPrice <= stopPrice);
    }

    /** Returns the hold for part of a limit order. It cannot overflow, because the whole order was validated. */
    static long heldFor(final Instrument instrument, final Side side, final long lots, final long priceTicks)
    {
        return Side.BUY == side ? lots * priceTicks * instrument.quotePerTickLot() : lots * instrument.basePerLot();
    }
}
