package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.util.List;

/**
 * The separator, columns and decimal mark of a text, detected from its beginning.
 *
 * @param firstLine the line of the header, or of the first row if there is none.
 */
record FileFormat(TextSource source, char separator, ColumnLayout layout, long firstLine, char decimalMark)
{
    private static final String SEPARATORS = "\t;|,";
    private static final String HEADER = "a header such as time,price,quantity or time,open,high,low,close,volume";
    private static final String BINANCE_FILES = "Binance's trades, aggTrades or klines";
    private static final int MAX_TITLE_ROWS = 50;
    private static final List<Column> NUMBERS =
        List.of(Column.PRICE, Column.OPEN, Column.HIGH, Column.LOW, Column.CLOSE, Column.QUANTITY);

    static FileFormat detect(final TextSource source, final ReadOptions options)
    {
        ToolException failure = null;
        for (final char separator : SEPARATORS.toCharArray())
        {
            try (CellReader reader = new CellReader(source, separator))
            {
                final ColumnLayout layout;
                try
                {
                    layout = findLayout(reader);
                }
                catch (final ToolException ex)
                {
                    // Another separator may still fit.
                    failure = null == failure ? ex : failure;
                    continue;
                }
                if (null != layout)
                {
                    final long firstLine = reader.line();
                    return new FileFormat(source, separator, layout, firstLine, null != options.decimalMark() ?
                        options.decimalMark() : findDecimalMark(source, separator, layout, firstLine));
                }
            }
        }
        throw null != failure ? failure :
            new ToolException(source.name() + ": has neither " + HEADER + ", nor rows of " + BINANCE_FILES);
    }

    /** Reads past any titles, up to the header or the first row. Returns null if there is neither. */
    private static ColumnLayout findLayout(final CellReader reader)
    {
        ToolException incomplete = null;
        for (int row = 0; row < MAX_TITLE_ROWS; row++)
        {
            final List<String> cells = reader.next();
            if (null == cells)
            {
                break;
            }
            if (ColumnLayout.looksLikeData(cells))
            {
                final ColumnLayout binance = ColumnLayout.ofBinanceRow(cells);
                if (null != binance && null == incomplete)
                {
                    return binance;
                }
                throw null != incomplete ? incomplete :
                    reader.failure("is not a row of " + BINANCE_FILES + ", so it needs " + HEADER);
            }
            final ColumnLayout named = ColumnLayout.ofHeader(cells);
            if (null != named && null == named.problem())
            {
                return named;
            }
            incomplete = null == named ? incomplete : reader.failure(named.problem());
        }
        if (null != incomplete)
        {
            throw incomplete;
        }
        return null;
    }

    /** The first number that is valid with only one of the two marks decides. */
    private static char findDecimalMark(
        final TextSource source, final char separator, final ColumnLayout layout, final long firstLine)
    {
        ToolException ambiguous = null;
        try (CellReader reader = new CellReader(source, separator))
        {
            for (List<String> cells = reader.next(); null != cells; cells = reader.next())
            {
                for (final Column column : reader.line() < firstLine ? List.<Column>of() : NUMBERS)
                {
                    final String cell = layout.cell(cells, column);
                    final boolean fitsPoint = CellParser.of('.').isNumber(cell);
                    if (fitsPoint != CellParser.of(',').isNumber(cell))
                    {
                        return fitsPoint ? '.' : ',';
                    }
                    // Semicolons come from the countries that write 1.234 for a thousand and more.
                    final boolean mayBeGrouped = cell.contains(",") || ';' == separator && cell.contains(".");
                    if (null == ambiguous && fitsPoint && mayBeGrouped)
                    {
                        ambiguous = reader.failure(layout.name(column) + " " + cell +
                            " may have three decimals or a thousands separator; choose with --decimal-mark");
                    }
                }
            }
        }
        if (null != ambiguous)
        {
            throw ambiguous;
        }
        return '.';
    }
}
