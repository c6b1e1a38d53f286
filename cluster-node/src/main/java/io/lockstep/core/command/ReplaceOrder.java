package io.lockstep.core.command;

/** A command to cancel an order and place a new one with the same account, instrument and side. Mutable and reused. */
public final class ReplaceOrder
{
    /** The order to cancel. */
    public final OrderReference target = new OrderReference();
    /** The order to place. Its side is ignored and taken from the target. */
    public final PlaceOrder replacement = new PlaceOrder();
}
