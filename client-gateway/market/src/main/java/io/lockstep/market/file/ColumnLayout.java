package io.lockstep.market.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The positions of the columns that are read from a file.
 *
 * @param titles the cells of the header; empty if the file has none.
 * @param width the number of cells of a complete row.
 * @param origin how the columns were found. The report prints it after the words "columns from".
 */
record ColumnLayout(Map<Column, Integer> indexes, List<String> titles, int width, String origin)
{
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d{1,2}:.*|\\d{6}");

    boolean hasCandles()
    {
        return has(Column.OPEN) || has(Column.CLOSE);
    }

    boolean has(final Column column)
    {
        return indexes.containsKey(column);
    }

    /** Whether the time column is known to give the candles' ends. It is then also the column of the close time. */
    boolean hasEndTimes()
    {
        return hasCandles() && has(Column.CLOSE_TIME) &&
            indexes.get(Column.CLOSE_TIME).equals(indexes.get(Column.TIME));
    }

    boolean hasSide()
    {
        return has(Column.SIDE) || has(Column.MAKER_SIDE) || has(Column.IS_BUYER_MAKER) || has(Column.SIGNED_QUANTITY);
    }

    boolean hasHeader()
    {
        return !titles.isEmpty();
    }

    /** The columns of a candle's four prices, or of a trade's one. */
    List<Column> prices()
    {
        return hasCandles() ? List.of(Column.OPEN, Column.HIGH, Column.LOW, Column.CLOSE) : List.of(Column.PRICE);
    }

    /** The column that gives the quantity. A file of candles may lack it. */
    Column quantity()
    {
        return has(Column.SIGNED_QUANTITY) ? Column.SIGNED_QUANTITY :
            has(Column.QUOTE_QUANTITY) && !has(Column.QUANTITY) ? Column.QUOTE_QUANTITY : Column.QUANTITY;
    }

    /** Whether a row repeats the header, as in files that were concatenated. */
    boolean isHeader(final TextRow row)
    {
        final String time = cell(row, Column.TIME);
        return hasHeader() && (time.isEmpty() || !Character.isDigit(time.charAt(0))) &&
            HeaderParser.normalise(titles).equals(HeaderParser.normalise(row.cells()));
    }

    /** Returns an empty string for a cell that the row or the file lacks. */
    String cell(final TextRow row, final Column column)
    {
        final Integer index = indexes.get(column);
        return null == index ? "" : row.cell(index);
    }

    /** Whether the row ends before a column, which differs from an empty cell. */
    boolean isTruncated(final TextRow row, final Column column)
    {
        return has(column) && indexes.get(column) >= row.fieldCount();
    }

    /** The time cell, after the date cell if it has only a time of day. */
    String time(final TextRow row)
    {
        final String text = cell(row, Column.TIME);
        return has(Column.DATE) && TIME_OF_DAY.matcher(text).matches() ? cell(row, Column.DATE) + " " + text : text;
    }

    /** The header's text above a column; empty if there is none. */
    String title(final Column column)
    {
        return has(column) && indexes.get(column) < titles.size() ? titles.get(indexes.get(column)) : "";
    }

    /** The column's name for messages. */
    String name(final Column column)
    {
        return title(column).isEmpty() ? column.label() : TextRow.printable(title(column));
    }

    /** Lists the columns in the file's order, and then the named ones that are ignored. */
    String describe()
    {
        final List<String> used = new ArrayList<>();
        final List<String> ignored = new ArrayList<>();
        for (int i = 0; i < width; i++)
        {
            final int index = i;
            final String title = i < titles.size() ? titles.get(i) : "";
            final Column column = hasEndTimes() && index == indexes.get(Column.TIME) ? Column.CLOSE_TIME :
                indexes.keySet().stream().filter((each) -> index == indexes.get(each)).findFirst().orElse(null);
            if (null != column)
            {
                used.add(column.label() + (title.isEmpty() || title.equalsIgnoreCase(column.label()) ? "" :
                    " = " + TextRow.quote(title)) + (title.isEmpty() && hasHeader() ? " = column " + (i + 1) : ""));
            }
            else if (!hasHeader())
            {
                used.add("-");
            }
            else if (!title.isEmpty())
            {
                ignored.add(TextRow.quote(title));
            }
        }
        return String.join(", ", used) + " (from " + origin + ")" +
            (ignored.isEmpty() ? "" : "; ignored: " + String.join(", ", ignored));
    }
}
