package io.lockstep.gateway.model.order;

import io.lockstep.projection.OrderInfo;

/**
 * A change of an open order other than a fill.
 *
 * @param timeNs epoch time.
 * @param price the trigger's last price, or a move's new price; otherwise {@link OrderInfo#NONE}.
 * @param quantity a reduction's new total; otherwise {@link OrderInfo#NONE}.
 * @param reason the name of a reduction's close reason; otherwise null.
 */
public record OrderChangeRecord(long eventSeq, long timeNs, Kind kind, long price, long quantity, String reason)
{
    /** The names are those of the store's {@code order_history.event_type}. */
    public enum Kind
    {
        TRIGGERED, REDUCED, MOVED
    }
}
