package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.List;

/**
 * One numbered change of an order, with all that SBE and FIX report about it. Do not change the order.
 *
 * @param order as it was after the event.
 * @param change null for a fill, but COMPLETED for a fill after which the rest of a quote quantity buys nothing.
 * @param fill null unless the event is a trade.
 * @param replacedClientOrderId empty unless the order is accepted as the replacement of this one.
 * @param replacedOrderId of that order; {@link OrderInfo#NONE} otherwise, and if release 0.7.0 has stored the report.
 */
public record StoredReport(
    long accountSeq,
    long eventSeq,
    OrderView order,
    OrderChange change,
    AccountTrade fill,
    String replacedClientOrderId,
    long replacedOrderId)
{
    /** The journal stores the index, so add at the end. */
    private static final List<OrderChange> CHANGES = Arrays.asList(
        null, OrderChange.ACCEPTED, OrderChange.TRIGGERED, OrderChange.AMENDED, OrderChange.DECREMENTED,
        OrderChange.COMPLETED, OrderChange.ENDED);

    void write(final ModelSerializer image)
    {
        image.code((short)CHANGES.indexOf(change));
        image.code((short)image.format());
        OrderCodec.image(image, order);
        image.text(order.cancelClientOrderId());
        image.text(order.oldClientOrderId());
        image.value(order.isCancelledByStaff());
        if (image.value(null != fill))
        {
            fill.image(image);
        }
        image.text(replacedClientOrderId);
        if (OrderInfo.NONE != replacedOrderId)
        {
            image.value(replacedOrderId);
        }
    }

    /** Changes a fill that was written at this offset. */
    static void markCompleted(final byte[] written, final int offset)
    {
        new UnsafeBuffer(written).putShort(offset, (short)CHANGES.indexOf(OrderChange.COMPLETED));
    }

    static StoredReport read(final long accountSeq, final long eventSeq, final byte[] bytes)
    {
        final ModelSerializer image = ModelSerializer.of(bytes);
        final OrderChange change = CHANGES.get(image.code((short)0));
        image.format(image.code((short)0));
        return new StoredReport(accountSeq, eventSeq,
            OrderCodec.image(image, OrderCodec.BLANK).withRequestIds(image.text(""), image.text(""))
                .cancelledByStaff(image.isSince(11) && image.value(false)),
            change, image.value(false) ? AccountTrade.NONE.image(image) : null, image.text(""),
            image.hasMore() ? image.value(0L) : OrderInfo.NONE);
    }
}
