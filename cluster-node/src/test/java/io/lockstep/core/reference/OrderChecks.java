package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.AccountStatus;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderType;
import io.lockstep.core.types.RejectCode;

import java.math.BigInteger;
import java.math.RoundingMode;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's checks of a new order's prices and quantities, in their documented order. */
final class OrderChecks
{
    private static final BigInteger TWENTY = BigInteger.valueOf(20);

    private final Limits limits;
    private final ModelLedger ledger;
    private final ModelOrders orders;

    OrderChecks(final Limits limits, final ModelLedger ledger, final ModelOrders orders)
    {
        this.limits = limits;
        this.ledger = ledger;
        this.orders = orders;
    }

    /** Prices and quantities, one field after another; the order has its numbers in ticks and lots after it. */
    void checkFields(final PlaceOrder command, final ModelOrder order)
    {
        final ModelInstrument instrument = order.instrument;
        final InstrumentDefinition definition = instrument.definition;
        final boolean isPeggedNow = command.isPegged() && !Combinations.isConditional(order.type) && !order.isPending;
        if (NULL_VALUE != command.price || isPeggedNow)
        {
            order.priceTicks = isPeggedNow ? order.pegTicks() : ticks(command.price, definition);
            Refused.when(!order.hasPrice(), RejectCode.NO_LIQUIDITY);
            Refused.when(
                !Combinations.isConditional(order.type) && !order.isPending &&
                (order.priceTicks < instrument.lowestTicks() || order.priceTicks > instrument.highestTicks()),
                RejectCode.PRICE_OUTSIDE_BAND);
        }
        if (NULL_VALUE != command.stopPrice)
        {
            order.stopTicks = ticks(command.stopPrice, definition);
        }
        if (NULL_VALUE != command.quoteQuantity)
        {
            Refused.when(command.quoteQuantity <= 0, RejectCode.INVALID_QUANTITY);
            order.quoteQuantity = command.quoteQuantity;
            order.quoteLeft = command.quoteQuantity;
        }
        if (NULL_VALUE != command.quantity)
        {
            Refused.when(
                command.quantity < definition.minQuantity() - order.recordedChainQuantity() ||
                command.quantity > definition.maxQuantity(),
                RejectCode.INVALID_QUANTITY);
            Refused.when(0 != command.quantity % definition.lotSize(), RejectCode.QUANTITY_NOT_ON_LOT);
            order.lots = command.quantity / definition.lotSize();
            order.leaves = order.lots;
        }
        if (NULL_VALUE != command.displayQuantity)
        {
            Refused.when(
                command.displayQuantity < definition.minQuantity() ||
                (command.displayQuantity >= command.quantity && !command.continuesChain()) ||
                BigInteger.valueOf(command.displayQuantity).multiply(BigInteger.valueOf(100))
                    .compareTo(BigInteger.valueOf(command.quantity)) < 0,
                RejectCode.INVALID_QUANTITY);
            Refused.when(0 != command.displayQuantity % definition.lotSize(), RejectCode.QUANTITY_NOT_ON_LOT);
            order.displayLots = command.displayQuantity / definition.lotSize();
        }
    }

    /** What another price comes to; returns it in ticks. */
    long checkMove(final ModelOrder order, final long price)
    {
        final ModelInstrument instrument = order.instrument;
        final InstrumentDefinition definition = instrument.definition;
        final long priceTicks = ticks(price, definition);
        Refused.when(
            priceTicks < instrument.lowestTicks() || priceTicks > instrument.highestTicks(),
            RejectCode.PRICE_OUTSIDE_BAND);
        final BigInteger notional = instrument.notional(priceTicks, order.lots);
        Refused.when(!isLong(notional), RejectCode.AMOUNT_OVERFLOW);
        Refused.when(notional.longValueExact() < definition.minNotional(), RejectCode.BELOW_MIN_NOTIONAL);
        Refused.when(notional.longValueExact() > definition.maxNotional(), RejectCode.ABOVE_MAX_NOTIONAL);
        Refused.when(
            OrderType.LIMIT_MAKER == order.type && wouldTake(order, priceTicks),
            RejectCode.WOULD_TAKE_LIQUIDITY);
        Refused.when(
            order.isBuy() && instrument.notional(priceTicks, order.leaves).longValueExact() > funds(order, order),
            RejectCode.INSUFFICIENT_BALANCE);
        return priceTicks;
    }

