package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;

import java.util.Arrays;
import java.util.List;

/** The journal's format of an {@link ChangeReport}, without its numbers. Stateless. */
final class ReportCodec
{
    /** The journal stores the index, so add at the end. */
    private static final List<OrderChange> CHANGES = Arrays.asList(
        null, OrderChange.ACCEPTED, OrderChange.TRIGGERED, OrderChange.AMENDED, OrderChange.DECREMENTED,
        OrderChange.COMPLETED, OrderChange.ENDED);

    private ReportCodec()
    {
    }

    static void write(final ChangeReport report, final ModelSerializer image)
    {
        final OrderView order = (OrderView)report.order();
        image.code((short)CHANGES.indexOf(report.change()));
        image.code((short)image.format());
        OrderCodec.image(image, order);
        image.text(order.cancelClientOrderId());
        image.text(order.oldClientOrderId());
        image.value(order.isCancelledByStaff());
        if (image.value(null != report.fill()))
        {
            report.fill().image(image);
        }
        image.text(report.replacedClientOrderId());
        if (OrderInfo.NONE != report.replacedOrderId())
        {
            image.value(report.replacedOrderId());
        }
    }

    static ChangeReport read(final long accountSeq, final long eventSeq, final byte[] bytes)
    {
        final ModelSerializer image = ModelSerializer.of(bytes);
        final OrderChange change = CHANGES.get(image.code((short)0));
        image.format(image.code((short)0));
        final OrderView order = OrderCodec.image(image, OrderCodec.BLANK)
            .withRequestIds(image.text(""), image.text(""))
            .cancelledByStaff(image.isSince(11) && image.value(false));
        final AccountTrade fill = image.value(false) ? AccountTrade.NONE.image(image) : null;

        return new ChangeReport(accountSeq, eventSeq, order.updateTimeNs(), order, change, fill, null, image.text(""),
            image.hasMore() ? image.value(0L) : OrderInfo.NONE, OrderInfo.NONE);
    }
}
