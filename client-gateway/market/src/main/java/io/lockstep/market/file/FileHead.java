package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The beginning of a text, split into its header and a sample of its data.
 *
 * @param header null if no row names the columns.
 * @param isHeaderKnown whether the header names at least two known columns.
 * @param ticker from the second header row of yfinance; empty if there is none.
 */
record FileHead(char separator, TextRow header, boolean isHeaderKnown, String ticker, List<TextRow> sample)
{
    private static final String SEPARATORS = "\t;|,";
    private static final int MAX_TITLE_ROWS = 50;
    private static final int MAX_ROWS = 1_000;
    private static final int MAX_CHARS = 1 << 19;
    private static final int MIN_COLUMNS = 3;
    private static final int MIN_CANDLE_COLUMNS = 5;
    /** The time, and an index or a date before it. */
    private static final int MAX_TIME_COLUMNS = 2;
    private static final Pattern ZERO = Pattern.compile("0([.,]0*)?");

    /** Takes the first separator that splits most rows of data. A title may contain another. */
    static FileHead read(final TextSource source, final ColumnsOption columns)
    {
        ToolException failure = null;
        FileHead narrow = null;
        for (final char separator : (source.isJson() ? "," : SEPARATORS).toCharArray())
        {
            final List<TextRow> rows = new ArrayList<>();
            boolean isIntact = true;
            try (TextRowReader reader = TextRowReader.open(source, separator))
            {
                readRows(reader, rows);
            }
            catch (final ToolException ex)
            {
                // Try the next separator. If this separator turns out to be right, the full scan reports the error
                // again.
                failure = ex;
                isIntact = false;
            }
            final FileHead head = split(separator, rows, columns);
            if (null != head &&
                2 * head.sample.stream().filter((row) -> row.fieldCount() > 1).count() > head.sample.size())
            {
                return head;
            }
            narrow = null == narrow && isIntact ? head : narrow;
        }
        if (null != narrow)
        {
            return narrow;
        }
        throw null != failure ? failure : new ToolException(source.name() + (source.isJson() ?
            ": has no JSON array of trades or candles; from pandas, save it with to_csv, or with orient=\"records\"" :
            ": has neither a header such as time,price,quantity or time,open,high,low,close,volume, nor rows of " +
            "numbers that commas, semicolons or tabs separate"));
    }

    private static void readRows(final TextRowReader reader, final List<TextRow> rows)
    {
        long chars = 0;
        int comments = 0;
        int emptyPeriods = 0;
        for (TextRow row = reader.next(); null != row; row = reader.next())
        {
            if (row.isComment() ? ++comments <= MAX_TITLE_ROWS / 2 :
                !isEmptyPeriod(row) || ++emptyPeriods <= MAX_TITLE_ROWS / 2)
            {
                rows.add(row);
                chars += row.fieldCount() + row.cells().stream().mapToInt(String::length).sum();
            }
            if (rows.size() == MAX_ROWS || chars > MAX_CHARS)
            {
                return;
            }
        }
    }

    /**
     * Whether a row has a time but no candle. Years of such rows can precede a listing, and would fill the sample
     * without showing the format.
     */
    private static boolean isEmptyPeriod(final TextRow row)
    {
        return row.fieldCount() >= MIN_CANDLE_COLUMNS && row.cells().stream().skip(MAX_TIME_COLUMNS)
            .allMatch((cell) -> CellParser.isMissing(cell) || ZERO.matcher(cell).matches());
    }

    /** Returns null if the rows have neither a known header nor data. */
    private static FileHead split(final char separator, final List<TextRow> all, final ColumnsOption columns)
    {
        final List<TextRow> rows = all.stream().filter((row) -> !row.isComment()).toList();
        final List<TextRow> titles =
            rows.stream().limit(MAX_TITLE_ROWS).takeWhile((row) -> !row.looksLikeData()).toList();
        final TextRow header = bestHeader(titles, columns);
        if (null != header)
        {
            int first = rows.indexOf(header) + 1;
            while (first < rows.size() && continuesHeader(rows.get(first)))
            {
                first++;
            }
            final String ticker = rows.subList(0, first).stream().filter(FileHead::isTickerRow)
                .map((row) -> row.cell(row.cells().size() - 1)).findFirst().orElse("");
            return new FileHead(separator, header, true, ticker, rows.subList(first, rows.size()));
        }
        final int first = firstDataRow(rows);
        if (first < 0)
        {
            return null;
        }
        final TextRow data = rows.get(first);
        final List<TextRow> above = all.subList(0, all.indexOf(data)).stream()
            .filter((row) -> row.cells().size() == data.cells().size()).toList();
        // NumPy writes its header as a comment.
        final TextRow commented = bestHeader(above, columns);
        final TextRow unknown = above.stream().filter((row) -> !row.isComment()).reduce((a, b) -> b).orElse(null);
        return new FileHead(
            separator, null != commented ? commented : unknown, null != commented, "",
            rows.subList(first, rows.size()));
    }

    /** Returns -1 if there is none. A row that has lost a number is data too, and must not pass for a title. */
    private static int firstDataRow(final List<TextRow> rows)
    {
        final List<TextRow> candidates = rows.stream().limit(MAX_TITLE_ROWS).filter((row) ->
            row.cells().size() >= MIN_COLUMNS && row.numberCount() >= MIN_COLUMNS - 1 && !isNumbering(row)).toList();
        final int width =
            candidates.stream().filter(TextRow::looksLikeData).map((row) -> row.cells().size()).findFirst().orElse(0);
        return candidates.stream().filter((row) -> 0 == width || row.cells().size() == width).findFirst()
            .map(rows::indexOf).orElse(-1);
    }

    private static TextRow bestHeader(final List<TextRow> rows, final ColumnsOption columns)
    {
        TextRow best = null;
        long bestCount = 1;
        for (final TextRow row : rows)
        {
            final long count = new HeaderParser(row.cells(), columns.byTitle()).knownCount();
            if (count > bestCount && !(row.isComment() && count < MIN_COLUMNS))
            {
                best = row;
                bestCount = count;
            }
        }
        return best;
    }

    private static boolean isTickerRow(final TextRow row)
    {
        final int last = row.cells().size() - 1;
        return ("Ticker".equals(row.cell(0)) || row.cell(0).isEmpty()) && last >= MIN_COLUMNS &&
            0 == row.numberCount() && row.cell(last).equals(row.cell(last - 1)) &&
            !CellParser.isMissing(row.cell(last));
    }

    static boolean continuesHeader(final TextRow row)
    {
        return isTickerRow(row) ||
            1 == row.cells().size() && Column.TIME == Column.named(HeaderParser.normalise(row.cell(0)));
    }

    /** pandas numbers the columns of a data frame that has no names: 0,1,2, after an empty cell for the index. */
    static boolean isNumbering(final TextRow row)
    {
        final int margin = row.cell(0).isEmpty() ? 1 : 0;
        return IntStream.range(margin, row.cells().size())
            .allMatch((i) -> row.cell(i).equals(Integer.toString(i - margin)));
    }

    /** Whether the file may have more rows than the sample. */
    boolean isPartial()
    {
        return sample.size() >= MAX_ROWS - 2 * MAX_TITLE_ROWS;
    }

    List<String> titles()
    {
        return null == header ? List.of() : header.cells();
    }

    /** The first line of the header, or of the data if there is no header. */
    long headerLine()
    {
        return (null == header ? sample.get(0) : header).line();
    }
}
