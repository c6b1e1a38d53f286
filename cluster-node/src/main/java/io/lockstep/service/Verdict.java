package io.lockstep.service;

import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

/**
 * The result of a command, as far as a copy of the command must get it again. The object is reused.
 */
final class Verdict
{
    private static final int NO_STATUS = 0xFF;
    private static final long DUPLICATE_BIT = 1L << 24;
    private static final long NEW_ORDER_BIT = 1L << 25;

    /** Finds the verdict. A later verdict with the same key hides an earlier one. */
    long key;
    /** A command is a copy only if this matches too. */
    long digest;
    long accountId;
    long requestTimeNs;
    long clusterTimeNs;
    /** The command's last event, or the last event before it. */
    long eventSeq;
    long correlationId;
    /** The id of the command's first order, or the available amount after a money command. */
    long value;
    RejectCode code = RejectCode.NONE;
    /** Of the closed order that a rejected command names; else null. */
    OrderStatus orderStatus;
    /** Orders whose reports answer the command. Their ids count up from {@link #value}. */
    int orderCount;
    int affectedOrders;
    boolean isDuplicate;
    /** Whether the command was to place an order at its own request time. */
    boolean isNewOrder;

    /** A command counts as applied until its answer says otherwise. */
    void clearResult()
    {
        value = Quantities.NULL_VALUE;
        code = RejectCode.NONE;
        orderStatus = null;
        orderCount = 0;
        affectedOrders = 0;
        isDuplicate = false;
        isNewOrder = false;
    }

    boolean isRejected()
    {
        return RejectCode.NONE != code;
    }

    /** The small fields as one word, in the layout of the snapshot's VerdictRecord. */
    long packResult()
    {
        return code.code() | (null == orderStatus ? NO_STATUS : orderStatus.code()) << 8 | orderCount << 16 |
            (isDuplicate ? DUPLICATE_BIT : 0) | (isNewOrder ? NEW_ORDER_BIT : 0) | (long)affectedOrders << 32;
    }

    void unpackResult(final long result)
    {
        code = RejectCode.of((int)result & 0xFF);
        orderStatus = OrderStatus.of((int)(result >>> 8) & 0xFF);
        orderCount = (int)(result >>> 16) & 0xFF;
        isDuplicate = 0 != (result & DUPLICATE_BIT);
        isNewOrder = 0 != (result & NEW_ORDER_BIT);
        affectedOrders = (int)(result >>> 32);
    }
}
