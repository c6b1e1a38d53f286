package io.lockstep.market;

import java.util.HashMap;
import java.util.Map;

/**
 * The dollar price of each coin: a seeded, mean-reverting random walk with correlated coins and varying volatility.
 * Single-threaded.
 */
final class PriceRandomWalk
{
    /** Limit on the absolute log return since the start price: about a sixth of the price. */
    static final double BAND = 0.15;

    /** Standard deviation of one step's log return at average volatility. */
    private static final double VOLATILITY = 0.00007;
    private static final double SHARED = 0.75;
    private static final double OWN = 0.65;
    /** Fraction of the distance to the start price that each step removes. The half-life is four hours. */
    private static final double REVERSION = 1 / 40_000.0;
    private static final double VOLATILITY_PERSISTENCE = 0.998;
    private static final double VOLATILITY_SHOCK = 0.03;

    private final SeededRandom random;
    /** Natural logarithm of each price divided by its start price. */
    private final Map<Coin, Double> distances = new HashMap<>();
    private double logVolatility;

    /** @param dollars current price of each coin; a missing coin begins at its start price. */
    PriceRandomWalk(final SeededRandom random, final Map<Coin, Double> dollars)
    {
        this.random = random;
        for (final Coin coin : Coin.ALL)
        {
            final double price = dollars.getOrDefault(coin, coin.startDollars());
            distances.put(coin, within(StrictMath.log(price / coin.startDollars())));
        }
    }

    void step()
    {
        logVolatility = VOLATILITY_PERSISTENCE * logVolatility + VOLATILITY_SHOCK * random.gaussian();
        final double volatility = VOLATILITY * StrictMath.exp(logVolatility);
        final double shared = random.gaussian();
        for (final Coin coin : Coin.ALL)
        {
            if (Coin.USDT != coin)
            {
                final double move = volatility * (SHARED * shared + OWN * random.gaussian());
                distances.merge(coin, move, (distance, by) -> within(distance * (1 - REVERSION) + by));
            }
        }
    }

    double dollars(final Coin coin)
    {
        return coin.startDollars() * StrictMath.exp(distances.get(coin));
    }

    private static double within(final double distance)
    {
        return Math.max(-BAND, Math.min(BAND, distance));
    }
}
