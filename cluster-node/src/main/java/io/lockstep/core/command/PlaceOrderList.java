package io.lockstep.core.command;

import io.lockstep.core.types.ContingencyType;
import io.lockstep.core.types.RequestId;

/**
 * An unvalidated command to place an order list. Its orders must share the account, instrument, request time and
 * self-trade prevention mode. Mutable and reused.
 */
public final class PlaceOrderList
{
    public long accountId;
    public int instrumentId;
    /** Null for an unknown enum code. */
    public ContingencyType contingencyType;
    public final RequestId clientListId = new RequestId();
    /** Only the first {@link ContingencyType#orderCount} entries are used. */
    public final PlaceOrder[] orders = {new PlaceOrder(), new PlaceOrder(), new PlaceOrder()};
    /** Trailing distance of each order in basis points; 0 for an order that does not trail. */
    public final int[] trailingBps = new int[orders.length];
}