    private static long ticks(final long price, final InstrumentDefinition definition)
    {
        Refused.when(price < definition.minPrice() || price > definition.maxPrice(), RejectCode.INVALID_PRICE);
        Refused.when(0 != price % definition.tickSize(), RejectCode.PRICE_NOT_ON_TICK);
        return price / definition.tickSize();
    }

    /** What the fields come to; the order has its hold after it. */
    void checkAmounts(final ModelOrder order, final ModelOrder replaced)
    {
        final ModelInstrument instrument = order.instrument;
        final InstrumentDefinition definition = instrument.definition;
        Refused.when(
            null == replaced && orders.openCount(order.account, instrument) >= definition.maxOpenOrders(),
            RejectCode.TOO_MANY_OPEN_ORDERS);
        final boolean isMarket = !Combinations.hasLimitPrice(order.type) && !Combinations.isConditional(order.type);
        final boolean isCapped = NULL_VALUE != order.lots && NULL_VALUE != order.quoteQuantity;
        final Trial trial = isMarket && !isCapped ? new Trial(order, instrument.edgeTicks(order.side)) : null;
        Refused.when(null != trial && 0 == trial.lots(), RejectCode.NO_LIQUIDITY);

        final BigInteger notional = notional(order, trial);
        Refused.when(!isLong(notional), RejectCode.AMOUNT_OVERFLOW);
        final BigInteger total = notional.add(
            order.instrument.notional(order.priceTicks, order.recordedChainQuantity() / definition.lotSize()));
        Refused.when(total.compareTo(BigInteger.valueOf(definition.minNotional())) < 0, RejectCode.BELOW_MIN_NOTIONAL);
        Refused.when(notional.longValueExact() > definition.maxNotional(), RejectCode.ABOVE_MAX_NOTIONAL);
        final BigInteger hold = hold(order, trial);
        Refused.when(!isLong(hold), RejectCode.AMOUNT_OVERFLOW);
        order.hold = hold.longValueExact();
        order.neededHold = order.hold;
        checkReach(order);
        Refused.when(order.hold > funds(order, replaced), RejectCode.INSUFFICIENT_BALANCE);
    }

    /** What the fields of an order come to that is placed later. A MARKET order's value is not known before that. */
    void checkAmountsLater(final ModelOrder order)
    {
        if (order.hasPrice() || Combinations.isConditional(order.type))
        {
            final InstrumentDefinition definition = order.instrument.definition;
            final BigInteger notional = notional(order, null);
            Refused.when(!isLong(notional), RejectCode.AMOUNT_OVERFLOW);
            Refused.when(notional.longValueExact() < definition.minNotional(), RejectCode.BELOW_MIN_NOTIONAL);
            Refused.when(notional.longValueExact() > definition.maxNotional(), RejectCode.ABOVE_MAX_NOTIONAL);
            Refused.when(!isLong(hold(order, null)), RejectCode.AMOUNT_OVERFLOW);
        }
    }

    /** Why a pending order cannot be placed now; NONE when it can. It then knows what it needs to hold. */
    CloseReason whyNotNow(final ModelOrder order)
    {
        if (AccountStatus.ACTIVE != order.account.status)
        {
            return CloseReason.ACCOUNT_STATUS;
        }
        final ModelInstrument instrument = order.instrument;
        final boolean isConditional = Combinations.isConditional(order.type);
        final boolean isMarket = OrderType.MARKET == order.type;
        if (order.list.isPaidByWorking() &&
            order.lots * instrument.definition.lotSize() < instrument.definition.minQuantity())
        {
            return CloseReason.NOTIONAL;
        }
        if (!isConditional && order.awaitsPeg())
        {
            order.priceTicks = order.pegTicks();
            if (!order.hasPrice())
            {
                return CloseReason.NO_LIQUIDITY;
            }
        }
        if (!isConditional && !isMarket &&
            (order.priceTicks < instrument.lowestTicks() || order.priceTicks > instrument.highestTicks()))
        {
            return CloseReason.PRICE_BAND;
        }
        final Trial trial = isMarket ? new Trial(order, instrument.edgeTicks(order.side)) : null;
        if (isMarket && 0 == trial.lots())
        {
            return CloseReason.NO_LIQUIDITY;
        }
        final long stopTicks = order.stopTicks;
        order.trailsFromPrice = NULL_VALUE == stopTicks ? instrument.lastPrice : instrument.price(stopTicks);
        order.stopTicks = isConditional && NULL_VALUE == stopTicks ?
            ModelTrailingStops.assumedStopTicks(order, instrument.lastPrice) : stopTicks;
        final BigInteger notional = notional(order, trial);
        final BigInteger hold = hold(order, trial);
        order.stopTicks = stopTicks;
        if (!isLong(notional) || notional.longValueExact() < instrument.definition.minNotional() ||
            notional.longValueExact() > instrument.definition.maxNotional() || !isLong(hold))
        {
            return CloseReason.NOTIONAL;
        }
        if (OrderType.LIMIT_MAKER == order.type && wouldTake(order, order.priceTicks))
        {
            return CloseReason.WOULD_TAKE_LIQUIDITY;
        }
        order.neededHold = hold.longValueExact();
        return order.neededHold > funds(order, null) ? CloseReason.INSUFFICIENT_BALANCE : CloseReason.NONE;
    }

