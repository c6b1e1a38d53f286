package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.UBSCore;

import static io.lockstep.core.types.Invariants.require;

/**
 * The preconditions and postconditions of a fill. They read every balance twice more, so they run only in
 * {@code assert} statements. Each method returns true or throws.
 */
final class FillInvariants
{
    private final UBSCore ubs;
    private long baseTotal;
    private long quoteTotal;
    private long buyerHold;
    private long sellerHold;

    FillInvariants(final UBSCore ubs)
    {
        this.ubs = ubs;
    }

    boolean maySettle(final Order buyer, final Order seller, final long lots, final long priceTicks)
    {
        require(Side.BUY == buyer.side() && Side.SELL == seller.side(), "a fill has a buyer and a seller");
        require(buyer.instrumentId() == seller.instrumentId(), "both orders are in one instrument");
        require(!buyer.isWaiting() && !seller.isWaiting(), "an order that waits does not trade");
        require(lots > 0 && priceTicks > 0, "a fill has a quantity and a price");
        require(buyer.isByQuote() || lots <= buyer.leavesLots(), "the buyer gets at most its open quantity");
        require(seller.isByQuote() || lots <= seller.leavesLots(), "the seller gives at most its open quantity");
        require(!buyer.hasLimit() || priceTicks <= buyer.priceTicks(), "the buyer pays at most its limit");
        require(!seller.hasLimit() || priceTicks >= seller.priceTicks(), "the seller gets at least its limit");

        baseTotal = baseTotal(buyer, seller);
        quoteTotal = quoteTotal(buyer, seller);
        buyerHold = buyer.heldAmount();
        sellerHold = seller.heldAmount();
        return true;
    }

    boolean isSettled(final Trade trade)
    {
        final Order buyer = trade.buyer;
        final Order seller = trade.seller;
        require(baseTotal == baseTotal(buyer, seller), "a fill conserves the base asset");
        require(quoteTotal == quoteTotal(buyer, seller), "a fill conserves the quote asset");
        require(Math.abs(trade.buyerFee) <= trade.baseAmount, "the buyer's fee is a part of what it receives");
        require(Math.abs(trade.sellerFee) <= trade.quoteAmount, "the seller's fee is a part of what it receives");
        require(buyerHold - buyer.heldAmount() == trade.quoteAmount + trade.buyerRefund,
            "the buyer's hold is spent or refunded");
        require(sellerHold - seller.heldAmount() == trade.baseAmount, "the seller's hold is spent");
        require(buyer.cumLots() >= trade.lots && seller.cumLots() >= trade.lots, "both orders count the fill");
        require(buyer.accountIndex() != seller.accountIndex() || trade.buyerAccountSeq + 1 == trade.sellerAccountSeq,
            "in a self-trade the buyer's report comes first");
        return OrderInvariants.isOpen(buyer, ubs) && OrderInvariants.isOpen(seller, ubs);
    }

    private long baseTotal(final Order buyer, final Order seller)
    {
        final Instrument instrument = buyer.instrument();
        return total(buyer.receiveHandle(), seller.payHandle(), instrument.revenueBaseHandle());
    }

    private long quoteTotal(final Order buyer, final Order seller)
    {
        final Instrument instrument = buyer.instrument();
        return total(buyer.payHandle(), seller.receiveHandle(), instrument.revenueQuoteHandle());
    }

    /** In a self-trade, both parties have the same balance. */
    private long total(final int buyerHandle, final int sellerHandle, final int revenueHandle)
    {
        return total(buyerHandle) + (buyerHandle == sellerHandle ? 0 : total(sellerHandle)) + total(revenueHandle);
    }

    private long total(final int handle)
    {
        return ubs.available(handle) + ubs.held(handle);
    }
}
