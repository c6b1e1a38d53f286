package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The symbol of a file's first row, and where it was found.
 *
 * @param symbol null if nothing names one.
 * @param cell the text of the symbol column that stands for it; empty if there is no such column.
 * @param parser reads the other values of the symbol column.
 * @param isQuoteFirst whether the file writes BTC/KRW as KRW-BTC.
 */
record FileSymbol(Symbol symbol, String origin, String cell, SymbolParser parser, boolean isQuoteFirst)
{
    private static final String OPTION = "--symbol";
    private static final String FILE_NAME = "the file's name";
    private static final String COLUMN = "the symbol column";
    /** Hardly any coin has been worth more than this many BTC, ETH or BNB. */
    private static final double MAX_PRICE_IN_COINS = 60;
    /** YFI has cost over 100 ETH, and over 1,000 BNB. */
    private static final double MAX_PRICE_IN_ETH = 200;
    /** One BTC or ETH buys more than this of nearly any lesser coin. */
    private static final double MIN_PRICE_OF_COIN = 0.5;
    /** One BTC has always bought more than this of any coin. */
    private static final double MIN_PRICE_OF_BTC = 0.2;
    /** No dear coin has cost fewer dollars. */
    private static final double MIN_PRICE_OF_DEAR_COIN = 0.2;

    /** Where the quote asset stands in a name. */
    private enum Order
    {
        BASE_FIRST, QUOTE_FIRST, EITHER
    }

    /** @param assets those that the volume columns name. */
    static FileSymbol find(
        final TextSource source,
        final ReadOptions options,
        final String cell,
        final FileHead head,
        final List<String> assets)
    {
        final FileSymbol none = new FileSymbol(null, "", cell, new SymbolParser(assets), false);
        try
        {
            if (null == options.symbol())
            {
                final FileSymbol pair = none.findPair(source, head.ticker());
                return null != pair.symbol || KnownSource.OTHER == KnownSource.of(head) ? pair : none.findCoin(source);
            }
            final Symbol symbol = none.parser.parse(options.symbol());
            if (null == symbol)
            {
                throw new ToolException("--symbol must name two assets, as in BTC/USDT, not " + options.symbol());
            }
            return none.with(symbol, OPTION);
        }
        catch (final IllegalArgumentException ex)
        {
            throw new ToolException(source.name() + ": " + ex.getMessage(), ex);
        }
    }

    private FileSymbol findPair(final TextSource source, final String ticker)
    {
        final Symbol inText = parser.parse(cell.isEmpty() ? ticker : cell);
        if (null != inText)
        {
            return with(inText, cell.isEmpty() ? "the header" : COLUMN);
        }
        for (final String name : source.names())
        {
            final Symbol inName = parser.inFileName(name);
            if (null != inName)
            {
                return with(inName, FILE_NAME);
            }
        }
        final Path directory = source.file().toAbsolutePath().normalize().getParent().getFileName();
        return null != parser.inHeader() || null == directory || !cell.isEmpty() ?
            with(parser.inHeader(), "the header") :
            with(parser.inDirectoryName(directory.toString()), "the directory's name");
    }

    /** For the files of a {@link KnownSource}, which name only the coin. */
    private FileSymbol findCoin(final TextSource source)
    {
        final String coin = cell.isEmpty() ?
            SymbolParser.coinInFileName(source.names().get(0)) : Assets.coin(cell.toUpperCase(Locale.ROOT));
        return null == coin ? this : with(new Symbol(coin, "USD"),
            (cell.isEmpty() ? FILE_NAME : COLUMN) + ", with this source's usual currency; --symbol says otherwise");
    }

    private FileSymbol with(final Symbol other, final String otherOrigin)
    {
        return new FileSymbol(other, otherOrigin, cell, parser, false);
    }

