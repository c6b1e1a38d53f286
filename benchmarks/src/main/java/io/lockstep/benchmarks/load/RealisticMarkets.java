package io.lockstep.benchmarks.load;

import io.lockstep.client.InstrumentRequest;
import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.Side;
import io.lockstep.tools.MarketSetup;

import java.util.SplittableRandom;

/**
 * The markets and accounts of the realistic flow. The first accounts are makers, which quote in every market. Each of
 * the others is a taker in one market. All markets have the rules and the quote asset of {@link LoadInstrument}.
 */
record RealisticMarkets(long firstAccountId, int accounts, int markets)
{
    static final int MAKERS = 20;
    /** Ids of assets and instruments end at 4,096. */
    static final int MAX_MARKETS = 80;
    /**
     * The price levels in each band. There are three bands from the middle price outwards: for orders that trade,
     * orders that are cancelled, and orders that stay open.
     */
    static final int BAND_LEVELS = 2_500;
    static final int MAX_QUANTITY = 2_000;

    private static final int FIRST_ID = 4011;
    private static final int MAX_STANDING_QUANTITY = 100;
    /**
     * Buys and sells are equally likely, so only fees drain an account. These funds cover the fees of over a billion
     * orders.
     */
    private static final long MAKER_FUNDS = 1_000_000_000_000_000L;
    private static final long FUNDS_OF_ALL_TAKERS = 100 * MAKER_FUNDS;

    /** The id of a market's instrument, and of its base asset. */
    static int id(final int market)
    {
        return FIRST_ID + market;
    }

    static String baseCode(final int market)
    {
        return "LOAD" + id(market);
    }

    static InstrumentRequest instrument(final int market)
    {
        return LoadInstrument.request()
            .instrumentId(id(market))
            .baseAssetId(id(market))
            .symbol(baseCode(market) + '_' + LoadInstrument.QUOTE_CODE);
    }

    /** A price in a band beyond the one that trades, so that the order rests. */
    static long restingPrice(final Side side, final int band, final SplittableRandom random)
    {
        final int distance = band * BAND_LEVELS + 1 + random.nextInt(BAND_LEVELS);
        return LoadInstrument.MIDDLE_PRICE + (Side.BUY == side ? -distance : distance);
    }

    static Side side(final SplittableRandom random)
    {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    /** Prefers the first markets: a quarter of them get half of the orders. */
    int market(final SplittableRandom random)
    {
        final double share = random.nextDouble();
        return (int)(share * share * markets);
    }

    long makerId(final SplittableRandom random)
    {
        return firstAccountId + random.nextInt(MAKERS);
    }

    long takerId(final int market, final SplittableRandom random)
    {
        final int takersOfMarket = (takers() - market + markets - 1) / markets;
        return takerId(market + markets * random.nextInt(takersOfMarket));
    }

    long takerId(final int taker)
    {
        return firstAccountId + MAKERS + taker;
    }

    int takers()
    {
        return accounts - MAKERS;
    }

    int instrumentIdOf(final int taker)
    {
        return id(taker % markets);
    }

    int depositCount()
    {
        return MAKERS * (markets + 1) + 2 * takers();
    }

    /**
     * Returns the deposit with this index. Its transfer id contains the asset and the amount, so a later load's deposit
     * is deduplicated and adds no funds.
     */
    MarketSetup.Deposit deposit(final int index)
    {
        final int takerIndex = index - MAKERS * (markets + 1);
        if (takerIndex < 0)
        {
            final int market = index / MAKERS;
            return deposit(firstAccountId + index % MAKERS, market == markets, id(market), MAKER_FUNDS);
        }
        final int taker = takerIndex / 2;
        return deposit(takerId(taker), 0 == takerIndex % 2, instrumentIdOf(taker), FUNDS_OF_ALL_TAKERS / takers());
    }

    private static MarketSetup.Deposit deposit(
        final long accountId, final boolean isQuote, final int baseAssetId, final long value)
    {
        final int assetId = isQuote ? LoadInstrument.QUOTE_ASSET_ID : baseAssetId;
        final long amount = isQuote ? value : value / (LoadInstrument.QUOTE_AMOUNT / LoadInstrument.BASE_AMOUNT);
        return new MarketSetup.Deposit(accountId, assetId, amount, "flow-" + assetId + '-' + amount);
    }

    /** One of the orders that stay open during a run. The takers own them in turn. */
    OrderRequest standingOrder(final String idPrefix, final int index)
    {
        final SplittableRandom random = new SplittableRandom(index);
        final Side side = side(random);
        return new OrderRequest()
            .accountId(takerId(index % takers()))
            .instrumentId(instrumentIdOf(index % takers()))
            .side(side)
            .price(restingPrice(side, 2, random))
            .quantity(1 + random.nextInt(MAX_STANDING_QUANTITY))
            .clientOrderId(idPrefix + '-' + index);
    }
}
