package io.lockstep.benchmarks.load;

import io.lockstep.client.ExchangeClient;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.TimeInForce;

/** Sends each command as {@link OrderMixGenerator} made it. */
public final class PlainOrderSender implements OrderSender
{
    private final OrderRequest request = new OrderRequest();
    private final long firstAccountId;

    public PlainOrderSender(final long firstAccountId)
    {
        this.firstAccountId = firstAccountId;
    }

    @Override
    public long send(final ExchangeClient client, final String runId, final ScheduledCommand command)
    {
        final long accountId = firstAccountId + command.accountIndex;
        final String clientOrderId = LoadPlan.clientOrderId(runId, command.sequence);
        if (OrderKind.CANCEL == command.kind)
        {
            return client.cancelOrder(accountId, LoadInstrument.INSTRUMENT_ID, ExchangeClient.NULL_ID, clientOrderId);
        }
        return client.newOrder(request.reset()
            .accountId(accountId)
            .instrumentId(LoadInstrument.INSTRUMENT_ID)
            .side(command.side)
            .orderType(OrderType.LIMIT)
            .timeInForce(TimeInForce.GTC)
            .price(command.price)
            .quantity(LoadInstrument.QUANTITY)
            .clientOrderId(clientOrderId));
    }
}
