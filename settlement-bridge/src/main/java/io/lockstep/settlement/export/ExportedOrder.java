package io.lockstep.settlement.export;

import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.OrderView;

/**
 * An order of the {@link io.lockstep.projection.OrderProjection}, with the values that only order records need. Valid
 * until the next event.
 *
 * @param priorityNs when the order was accepted, activated or last moved to another price.
 * @param requeuedNs equal to {@code priorityNs}, unless an iceberg has since replenished its displayed quantity and so
 *     lost its priority; then the time of that replenishment.
 */
record ExportedOrder(OrderView view, long priorityNs, long requeuedNs)
{
    /** Returns {@link OrderInfo#NONE} for an order by quote quantity that has no fill yet. */
    long leavesQuantity()
    {
        return OrderInfo.NONE == view.quantity() && 0 == view.cumQuantity() ?
            OrderInfo.NONE : view.progress().leavesQuantity();
    }

    /** Returns whether the order's last fill left nothing of it. */
    boolean isExhausted()
    {
        return 0 == leavesQuantity();
    }

    /** Returns false for an untriggered stop or a pending order of a list, even after it has closed. */
    boolean isActivated()
    {
        return OrderInfo.NONE != view.workingTimeNs();
    }

    boolean isActive()
    {
        return view.isOpen() && isActivated() && !isExhausted();
    }
}
