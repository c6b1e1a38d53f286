package io.lockstep.core.command;

/** A command to change an open order's price. Mutable and reused. */
public final class MoveOrder
{
    public final OrderReference target = new OrderReference();
    /** New limit price, as a mantissa. */
    public long price;
    /** Time of the request by the client's clock. */
    public long requestTimeNs;
}
