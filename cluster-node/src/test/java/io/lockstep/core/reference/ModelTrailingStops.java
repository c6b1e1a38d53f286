package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;

import java.math.BigInteger;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's placement of trailing stops. */
final class ModelTrailingStops
{
    private static final BigInteger WHOLE = BigInteger.valueOf(10_000);

    private final ModelCatalog catalog;
    private final ModelOrderHandler desk;

    ModelTrailingStops(final ModelCatalog catalog, final ModelOrderHandler desk)
    {
        this.catalog = catalog;
        this.desk = desk;
    }

    Answer place(final PlaceTrailingStop stop, final long nowNs)
    {
        final PlaceOrder command = stop.order;
        final String fields = "TRAILING " + stop.trailingBps + " " + command.side + " " +
            ModelOrderHandler.fields(command, command.instrumentId);
        Refused.when(!command.clientOrderId.isValid(), RejectCode.INVALID_REQUEST_ID);
        Refused.when(null == command.side || ModelOrderHandler.areEnumsUnknown(command), RejectCode.INVALID_ENUM_VALUE);
        final ModelAccount account = catalog.tradingAccount(command.accountId);
        final ModelOrder known = desk.knownUnlessFree(account, command, fields);
        if (null != known)
        {
            return Answer.duplicate(known);
        }
        desk.checkMayOrder(account, command.requestTimeNs, nowNs, 1);
        Refused.when(desk.isFull(1), RejectCode.BUSY);
        final ModelInstrument instrument = catalog.instrument(command.instrumentId);
        checkDistance(command, stop.trailingBps);
        Refused.when(
            NULL_VALUE == command.stopPrice && NULL_VALUE == instrument.anchorTicks(), RejectCode.NO_LIQUIDITY);
        final ModelOrder order = desk.check(
            withStopPrice(command, stop.trailingBps, instrument, instrument.anchorTicks()), account, instrument, fields,
            nowNs);
        follow(order, command, stop.trailingBps);
        desk.accept(order);
        return Answer.done();
    }

    static void checkDistance(final PlaceOrder command, final int trailingBps)
    {
        Refused.when(
            !Combinations.isConditional(command.orderType) || trailingBps < ExchangeLimits.MIN_TRAILING_BPS ||
            trailingBps > ExchangeLimits.MAX_TRAILING_BPS,
            RejectCode.INVALID_COMBINATION);
    }

    /** The order was checked with a stop price that it may not have. */
    static void follow(final ModelOrder order, final PlaceOrder command, final int trailingBps)
    {
        order.trailingBps = trailingBps;
        order.stopTicks = NULL_VALUE == command.stopPrice ? NULL_VALUE : order.stopTicks;
    }

    /** The same; without a stop price it gets one, as far from a price as that must come back. */
    static PlaceOrder withStopPrice(
        final PlaceOrder command, final int trailingBps, final ModelInstrument instrument, final long fromTicks)
    {
        final PlaceOrder copy = Mutations.copy(command);
        if (NULL_VALUE == command.stopPrice)
        {
            final ModelOrder order = new ModelOrder();
            order.instrument = instrument;
            order.side = command.side;
            order.type = command.orderType;
            order.trailingBps = trailingBps;
            copy.stopPrice = assumedStopTicks(order, fromTicks) * instrument.definition.tickSize();
        }
        return copy;
    }

    /** Never where the instrument has no prices. */
    static long assumedStopTicks(final ModelOrder order, final long fromTicks)
    {
        final InstrumentDefinition definition = order.instrument.definition;
        final BigInteger from = BigInteger.valueOf(fromTicks);
        final BigInteger distance = from.multiply(BigInteger.valueOf(order.trailingBps))
            .add(WHOLE).subtract(BigInteger.ONE).divide(WHOLE);
        return (IncomingOrders.isRising(order) ?
            from.add(distance).min(BigInteger.valueOf(definition.maxPrice() / definition.tickSize())) :
            from.subtract(distance).max(BigInteger.valueOf(definition.minPrice() / definition.tickSize())))
            .longValueExact();
    }
}
