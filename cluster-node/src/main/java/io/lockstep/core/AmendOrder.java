package io.lockstep.core;

import io.lockstep.core.types.RequestId;

/**
 * A command to reduce an order's quantity. The order keeps its priority. The adapter reuses the object.
 */
public final class AmendOrder
{
    public final OrderReference target = new OrderReference();
    /** New total quantity, the filled part included, as a mantissa. */
    public long quantity;
    /** Client order id from now on, or empty to keep the one that it has. */
    public final RequestId newClientOrderId = new RequestId();
    /** Whether the new id may be that of any closed order, and not only of a cancelled one. */
    public boolean isIdFreedByClose;
}
