package io.lockstep.core;

import io.lockstep.core.book.Order;
import io.lockstep.core.types.Side;
import io.lockstep.core.ubs.BalanceLeg;

/**
 * A settled fill. Its orders and balance legs show the state after the fill. The object is reused: it is valid until
 * the next event.
 */
public final class Trade
{
    final BalanceLeg buyerQuote = new BalanceLeg();
    final BalanceLeg buyerBase = new BalanceLeg();
    final BalanceLeg sellerBase = new BalanceLeg();
    final BalanceLeg sellerQuote = new BalanceLeg();
    final BalanceLeg revenueBase = new BalanceLeg();
    final BalanceLeg revenueQuote = new BalanceLeg();
    long tradeId;
    long priceTicks;
    long lots;
    long quoteAmount;
    long baseAmount;
    long buyerFee;
    long sellerFee;
    long buyerRefund;
    long buyerAccountId;
    long sellerAccountId;
    long buyerAccountSeq;
    long sellerAccountSeq;
    Order buyer;
    Order seller;
    Side takerSide;
    boolean isAuction;
    boolean isCreditingFirstFills;

    public long tradeId()
    {
        return tradeId;
    }

    /** Returns the maker's price, or the auction price. */
    public long priceTicks()
    {
        return priceTicks;
    }

    public long lots()
    {
        return lots;
    }

    /** Returns price × quantity in minor units of the quote asset. */
    public long quoteAmount()
    {
        return quoteAmount;
    }

    /** Returns the quantity in minor units of the base asset. */
    public long baseAmount()
    {
        return baseAmount;
    }

    /** Returns the buyer's fee in the base asset; negative for a rebate. */
    public long buyerFee()
    {
        return buyerFee;
    }

    /** Returns the seller's fee in the quote asset; negative for a rebate. */
    public long sellerFee()
    {
        return sellerFee;
    }

    /** Returns the amount that the buyer held for this fill but did not need. */
    public long buyerRefund()
    {
        return buyerRefund;
    }

    public long buyerAccountId()
    {
        return buyerAccountId;
    }

    public long sellerAccountId()
    {
        return sellerAccountId;
    }

    public long buyerAccountSeq()
    {
        return buyerAccountSeq;
    }

    public long sellerAccountSeq()
    {
        return sellerAccountSeq;
    }

    public Order buyer()
    {
        return buyer;
    }

    public Order seller()
    {
        return seller;
    }

    /** Returns the side of the incoming order; in an auction, of the later order. */
    public Side takerSide()
    {
        return takerSide;
    }

    public BalanceLeg buyerQuote()
    {
        return buyerQuote;
    }

    public BalanceLeg buyerBase()
    {
        return buyerBase;
    }

    public BalanceLeg sellerBase()
    {
        return sellerBase;
    }

    public BalanceLeg sellerQuote()
    {
        return sellerQuote;
    }

    /** Returns the revenue account's base balance; empty when the buyer paid no fee. */
    public BalanceLeg revenueBase()
    {
        return revenueBase;
    }

    /** Returns the revenue account's quote balance; empty when the seller paid no fee. */
    public BalanceLeg revenueQuote()
    {
        return revenueQuote;
    }

    /** Whether this is an auction trade, in which both sides pay the maker rate. */
    public boolean isAuction()
    {
        return isAuction;
    }

    /** Whether an order's first fill removes that order from its account's order rate counts. */
    public boolean isCreditingFirstFills()
    {
        return isCreditingFirstFills;
    }
}
