package io.lockstep.benchmarks.replay;

/**
 * One order of a stream, with its state in both engines. Lots follow exchange-core: {@code size} shrinks when the order
 * is reduced, and {@code filled} survives a move.
 */
final class StreamOrder
{
    final int symbol;
    final long theirOrderId;
    final long uid;
    final boolean isBid;
    final boolean isBudget;
    final long reserveBidPrice;
    long size;
    long filled;
    /** The order's latest id in Lockstep. */
    long ourOrderId;
    /** The order's total quantity in Lockstep, where a replacement starts a new order with the remainder. */
    long ourLots;
    boolean isLive;
    /** The price at which the order rests. */
    long price;

    StreamOrder(
        final int symbol,
        final long theirOrderId,
        final long uid,
        final boolean isBid,
        final boolean isBudget,
        final long reserveBidPrice,
        final long size)
    {
        this.symbol = symbol;
        this.theirOrderId = theirOrderId;
        this.uid = uid;
        this.isBid = isBid;
        this.isBudget = isBudget;
        this.reserveBidPrice = reserveBidPrice;
        this.size = size;
        this.ourLots = size;
    }

    long leaves()
    {
        return size - filled;
    }
}
