package io.lockstep.core.reference;

import io.lockstep.core.types.ExchangeLimits;

/**
 * The limits of the core under test, read at run time. The compiler would inline the constants of
 * {@link ExchangeLimits}, and a core built with smaller limits could not be tested.
 */
final class Limits
{
    final int maxAccounts = (int)of("MAX_ACCOUNTS");
    final int maxAssets = (int)of("MAX_ASSETS");
    final int maxInstruments = (int)of("MAX_INSTRUMENTS");
    final int maxBalances = (int)of("MAX_BALANCES");
    final int maxOpenOrders = (int)of("MAX_OPEN_ORDERS");
    final int maxClosedOrders = (int)of("MAX_CLOSED_ORDERS");
    final int minClosedOrdersPerAccount = (int)of("MIN_CLOSED_ORDERS_PER_ACCOUNT");
    final int maxTradedIds = (int)of("MAX_TRADED_IDS");
    final long tradedIdMemoryNs = of("TRADED_ID_MEMORY_NS");
    final int maxTransfers = (int)of("MAX_TRANSFERS");
    final int maxPendingWithdrawals = (int)of("MAX_PENDING_WITHDRAWALS");
    final int maxFeeRates = (int)of("MAX_FEE_RATES");
    final int maxApprovals = (int)of("MAX_APPROVALS");
    final int maxUnapprovedKeys = (int)of("MAX_UNAPPROVED_KEYS");
    final int maxApiKeys = (int)of("MAX_API_KEYS");
    final long leapNs = of("LEAP_NS");
    final long transferMemoryNs = of("TRANSFER_MEMORY_NS");
    final long maxRequestTimeAheadNs = of("MAX_REQUEST_TIME_AHEAD_NS");
    final long maxId = of("MAX_ID");
    final int maxOpenOrdersPerAccountAndInstrument = (int)of("MAX_OPEN_ORDERS_PER_ACCOUNT_AND_INSTRUMENT");
    final int maxFeePpm = (int)of("MAX_FEE_PPM");
    final int maxScale = (int)of("MAX_SCALE");
    final int maxPriceBandBps = (int)of("MAX_PRICE_BAND_BPS");
    final long revenueAccountId = of("REVENUE_ACCOUNT_ID");

    private static long of(final String name)
    {
        try
        {
            return ((Number)ExchangeLimits.class.getField(name).get(null)).longValue();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(name, ex);
        }
    }

    final int featureLevel;

    Limits(final int featureLevel)
    {
        this.featureLevel = featureLevel;
    }

    boolean isLevel6()
    {
        return featureLevel >= 6;
    }
}
