package io.lockstep.benchmarks.jmh;

import io.lockstep.core.NoEvents;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.BalanceLeg;

/**
 * Counts events and discards them. A benchmark thus measures the core alone, and the counts prove that it did the work.
 */
final class CountingEventSink extends NoEvents
{
    /** Fills. */
    long tradeCount;
    /** Orders that closed without a complete fill. */
    long closedCount;
    /** Rejected commands. */
    long rejectedCount;

    @Override
    public void onOrderClosed(
        final Order order,
        final long accountSeq,
        final OrderStatus status,
        final CloseReason reason,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
        closedCount++;
    }

    @Override
    public void onTrade(final Trade trade)
    {
        tradeCount++;
    }

    @Override
    public void onCommandRejected(
        final RejectCode code,
        final long accountId,
        final long orderId,
        final int instrumentId,
        final int assetId,
        final RequestId requestId)
    {
        rejectedCount++;
    }
}