    /** Notes another way to split a name without a separator, such as ARBUSD. */
    void noteOtherSplit(final TextSource source, final ReadOptions options, final Consumer<String> advice)
    {
        final List<String> texts = OPTION.equals(origin) ? List.of(options.symbol()) :
            FILE_NAME.equals(origin) ? source.names() : List.of(cell);
        texts.stream().map((text) -> parser.otherReading(symbol, text)).filter(Objects::nonNull).findFirst().ifPresent(
            (other) -> advice.accept(symbol + " can be split in two ways; for the other, say --symbol " +
            other.separated()));
    }

    /**
     * Corrects a reading that the source or the price rules out, and notes one that is only in doubt. Upbit, Bittrex
     * and Poloniex write the quote asset first, and train_BTC.csv names no pair.
     *
     * @param cells the values of the symbol column in the first rows.
     * @param prices gives the price for such a value.
     */
    FileSymbol checkAgainst(
        final Stream<String> cells,
        final ToDoubleFunction<String> prices,
        final TextSource source,
        final FileHead head,
        final Consumer<String> advice)
    {
        final double price = prices.applyAsDouble(cell);
        if (null == symbol || OPTION.equals(origin) ||
            FILE_NAME.equals(origin) && source.names().stream().anyMatch(SymbolParser::isBinanceFile))
        {
            return this;
        }
        final Symbol reversed = symbol.reversed();
        final FileSymbol quoteFirst =
            new FileSymbol(reversed, origin + ", which has the quote asset first", cell, parser, true);
        final Order order = order(symbol, price);
        if (Order.QUOTE_FIRST == order || Order.EITHER == order && isFromPoloniex(head) || isUpbitMarket(price, head))
        {
            return quoteFirst;
        }
        // Upbit, Bittrex and Poloniex write USDT first, and hardly any market prices USDT in a lesser coin.
        if (Order.EITHER == order && "USDT".equals(symbol.base()) && null != Assets.coin(symbol.quote()) &&
            cells.distinct().noneMatch((other) -> provesBaseFirst(other, prices)))
        {
            advice.accept("if the prices are in " + symbol.quote() + ", say --symbol " + symbol.separated());
            return quoteFirst;
        }
        if (Order.EITHER == order)
        {
            advice.accept("some sources write the quote asset first; if the prices are in " + symbol.base() +
                ", say --symbol " + reversed.separated());
        }
        if (FILE_NAME.equals(origin) && symbol.quote().matches("BTC|XBT|ETH|BNB") &&
            null == Assets.coin(symbol.base()) && price > MAX_PRICE_IN_COINS)
        {
            final String doubt = "its name reads as " + symbol.separated() + ", but a price of " +
                BigDecimal.valueOf(price).stripTrailingZeros().toPlainString() + " " + symbol.quote() + " is unlikely";
            if (symbol.quote().matches("BTC|XBT") || "ETH".equals(symbol.quote()) && price > MAX_PRICE_IN_ETH)
            {
                throw new ToolException(source.name() + ": " + doubt +
                    "; confirm that symbol or name one, as in --symbol " + symbol.separated());
            }
            advice.accept(doubt + "; --symbol names another");
        }
        return this;
    }

    /**
     * Whether a symbol's price proves that the base asset is written first. BTC_USDT at 95,000 proves it, but Upbit's
     * BTC-USDT at 0.00001 does not.
     */
    private static boolean provesBaseFirst(final String otherCell, final ToDoubleFunction<String> prices)
    {
        return otherCell.matches("(?i)(" + Assets.DEAR_COINS + ")[-_/]?(USD|" + Assets.STABLECOINS + ")") &&
            prices.applyAsDouble(otherCell) > 1 / MIN_PRICE_OF_DEAR_COIN;
    }

    private static boolean isFromPoloniex(final FileHead head)
    {
        return HeaderParser.normalise(head.titles()).containsAll(List.of("quotevolume", "weightedaverage"));
    }

