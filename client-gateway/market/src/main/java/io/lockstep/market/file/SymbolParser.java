package io.lockstep.market.file;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Splits a market's name into its assets. Of two readings, it takes the shortest base asset of three or more
 * characters. If the other reading is likelier, it throws an {@link IllegalArgumentException}, whose message is a
 * sentence that names {@code --symbol}. Immutable.
 */
final class SymbolParser
{
    private static final String COMMON_QUOTES = "USDT|USDC|FDUSD|TUSD|BUSD|USD|DAI|EUR|GBP|TRY|BRL|JPY|BTC|ETH|BNB";
    /** Rarer currencies need a known base asset in a file's name, because words such as YEARS end in one. */
    private static final String NAME_QUOTES = COMMON_QUOTES + "|XBT|CAD|CHF|AUD|NZD|KRW|INR|MXN|ZAR|PLN|SGD";
    private static final String KNOWN_BASES = String.join("|", Assets.KNOWN_BASES);
    private static final String QUOTES = Assets.STABLECOINS + "|" + Assets.FIAT + "|BTC|ETH|BNB|XBT";
    private static final int MIN_UNKNOWN_BASE_LENGTH = 3;
    /** Words that stand before an asset in a file's name, as in bitstampUSD or daily_BTC. */
    private static final Pattern NO_BASE = Pattern.compile("BINANCE|BITFINEX|BITFLYER|BITMEX|BITSTAMP|BYBIT|COINBASE|" +
        "COINCHECK|GEMINI|KRAKEN|KUCOIN|OKX|OKEX|POLONIEX|UPBIT|BITTREX|BITHUMB|HUOBI|GDAX|MEXC|BITGET|DERIBIT|FTX|" +
        "YAHOO|HISTORICAL|DAILY|HOURLY|PRICES?|TRADES|CANDLES|OHLCV?|\\d+[MHD]?");
    /** More words that say nothing about the asset, although some are also the names of small coins. */
    private static final Pattern FILLER = Pattern.compile(
        "|DATA|DATASET|HISTORY|COINMARKETCAP|CMC|COINGECKO|INVESTING|COM|WEEKLY|MONTHLY|MAX|ALL|RAW|PERP|CSV|JSON|GZ");
    private static final Pattern SEPARATED = Pattern.compile("([A-Z0-9]{1,10})[-_/]([A-Z0-9]{1,10})");
    private static final Pattern JOINED = Pattern.compile("[A-Z0-9]{1,10}(" + QUOTES + ")");
    private static final List<Pattern> IN_FILE_NAME =
        List.of(inFileName(3, COMMON_QUOTES), inFileName(1, COMMON_QUOTES), inFileName(2, NAME_QUOTES),
        // An interval or a date may follow at once, as in EURUSD60.
        Pattern.compile("(?<![A-Z0-9])([A-Z]{3,10}?)([-_]?)(" + NAME_QUOTES + ")(?=\\d)"),
        Pattern.compile("(?<![A-Z0-9])(" + KNOWN_BASES + ")([-_]?)(" + Assets.FIAT + ")(?![A-Z])"),
        Pattern.compile("(?<![A-Z0-9])(USDT|KRW)([-_])(" + KNOWN_BASES + ")(?![A-Z0-9])"));
    private static final Pattern DIRECTORY =
        Pattern.compile("(?i)[A-Z0-9]{2,10}[-_]?(" + Assets.STABLECOINS + "|USD|EUR)");
    /** Deribit's inverse contracts name no quote asset. */
    private static final Pattern DERIBIT_PERPETUAL = Pattern.compile("^(BTC|ETH)-PERPETUAL$");
    private static final Pattern BITFINEX_PREFIX = Pattern.compile("(?<![A-Za-z0-9])t(?=[A-Z]{6})");
    private static final Pattern KRAKEN_PAIR =
        Pattern.compile("(?<![A-Z0-9])X([A-Z]{3})(?:Z(USD|EUR|GBP|JPY|CAD)|X(XBT|ETH))(?![A-Z0-9])");
    private static final Pattern SETTLEMENT_ASSET = Pattern.compile("(?<=[-_/])(" + QUOTES + ")[_:]\\1(?![A-Z0-9])");
    private static final Pattern VENUE_OR_KIND = Pattern.compile(
        "^[A-Z]+:|[-_.](SWAP|PERP|PERPETUAL|SPOT|P)$|(?<=[A-Z0-9]USD)_" + ContractNameParser.DELIVERY + "$|" +
        // ccxt appends the asset in which a contract settles.
        "(?<=/[A-Z]{3,5}):[A-Z0-9]+$");
    /** Binance has no spot market in USD, so in its files a name that ends in BUSD or TUSD means that asset. */
    private static final Pattern BINANCE_FILE =
        Pattern.compile("[A-Z0-9]+-(trades|aggTrades|\\d+(s|m|h|d|w|mo))-\\d{4}-\\d\\d.*");

    private final List<String> headerAssets;

    /** @param headerAssets those that the file's volume columns name. */
    SymbolParser(final List<String> headerAssets)
    {
        this.headerAssets = headerAssets;
    }

    private static Pattern inFileName(final int minBaseLength, final String quotes)
    {
        // The last look-ahead reads OLD_BTC_USDT as BTC and USDT.
        return Pattern.compile("(?<![A-Z0-9])([A-Z0-9]{" + minBaseLength + ",10}?)([-_]?)(" + quotes +
            ")(?![A-Z0-9]|[-_](" + quotes + ")(?![A-Z0-9]))");
    }

