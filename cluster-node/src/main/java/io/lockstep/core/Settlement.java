package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.FeeTable;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.Invariants;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.Account;
import io.lockstep.core.ubs.BalanceLeg;
import io.lockstep.core.ubs.UBSCore;
import io.lockstep.feature.Feature;

/** Settles a fill between the buyer, the seller and the revenue account. Each asset's total balance is unchanged. */
final class Settlement
{
    private final ExchangeState state;
    private final UBSCore ubs;
    private final FeeTable fees;
    private final FillInvariants invariants;
    private final Trade trade = new Trade();

    Settlement(final ExchangeState state)
    {
        this.state = state;
        ubs = state.ubs;
        invariants = new FillInvariants(ubs);
        fees = state.referenceData.fees();
    }

    /**
     * Settles one fill. The caller must still update the open quantities of both orders.
     *
     * @param taker incoming order; in an auction the later order.
     * @param maker resting order; in an auction the earlier order.
     * @param isAuction whether both orders pay the maker rate.
     */
    Trade settle(
        final Order taker, final Order maker, final long lots, final long priceTicks, final boolean isAuction)
    {
        final Instrument instrument = maker.instrument();
        final boolean isTakerBuyer = Side.BUY == taker.side();
        final Order buyer = isTakerBuyer ? taker : maker;
        final Order seller = isTakerBuyer ? maker : taker;
        assert invariants.maySettle(buyer, seller, lots, priceTicks);
        trade.tradeId = state.nextTradeId++;
        trade.priceTicks = priceTicks;
        trade.lots = lots;
        trade.buyer = buyer;
        trade.seller = seller;
        trade.takerSide = taker.side();
        trade.isAuction = isAuction;
        trade.isCreditingFirstFills = Feature.UNFILLED_ORDER_COUNT.isOn(state.featureLevel);

        // Each result goes into the trade as soon as it is known, so that C2 spills fewer registers.
        final long lotAmount = lots * instrument.quotePerTickLot();
        final long quoteAmount = priceTicks * lotAmount;
        final long baseAmount = lots * instrument.basePerLot();
        final long buyerRefund = refund(buyer, lots, priceTicks, lotAmount, quoteAmount);
        trade.quoteAmount = quoteAmount;
        trade.baseAmount = baseAmount;
        trade.buyerRefund = buyerRefund;
        buyer.onFill(lots, quoteAmount, quoteAmount + buyerRefund);
        seller.onFill(lots, quoteAmount, baseAmount);
        // A balance's hold is shared by its orders, so UBSCore cannot see that one order has overspent.
        Invariants.require((buyer.heldAmount() | seller.heldAmount()) >= 0, "a fill spends at most its orders' holds");

        final Account buyerAccount = buyer.owner();
        trade.buyerAccountId = buyerAccount.accountId();
        trade.buyerAccountSeq = buyerAccount.nextAccountSeq();
        final int buyerFeePpm = feePpm(instrument, buyerAccount, isTakerBuyer && !isAuction);
        trade.buyerFee = fee(baseAmount, buyerFeePpm, instrument.revenueBaseHandle());

        final Account sellerAccount = seller.owner();
        trade.sellerAccountId = sellerAccount.accountId();
        trade.sellerAccountSeq = sellerAccount.nextAccountSeq();
        final int sellerFeePpm = feePpm(instrument, sellerAccount, !isTakerBuyer && !isAuction);
        trade.sellerFee = fee(quoteAmount, sellerFeePpm, instrument.revenueQuoteHandle());

        changeBalances(instrument);
        assert invariants.isSettled(trade);
        return trade;
    }

    private void changeBalances(final Instrument instrument)
    {
        ubs.settleDebit(trade.buyer.payHandle(), trade.quoteAmount, trade.buyerRefund, trade.buyerQuote);
        ubs.settleCredit(trade.buyer.receiveHandle(), trade.baseAmount - trade.buyerFee, trade.buyerBase);
        ubs.settleDebit(trade.seller.payHandle(), trade.baseAmount, 0, trade.sellerBase);
        ubs.settleCredit(trade.seller.receiveHandle(), trade.quoteAmount - trade.sellerFee, trade.sellerQuote);
        credit(instrument.revenueBaseHandle(), trade.buyerFee, trade.revenueBase);
        credit(instrument.revenueQuoteHandle(), trade.sellerFee, trade.revenueQuote);
    }

    private void credit(final int revenueHandle, final long fee, final BalanceLeg after)
    {
        if (0 == fee)
        {
            after.clear();
        }
        else
        {
            ubs.settleCredit(revenueHandle, fee, after);
        }
    }

    /**
     * Returns the buyer's price improvement: the amount held for these lots beyond their cost. The last fill of a
     * MARKET order refunds the rest of its hold.
     */
    private static long refund(
        final Order buyer, final long lots, final long priceTicks, final long lotAmount, final long quoteAmount)
    {
        if (buyer.hasLimit())
        {
            return (buyer.priceTicks() - priceTicks) * lotAmount;
        }
        return !buyer.isByQuote() && lots == buyer.leavesLots() ? buyer.heldAmount() - quoteAmount : 0;
    }

    private int feePpm(final Instrument instrument, final Account account, final boolean isTaker)
    {
        return isTaker ? fees.takerFeePpm(instrument, account.feeGroupId()) :
            fees.makerFeePpm(instrument, account.feeGroupId());
    }

    /**
     * A fee is rounded up. A rebate is rounded down and never exceeds the revenue balance.
     */
    private long fee(final long receivedAmount, final int ppm, final int revenueHandle)
    {
        return ppm >= 0 ? Quantities.shareRoundedUp(receivedAmount, ppm) :
            -Math.min(Quantities.shareRoundedDown(receivedAmount, -ppm), ubs.available(revenueHandle));
    }
}
