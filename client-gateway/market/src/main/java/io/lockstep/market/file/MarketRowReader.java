package io.lockstep.market.file;

import io.lockstep.market.file.VolumeConverter.Evidence;
import io.lockstep.market.file.VolumeConverter.Pairing;
import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** Reads and validates the rows of one text, and reports each that it skips or changes. Single-threaded. */
final class MarketRowReader implements RowStream
{
    private static final long SECOND_US = 1_000_000;
    private static final long MINUTE_US = 60 * SECOND_US;
    private static final int MAX_MARKET_DECIMALS = 8;
    private static final int MAX_CACHED_SYMBOLS = 1_000;
    /** How far an open may lie outside its candle's range, as a fraction, if the previous close does not confirm it. */
    private static final double MAX_OPENING_GAP = 0.02;
    private static final BigDecimal QUARTER = new BigDecimal("0.25");
    private static final String NO_SIDE = "without a side, where an uptick is a buy";

    private final FileFormat format;
    private final ColumnLayout layout;
    private final List<Column> prices;
    private final Column quantityColumn;
    private final ReadOptions options;
    private final FileReport report;
    private final CellParser parser;
    private final TextRowReader reader;
    private final Map<String, Symbol> symbols = new HashMap<>();
    private final Map<Symbol, String> firstCells = new HashMap<>();
    private final Map<String, LocalTimeConverter> localTimes = new HashMap<>();
    private TextRow row;
    private TextRow rowAbove;
    /** Null unless the next row was read early. */
    private TextRow rowBelow;
    private int timeLength;
    /** {@link VolumeConverter#quotePerUnit} of the last row whose volumes decided it. */
    private double quotePerUnit;