    /**
     * Whether the symbol is in Upbit's notation, with the quote asset first. A high price shows that someone has
     * rewritten the column as BTC-USDT, and rules that out.
     */
    private boolean isUpbitMarket(final double price, final FileHead head)
    {
        return HeaderParser.normalise(head.titles()).contains("candledatetime") &&
            cell.matches("(?i)(KRW|USDT|SGD|IDR|THB|BTC)-.+") && !Assets.isFiat(symbol.quote()) &&
            !("BTC".equals(symbol.base()) && price > MAX_PRICE_IN_COINS);
    }

    private static Order order(final Symbol symbol, final double price)
    {
        // Many coins cost less than a won, but no market prices the won in such a coin.
        if ("KRW".equals(symbol.base()) && (price > 1 || !Assets.isMoney(symbol.quote()) && mayCost(symbol, price)))
        {
            return Order.QUOTE_FIRST;
        }
        if (Assets.isMoney(symbol.quote()))
        {
            // Upbit's BTC-USDT prices USDT in BTC.
            return symbol.separated().matches("(BTC|XBT|ETH)/(" + Assets.STABLECOINS + ")") &&
                price < MIN_PRICE_OF_DEAR_COIN ? Order.EITHER : Order.BASE_FIRST;
        }
        if (Assets.isMoney(symbol.base()))
        {
            final boolean fitsAsWritten = mayCost(symbol, 1 / price);
            return fitsAsWritten == mayCost(symbol, price) ? Order.EITHER :
                fitsAsWritten ? Order.BASE_FIRST : Order.QUOTE_FIRST;
        }
        if (symbol.separated().matches("(BTC|XBT)/.*|ETH/(?!.*(BTC|XBT)).*") && price < MIN_PRICE_OF_COIN)
        {
            final double lowest = "ETH".equals(symbol.base()) ? 1 / MAX_PRICE_IN_ETH : MIN_PRICE_OF_BTC;
            return price < lowest ? Order.QUOTE_FIRST : Order.EITHER;
        }
        return Order.BASE_FIRST;
    }

    /**
     * Whether the price is plausible if the pair is written quote first, as USDC_SOL is for the price of SOL in USDC.
     */
    private static boolean mayCost(final Symbol symbol, final double price)
    {
        if (symbol.quote().matches(Assets.DEAR_COINS))
        {
            return price >= MIN_PRICE_OF_DEAR_COIN;
        }
        return !symbol.quote().matches(Assets.CHEAP_COINS) || !Assets.isLikeDollar(symbol.base()) || price < 1;
    }

    /**
     * Reads another value of the symbol column, with its assets in the order of the first. Returns null if it names no
     * pair.
     *
     * @param note gets a remark on the row if the other order, or another split, fits too.
     * @throws IllegalArgumentException if the price rules that order out.
     */
    Symbol parse(final String otherCell, final BigDecimal price, final Consumer<String> note)
    {
        final Symbol written = parser.parse(otherCell);
        if (null == written)
        {
            return null;
        }
        final Symbol other = isQuoteFirst ? written.reversed() : written;
        final Order order = order(other, price.doubleValue());
        if (Order.QUOTE_FIRST == order)
        {
            throw new IllegalArgumentException(TextRow.quote(otherCell) + " is unlikely to be " + other.separated() +
                " at a price of " + price.toPlainString() + ", but " + TextRow.quote(cell) + " is read in that order");
        }
        if (Order.EITHER == order || isQuoteFirst && Order.BASE_FIRST == order(written, price.doubleValue()))
        {
            note.accept("where " + other.separated() + " begins; if its prices are in " + other.base() +
                ", say --select " + TextRow.printable(otherCell) + " --symbol " + other.reversed().separated());
        }
        final Symbol split = parser.otherReading(other, otherCell);
        if (null != split)
        {
            note.accept("where " + other + " begins, which can be split in two ways; for the other, say --select " +
                TextRow.printable(otherCell) + " --symbol " + split.separated());
        }
        return other;
    }
}
