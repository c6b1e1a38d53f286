package io.lockstep.benchmarks.load;

import io.lockstep.client.InstrumentRequest;

/**
 * The assets and the instrument that the load client creates for itself, so that it knows their scales and leaves
 * users' books alone. As in the demo, assets have eight decimals, the tick is 0.01, the lot is 0.000001, and fees are
 * 10 (maker) and 20 (taker) basis points.
 */
public final class LoadInstrument
{
    public static final int BASE_ASSET_ID = 4001;
    public static final int QUOTE_ASSET_ID = 4002;
    public static final int INSTRUMENT_ID = 4001;
    public static final String BASE_CODE = "LOADB";
    public static final String QUOTE_CODE = "LOADQ";
    static final String SYMBOL = "LOADB_LOADQ";
    /** The symbol in the Binance API, which has no underscore. */
    public static final String HTTP_SYMBOL = "LOADBLOADQ";
    public static final int ASSET_SCALE = 8;
    public static final int PRICE_SCALE = 2;
    public static final int QUANTITY_SCALE = 6;
    /** 50,000.00: the price at which makers and takers match. */
    public static final long MIDDLE_PRICE = 5_000_000;
    /** 40,000.00: resting buys are priced below this. */
    static final long REST_BUY_PRICE = 4_000_000;
    /** 60,000.00: resting sells are priced above this. */
    static final long REST_SELL_PRICE = 6_000_000;
    /** Resting orders are spread over this many price levels per side. */
    static final int REST_LEVELS = 100;
    /** 45,000.00: the best bid of the static book that the depth benchmark reads. */
    static final long BOOK_BUY_PRICE = 4_500_000;
    /** 55,000.00: the best ask of the static book. */
    static final long BOOK_SELL_PRICE = 5_500_000;
    /** Price levels per side of the static book. */
    public static final int BOOK_LEVELS = 100;
    /** The quantity of every order: 0.000100 of the base asset. */
    public static final long QUANTITY = 100;
    static final long MAX_PRICE = 100_000_000;
    static final long MAX_QUANTITY = 1_000_000_000_000L;
    /** In minor units of the quote asset. */
    static final long MAX_NOTIONAL = 1_000_000_000_000_000_000L;
    /** Per account. High enough that makers are not rejected when their takers are delayed. */
    static final int MAX_OPEN_ORDERS = 100_000;
    static final int MAKER_FEE_PPM = 1_000;
    static final int TAKER_FEE_PPM = 2_000;
    /** The funds that one sell holds, in minor units of the base asset. */
    static final long BASE_AMOUNT = QUANTITY * 100;
    /** The funds that one buy at the middle price holds, in minor units of the quote asset. */
    static final long QUOTE_AMOUNT = MIDDLE_PRICE * QUANTITY;

    private static final int SPARE_ORDERS = 1_000;

    private LoadInstrument()
    {
    }

    static InstrumentRequest request()
    {
        return new InstrumentRequest()
            .instrumentId(INSTRUMENT_ID)
            .symbol(SYMBOL)
            .baseAssetId(BASE_ASSET_ID)
            .quoteAssetId(QUOTE_ASSET_ID)
            .priceScale(PRICE_SCALE)
            .quantityScale(QUANTITY_SCALE)
            .tickSize(1)
            .minPrice(1)
            .maxPrice(MAX_PRICE)
            .lotSize(1)
            .minQuantity(1)
            .maxQuantity(MAX_QUANTITY)
            .minNotional(0)
            .maxNotional(MAX_NOTIONAL)
            .maxOpenOrders(MAX_OPEN_ORDERS)
            .makerFeePpm(MAKER_FEE_PPM)
            .takerFeePpm(TAKER_FEE_PPM)
            .priceBandBps(0);
    }

    /** Returns the asset that an account pays with. Even account indexes sell, and odd ones buy. */
    static int fundedAssetId(final int accountIndex)
    {
        return 0 == (accountIndex & 1) ? BASE_ASSET_ID : QUOTE_ASSET_ID;
    }

    /**
     * Returns the deposit, in minor units, that covers an account's share of a run if all its orders fill, plus a
     * margin.
     *
     * @param orders total of the run.
     * @param accounts number of accounts that share the orders.
     */
    static long fundsFor(final int accountIndex, final long orders, final int accounts)
    {
        final long ordersPerAccount = 2 * orders / accounts + SPARE_ORDERS;
        return Math.multiplyExact(ordersPerAccount, 0 == (accountIndex & 1) ? BASE_AMOUNT : QUOTE_AMOUNT);
    }
}
