package io.lockstep.gateway.model.order;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.EvictableRecord;
import io.lockstep.gateway.model.history.HistoryQuery;

/**
 * A reduction of an order's quantity by its owner. Quantities are the order's totals, as mantissas.
 *
 * @param clientOrderId equals {@code oldClientOrderId} if the order kept its id.
 * @param timeNs epoch time.
 */
public record OrderAmendment(
    long eventSeq,
    String oldClientOrderId,
    String clientOrderId,
    long oldQuantity,
    long quantity,
    long timeNs) implements EvictableRecord
{
    public static final OrderAmendment NONE = new OrderAmendment(0, "", "", 0, 0, 0);

    @Override
    public long entryId()
    {
        return eventSeq;
    }

    @Override
    public long orderId()
    {
        return HistoryQuery.ANY_ORDER;
    }

    public OrderAmendment image(final ModelSerializer image)
    {
        return new OrderAmendment(
            image.value(eventSeq), image.text(oldClientOrderId), image.text(clientOrderId), image.value(oldQuantity),
            image.value(quantity), image.value(timeNs));
    }
}
