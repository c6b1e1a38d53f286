package io.lockstep.gateway.model.history;

import io.lockstep.projection.OrderView;

/** An open or closed order on a page of history. */
public interface OrderHistoryEntry extends EvictableRecord
{
    OrderView order();

    long createTimeNs();

    @Override
    default long entryId()
    {
        return orderId();
    }

    record Open(OrderView order) implements OrderHistoryEntry
    {
        @Override
        public long createTimeNs()
        {
            return order.createTimeNs();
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
}
