package io.lockstep.gateway.model.history;

import io.lockstep.projection.OrderView;

/** Adapts an order to {@link EvictableRecord}. */
public record OrderHistoryEntry(OrderView order) implements EvictableRecord
{
    @Override
    public long entryId()
    {
        return order.orderId();
    }

    @Override
    public long orderId()
    {
        return order.orderId();
    }

    @Override
    public long timeNs()
    {
        return order.updateTimeNs();
    }

    @Override
    public long eventSeq()
    {
        return order.updateEventSeq();
    }
}
