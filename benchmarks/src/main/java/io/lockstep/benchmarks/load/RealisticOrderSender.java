package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.ExchangeCommands;
import io.lockstep.client.OrderRequest;
import io.lockstep.client.RequestKey;
import io.lockstep.sbe.common.ClientOrderIdReuse;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.util.SplittableRandom;
import java.util.function.ToLongFunction;

/**
 * Spreads the load's mix over {@link RealisticMarkets}. Makers place every order that rests. A taker fills its maker's
 * order with an IOC order, which has an idempotency key as if it came from a gateway.
 * <p>
 * An order's random fields are derived from its position in the run. A retry, a cancel and a taker can therefore
 * recompute them, and nothing is stored.
 */
final class RealisticOrderSender implements OrderSender
{
    private final OrderRequest request = new OrderRequest();
    private final ToLongFunction<ExchangeCommands> newOrder = (commands) -> commands.newOrder(request);
    private final StringBuilder clientOrderId = new StringBuilder();
    private final SystemEpochNanoClock clock = new SystemEpochNanoClock();
    private final RealisticMarkets markets;

    RealisticOrderSender(final RealisticMarkets markets)
    {
        this.markets = markets;
    }

    @Override
    public long send(final ExchangeClient client, final String runId, final ScheduledCommand command)
    {
        final OrderRequest order = order(runId, command);
        if (OrderKind.CANCEL == command.kind)
        {
            return client.cancelOrder(
                order.accountId(), order.instrumentId(), ExchangeClient.NULL_ID, order.clientOrderId());
        }
        if (OrderKind.TAKER != command.kind)
        {
            return client.newOrder(order);
        }
        final SplittableRandom key = random(runId, command.sequence).split();
        return client.idempotent(
            new RequestKey(key.nextLong(), key.nextLong(), clock.nanoTime(), ClientOrderIdReuse.AS_COMMAND), newOrder);
    }

    /** Returns the command's order, or the one that it cancels. It is valid until the next call. */
    OrderRequest order(final String runId, final ScheduledCommand command)
    {
        final boolean isTaker = OrderKind.TAKER == command.kind;
        final boolean trades = isTaker || OrderKind.MAKER == command.kind;
        final SplittableRandom own = random(runId, command.sequence);
        final SplittableRandom shared = trades ? random(runId, ~command.pair) : own;
        final int market = markets.market(shared);
        final Side makerSide = RealisticMarkets.side(shared);
        final Side takerSide = Side.BUY == makerSide ? Side.SELL : Side.BUY;
        return request.reset()
            .instrumentId(RealisticMarkets.id(market))
            .side(isTaker ? takerSide : makerSide)
            .price(RealisticMarkets.restingPrice(makerSide, trades ? 0 : 1, shared))
            .quantity(1 + shared.nextInt(RealisticMarkets.MAX_QUANTITY))
            .orderType(OrderType.LIMIT)
            .timeInForce(isTaker ? TimeInForce.IOC : TimeInForce.GTC)
            .accountId(isTaker ? markets.takerId(market, own) : markets.makerId(own))
            .clientOrderId(RandomOrderSender.randomId(own, clientOrderId));
    }

    private static SplittableRandom random(final String runId, final long index)
    {
        return new SplittableRandom(((long)runId.hashCode() << Integer.SIZE) ^ index);
    }
}