    private static String normalise(final String text)
    {
        final String upper = BITFINEX_PREFIX.matcher(text).replaceAll("").toUpperCase(Locale.ROOT);
        return SETTLEMENT_ASSET.matcher(KRAKEN_PAIR.matcher(upper).replaceAll("$1_$2$3")).replaceAll("$1");
    }

    /** Parses BTC/USDT, BTC-USDT, BTC_USDT, or BTCUSDT with a common quote asset. Returns null otherwise. */
    Symbol parse(final String text)
    {
        final String name =
            VENUE_OR_KIND.matcher(DERIBIT_PERPETUAL.matcher(normalise(text)).replaceAll("$1-USD")).replaceAll("");
        final Matcher separated = SEPARATED.matcher(name);
        if (separated.matches())
        {
            return of(separated.group(1), separated.group(2));
        }
        return JOINED.matcher(name).matches() ? split(name, false) : null;
    }

    /** Finds a symbol in a name such as BTCUSDT-trades-2025-01-31.zip. Returns null if there is none. */
    Symbol inFileName(final String fileName)
    {
        final List<String> words = words(fileName);
        final int last = words.size() - 1;
        final String coin = last < 1 ? null : Assets.coin(String.join("", words.subList(0, last)));
        if (null != coin && !Assets.isMoney(coin) && Assets.isMoney(words.get(last)))
        {
            return of(coin, words.get(last));
        }
        for (final Pattern pattern : IN_FILE_NAME)
        {
            final Matcher matcher = pattern.matcher(normalise(fileName));
            while (matcher.find())
            {
                if (!NO_BASE.matcher(matcher.group(1)).matches())
                {
                    return !matcher.group(2).isEmpty() ? of(matcher.group(1), matcher.group(3)) :
                        split(matcher.group(), isBinanceFile(fileName));
                }
                if (!headerAssets.isEmpty() && Assets.KNOWN_BASES.contains(headerAssets.get(0)))
                {
                    return of(headerAssets.get(0), matcher.group(3));
                }
            }
        }
        return null;
    }

    static boolean isBinanceFile(final String fileName)
    {
        return BINANCE_FILE.matcher(fileName).matches();
    }

    /** Returns null unless the whole name is a known coin and a currency, because a project's name may contain both. */
    Symbol inDirectoryName(final String name)
    {
        final Symbol symbol = DIRECTORY.matcher(name).matches() ? parse(name) : null;
        return null != symbol && isKnown(symbol) ? symbol : null;
    }

    /** Finds BTC in Bitcoin Historical Data.csv. Returns null if any word may say more, as in Bitcoin Gold. */
    static String coinInFileName(final String fileName)
    {
        return Assets.coin(String.join("", words(fileName)));
    }

    private static List<String> words(final String fileName)
    {
        return Arrays.stream(fileName.toUpperCase(Locale.ROOT).replaceFirst("^COIN_", "").split("[^A-Z0-9]+"))
            .filter((word) -> !NO_BASE.matcher(word).matches() && !FILLER.matcher(word).matches()).toList();
    }

    /** Reads Volume BTC and Volume USD as BTC/USD. Returns null unless the header has two such columns. */
    Symbol inHeader()
    {
        return 2 == headerAssets.size() && headerAssets.get(1).matches(QUOTES) ?
            of(headerAssets.get(0), headerAssets.get(1)) : null;
    }

    private Symbol split(final String name, final boolean isBinanceFile)
    {
        final List<Symbol> readings = readings(name);
        final Symbol usual = readings.stream().filter(SymbolParser::isLong).findFirst().orElse(readings.get(0));
        final boolean isOtherLikelier = !isKnown(usual) && readings.stream().anyMatch(SymbolParser::isKnown) ||
            isBinanceFile && !usual.equals(readings.get(0));
        if (readings.size() > 1 && (isOtherLikelier || !isLong(usual)))
        {
            throw new IllegalArgumentException(name + " may be " +
                readings.stream().map(Symbol::separated).collect(Collectors.joining(" or ")) +
                "; choose with --symbol, and write the slash");
        }
        return of(usual.base(), usual.quote());
    }

    /** Returns an equally likely way to split the name that a text gives without a separator, or null. */
    Symbol otherReading(final Symbol symbol, final String text)
    {
        if (!normalise(text).contains(symbol.toString()) || isBinanceFile(text))
        {
            return null;
        }
        final boolean isLikely = isKnown(symbol) || "FDUSD".equals(symbol.quote());
        return readings(symbol.toString()).stream()
            .filter((other) -> !other.equals(symbol) && (isKnown(other) || !isLikely)).findFirst().orElse(null);
    }

    /** The longer quote asset comes first: BTC/BUSD before BTCB/USD. */
    private List<Symbol> readings(final String name)
    {
        final List<Symbol> all = Arrays.stream(QUOTES.split("\\|"))
            .filter((quote) -> name.endsWith(quote) && name.length() > quote.length())
            .map((quote) -> new Symbol(name.substring(0, name.length() - quote.length()), quote))
            .sorted(Comparator.comparingInt((symbol) -> symbol.base().length())).toList();
        final List<Symbol> named = all.stream().filter((symbol) -> headerAssets.contains(symbol.base())).toList();
        final List<Symbol> likely = all.stream().filter((symbol) -> isKnown(symbol) || isLong(symbol)).toList();
        return !named.isEmpty() ? named : likely.isEmpty() ? all : likely;
    }

    private static boolean isKnown(final Symbol symbol)
    {
        return Assets.KNOWN_BASES.contains(symbol.base());
    }

    private static boolean isLong(final Symbol symbol)
    {
        return symbol.base().length() >= MIN_UNKNOWN_BASE_LENGTH;
    }

    private static Symbol of(final String base, final String quote)
    {
        return base.equals(quote) ? null : new Symbol(base, quote);
    }
}
