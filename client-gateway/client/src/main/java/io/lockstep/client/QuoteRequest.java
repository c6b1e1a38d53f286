package io.lockstep.client;

import io.lockstep.sbe.common.Side;

/**
 * The fields for {@link ExchangeClient#replaceQuotes(QuoteRequest)}: all the levels that an account wants to quote in
 * one instrument, in any order. A request is mutable, and is not retained after the call, so it can be reused. Setters
 * return {@code this}, and allocate nothing. Not thread-safe.
 * <p>
 * Prices and quantities are mantissas at the instrument's scales. The exchange, not this class, validates them.
 */
public final class QuoteRequest
{
    /** The most levels of one request, bids and asks together. */
    public static final int MAX_LEVELS = 40;

    final Side[] sides = new Side[MAX_LEVELS];
    final long[] prices = new long[MAX_LEVELS];
    final long[] quantities = new long[MAX_LEVELS];
    long accountId;
    int instrumentId;
    int levelCount;

    /** Sets the account: 1 to 2^53 - 1. */
    public QuoteRequest accountId(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /** Sets the instrument: 1 or greater. */
    public QuoteRequest instrumentId(final int instrumentId)
    {
        this.instrumentId = instrumentId;
        return this;
    }

    /** Removes all levels. A request without levels cancels the account's quotes in the instrument. */
    public QuoteRequest clearLevels()
    {
        levelCount = 0;
        return this;
    }

    /** Adds a level that buys. The quantity is what is to be open afterwards, whatever has been filled before. */
    public QuoteRequest bid(final long price, final long quantity)
    {
        return add(Side.BUY, price, quantity);
    }

    /** Adds a level that sells. The quantity is what is to be open afterwards, whatever has been filled before. */
    public QuoteRequest ask(final long price, final long quantity)
    {
        return add(Side.SELL, price, quantity);
    }

    private QuoteRequest add(final Side side, final long price, final long quantity)
    {
        Arguments.range("the number of levels", levelCount + 1, 0, MAX_LEVELS);
        sides[levelCount] = side;
        prices[levelCount] = price;
        quantities[levelCount++] = quantity;
        return this;
    }

    public long accountId()
    {
        return accountId;
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    public int levelCount()
    {
        return levelCount;
    }
}
