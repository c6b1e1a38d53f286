package io.lockstep.market.file;

import io.lockstep.market.file.ReadOptions.DateOrder;
import io.lockstep.market.file.ReadOptions.VolumeAsset;
import io.lockstep.tools.ToolException;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides how a text is read. Where two readings fit, a note or the rejection names the option that decides. */
final class FormatDetector
{
    private static final int MAX_SELECTED_PRICES = 1_000;
    private static final String COLUMNS_ADVICE =
        "name its columns in order, as in --columns time,-,price,quantity or --columns time,open,high,low,close,volume";

    private final TextSource source;
    private final ReadOptions options;
    private final ColumnsOption columns;
    private final FileHead head;
    private FileSymbol symbol;
    private ColumnLayout layout;
    private ToolException ambiguity;

    private FormatDetector(final TextSource source, final ReadOptions options)
    {
        this.source = source;
        this.options = options;
        columns = ColumnsOption.parse(options.columns());
        head = FileHead.read(source, columns);
    }

    static FileFormat detect(final TextSource source, final ReadOptions options)
    {
        return new FormatDetector(source.identify(), options).format();
    }

    private FileFormat format()
    {
        final boolean isByHeader = head.isHeaderKnown() && columns.inOrder().isEmpty();
        if (isByHeader)
        {
            final HeaderParser header = new HeaderParser(head.titles(), columns.byTitle());
            symbol = findSymbol(header.symbolIndex(), header.assets());
            readHeader();
        }
        else
        {
            layout = columns.inOrder().isEmpty() ? matchRows() : givenLayout();
            symbol = findSymbol(layout.indexes().get(Column.SYMBOL), List.of());
        }
        if (head.sample().isEmpty())
        {
            throw new ToolException(source.name() + ": has a header, but no rows");
        }
        if (null != options.select() && !layout.has(Column.SYMBOL))
        {
            throw new ToolException(source.name() + ": has no symbol column, so omit --select");
        }
        if ((null != options.interval() || options.hasStartTimes()) && !layout.hasCandles())
        {
            throw new ToolException(source.name() + ": has trades, not candles, so omit " +
                (null != options.interval() ? "--interval" : "--start-times"));
        }
        if (options.hasStartTimes() && layout.hasEndTimes() && columns.names(Column.CLOSE_TIME))
        {
            throw new ToolException(source.name() + ": --columns says that the times are ends, so omit --start-times");
        }
        final char mark = null != options.decimalMark() ? options.decimalMark() : findDecimalMark();
        final DateOrder order = null != options.dateOrder() ? options.dateOrder() : findDateOrder();
        final CellParser parser = CellParser.of(mark);
        final List<String> advice = new ArrayList<>();
        symbol = symbol.checkAgainst(head.sample().stream().map((row) -> layout.cell(row, Column.SYMBOL)),
            (cell) -> price(cell, parser), source, head, advice::add);
        if (null == symbol.symbol())
        {
            throw new ToolException(source.name() + (symbol.cell().isEmpty() ?
                ": neither its name nor a column has a symbol; name one, as in --symbol BTC/USDT" :
                ": its symbol " + TextRow.quote(symbol.cell()) + " does not name two assets; name them, as in " +
                "--symbol BTC/USDT, or choose another symbol's rows with --select"));
        }
        symbol.noteOtherSplit(source, options, advice::add);
        if (isByHeader && symbol.isQuoteFirst())
        {
            readHeader();
        }
        advice.addAll(isByHeader ? correctColumns(parser, order) : List.of());
        final TimeDetector times = new TimeDetector(layout, head.sample(), parser, order);
        if (null == options.timeZone())
        {
            times.zoneAdvice().ifPresent(advice::add);
        }
        final ZoneId zone = null == options.timeZone() ? times.zone() : options.timeZone();
        advice.addAll(new ValueAdvisor(layout, head.sample(), parser).advice(symbol.symbol(), options));
        final VolumeConverter volume =
            new VolumeDetector(source, head, layout, symbol, parser, order, advice::add).detect(options);
        return new FileFormat(
            source, head.separator(), head.headerLine(), head.sample().get(0).line(), layout, mark, order, zone,
            symbol, KnownSource.of(head), volume, firstQuotePerUnit(detector(parser)), advice);
    }

