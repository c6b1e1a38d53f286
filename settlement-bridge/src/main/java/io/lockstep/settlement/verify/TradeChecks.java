package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.TradeDecoder;

import java.math.BigInteger;

/**
 * Checks each trade's amounts, its fees at the current rates, and an auction's price and total quantity.
 * Single-threaded.
 */
final class TradeChecks
{
    /** The account that collects fees. */
    static final long REVENUE_ACCOUNT_ID = 1;

    private static final BigInteger PPM = BigInteger.valueOf(1_000_000);

    private final Ledger ledger;
    private final ReferenceDataModel reference;
    private final Check amounts = new Check("trade amounts");
    private final Check fees = new Check("trade fees");
    private final Check auctions = new Check("auctions");
    private int auctionInstrumentId;
    private long auctionPrice;
    private long auctionLeft;

    TradeChecks(final Ledger ledger, final ReferenceDataModel reference)
    {
        this.ledger = ledger;
        this.reference = reference;
    }

    /** Records an auction's uncrossing, if any. Its trades follow in the same command. */
    void uncrossed(final InstrumentStatusChangedDecoder change)
    {
        final boolean hasPrice = InstrumentStatusChangedDecoder.auctionPriceNullValue() != change.auctionPrice();
        final boolean hasQuantity =
            InstrumentStatusChangedDecoder.auctionQuantityNullValue() != change.auctionQuantity();
        auctions.require(hasPrice == hasQuantity, () -> "instrument " + change.instrumentId() +
            " uncrossed with a price and no quantity, or the other way round");
        auctionInstrumentId = change.instrumentId();
        auctionPrice = change.auctionPrice();
        auctionLeft = hasQuantity ? change.auctionQuantity() : 0;
    }

    /** Checks that an auction's whole quantity has traded by the end of its command. */
    void endCommand(final long eventSeq)
    {
        if (0 != auctionLeft)
        {
            final long left = auctionLeft;
            auctions.fail("after event " + eventSeq + " the auction of instrument " + auctionInstrumentId + " lacks " +
                left);
            auctionLeft = 0;
        }
    }

    /** Checks a trade. Call this before its legs are applied to the ledger. */
    void trade(final TradeDecoder trade)
    {
        final long tradeId = trade.tradeId();
        final boolean isAuction = Bool.TRUE == trade.auction();
        if (isAuction)
        {
            auctionLeft -= trade.quantity();
            auctions.require(auctionInstrumentId == trade.instrumentId() && auctionPrice == trade.price() &&
                auctionLeft >= 0, () -> "trade " + tradeId + " at " + trade.price() + " matches no auction");
        }
        else
        {
            auctions.require(0 == auctionLeft,
                () -> "trade " + tradeId + " came before the auction was over, " + auctionLeft + " left");
        }
        final ReferenceDataModel.InstrumentState instrument = reference.instrument(trade.instrumentId());
        if (null == instrument)
        {
            amounts.fail("trade " + tradeId + " of an unknown instrument " + trade.instrumentId());
            return;
        }
        amounts.require(instrument.baseAssetId == trade.baseAssetId() &&
            instrument.quoteAssetId == trade.quoteAssetId(), () -> "trade " + tradeId + " moves other assets");
        amounts.require(isEqual(
            reference.quoteAmount(instrument, trade.price(), trade.quantity()), trade.quoteAmount()),
            () -> "trade " + tradeId + " has quote amount " + trade.quoteAmount());
        amounts.require(isEqual(reference.baseAmount(instrument, trade.quantity()), trade.baseAmount()),
            () -> "trade " + tradeId + " has base amount " + trade.baseAmount());
        fee(trade, trade.buyerAccountId(), isAuction || Side.SELL == trade.takerSide(), trade.baseAmount(),
            trade.buyerFee(), trade.baseAssetId());
        fee(trade, trade.sellerAccountId(), isAuction || Side.BUY == trade.takerSide(), trade.quoteAmount(),
            trade.sellerFee(), trade.quoteAssetId());
        instrument.lastPrice = trade.price();
    }

    /** A fee is rounded up. A rebate is rounded down, and capped at the revenue account's balance. */
    private void fee(
        final TradeDecoder trade,
        final long accountId,
        final boolean isMaker,
        final long received,
        final long fee,
        final int assetId)
    {
        final Integer rate = reference.ratePpm(accountId, trade.instrumentId(), isMaker);
        final long tradeId = trade.tradeId();
        if (null == rate)
        {
            fees.fail("trade " + tradeId + " is of account " + accountId + ", which was never created");
            return;
        }
        final BigInteger share = BigInteger.valueOf(received).multiply(BigInteger.valueOf(rate).abs());
        final BigInteger expected = rate >= 0 ? share.add(PPM).subtract(BigInteger.ONE).divide(PPM) :
            share.divide(PPM).min(BigInteger.valueOf(ledger.available(REVENUE_ACCOUNT_ID, assetId))).negate();
        fees.require(isEqual(expected, fee), () -> "trade " + tradeId + " takes " + fee + " of asset " + assetId +
            " from account " + accountId + " instead of " + expected);
    }

    private static boolean isEqual(final BigInteger expected, final long actual)
    {
        return expected.equals(BigInteger.valueOf(actual));
    }

    Check amounts()
    {
        return amounts;
    }

    Check fees()
    {
        return fees;
    }

    Check auctions()
    {
        return auctions;
    }
}
