package io.lockstep.market;

/** A coin with the asset id and scale (decimals of the minor unit) that it has on one exchange. Immutable. */
record Asset(Coin coin, int assetId, int scale)
{
    /** Scale of the assets that the market creates. */
    static final int SCALE = 8;
    /** A tenth of the range of a long, so that the sum over several accounts does not overflow. */
    private static final long MAX_AMOUNT = Long.MAX_VALUE / 10;

    /** Converts whole coins to minor units, capped at {@link #MAX_AMOUNT}. */
    long amount(final long coins)
    {
        final long one = Market.powerOfTen(scale);
        return coins > MAX_AMOUNT / one ? MAX_AMOUNT : coins * one;
    }
}
