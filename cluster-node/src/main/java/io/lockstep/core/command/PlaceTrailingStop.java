package io.lockstep.core.command;

/** A command to place a trailing stop. Mutable and reused. */
public final class PlaceTrailingStop
{
    /** The stop order. Its stop price, at which trailing starts, is optional. */
    public final PlaceOrder order = new PlaceOrder();
    /** Basis points by which the price must retrace from its best value to trigger the order. */
    public int trailingBps;
}
