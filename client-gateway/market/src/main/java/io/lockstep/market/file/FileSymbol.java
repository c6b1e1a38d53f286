package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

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
    /** No coin has been worth more than this many BTC or ETH for long. */
    private static final double MAX_PRICE_IN_COINS = 60;
    /** One BTC or ETH has always bought more than this of any lesser coin. */
    private static final double MIN_PRICE_OF_COIN = 0.5;
    /** No dear coin has cost fewer dollars. */
    private static final double MIN_PRICE_OF_DEAR_COIN = 0.2;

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

    /**
     * Corrects a reading that the prices rule out. Upbit, Bittrex and Poloniex write the quote asset first, and
     * train_BTC.csv names no pair.
     */
    FileSymbol checkAgainst(final double price, final TextSource source, final FileHead head)
    {
        if (null == symbol || OPTION.equals(origin) ||
            FILE_NAME.equals(origin) && source.names().stream().anyMatch(SymbolParser::isBinanceFile))
        {
            return this;
        }
        if (isUpbitMarket(price, head) || isReversed(price, source))
        {
            return new FileSymbol(
                new Symbol(symbol.quote(), symbol.base()), origin + ", which has the quote asset first", cell, parser,
                true);
        }
        // Coins such as YFI have cost over 1,000 BNB, so the price does not rule out a pair in upper case.
        final boolean isBnbPair =
            "BNB".equals(symbol.quote()) && source.names().stream().anyMatch((name) -> name.contains(symbol.base()));
        if (FILE_NAME.equals(origin) && isInDearCoin() && !isBnbPair && null == Assets.coin(symbol.base()) &&
            price > MAX_PRICE_IN_COINS)
        {
            throw new ToolException(source.name() + ": its name reads as " + symbol.separated() + ", but a price of " +
                BigDecimal.valueOf(price).stripTrailingZeros().toPlainString() + " " + symbol.quote() +
                " is unlikely; confirm that symbol or name one, as in --symbol " + symbol.separated());
        }
        return this;
    }

    /** The price rules out a column that someone has rewritten as BTC-USDT. */
    private boolean isUpbitMarket(final double price, final FileHead head)
    {
        return HeaderParser.normalise(head.titles()).contains("candledatetime") &&
            cell.matches("(KRW|USDT|SGD|IDR|THB|BTC)-.+") && !Assets.isFiat(symbol.quote()) &&
            !("BTC".equals(symbol.base()) && price > MAX_PRICE_IN_COINS);
    }

    private boolean isReversed(final double price, final TextSource source)
    {
        if ("KRW".equals(symbol.base()))
        {
            return price > 1 || !Assets.isMoney(symbol.quote());
        }
        if (Assets.isMoney(symbol.quote()))
        {
            return false;
        }
        if (Assets.isMoney(symbol.base()))
        {
            return isInDearCoin() ? price > 1 : null != Assets.coin(symbol.quote()) && isPriceOfCoin(price, source);
        }
        return symbol.separated().matches("(BTC|XBT)/.*|ETH/(?!.*(BTC|XBT)).*") && price < MIN_PRICE_OF_COIN;
    }

    /** Whether the price in a pair such as USDC_SOL is that of the coin, and not that of the money. */
    private boolean isPriceOfCoin(final double price, final TextSource source)
    {
        if (symbol.quote().matches(Assets.DEAR_COINS) && (price > 1 || price < MIN_PRICE_OF_DEAR_COIN))
        {
            return price > 1;
        }
        if (symbol.quote().matches(Assets.CHEAP_COINS) && Assets.isLikeDollar(symbol.base()))
        {
            return price < 1;
        }
        // The price does not tell, but Upbit, Bittrex and Poloniex name most of their markets so.
        if ("USDT".equals(symbol.base()))
        {
            return true;
        }
        throw new ToolException(source.name() + ": its symbol may be " + symbol.separated() + " or " + symbol.quote() +
            "/" + symbol.base() + ", because some sources write the quote asset first; choose with --symbol");
    }

    private boolean isInDearCoin()
    {
        return symbol.quote().matches("BTC|XBT|ETH|BNB");
    }

    /** Reads another value of the symbol column. Returns null if it names no pair. */
    Symbol parse(final String otherCell)
    {
        final Symbol other = parser.parse(otherCell);
        return null != other && isQuoteFirst ? new Symbol(other.quote(), other.base()) : other;
    }
}