    private double firstQuotePerUnit(final ColumnDetector detector)
    {
        if (!layout.has(Column.QUANTITY) || !layout.has(Column.QUOTE_QUANTITY))
        {
            return 0;
        }
        final Function<TextRow, Double> decision = (row) ->
            null == options.select() || layout.cell(row, Column.SYMBOL).equalsIgnoreCase(options.select()) ?
            detector.quotePerUnit(row) : null;
        // For a stablecoin no row is decisive, so the search reads the whole file. Only candle files have swapped
        // titles, so other files use just the sample.
        return layout.hasCandles() && layout.hasHeader() ? Objects.requireNonNullElse(search(decision), 0.0) :
            head.sample().stream().map(decision).filter(Objects::nonNull).findFirst().orElse(0.0);
    }

    /** As {@link ColumnDetector#price}, but reads on if the symbol has no price in the sample. */
    private double price(final String cell, final CellParser parser)
    {
        final double sampled = detector(parser).price(cell);
        if (!Double.isNaN(sampled))
        {
            return sampled;
        }
        final Column column = layout.hasCandles() ? Column.CLOSE : Column.PRICE;
        try (TextRowReader reader = TextRowReader.open(source, head.separator()))
        {
            final double[] prices = Stream.generate(reader::next).takeWhile(Objects::nonNull)
                .filter((row) -> !row.isComment() && layout.cell(row, Column.SYMBOL).equalsIgnoreCase(cell))
                .mapToDouble((row) -> parser.approximate(layout.cell(row, column))).filter((price) -> price > 0)
                .limit(MAX_SELECTED_PRICES).sorted().toArray();
            return 0 == prices.length ? Double.NaN : prices[prices.length / 2];
        }
    }

    /** Corrects the columns that the user did not name, and returns advice on those that remain in doubt. */
    private List<String> correctColumns(final CellParser parser, final DateOrder order)
    {
        final List<String> advice = new ArrayList<>();
        if (!isNamed(Column.CLOSE_TIME) && !options.hasStartTimes() &&
            new TimeDetector(layout, head.sample(), parser, order).hasEndDatesOnly())
        {
            final String title = layout.name(Column.TIME);
            throw source.failure(head.headerLine(), title + " has no time of day; say --columns time=" + title +
                " if a candle covers that day, or --columns close_time=" + title + " if it ends as that day begins");
        }
        if (!isNamed(Column.TIME, Column.DATE))
        {
            layout = new TimeDetector(layout, head.sample(), parser, order).withBitmexEndTimes();
            layout = detector(parser).withEpochTime(order);
        }
        if (!isNamed(Column.SIDE, Column.MAKER_SIDE, Column.IS_BUYER_MAKER))
        {
            layout = detector(parser).withSide(source, order);
            detector(parser).sideAdvice(source, order).ifPresent(advice::add);
        }
        if (!isNamed(Column.QUANTITY, Column.SIGNED_QUANTITY))
        {
            // --volume-in quote and --contract-size apply to the column that the header calls the volume, so with
            // either option that column must not be replaced.
            if (VolumeAsset.QUOTE != options.volumeAsset() && null == options.contractSize())
            {
                final BigDecimal contractUsd = ContractNameParser.contractUsd(source, symbol);
                layout = detector(parser).withPairedVolumes(columns.byTitle().keySet(), contractUsd);
                if (null != contractUsd && !isNamed(Column.QUOTE_QUANTITY))
                {
                    layout = detector(parser).withCoinColumn(contractUsd);
                }
            }
            detector(parser).volumeAdvice().ifPresent(advice::add);
        }
        return advice;
    }

    private boolean isNamed(final Column... candidates)
    {
        return Stream.of(candidates).anyMatch(columns.byTitle()::containsKey);
    }

    private ColumnDetector detector(final CellParser parser)
    {
        return new ColumnDetector(layout, head.sample(), parser);
    }

