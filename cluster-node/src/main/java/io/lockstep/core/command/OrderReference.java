package io.lockstep.core.command;

import io.lockstep.core.types.RequestId;

/**
 * Identifies the order to cancel, change or query: by order id, or by client order id when the order id is NULL_VALUE.
 * Mutable and reused.
 */
public final class OrderReference
{
    public long accountId;
    /** An order in a different instrument is not found. */
    public int instrumentId;
    /** Order id, or NULL_VALUE. */
    public long orderId;
    public final RequestId clientOrderId = new RequestId();

    /** The client's id of a cancel itself, or null. */
    public RequestId cancelId;
}
