package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.VolumeAsset;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * Converts the numbers of a file's quantity column to the base asset.
 *
 * @param contractSize null unless the column counts contracts.
 * @param maxWorth in the quote asset. A candle that is worth more puts the reading in doubt.
 */
record VolumeConverter(VolumeAsset asset, Evidence evidence, BigDecimal contractSize, double maxWorth)
{
    /** Enough for any market, and few enough to drop the binary noise of a double. */
    static final MathContext PRECISION = new MathContext(12);

    private static final double TOLERANCE = 1.01;
    /** Allows for a small volume that the file has rounded to a digit or two. */
    private static final double ROUNDING_TOLERANCE = 2;
    /** In dollars. */
    private static final double[] INVERSE_CONTRACT_SIZES = {1, 10, 100};

    /** How the asset is known. */
    enum Evidence
    {
        OPTION(", as the options say"),
        COLUMN(""),
        MARKET_CAP(", as beside any market cap"),
        COIN_MARKET_CAP(", as in CoinMarketCap's files"),
        YAHOO(", as in Yahoo's files of coins"),
        YAHOO_PRICES(", as in Yahoo's files of coins, which have such 32-bit prices and whole volumes"),
        FTX(", as in FTX's candles"),
        INVESTING(", as in most of Investing.com's files (--volume-in quote says otherwise)"),
        INVERSE_CONTRACT(", as in the trades of this inverse contract"),
        COIN_MARGINED(", as in Binance's COIN-M futures"),
        COIN_COLUMN(", from the column beside the contracts of Binance's COIN-M futures"),
        CURRENCY_SIGN(", as its currency sign says"),
        SIZE(", because no market trades so many coins"),
        NONE(" (--volume-in quote says otherwise)"),
        NO_COLUMN("");

        private final String remark;

        Evidence(final String remark)
        {
            this.remark = remark;
        }
    }

    /** What a row's second volume column, which should be in the quote asset, shows about the first. */
    enum Pairing
    {
        AS_NAMED, SWAPPED, INVERSE_CONTRACTS, UNRELATED
    }

    /** Continues a sentence about a volume that is too large for the base asset. */
    static String question(final Symbol symbol)
    {
        return "may be in " + symbol.quote() + ", as its size suggests, or in " + symbol.base() +
            "; choose with --volume-in quote or --volume-in base";
    }

    /** Whether two volumes differ by the price, in either direction. */
    static boolean arePaired(final double first, final double second, final double low, final double high)
    {
        return Math.min(distance(second / first, low, high), distance(first / second, low, high)) <= TOLERANCE;
    }

    static boolean isProduct(final double base, final double quote, final double low, final double high)
    {
        return distance(quote / base, low, high) <= TOLERANCE;
    }

    /** Both volumes must be above 0. */
    static Pairing pairing(final double first, final double second, final double low, final double high)
    {
        final double asNamed = distance(second / first, low, high);
        if (asNamed <= TOLERANCE)
        {
            return Pairing.AS_NAMED;
        }
        final double swapped = distance(first / second, low, high);
        if (swapped <= TOLERANCE || swapped <= ROUNDING_TOLERANCE && asNamed > ROUNDING_TOLERANCE * ROUNDING_TOLERANCE)
        {
            return Pairing.SWAPPED;
        }
        if (inverseContractSize(first, second, low, high) > 0)
        {
            return Pairing.INVERSE_CONTRACTS;
        }
        return asNamed <= ROUNDING_TOLERANCE ? Pairing.AS_NAMED : Pairing.UNRELATED;
    }

    /** Whether the volumes fit as named and swapped alike, as at a price near 1. Both must be above 0. */
    static boolean fitEitherWay(final double first, final double second, final double low, final double high)
    {
        return Math.max(distance(second / first, low, high), distance(first / second, low, high)) <=
            (arePaired(first, second, low, high) ? TOLERANCE : ROUNDING_TOLERANCE);
    }

    /** How much of the quote asset one unit of the first volume is; 0 unless the second volume counts coins. */
    static double quotePerUnit(final double first, final double second, final double low, final double high)
    {
        return switch (pairing(first, second, low, high))
        {
            case SWAPPED -> 1;
            case INVERSE_CONTRACTS -> inverseContractSize(first, second, low, high);
            default -> 0;
        };
    }

    /** Returns 0 if no size fits. */
    private static double inverseContractSize(
        final double contracts, final double coins, final double low, final double high)
    {
        for (final double size : INVERSE_CONTRACT_SIZES)
        {
            if (distance(size * contracts / coins, low, high) <= TOLERANCE)
            {
                return size;
            }
        }
        return 0;
    }

    /** The factor by which a price lies outside a range; at most 1 inside it. */
    private static double distance(final double price, final double low, final double high)
    {
        return Math.max(low / price, price / high);
    }

    boolean isIdentity()
    {
        return VolumeAsset.BASE == asset && null == contractSize;
    }

    /** @param price of the trade, or the mean of the candle's four. */
    BigDecimal toBase(final BigDecimal volume, final BigDecimal price)
    {
        final BigDecimal amount = null == contractSize ? volume : volume.multiply(contractSize, MathContext.DECIMAL128);
        return VolumeAsset.BASE == asset ? amount : amount.divide(price, PRECISION);
    }

    String describe(final Symbol symbol, final boolean hasCandles)
    {
        if (Evidence.NO_COLUMN == evidence)
        {
            return "none, so each price of a candle trades one lot";
        }
        return (Evidence.NONE == evidence || Evidence.INVESTING == evidence ? "taken as " : "in ") +
            (null == contractSize ? "" : "contracts of " + contractSize.toPlainString() + " ") +
            (VolumeAsset.BASE == asset ? symbol.base() : symbol.quote()) + evidence.remark +
            (VolumeAsset.BASE == asset ? "" :
            "; divided by " + (hasCandles ? "the mean of each candle's four prices" : "each trade's price"));
    }
}
