package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;
import io.lockstep.market.file.ReadOptions.VolumeAsset;
import io.lockstep.market.file.VolumeConverter.Evidence;
import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides what a file's quantity column counts: the base asset, the quote asset, or contracts. Unless something rules
 * it out, that is the base asset.
 *
 * @param advice takes a note for the report, where the reading is in doubt.
 */
record VolumeDetector(
    TextSource source,
    FileHead head,
    ColumnLayout layout,
    FileSymbol symbol,
    CellParser parser,
    DateOrder dateOrder,
    Consumer<String> advice)
{
    private static final Pattern BASE_TITLE = Pattern.compile("base.*|.*base|homenotional|volumefrom");
    /**
     * Time titles that exchanges use too. Exchanges also count cheap coins in whole numbers, so such a title with whole
     * volumes does not suggest Yahoo.
     */
    private static final Pattern EXCHANGE_TIME_TITLE =
        Pattern.compile("opentime|timestamp|transacttime|tradetime|unix|datetime|time|ts|date");
    private static final Pattern OKX_CONTRACT =
        Pattern.compile("(?i).*[A-Z]-USD[TC]?-(SWAP.*|\\d{6}|\\d{6}-(aggtrades|trades|candlesticks)-.*)");
    /** Values of Tardis's exchange column, with the symbol. Its amounts are in the venue's own contracts. */
    private static final Pattern DOLLAR_CONTRACT = Pattern.compile("bitmex XBT/USD|(deribit|bybit) .*/USD");
    private static final Pattern OTHER_CONTRACT =
        Pattern.compile("(bitmex|binance-delivery|huobi-dm.*|okex-(swap|futures)|(gate-io|kucoin)-futures) .*");
    /**
     * Exchanges whose files count the base asset. The look-ahead excludes coins that are named after an exchange, such
     * as Huobi Token.
     */
    private static final Pattern EXCHANGE_NAME = Pattern.compile(
        "(?i)(?<![a-z])(binance|bitstamp|bitfinex|bitflyer|bitget|bithumb|bybit|coinbase|gdax|gemini|huobi|kraken|" +
        "kucoin|mexc|okx|okex|upbit|tradingview)(?![-_ ]?(coin|token|shares|dollar))");
    /**
     * TradingView names an export after the venue, the symbol and the interval. The list below has the titles of its
     * indicator columns.
     */
    private static final Pattern TRADING_VIEW_NAME = Pattern.compile("[A-Z0-9_]+_[A-Z0-9.]+, \\d+[SDWM]?(?![A-Za-z])");
    private static final List<String> TRADING_VIEW_TITLES = List.of("Volume MA", "Plot");
    /** An index may count dollars, whichever program exported it. */
    private static final Pattern INDEX_NAME = Pattern.compile("^(CRYPTO|CRYPTOCAP|INDEX)_|(?i:yahoo|marketcap|gecko)");
    private static final String CONTRACT_ADVICE =
        "give the size of one, as in --contract-size 0.01 --volume-in base, or --contract-size 100 --volume-in quote";
    /** The mean trade of a spot market is worth far fewer dollars. */
    private static final double MAX_MEAN_TRADE = 1_000_000;
    /** Few markets have traded this many dollars in a day, and none usually does. */
    private static final double MAX_DAILY_DOLLARS = 1e11;
    /**
     * A daily volume in dollars that no market reaches. Even a count of 10 or 100 dollar contracts, misread as coins,
     * stays below it.
     */
    private static final double IMPOSSIBLE_DAILY_DOLLARS = 1e13;
    private static final double MIN_IMPOSSIBLE_SHARE = 1 / 3.0;
    /** If a smaller share of the rows is too large for coins, those rows may be errors in the source. */
    private static final double MIN_TOO_LARGE_SHARE = 0.1;
    private static final int MIN_ROWS = 10;

    VolumeConverter detect(final ReadOptions options)
    {
        if (!layout.has(layout.quantity()))
        {
            return converter(VolumeAsset.BASE, Evidence.NO_COLUMN);
        }
        final ColumnDetector columns = new ColumnDetector(layout, head.sample(), parser);
        final boolean isOkxContract = Stream.concat(source.names().stream(), Stream.of(symbol.cell()))
            .anyMatch((name) -> OKX_CONTRACT.matcher(name).matches());
        if (isOkxContract && null == options.volumeAsset() &&
            (null == options.contractSize() ? !columns.hasPairedVolumes() : isInDollars()))
        {
            throw failure("counts contracts in a file of swaps or futures; " + CONTRACT_ADVICE);
        }
        if (null != options.volumeAsset() || null != options.contractSize())
        {
            return new VolumeConverter(null == options.volumeAsset() ? VolumeAsset.BASE : options.volumeAsset(),
                Evidence.OPTION, options.contractSize(), Double.POSITIVE_INFINITY);
        }
        if (Column.QUOTE_QUANTITY == layout.quantity())
        {
            return converter(VolumeAsset.QUOTE, Evidence.COLUMN);
        }
        final BigDecimal contractUsd = ContractNameParser.contractUsd(source, symbol);
        if (columns.hasContractsAndCoins(contractUsd))
        {
            return converter(VolumeAsset.BASE, Evidence.COIN_COLUMN);
        }
        final String title = layout.title(layout.quantity());
        final String name = HeaderParser.normalise(title);
        // Bybit's homeNotional counts dollars for an inverse contract, which only the second volume shows.
        final boolean isUnconfirmed = columns.hasEmptySecondVolume();
        if (symbol.symbol().base().equals(HeaderParser.assetOf(title)) ||
            BASE_TITLE.matcher(name).matches() && !(isUnconfirmed && "homenotional".equals(name)))
        {
            return converter(VolumeAsset.BASE, Evidence.COLUMN);
        }
        if (layout.hasHeader() && head.sample().size() >= MIN_ROWS && columns.hasUnrelatedVolumes())
        {
            advice.accept(layout.name(layout.quantity()) + " times the price is not " +
                layout.name(Column.QUOTE_QUANTITY) + "; if it counts contracts, " + CONTRACT_ADVICE);
            return converter(VolumeAsset.BASE, Evidence.NONE);
        }
        return layout.has(Column.QUOTE_QUANTITY) && !isUnconfirmed ?
            converter(VolumeAsset.BASE, Evidence.COLUMN) : detectUnnamed(contractUsd);
    }

    private VolumeConverter detectUnnamed(final BigDecimal contractUsd)
    {
        final VolumeSample sample;
        try (TextRowReader reader = TextRowReader.open(source, head.separator()))
        {
            sample = new VolumeSample(reader, layout, symbol.cell(), parser, dateOrder);
        }
        // Contracts are whole, so someone has already converted a volume with decimals.
        if (null != contractUsd && sample.hasWholeVolumes())
        {
            return new VolumeConverter(
                VolumeAsset.QUOTE, Evidence.COIN_MARGINED, contractUsd, Double.POSITIVE_INFINITY);
        }
        final Evidence evidence = switch (KnownSource.of(head))
        {
            case MARKET_CAP -> sample.hasWeekdaysOnly() ? null : Evidence.MARKET_CAP;
            case COIN_MARKET_CAP -> Evidence.COIN_MARKET_CAP;
            case FTX -> Evidence.FTX;
            default -> head.sample().stream().anyMatch((row) ->
                CellParser.hasCurrencySign(layout.cell(row, layout.quantity()))) ? Evidence.CURRENCY_SIGN : null;
        };
        if (null != evidence)
        {
            return converter(VolumeAsset.QUOTE, evidence);
        }
        final VolumeConverter converter = layout.hasCandles() ? detectInCandles(sample) : detectInTrades(sample);
        if (Evidence.NONE == converter.evidence() && layout.has(Column.QUOTE_QUANTITY) && isInDollars() &&
            sample.hasWholeVolumes())
        {
            noteDoubt("as for an inverse contract, and " + layout.name(Column.QUOTE_QUANTITY) + " is 0");
        }
        else if (Evidence.NONE == converter.evidence() && symbol.cell().matches(".+/.+:.+"))
        {
            advice.accept(layout.name(layout.quantity()) + " may count contracts, as in ccxt's futures; if so, " +
                CONTRACT_ADVICE);
        }
        return converter;
    }

    private VolumeConverter detectInTrades(final VolumeSample sample)
    {
        final int exchange = HeaderParser.normalise(layout.titles()).indexOf("exchange");
        final String market = (exchange < 0 ? "" : head.sample().get(0).cell(exchange).toLowerCase(Locale.ROOT)) +
            " " + symbol.symbol().separated();
        if (sample.hasWholeVolumes() && (DOLLAR_CONTRACT.matcher(market).matches() ||
            isInDollars() && symbol.cell().endsWith("-PERPETUAL")))
        {
            return converter(VolumeAsset.QUOTE, Evidence.INVERSE_CONTRACT);
        }
        if (OTHER_CONTRACT.matcher(market).matches())
        {
            throw failure("counts contracts on this exchange; " + CONTRACT_ADVICE);
        }
        if (isInDollars() && sample.size() >= MIN_ROWS && sample.hasWholeVolumes() &&
            sample.meanWorth() > MAX_MEAN_TRADE)
        {
            throw failure(VolumeConverter.question(symbol.symbol()));
        }
        return converter(VolumeAsset.BASE, Evidence.NONE);
    }

    private VolumeConverter detectInCandles(final VolumeSample sample)
    {
        final KnownSource known = KnownSource.of(head);
        final boolean isInFiat = Assets.isFiat(symbol.symbol().quote());
        final boolean isCoin = hasYahoosName() || sample.hasEveryDay();
        final boolean mayBeYahoo = sample.hasWholeVolumes() &&
            (KnownSource.YAHOO == known || isInFiat && sample.hasFloatPrices());
        if (mayBeYahoo && isCoin && isInFiat && !sample.hasWeekdaysOnly())
        {
            return converter(VolumeAsset.QUOTE, KnownSource.YAHOO == known ? Evidence.YAHOO : Evidence.YAHOO_PRICES);
        }
        final double days = sample.intervalDays();
        final boolean isLikeDollar = Assets.isLikeDollar(symbol.symbol().quote());
        final double maxWorth = isLikeDollar ? MAX_DAILY_DOLLARS * Math.max(1, days) : Double.POSITIVE_INFINITY;
        if (KnownSource.INVESTING == known)
        {
            if (sample.hasWeekdaysOnly())
            {
                return converter(VolumeAsset.BASE, Evidence.INVESTING);
            }
            // Some Investing.com files count dollars throughout. Others do so only in stretches, and the unit is then
            // decided row by row.
            return sample.shareWorthOver(maxWorth) >= MIN_TOO_LARGE_SHARE && !sample.changesUnit() ?
                converter(VolumeAsset.QUOTE, Evidence.SIZE) :
                new VolumeConverter(VolumeAsset.BASE, Evidence.INVESTING, null, maxWorth);
        }
        if (isInDollars() && !source.names().get(0).contains("PERP") &&
            sample.shareWorthOver(IMPOSSIBLE_DAILY_DOLLARS * days) > MIN_IMPOSSIBLE_SHARE)
        {
            return converter(VolumeAsset.QUOTE, Evidence.SIZE);
        }
        if (isLikeDollar && sample.size() >= MIN_ROWS && sample.shareWorthOver(MAX_DAILY_DOLLARS * days) > 0.5)
        {
            throw failure(
                VolumeConverter.question(symbol.symbol()) + ", and add --contract-size if it counts contracts");
        }
        // Users often delete the columns that identify Yahoo and CoinMarketCap, so look at the values too.
        final boolean mayBeIndex = isInFiat && isCoin && layout.hasHeader() && (sample.hasWholeVolumes() ?
            sample.hasComputedPrices() || mayHaveYahoosTimeTitle(days) :
            sample.hasComputedPrices() && !isFromExchange());
        if (mayBeIndex || mayBeYahoo && (isCoin || !sample.hasWeekdaysOnly()))
        {
            noteDoubt("as in Yahoo's files of coins");
        }
        return new VolumeConverter(VolumeAsset.BASE, Evidence.NONE, null, maxWorth);
    }

    private boolean isFromExchange()
    {
        final int exchange = HeaderParser.normalise(layout.titles()).indexOf("exchange");
        final List<String> names = Stream.concat(source.names().stream(),
            Stream.of(symbol.cell(), exchange < 0 ? "" : head.sample().get(0).cell(exchange))).toList();
        return names.stream().noneMatch(INDEX_NAME.asPredicate()) &&
            (names.stream().anyMatch(EXCHANGE_NAME.asPredicate().or(TRADING_VIEW_NAME.asPredicate())) ||
            layout.titles().stream().anyMatch(TRADING_VIEW_TITLES::contains));
    }

    private boolean mayHaveYahoosTimeTitle(final double intervalDays)
    {
        final String title = layout.title(Column.TIME);
        return title.startsWith("Date") || intervalDays >= 1 && ("date".equals(title) && hasYahoosName() ||
            !EXCHANGE_TIME_TITLE.matcher(HeaderParser.normalise(title)).matches());
    }

    private static VolumeConverter converter(final VolumeAsset asset, final Evidence evidence)
    {
        return new VolumeConverter(asset, evidence, null, Double.POSITIVE_INFINITY);
    }

    private void noteDoubt(final String reason)
    {
        advice.accept(layout.name(layout.quantity()) + " may be in " + symbol.symbol().quote() + ", " + reason +
            "; if so, say --volume-in quote");
    }

    private ToolException failure(final String cause)
    {
        return new ToolException(source.name() + ": " + layout.name(layout.quantity()) + " " + cause);
    }

    private boolean isInDollars()
    {
        return "USD".equals(symbol.symbol().quote());
    }

    /** Yahoo writes a coin as BTC-USD, and a share as AAPL or BRK-B. */
    private boolean hasYahoosName()
    {
        final String pair = symbol.symbol().base() + "-" + symbol.symbol().quote();
        return head.ticker().isEmpty() ?
            source.names().stream().anyMatch((name) -> name.toUpperCase(Locale.ROOT).contains(pair)) :
            head.ticker().endsWith("-" + symbol.symbol().quote());
    }
}
