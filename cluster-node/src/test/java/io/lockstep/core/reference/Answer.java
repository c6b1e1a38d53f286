package io.lockstep.core.reference;

import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The reference model's equivalent of {@link io.lockstep.core.CommandOutcome}.
 *
 * @param code NONE when the command was applied, now or earlier.
 * @param orderState the order as text, or null.
 * @param available after a money command, else NULL_VALUE.
 * @param held after a money command, else NULL_VALUE.
 * @param affectedOrders number of cancelled orders, or the exceeded order rate limit.
 */
public record Answer(
    RejectCode code, boolean isDuplicate, String orderState, long available, long held, int affectedOrders)
{
    static Answer done()
    {
        return new Answer(RejectCode.NONE, false, null, Quantities.NULL_VALUE, Quantities.NULL_VALUE, 0);
    }

    static Answer duplicate()
    {
        return new Answer(RejectCode.NONE, true, null, Quantities.NULL_VALUE, Quantities.NULL_VALUE, 0);
    }

    static Answer duplicate(final ModelOrder order)
    {
        return new Answer(
            RejectCode.NONE, true, order.stateText(), Quantities.NULL_VALUE, Quantities.NULL_VALUE, 0);
    }

    static Answer duplicate(final List<ModelOrder> orders)
    {
        return new Answer(
            RejectCode.NONE, true, orders.stream().map(ModelOrder::stateText).collect(Collectors.joining(" and ")),
            Quantities.NULL_VALUE, Quantities.NULL_VALUE, 0);
    }

    static Answer duplicate(final long available, final long held)
    {
        return new Answer(RejectCode.NONE, true, null, available, held, 0);
    }

    static Answer status(final ModelOrder order)
    {
        return new Answer(
            RejectCode.NONE, false, order.stateText(), Quantities.NULL_VALUE, Quantities.NULL_VALUE, 0);
    }

    static Answer money(final long available, final long held)
    {
        return new Answer(RejectCode.NONE, false, null, available, held, 0);
    }

    static Answer cancelled(final int orders)
    {
        return new Answer(RejectCode.NONE, false, null, Quantities.NULL_VALUE, Quantities.NULL_VALUE, orders);
    }

    static Answer refused(final Refused refused)
    {
        return new Answer(
            refused.code(), false, null == refused.order() ? null : refused.order().stateText(),
            Quantities.NULL_VALUE, Quantities.NULL_VALUE, refused.limit());
    }

    public String text()
    {
        return text(code, isDuplicate, orderState, available, held, affectedOrders);
    }

    static String text(
        final RejectCode code,
        final boolean isDuplicate,
        final String orderState,
        final long available,
        final long held,
        final int affectedOrders)
    {
        return new Line("ANSWER").with("code", code).with("duplicate", isDuplicate).with("available", available)
            .with("held", held).with("affected", affectedOrders).with("order", null == orderState ? "-" : orderState)
            .toString();
    }
}
