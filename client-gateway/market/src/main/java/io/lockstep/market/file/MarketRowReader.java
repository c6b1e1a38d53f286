package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads and validates the rows of one text. Single-threaded. */
final class MarketRowReader implements AutoCloseable
{
    private static final long SECOND_US = 1_000_000;
    private static final int MAX_QUOTED_CHARS = 40;
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d{1,2}:.*");

    private final FileFormat format;
    private final ColumnLayout layout;
    private final ReadOptions options;
    private final CellParser parser;
    private final CellReader reader;
    private final String name;
    private Symbol symbol;
    private String symbolCell;
    private List<String> cells = List.of();

    MarketRowReader(final FileFormat format, final ReadOptions options)
    {
        this.format = format;
        this.options = options;
        layout = format.layout();
        parser = CellParser.of(format.decimalMark());
        name = format.source().name();
        symbol = null == options.symbol() ? format.source().symbol() : Symbol.parse(options.symbol());
        if (null == symbol && null != options.symbol())
        {
            throw new ToolException("--symbol must name two assets, as in BTC/USDT, not " + options.symbol());
        }
        reader = new CellReader(format.source(), format.separator());
    }

    /** Returns the next row, or null at the end. */
    MarketRow next()
    {
        final List<String> previous = cells;
        do
        {
            cells = reader.next();
        }
        while (null != cells && (reader.line() < format.firstLine() || layout.isHeader(cells)));
        if (null == cells)
        {
            return null;
        }
        if (cells.size() > layout.width() || layout.header().isEmpty() && cells.size() < layout.width())
        {
            throw reader.failure(
                "has " + cells.size() + " cells, but line " + format.firstLine() + " has " + layout.width());
        }
        final String id = layout.cell(cells, Column.ID);
        if (!id.isEmpty() && cells.equals(previous))
        {
            throw reader.failure("repeats the previous row, with the same id " + quote(id) + "; delete one of them");
        }
        return layout.hasCandles() ? candle() : trade();
    }

    private MarketRow trade()
    {
        final long timeUs = timeUs();
        final BigDecimal price = price(Column.PRICE);
        final BigDecimal quantity = quantity(Column.QUANTITY);
        if (0 == quantity.signum())
        {
            throw invalid(Column.QUANTITY, "must be above 0");
        }
        final boolean hasSide = layout.has(Column.IS_BUYER_MAKER) || layout.has(Column.SIDE);
        return new MarketRow(name, reader.line(), symbol(), timeUs, 0, price, price, price, price, quantity,
            !hasSide ? null : isTakerBuy() ? quantity : BigDecimal.ZERO);
    }

    private boolean isTakerBuy()
    {
        if (layout.has(Column.IS_BUYER_MAKER))
        {
            final Boolean isBuyerMaker = parse(Column.IS_BUYER_MAKER, CellParser::flag);
            if (null == isBuyerMaker)
            {
                throw invalid(Column.IS_BUYER_MAKER, "must be true or false");
            }
            return !isBuyerMaker;
        }
        return switch (parse(Column.SIDE, (text) -> text.toLowerCase(Locale.ROOT)))
        {
            case "buy", "b" -> true;
            case "sell", "s" -> false;
            default -> throw invalid(Column.SIDE, "must be buy or sell");
        };
    }

    private MarketRow candle()
    {
        final long timeUs = timeUs();
        // A close time is the candle's last millisecond or microsecond.
        final long closeUs = !layout.has(Column.CLOSE_TIME) ? timeUs :
            parse(Column.CLOSE_TIME, (text) -> parser.timeUs(text, options.dateOrder()));
        final long lengthUs = Math.max(0, closeUs - timeUs + SECOND_US - 1) / SECOND_US * SECOND_US;
        final MarketRow row = new MarketRow(name, reader.line(), symbol(), timeUs, lengthUs, price(Column.OPEN),
            price(Column.HIGH), price(Column.LOW), price(Column.CLOSE), quantity(Column.QUANTITY),
            layout.has(Column.TAKER_BUY_QUANTITY) ? quantity(Column.TAKER_BUY_QUANTITY) : null);
        if (row.high().compareTo(row.open().max(row.close())) < 0)
        {
            throw invalid(Column.HIGH, "is below the open or the close");
        }
        if (row.low().compareTo(row.open().min(row.close())) > 0)
        {
            throw invalid(Column.LOW, "is above the open or the close");
        }
        if (0 == row.quantity().signum() && !row.high().equals(row.low()))
        {
            throw invalid(Column.QUANTITY, "must be above 0, because the price moves");
        }
        if (null != row.takerBuyQuantity() && row.takerBuyQuantity().compareTo(row.quantity()) > 0)
        {
            throw invalid(Column.TAKER_BUY_QUANTITY, "is above the volume");
        }
        return row;
    }

    private long timeUs()
    {
        return parse(Column.TIME, (text) -> parser.timeUs(
            layout.has(Column.DATE) && TIME_OF_DAY.matcher(text).matches() ?
            layout.cell(cells, Column.DATE) + " " + text : text, options.dateOrder()));
    }

    private Symbol symbol()
    {
        if (layout.has(Column.SYMBOL) && !layout.cell(cells, Column.SYMBOL).equalsIgnoreCase(symbolCell))
        {
            if (null != options.symbol() && null != symbolCell)
            {
                throw invalid(Column.SYMBOL, "differs from " + quote(symbolCell) + " above, so omit --symbol");
            }
            symbolCell = layout.cell(cells, Column.SYMBOL);
            symbol = null != options.symbol() ? symbol : parse(Column.SYMBOL, Symbol::parse);
            if (null == symbol)
            {
                throw invalid(Column.SYMBOL, "does not name two assets; name them, as in --symbol BTC/USDT");
            }
        }
        if (null == symbol)
        {
            throw new ToolException(
                name + ": neither its name nor a column has a symbol; name one, as in --symbol BTC/USDT");
        }
        return symbol;
    }

    private BigDecimal price(final Column column)
    {
        final BigDecimal price = round(parse(column, parser::number), options.priceDecimals());
        if (price.signum() <= 0)
        {
            throw invalid(column, "must be above 0" + (null == options.priceDecimals() ? "" : " after rounding"));
        }
        return price;
    }

    private BigDecimal quantity(final Column column)
    {
        final BigDecimal exact = parse(column, parser::number);
        if (exact.signum() < 0)
        {
            throw invalid(column, "must not be negative");
        }
        final BigDecimal rounded = round(exact, options.quantityDecimals());
        // A tiny trade still sets the price.
        return rounded.signum() < exact.signum() ? BigDecimal.ONE.movePointLeft(options.quantityDecimals()) : rounded;
    }

    private static BigDecimal round(final BigDecimal value, final Integer decimals)
    {
        return (null == decimals ? value : value.setScale(decimals, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    }

    private <T> T parse(final Column column, final Function<String, T> function)
    {
        final String text = layout.cell(cells, column);
        if (text.isEmpty())
        {
            throw reader.failure(layout.name(column) + " is empty");
        }
        try
        {
            return function.apply(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw invalid(column, ex.getMessage());
        }
    }

    private ToolException invalid(final Column column, final String cause)
    {
        return reader.failure(layout.name(column) + " " + quote(layout.cell(cells, column)) + " " + cause);
    }

    /** Control characters would act on the user's terminal. */
    private static String quote(final String text)
    {
        final String shown = text.length() > MAX_QUOTED_CHARS ? text.substring(0, MAX_QUOTED_CHARS) + "…" : text;
        return '"' + shown.replaceAll("\\p{Cc}", "?") + '"';
    }

    @Override
    public void close()
    {
        reader.close();
    }
}