    private void readHeader()
    {
        final HeaderParser header = new HeaderParser(head.titles(), columns.byTitle());
        // The last columns may have values, but no titles.
        final int width = Math.max(head.titles().size(),
            Math.min(head.header().fieldCount(), head.sample().isEmpty() ? 0 : head.sample().get(0).cells().size()));
        try
        {
            layout = header.layout(symbol.symbol(), width, head.sample(),
                null == options.columns() ? "the header" : "the header and --columns");
        }
        catch (final IllegalArgumentException ex)
        {
            throw source.failure(head.headerLine(), ex.getMessage());
        }
    }

    private ColumnLayout matchRows()
    {
        if (null != options.columns())
        {
            throw source.failure(head.headerLine(), "is no header with the titles of --columns; " + COLUMNS_ADVICE);
        }
        final boolean isNumbered = null != head.header() && FileHead.isNumbering(head.header());
        final ColumnLayout matched = LayoutMatcher.match(head.sample(), isNumbered && head.header().cell(0).isEmpty());
        if (null != head.header() && !isNumbered && (null == matched || !LayoutMatcher.isBinance(matched)))
        {
            throw source.failure(head.headerLine(), "the header's names are not known; " + COLUMNS_ADVICE);
        }
        if (null == matched)
        {
            throw source.failure(head.sample().get(0).line(),
                "the file has no header, and its rows fit no known source; " + COLUMNS_ADVICE);
        }
        return matched;
    }

    private ColumnLayout givenLayout()
    {
        final int width = head.sample().isEmpty() ? columns.count() :
            Math.max(head.titles().size(), head.sample().get(0).fieldCount());
        if (width < columns.count())
        {
            throw source.failure(head.sample().get(0).line(),
                "has " + width + " cells, but --columns names " + columns.count());
        }
        return columns.layout(0, head.titles(), width, "--columns");
    }

    private FileSymbol findSymbol(final Integer index, final List<String> assets)
    {
        final String cell = null == index ? "" : null != options.select() ? options.select() :
            head.sample().stream().map((row) -> row.cell(index)).filter((text) -> !CellParser.isMissing(text))
            .findFirst().orElse("");
        return FileSymbol.find(source, options, cell, head, assets);
    }

    /** The first number that is valid with only one of the two marks decides. */
    private char findDecimalMark()
    {
        final List<Column> numbers = new ArrayList<>(layout.prices());
        numbers.add(layout.quantity());
        final Character mark = source.isJson() ? null : search((row) ->
        {
            for (final Column column : numbers)
            {
                final String cell = layout.cell(row, column);
                if (null != CellParser.decimalMark(cell))
                {
                    return CellParser.decimalMark(cell);
                }
                // Semicolons come from the countries that write 1.234 for a thousand and more.
                final boolean mayBeGrouped = cell.contains(",") || ';' == head.separator() && cell.contains(".");
                if (null == ambiguity && mayBeGrouped && !Double.isNaN(CellParser.of('.').approximate(cell)))
                {
                    ambiguity = source.failure(row.line(), layout.name(column) + " " + cell +
                        " may have three decimals or a thousands separator; choose with --decimal-mark");
                }
            }
            return null;
        });
        return null == mark ? '.' : mark;
    }

    /** The first date with a day above 12 decides. */
    private DateOrder findDateOrder()
    {
        final TextRow first = head.sample().stream().filter((row) -> CellParser.needsDateOrder(layout.time(row)))
            .findFirst().orElse(null);
        if (null == first)
        {
            return null;
        }
        ambiguity = source.failure(first.line(), layout.name(Column.TIME) + " " + TextRow.quote(layout.time(first)) +
            " may have the day or the month first; choose with --date-order dmy or mdy");
        return search((row) -> CellParser.provenDateOrder(layout.time(row)));
    }

    /**
     * Returns the first non-null result of the function over all rows. If there is none, it throws the ambiguity that a
     * row raised, or else returns null.
     */
    private <T> T search(final Function<TextRow, T> question)
    {
        try (TextRowReader reader = TextRowReader.open(source, head.separator()))
        {
            for (TextRow row = reader.next(); null != row; row = reader.next())
            {
                final T answer = row.isComment() || row.line() < head.sample().get(0).line() ?
                    null : question.apply(row);
                if (null != answer)
                {
                    ambiguity = null;
                    return answer;
                }
            }
        }
        if (null != ambiguity)
        {
            throw ambiguity;
        }
        return null;
    }
}
