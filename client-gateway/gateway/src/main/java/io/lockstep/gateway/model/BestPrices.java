package io.lockstep.gateway.model;

import io.lockstep.sbe.common.Side;

import java.math.BigInteger;

/** The best bid and ask, as mantissas at the instrument's scales. An empty side has price 0. */
public record BestPrices(long bidPrice, BigInteger bidQuantity, long askPrice, BigInteger askQuantity)
{
    public static BestPrices of(final BookView book)
    {
        final long[] prices = new long[2];
        final BigInteger[] quantities = {BigInteger.ZERO, BigInteger.ZERO};
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            final int index = Side.BUY == side ? 0 : 1;
            book.levels(side, 1, (price, quantity) ->
            {
                prices[index] = price;
                quantities[index] = quantity;
            });
        }
        return new BestPrices(prices[0], quantities[0], prices[1], quantities[1]);
    }
}