    /** Why a triggered stop cannot have its pegged price; NONE when it can. */
    CloseReason whyNotPegged(final ModelOrder order)
    {
        if (NULL_VALUE == order.pegTicks())
        {
            return CloseReason.NO_LIQUIDITY;
        }
        final InstrumentDefinition definition = order.instrument.definition;
        final BigInteger notional = order.instrument.notional(order.pegTicks(), order.lots);
        if (!isLong(notional) || notional.longValueExact() < definition.minNotional() ||
            notional.longValueExact() > definition.maxNotional())
        {
            return CloseReason.NOTIONAL;
        }
        return order.isBuy() && notional.longValueExact() > funds(order, order) ?
            CloseReason.INSUFFICIENT_BALANCE : CloseReason.NONE;
    }

    static boolean wouldTake(final ModelOrder order, final long atTicks)
    {
        return order.instrument.opposite(order.side).stream()
            .anyMatch(maker -> order.accepts(maker.priceTicks, atTicks));
    }

    private static boolean isLong(final BigInteger amount)
    {
        return amount.bitLength() < Long.SIZE;
    }

    private static BigInteger notional(final ModelOrder order, final Trial trial)
    {
        if (NULL_VALUE != order.quoteQuantity)
        {
            return BigInteger.valueOf(order.quoteQuantity);
        }
        if (null != trial)
        {
            return trial.quoteAmount();
        }
        return order.instrument.notional(order.hasPrice() ? order.priceTicks : order.stopTicks, order.lots);
    }

    private BigInteger hold(final ModelOrder order, final Trial trial)
    {
        final ModelInstrument instrument = order.instrument;
        if (!order.isBuy())
        {
            return BigInteger.valueOf(order.isByQuote() ? trial.lots() : order.lots)
                .multiply(BigInteger.valueOf(instrument.basePerLot));
        }
        if (NULL_VALUE != order.quoteQuantity)
        {
            return BigInteger.valueOf(order.quoteQuantity);
        }
        if (order.hasPrice())
        {
            return instrument.notional(order.priceTicks, order.lots);
        }
        if (null != trial)
        {
            return trial.quoteAmount();
        }
        final BigInteger atStop = 0 == order.trailingBps || !limits.isLevel6() ?
            instrument.notional(order.stopTicks, order.lots) :
            instrument.notional(1, order.lots)
                .multiply(instrument.ticks(order.trailsFromPrice, order.trailingBps, RoundingMode.CEILING));
        return atStop.add(atStop.add(TWENTY).subtract(BigInteger.ONE).divide(TWENTY));
    }

    private static void checkReach(final ModelOrder order)
    {
        switch (order.type)
        {
            case LIMIT_MAKER:
                Refused.when(wouldTake(order, order.priceTicks), RejectCode.WOULD_TAKE_LIQUIDITY);
                break;

            case STOP_LOSS:
            case STOP_LOSS_LIMIT:
            case TAKE_PROFIT:
            case TAKE_PROFIT_LIMIT:
                Refused.when(IncomingOrders.isReached(order), RejectCode.STOP_WOULD_TRIGGER);
                break;

            default:
                break;
        }
    }

    private long funds(final ModelOrder order, final ModelOrder replaced)
    {
        return ledger.available(order.account.accountId, order.payAssetId()) +
            (null == replaced ? 0 : replaced.hold);
    }
}
