package io.lockstep.market;

import java.util.List;

/** The coins that the live market trades, with their start prices and initial funds. */
enum Coin
{
    BTC(1, 95_000, 200_000, 10),
    /** The quote currency, fixed at one dollar. */
    USDT(2, 1, 2_000_000_000, 1_000_000),
    ETH(3, 3_400, 4_000_000, 200),
    SOL(4, 190, 50_000_000, 5_000);

    /** All coins, in creation order. */
    static final List<Coin> ALL = List.of(values());

    private final int assetId;
    private final double startDollars;
    private final long houseCoins;
    private final long personCoins;

    Coin(final int assetId, final double startDollars, final long houseCoins, final long personCoins)
    {
        this.assetId = assetId;
        this.startDollars = startDollars;
        this.houseCoins = houseCoins;
        this.personCoins = personCoins;
    }

    /** The price on a new exchange. The random walk stays in a band around it. */
    double startDollars()
    {
        return startDollars;
    }

    /** The balance, in whole coins, to which each house account is topped up. */
    long houseCoins()
    {
        return houseCoins;
    }

    /** The one-time deposit for each test user, in whole coins. */
    long personCoins()
    {
        return personCoins;
    }

    /** Returns the asset with the default id and scale, as on a new exchange. */
    Asset asset()
    {
        return new Asset(this, assetId, Asset.SCALE);
    }
}
