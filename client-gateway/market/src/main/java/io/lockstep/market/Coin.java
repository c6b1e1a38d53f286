package io.lockstep.market;

import java.util.List;

/**
 * A coin that the live market trades, with its start price and initial funds.
 *
 * @param assetId on a new exchange; {@link #ANY_ID} for the next free one.
 * @param scale decimals of the minor unit, if the market creates the asset.
 * @param startDollars the price on a new exchange, around which the random walk stays; 0 if it is never simulated.
 * @param houseCoins the balance, in whole coins, to which each house account is topped up.
 * @param personCoins the one-time deposit for each test user, in whole coins.
 */
record Coin(String name, int assetId, int scale, double startDollars, long houseCoins, long personCoins)
{
    static final int ANY_ID = 0;
    static final Coin BTC = new Coin("BTC", 1, Asset.SCALE, 95_000, 200_000, 10);
    /** The quote currency, fixed at one dollar. */
    static final Coin USDT = new Coin("USDT", 2, Asset.SCALE, 1, 2_000_000_000, 1_000_000);
    static final Coin ETH = new Coin("ETH", 3, Asset.SCALE, 3_400, 4_000_000, 200);
    static final Coin SOL = new Coin("SOL", 4, Asset.SCALE, 190, 50_000_000, 5_000);

    /** The coins of every exchange, in creation order. */
    static final List<Coin> ALL = List.of(BTC, USDT, ETH, SOL);

    /** Returns the asset with the default id and scale, as on a new exchange. */
    Asset asset()
    {
        return new Asset(this, assetId, scale);
    }

    @Override
    public String toString()
    {
        return name;
    }
}
