package io.lockstep.core.command;

import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RequestId;

/** A command to reduce an order's quantity without losing time priority. Mutable and reused. */
public final class AmendOrder
{
    public final OrderReference target = new OrderReference();
    /** New total quantity, the filled part included, as a mantissa. */
    public long quantity;
    /** New client order id, or empty to keep the current one. */
    public final RequestId newClientOrderId = new RequestId();
    /** Whether the new id may belong to any closed order. Otherwise only a cancelled order's id can be reused. */
    public boolean isIdFreedByClose;
    /** By the client's clock, or NULL_VALUE. */
    public long requestTimeNs = Quantities.NULL_VALUE;
}
