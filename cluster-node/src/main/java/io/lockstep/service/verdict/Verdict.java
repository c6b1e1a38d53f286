package io.lockstep.service.verdict;

import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;

/** A command's result, stored so that a duplicate of the command gets the same reply. The object is reused. */
public final class Verdict
{
    private static final int NO_STATUS = 0xFF;
    private static final long DUPLICATE_BIT = 1L << 24;
    private static final long NEW_ORDER_BIT = 1L << 25;
    private static final long QUOTES_BIT = 1L << 26;
    private static final long FOLDED_HASH_BIT = 1L << 27;

    /** The lookup key. A later verdict with the same key shadows an earlier one. */
    public long key;
    /** A second hash, which must also match for a command to be a duplicate. */
    public long digest;
    public long accountId;
    public long requestTimeNs;
    public long clusterTimeNs;
    /** The command's last event, or the preceding event if it emitted none. */
    public long eventSeq;
    public long correlationId;
    /** The id of the command's first order, or the available amount after a money command. */
    public long value;
    public RejectCode code = RejectCode.NONE;
    /** The status of the closed order that a rejected command refers to; otherwise null. */
    public OrderStatus orderStatus;
    /** The number of orders whose reports answer the command. Their ids are consecutive, from {@link #value}. */
    public int orderCount;
    public int affectedOrders;
    public boolean isDuplicate;
    /**
     * Whether the command places or moves an order and is deduplicated by its own fields, including its request time,
     * instead of by an idempotency key.
     */
    public boolean isNewOrder;
    /** Whether the command replaces quotes and is deduplicated by its own fields. */
    public boolean isQuotes;
    /** Whether the verdict was stored at a feature level that identifies commands by the folded hash. */
    public boolean hasFoldedHash;

    /** Resets the result to success, which holds unless the reply sets a reject code. */
    public void clearResult()
    {
        value = Quantities.NULL_VALUE;
        code = RejectCode.NONE;
        orderStatus = null;
        orderCount = 0;
        affectedOrders = 0;
        isDuplicate = false;
        isNewOrder = false;
        isQuotes = false;
    }

    public boolean isRejected()
    {
        return RejectCode.NONE != code;
    }

    /** Packs the small fields into one word, in the layout of the snapshot's VerdictRecord. */
    public long packResult()
    {
        return code.code() | (null == orderStatus ? NO_STATUS : orderStatus.code()) << 8 | orderCount << 16 |
            (isDuplicate ? DUPLICATE_BIT : 0) | (isNewOrder ? NEW_ORDER_BIT : 0) | (isQuotes ? QUOTES_BIT : 0) |
            (hasFoldedHash ? FOLDED_HASH_BIT : 0) | (long)affectedOrders << 32;
    }

    public void unpackResult(final long result)
    {
        code = RejectCode.of((int)result & 0xFF);
        orderStatus = OrderStatus.of((int)(result >>> 8) & 0xFF);
        orderCount = (int)(result >>> 16) & 0xFF;
        isDuplicate = 0 != (result & DUPLICATE_BIT);
        isNewOrder = 0 != (result & NEW_ORDER_BIT);
        isQuotes = 0 != (result & QUOTES_BIT);
        hasFoldedHash = 0 != (result & FOLDED_HASH_BIT);
        affectedOrders = (int)(result >>> 32);
    }
}
