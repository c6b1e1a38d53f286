package io.lockstep.benchmarks.jmh;

import io.lockstep.core.BalanceChange;
import io.lockstep.core.ExchangeEvents;
import io.lockstep.core.Trade;
import io.lockstep.core.book.Order;
import io.lockstep.core.command.PlaceOrderList;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.CloseReason;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.OrderStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;

/**
 * Counts events and discards them. A benchmark thus measures the core alone, and the counts prove that it did the work.
 */
final class CountingEventSink implements ExchangeEvents
{
    /** Fills. */
    long tradeCount;
    /** Orders that closed without a complete fill. */
    long closedCount;
    /** Rejected commands. */
    long rejectedCount;

    @Override
    public void onGenesis(final long chainId)
    {
    }

    @Override
    public void onAssetCreated(final Asset asset)
    {
    }

    @Override
    public void onInstrumentCreated(final Instrument instrument)
    {
    }

    @Override
    public void onAccountCreated(final Account account)
    {
    }

    @Override
    public void onAccountChanged(final Account account)
    {
    }

    @Override
    public void onInstrumentStatusChanged(
        final Instrument instrument,
        final InstrumentStatus oldStatus,
        final long auctionPriceTicks,
        final long auctionLots)
    {
    }

    @Override
    public void onFeesChanged(
        final int feeGroupId, final int instrumentId, final int makerFeePpm, final int takerFeePpm)
    {
    }

    @Override
    public void onOrderListCreated(final long listId, final PlaceOrderList list)
    {
    }

    @Override
    public void onOrderHoldRaised(
        final Order order, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
    }

    @Override
    public void onOrderPending(final Order order, final long accountSeq)
    {
    }

    @Override
    public void onOrderFollowing(final Order order, final long priceTicks)
    {
    }

    @Override
    public void onOrderTriggered(final Order order, final long accountSeq, final long lastPriceTicks)
    {
    }

    @Override
    public void onOrderRatesChanged(final long accountId, final int perTenSeconds, final int perDay)
    {
    }

    @Override
    public void onBalanceChanged(final BalanceChange change)
    {
    }

    @Override
    public void onOrderAccepted(
        final Order order, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
    }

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

    @Override
    public void onStateHashTaken(final long stateHash)
    {
    }

    @Override
    public void onOrderReduced(
        final Order order,
        final long accountSeq,
        final CloseReason reason,
        final long reducedLots,
        final int holdAsset,
        final long releasedAmount,
        final BalanceLeg after)
    {
    }

    @Override
    public void onOrderMoved(
        final Order order, final long accountSeq, final int holdAsset, final long addedAmount, final BalanceLeg after)
    {
    }

    @Override
    public void onOrderReplaced(
        final Order order, final Order replaced, final long accountSeq, final int holdAsset, final BalanceLeg after)
    {
    }
}