    /** A fault of one row, which {@code --skip-bad-rows} turns into a skipped row. */
    private static final class BadRowException extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        private BadRowException(final String cause)
        {
            super(cause, null, false, false);
        }
    }

    MarketRowReader(final FileFormat format, final ReadOptions options, final FileReport report)
    {
        this.format = format;
        this.options = options;
        this.report = report;
        layout = format.layout();
        prices = layout.prices();
        quantityColumn = layout.quantity();
        quotePerUnit = format.firstQuotePerUnit();
        parser = CellParser.of(format.decimalMark());
        reader = TextRowReader.open(format.source(), format.separator());
    }

    @Override
    public MarketRow next()
    {
        while (advance())
        {
            try
            {
                if (isWanted())
                {
                    return layout.hasCandles() ? candle() : trade();
                }
            }
            catch (final BadRowException ex)
            {
                report.skipBadRow(row.line(), ex.getMessage());
            }
        }
        return null;
    }

    private boolean advance()
    {
        rowAbove = null != row && row.line() >= format.dataLine() ? row : null;
        row = null == rowBelow ? reader.next() : rowBelow;
        rowBelow = null;
        return null != row;
    }

    private boolean isWanted()
    {
        if (row.line() < format.dataLine())
        {
            final boolean isHeader = row.line() == format.headerLine() ||
                row.line() > format.headerLine() && !row.isComment() && FileHead.continuesHeader(row);
            return !isHeader && skip("above the data");
        }
        if (row.isComment())
        {
            return skip("with a comment");
        }
        if (layout.isHeader(row))
        {
            return skip("repeating the header");
        }
        if (null != options.select() && !layout.cell(row, Column.SYMBOL).equalsIgnoreCase(options.select()))
        {
            return skip("of other symbols");
        }
        requireWidth();
        if (hasNoValues())
        {
            timeUs();
            return skip("with a time, but no values");
        }
        if (layout.hasCandles())
        {
            // Sources write 0 for a price that they lack, as before a market's first trade.
            return !(isZero(Column.LOW) || isZero(Column.OPEN) && !lacksOpen() || isZero(Column.CLOSE)) ||
                skip("with a price of 0");
        }
        return !isZero(quantityColumn) || skip("with a quantity of 0");
    }

    private boolean skip(final String reason)
    {
        report.skip(row.line(), reason);
        return false;
    }

    private void requireWidth()
    {
        final int size = row.cells().size();
        // Bybit appends a column that its header lacks. A stray separator would have displaced the side.
        final boolean isTooLong = size > layout.width() &&
            layout.indexes().getOrDefault(Column.SIDE, -1) != layout.width() - 1;
        if (isTooLong || !layout.hasHeader() && row.fieldCount() < layout.width())
        {
            final String first = format.source().place(format.headerLine());
            throw new BadRowException(isTooLong ?
                "has a value in cell " + size + ", but " + first + " has none after cell " + layout.width() :
                "has " + FileReport.plural(row.fieldCount(), "cell") + ", but " + first + " has " + layout.width());
        }
    }

    /** Yahoo writes null, and pandas NaN or nothing, for a period without trades. */
    private boolean hasNoValues()
    {
        for (final Column column : prices)
        {
            if (!isMissing(column))
            {
                return false;
            }
        }
        return isMissing(quantityColumn) || isZero(quantityColumn);
    }

    private boolean isMissing(final Column column)
    {
        return CellParser.isMissing(layout.cell(row, column)) && !layout.isTruncated(row, column);
    }

    private boolean isZero(final Column column)
    {
        final String text = layout.cell(row, column);
        for (int i = 0; i < text.length() && 'e' != Character.toLowerCase(text.charAt(i)); i++)
        {
            if (text.charAt(i) >= '1' && text.charAt(i) <= '9')
            {
                return false;
            }
        }
        return 0 == parser.approximate(text);
    }

    private MarketRow trade()
    {
        final long timeUs = timeUs();
        final BigDecimal price = price(Column.PRICE);
        final Symbol symbol = symbol(price);
        final BigDecimal signed = parse(quantityColumn, parser::volume);
        if (signed.signum() < 0 && Column.SIGNED_QUANTITY != quantityColumn)
        {
            throw invalid(quantityColumn, "must not be negative; if its sign is the side, say --columns " +
                "signed_quantity=NAME");
        }
        final BigDecimal quantity = roundQuantity(toBase(signed.abs(), symbol, price, price, price));
        final Boolean isTakerBuy = isTakerBuy(signed);
        final String id = layout.cell(row, Column.ID);
        return new MarketRow(format.source(), row.line(), CellParser.isMissing(id) ? "" : id, symbol, timeUs, 0, price,
            price, price, price, quantity, null == isTakerBuy ? null : isTakerBuy ? quantity : BigDecimal.ZERO);
    }

    /** Returns null if the row names no side. */
    private Boolean isTakerBuy(final BigDecimal signedQuantity)
    {
        if (layout.has(Column.IS_BUYER_MAKER))
        {
            // Bitstamp's type is a side, which a row may lack.
            if ("type".equalsIgnoreCase(layout.title(Column.IS_BUYER_MAKER)) && isMissing(Column.IS_BUYER_MAKER))
            {
                report.note(row.line(), NO_SIDE);
                return null;
            }
            final Boolean isBuyerMaker = parse(Column.IS_BUYER_MAKER, CellParser::flag);
            if (null == isBuyerMaker)
            {
                throw invalid(Column.IS_BUYER_MAKER, "must be true or false");
            }
            return !isBuyerMaker;
        }
        if (!layout.has(Column.SIDE) && !layout.has(Column.MAKER_SIDE))
        {
            return Column.SIGNED_QUANTITY == quantityColumn ? Boolean.valueOf(signedQuantity.signum() > 0) : null;
        }
        final Column column = layout.has(Column.SIDE) ? Column.SIDE : Column.MAKER_SIDE;
        if (isMissing(column) || "unknown".equalsIgnoreCase(layout.cell(row, column)))
        {
            report.note(row.line(), NO_SIDE);
            return null;
        }
        return switch (parse(column, (text) -> text.toLowerCase(Locale.ROOT)))
        {
            case "buy", "b" -> Column.SIDE == column;
            case "sell", "s" -> Column.SIDE != column;
            default -> throw invalid(column, "must be buy or sell; --columns " + column.label() + "=- ignores it");
        };
    }

    private MarketRow candle()
    {
        final long timeUs = timeUs();
        // A close time is the candle's last second, millisecond or microsecond.
        final long closeUs = !layout.has(Column.CLOSE_TIME) || layout.hasEndTimes() ? timeUs :
            parse(Column.CLOSE_TIME, this::closeUs);
        final long roundedUs = Math.max(0, closeUs - timeUs + SECOND_US - 1) / SECOND_US * SECOND_US;
        final long lengthUs = 0 == (roundedUs + SECOND_US) % MINUTE_US ? roundedUs + SECOND_US : roundedUs;
        final boolean lacksOpen = lacksOpen();
        final BigDecimal open = price(lacksOpen ? Column.CLOSE : Column.OPEN);
        final BigDecimal givenHigh = price(Column.HIGH);
        final BigDecimal givenLow = price(Column.LOW);
        final BigDecimal close = price(Column.CLOSE);
        final BigDecimal high = givenHigh.max(open);
        final BigDecimal low = givenLow.min(open);
        final boolean isWidened = !high.equals(givenHigh) || !low.equals(givenLow);
        if (close.compareTo(givenHigh) > 0 || close.compareTo(givenLow) < 0 || isWidened && !opensAtPreviousClose())
        {
            throw givenHigh.compareTo(open.max(close)) < 0 ? invalid(Column.HIGH, "is below the open or the close") :
                invalid(Column.LOW, "is above the open or the close");
        }
        final Symbol symbol = symbol(close);
        final BigDecimal volume = isMissing(quantityColumn) ? BigDecimal.ZERO : volume(quantityColumn);
        final BigDecimal mean = open.add(high).add(low).add(close).multiply(QUARTER);
        final BigDecimal quantity = isTooLargeForCoins(volume, low, symbol) ?
            volume.divide(mean, VolumeConverter.PRECISION) : toBase(volume, symbol, low, high, mean);
        final BigDecimal takerBuyQuantity = takerBuyQuantity(volume, quantity);
        if (0 == volume.signum() && layout.has(quantityColumn))
        {
            report.note(row.line(), high.equals(low) ? "without volume or movement, where nothing trades" :
                "without volume, where each price trades one lot");
        }
        if (lacksOpen)
        {
            report.note(row.line(), "without a usable open or a previous close, where the candle opens at its close");
        }
        if (isWidened)
        {
            report.note(row.line(), "with the previous close as an open outside the high and low, which are widened");
        }
        return new MarketRow(format.source(), row.line(), "", symbol, timeUs, lengthUs, open, high, low, close,
            roundQuantity(quantity), null == takerBuyQuantity ? null : roundQuantity(takerBuyQuantity));
    }

    /**
     * Whether the volume is too large to be in coins. Investing.com's files count coins but have stretches in dollars,
     * which are converted. For any other source this throws, so that the user decides.
     */
    private boolean isTooLargeForCoins(final BigDecimal volume, final BigDecimal price, final Symbol symbol)
    {
        final double maxWorth = format.volume().maxWorth();
        if (Double.isInfinite(maxWorth) || volume.doubleValue() * price.doubleValue() <= maxWorth)
        {
            return false;
        }
        if (Evidence.INVESTING != format.volume().evidence())
        {
            throw failure(quantityColumn, VolumeConverter.question(symbol));
        }
        report.note(row.line(), "with a volume that is too large for coins, so it is taken as the quote asset");
        return true;
    }

    /**
     * BitMEX and others open a candle at the previous close, but take the high and the low from its own trades. Columns
     * in another order would not repeat that close. It is in the row below if the file is newest first.
     */
    private boolean opensAtPreviousClose()
    {
        final double open = value(row, Column.OPEN);
        if (open == value(rowAbove, Column.CLOSE) || open == value(below(), Column.CLOSE))
        {
            return true;
        }
        // Investing.com's open is only close to the previous close, but its header leaves no doubt about the columns.
        final boolean isConfirmed = KnownSource.INVESTING == format.knownSource() ||
            value(row, Column.CLOSE) == value(onlyNeighbour(), Column.OPEN);
        return isConfirmed && isNearRange(open, value(row, Column.LOW), value(row, Column.HIGH));
    }

    static boolean isNearRange(final double open, final double low, final double high)
    {
        return open > 0 && Math.max(low / open, open / high) <= 1 + MAX_OPENING_GAP;
    }

    /** Investing.com opens a candle at the previous close, which the oldest candle may lack. */
    private boolean lacksOpen()
    {
        if (KnownSource.INVESTING != format.knownSource() ||
            isNearRange(value(row, Column.OPEN), value(row, Column.LOW), value(row, Column.HIGH)))
        {
            return false;
        }
        final TextRow neighbour = onlyNeighbour();
        try
        {
            return null == neighbour ? null == rowAbove :
                timeUs() < parser.timeUs(layout.time(neighbour), format.dateOrder());
        }
        catch (final IllegalArgumentException ex)
        {
            // The invalid neighbouring row is reported when it is read itself.
            return false;
        }
    }

    /** Returns null unless the row is the first or the last of several. */
    private TextRow onlyNeighbour()
    {
        return null == rowAbove ? below() : null == below() ? rowAbove : null;
    }

    private TextRow below()
    {
        rowBelow = null == rowBelow ? reader.next() : rowBelow;
        return rowBelow;
    }

    /** Returns NaN if there is no such row or number. */
    private double value(final TextRow other, final Column column)
    {
        return null == other ? Double.NaN : parser.approximate(layout.cell(other, column));
    }

    /** The taker buy volume has the same unit as the volume, so it is converted by the same factor. */
    private BigDecimal takerBuyQuantity(final BigDecimal volume, final BigDecimal quantity)
    {
        if (!layout.has(Column.TAKER_BUY_QUANTITY) || Column.QUANTITY != quantityColumn)
        {
            return null;
        }
        final BigDecimal bought = volume(Column.TAKER_BUY_QUANTITY);
        if (bought.round(VolumeConverter.PRECISION).compareTo(volume.round(VolumeConverter.PRECISION)) > 0)
        {
            throw invalid(Column.TAKER_BUY_QUANTITY, "is above the volume");
        }
        return quantity.min(0 == quantity.compareTo(volume) ?
            bought : bought.multiply(quantity).divide(volume, VolumeConverter.PRECISION));
    }

    private BigDecimal toBase(
        final BigDecimal volume,
        final Symbol symbol,
        final BigDecimal low,
        final BigDecimal high,
        final BigDecimal mean)
    {
        if (!format.volume().isIdentity())
        {
            return format.volume().toBase(volume, mean);
        }
        if (Evidence.COIN_COLUMN == format.volume().evidence())
        {
            return volume.signum() > 0 ? coinsOfContracts() : volume;
        }
        if (Evidence.COLUMN != format.volume().evidence() || 0 == volume.signum())
        {
            return volume;
        }
        final double second = parser.approximate(layout.cell(row, Column.QUOTE_QUANTITY));
        if (!(second > 0))
        {
            return 0 == quotePerUnit ? volume : coinsOfQuote(volume, symbol, mean);
        }
        final boolean staysSwapped = 1 == quotePerUnit &&
            VolumeConverter.fitEitherWay(volume.doubleValue(), second, low.doubleValue(), high.doubleValue());
        final Pairing pairing = staysSwapped ? Pairing.SWAPPED :
            VolumeConverter.pairing(volume.doubleValue(), second, low.doubleValue(), high.doubleValue());
        if (Pairing.AS_NAMED == pairing)
        {
            quotePerUnit = 0;
            return volume;
        }
        if (Pairing.UNRELATED != pairing && !staysSwapped)
        {
            quotePerUnit =
                VolumeConverter.quotePerUnit(volume.doubleValue(), second, low.doubleValue(), high.doubleValue());
        }
        final String names = volumeNames();
        // CryptoDataDownload swaps its two volumes in the older part of some files.
        if (Pairing.SWAPPED == pairing && (layout.hasHeader() || !"USD".equals(symbol.quote())))
        {
            report.note(row.line(), "with " + names + " swapped, as the price shows, where the second is played");
            return volume(Column.QUOTE_QUANTITY);
        }
        if (Pairing.UNRELATED != pairing && "USD".equals(symbol.quote()))
        {
            return coinsOfContracts();
        }
        report.note(row.line(), "with " + names + " that do not differ by the price, where the first is played");
        return volume;
    }

    /**
     * Computes the volume in coins for a row that lacks the second volume, where the nearby rows have their coins in
     * that column.
     */
    private BigDecimal coinsOfQuote(final BigDecimal volume, final Symbol symbol, final BigDecimal price)
    {
        final long size = (long)quotePerUnit;
        if (size > 1 && !"USD".equals(symbol.quote()))
        {
            // Inverse contracts exist only in dollars. With another quote asset the nearby rows use their first volume,
            // so this row does too.
            return volume;
        }
        report.note(row.line(), "without " + layout.name(Column.QUOTE_QUANTITY) + ", where " +
            layout.name(quantityColumn) + " is taken to count " + (size > 1 ? "contracts of " + size + " " : "") +
            symbol.quote() + ", as in the rows nearby");
        return volume.multiply(BigDecimal.valueOf(size)).divide(price, VolumeConverter.PRECISION);
    }

    private BigDecimal coinsOfContracts()
    {
        final BigDecimal coins = volume(Column.QUOTE_QUANTITY);
        report.note(row.line(),
            "with inverse contracts and coins in " + volumeNames() + ", where the second is played");
        return coins;
    }

    private String volumeNames()
    {
        return layout.name(quantityColumn) + " and " + layout.name(Column.QUOTE_QUANTITY);
    }

    private long timeUs()
    {
        final String text = layout.time(row);
        final long timeUs = parse(Column.TIME, (cell) -> parser.timeUs(text, format.dateOrder()));
        // Some files change their unit midway, which also changes the length.
        if (text.length() != timeLength)
        {
            timeLength = text.length();
            final String form = parser.describeTime(text, format.dateOrder());
            report.addTimeForm(isInZone(text) ? form.replace("as UTC", "in the zone " + format.zone()) :
                form + (parser.isLocalTime(text, format.dateOrder()) ? " (--time-zone says otherwise)" : ""));
        }
        return isInZone(text) ? localTimes().timeUs(row.line(), timeUs) : timeUs;
    }

    private long closeUs(final String text)
    {
        final long closeUs = parser.timeUs(text, format.dateOrder());
        return isInZone(text) ? localTimes().notBeforeUs(closeUs, timeUs() + 1) : closeUs;
    }

    /** Only the user's zone applies to a date without a time of day. */
    private boolean isInZone(final String text)
    {
        return null != format.zone() && (parser.isLocalTime(text, format.dateOrder()) ||
            null != options.timeZone() && parser.isDateOnly(text, format.dateOrder()));
    }

    private LocalTimeConverter localTimes()
    {
        if (localTimes.size() > MAX_CACHED_SYMBOLS)
        {
            localTimes.clear();
        }
        return localTimes.computeIfAbsent(
            layout.cell(row, Column.SYMBOL), (cell) -> new LocalTimeConverter(format.zone(), layout.hasCandles()));
    }

    private Symbol symbol(final BigDecimal price)
    {
        final FileSymbol first = format.symbol();
        final String cell = layout.cell(row, Column.SYMBOL);
        if (cell.equalsIgnoreCase(first.cell()))
        {
            return first.symbol();
        }
        if (symbols.size() == MAX_CACHED_SYMBOLS)
        {
            symbols.clear();
            firstCells.clear();
        }
        return symbols.computeIfAbsent(parse(Column.SYMBOL, Function.identity()), (key) -> otherSymbol(key, price));
    }

    private Symbol otherSymbol(final String cell, final BigDecimal price)
    {
        final String select = "play one symbol's rows with --select";
        if (null != options.symbol())
        {
            throw failure(Column.SYMBOL,
                "differs from " + TextRow.quote(format.symbol().cell()) + " above, so omit --symbol, or " + select);
        }
        if (Evidence.COIN_MARGINED == format.volume().evidence())
        {
            throw failure(Column.SYMBOL, "may have another contract size than the symbol above; " + select);
        }
        try
        {
            final Symbol symbol = format.symbol().parse(cell, price, (remark) -> report.note(row.line(), remark));
            if (null == symbol)
            {
                throw failure(Column.SYMBOL, "does not name two assets; " + select);
            }
            if (format.symbol().isQuoteFirst() && Assets.isMoney(symbol.base()) && !Assets.isMoney(symbol.quote()))
            {
                throw failure(Column.SYMBOL, "may not have the quote asset first, as " +
                    TextRow.quote(format.symbol().cell()) + " above has; " + select);
            }
            final String earlier =
                symbol.equals(format.symbol().symbol()) ? format.symbol().cell() : firstCells.putIfAbsent(symbol, cell);
            if (null != earlier && !earlier.equalsIgnoreCase(cell))
            {
                report.note(row.line(), "with a new name for " + symbol.separated() +
                    ", whose rows join the same market; --select plays only one name");
            }
            return symbol;
        }
        catch (final IllegalArgumentException ex)
        {
            throw format.source().failure(row.line(), ex.getMessage() + "; " + select);
        }
    }

    private BigDecimal price(final Column column)
    {
        final BigDecimal price = round(parse(column, parser::price), options.priceDecimals());
        if (price.signum() <= 0)
        {
            throw invalid(column, "must be above 0" + (null == options.priceDecimals() ? "" : " after rounding"));
        }
        return price;
    }

    private BigDecimal volume(final Column column)
    {
        final BigDecimal volume = parse(column, parser::volume);
        if (volume.signum() < 0)
        {
            throw invalid(column, "must not be negative");
        }
        return volume;
    }

    private BigDecimal roundQuantity(final BigDecimal exact)
    {
        final BigDecimal rounded = round(exact, options.quantityDecimals());
        // A tiny trade still sets the price.
        return rounded.signum() < exact.signum() ? BigDecimal.ONE.movePointLeft(options.quantityDecimals()) : rounded;
    }

    private static BigDecimal round(final BigDecimal value, final Integer decimals)
    {
        if (null != decimals)
        {
            return value.setScale(decimals, RoundingMode.HALF_EVEN).stripTrailingZeros();
        }
        // No market has more decimals, so 0.30000000000000004 loses nothing by becoming 0.3.
        final BigDecimal stripped = value.stripTrailingZeros();
        return stripped.scale() > MAX_MARKET_DECIMALS ?
            stripped.round(VolumeConverter.PRECISION).stripTrailingZeros() : stripped;
    }

    private <T> T parse(final Column column, final Function<String, T> function)
    {
        final String text = layout.cell(row, column);
        if (text.isEmpty())
        {
            throw new BadRowException(layout.name(column) + " is empty");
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

    private BadRowException invalid(final Column column, final String cause)
    {
        return new BadRowException(explain(column, cause));
    }

    /** A fault that concerns the whole file, so that skipping the row would not help. */
    private ToolException failure(final Column column, final String cause)
    {
        return format.source().failure(row.line(), explain(column, cause));
    }

    private String explain(final Column column, final String cause)
    {
        return layout.name(column) + " " + TextRow.quote(layout.cell(row, column)) + " " + cause;
    }

    @Override
    public void close()
    {
        reader.close();
    }
}
