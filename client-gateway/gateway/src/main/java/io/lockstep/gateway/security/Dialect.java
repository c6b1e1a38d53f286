package io.lockstep.gateway.security;

/**
 * Selects the behaviour of an API key where Binance differs from an earlier release of this exchange. Each method names
 * one difference, and returns true for Binance's behaviour. The key's option is {@code dialect}, or {@code
 * clientOrderIdRule}.
 */
public enum Dialect
{
    /** A request with a used client order id is a retry: the response describes the first order. */
    IDEMPOTENT,
    BINANCE;

    /** Lists the valid names in error messages. */
    public static final String CHOICES = "IDEMPOTENT or BINANCE";

    /** Returns the dialect with exactly this name, or null. */
    public static Dialect named(final String name)
    {
        for (final Dialect dialect : values())
        {
            if (dialect.name().equals(name))
            {
                return dialect;
            }
        }
        return null;
    }

    /** A client order id is rejected with -2010 while its order is open, and free once that has closed. */
    public boolean reusesIdOfClosedOrder()
    {
        return BINANCE == this;
    }

    /** A cancel or an amendment without a new id gets a generated one, and an amendment renames its order. */
    public boolean namesEveryChange()
    {
        return BINANCE == this;
    }

    /** The stream's report of a cancel has the cancel's id, not the order's. */
    public boolean reportsIdOfCancel()
    {
        return BINANCE == this;
    }

    /** An order's quantity includes what self-trade prevention has taken off. */
    public boolean countsPreventedQuantity()
    {
        return BINANCE == this;
    }

    /** The stop loss is the first order of an OCO pair. */
    public boolean listsStopLossFirst()
    {
        return BINANCE == this;
    }

    /** An order that was cancelled because the status of its market or account changed is reported as EXPIRED. */
    public boolean expiresOnStatusChange()
    {
        return BINANCE == this;
    }

    /** A MARKET order has the time in force GTC, not IOC. */
    public boolean reportsMarketOrderAsGtc()
    {
        return BINANCE == this;
    }

    /** A trailing stop has a trailingTime before it trails. */
    public boolean reportsUnsetTrailingTime()
    {
        return BINANCE == this;
    }

    /** A cancel-replace is never atomic, so its new order is checked and counted like any other. */
    public boolean replacesInTwoCommands()
    {
        return BINANCE == this;
    }

    /** A time range selects orders by their creation, not by their last change. */
    public boolean pagesOrdersByCreation()
    {
        return BINANCE == this;
    }

    /** An amendment to the same quantity is an error, not a duplicate. */
    public boolean rejectsRedundantAmendment()
    {
        return BINANCE == this;
    }

    /** The wallet's history includes transfers and adjustments by default. */
    public boolean listsInternalTransfers()
    {
        return BINANCE == this;
    }

    /** A successful order or cancel costs no request weight. */
    public boolean refundsWeightOfOrders()
    {
        return BINANCE == this;
    }

    /** Errors use Binance's code and text where those differ from this exchange's earlier releases. */
    public boolean usesBinanceErrors()
    {
        return BINANCE == this;
    }
}
