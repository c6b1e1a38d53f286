package io.lockstep.core.reference;

import io.lockstep.core.command.PlaceOrder;
import io.lockstep.core.command.PlaceTrailingStop;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;

import java.math.RoundingMode;
import java.util.List;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** The reference model's placement of trailing stops. */
final class ModelTrailingStops
{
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
        desk.checkMayOrder(account, List.of(command), nowNs);
        Refused.when(desk.isFull(1), RejectCode.BUSY);
        final ModelInstrument instrument = catalog.instrument(command.instrumentId);
        checkDistance(command, stop.trailingBps);
        Refused.when(
            NULL_VALUE == command.stopPrice && NULL_VALUE == instrument.anchorPrice(), RejectCode.NO_LIQUIDITY);
        final ModelOrder order = ModelOrderHandler.order(command, account, instrument, command.side, fields, nowNs);
        desk.check(trail(order, command, stop.trailingBps, instrument.anchorPrice()), order);
        follow(order, command);
        desk.counts.check(List.of(order));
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
    static void follow(final ModelOrder order, final PlaceOrder command)
    {
        order.stopTicks = NULL_VALUE == command.stopPrice ? NULL_VALUE : order.stopTicks;
    }

    /** Makes the order trail. Returns the command to check, which has an assumed stop price if it had none. */
    static PlaceOrder trail(
        final ModelOrder order, final PlaceOrder command, final int trailingBps, final long fromPrice)
    {
        final long tickSize = order.instrument.definition.tickSize();
        final PlaceOrder copy = Mutations.copy(command);
        order.trailingBps = trailingBps;
        order.trailsFromPrice = NULL_VALUE == command.stopPrice ? fromPrice : command.stopPrice;
        if (NULL_VALUE == command.stopPrice)
        {
            copy.stopPrice = assumedStopTicks(order, fromPrice) * tickSize;
        }
        return copy;
    }

    /** Never where the instrument has no prices. */
    static long assumedStopTicks(final ModelOrder order, final long fromPrice)
    {
        return order.instrument.allowed(IncomingOrders.isRising(order) ?
            order.instrument.ticks(fromPrice, order.trailingBps, RoundingMode.CEILING) :
            order.instrument.ticks(fromPrice, -order.trailingBps, RoundingMode.FLOOR));
    }
}
