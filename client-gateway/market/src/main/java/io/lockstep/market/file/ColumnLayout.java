package io.lockstep.market.file;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The positions of a file's columns, from its header or from the shape of Binance's rows.
 *
 * @param header the normalised names; empty if the file has no header.
 * @param width the number of cells of a complete row.
 */
record ColumnLayout(Map<Column, Integer> indexes, List<String> header, int width)
{
    private static final Pattern NUMERIC = Pattern.compile("[-+]?[.,]?[0-9][-+0-9.,:/ 'eETZ]*");
    private static final Pattern DECORATION = Pattern.compile("\\(.*\\)|\\[.*]|[^a-z0-9]");
    private static final Pattern TIME_UNIT = Pattern.compile("(?<=time|timestamp|date)(utc|ms|us|ns|s)$");
    private static final int MIN_COLUMNS = 3;
    private static final int KLINE_WIDTH = 12;
    private static final Map<Column, Integer> TRADES =
        Map.of(Column.ID, 0, Column.PRICE, 1, Column.QUANTITY, 2, Column.TIME, 4, Column.IS_BUYER_MAKER, 5);
    private static final Map<Column, Integer> AGG_TRADES =
        Map.of(Column.ID, 0, Column.PRICE, 1, Column.QUANTITY, 2, Column.TIME, 5, Column.IS_BUYER_MAKER, 6);
    private static final Map<Column, Integer> KLINES = Map.of(
        Column.TIME, 0, Column.OPEN, 1, Column.HIGH, 2, Column.LOW, 3, Column.CLOSE, 4, Column.QUANTITY, 5,
        Column.CLOSE_TIME, 6, Column.TAKER_BUY_QUANTITY, 9);

    /** Tells a row of data from a title or a header. */
    static boolean looksLikeData(final List<String> cells)
    {
        return cells.stream().filter((cell) -> NUMERIC.matcher(cell).matches()).count() >= MIN_COLUMNS;
    }

    /** Returns null if the cells name fewer than two known columns. */
    static ColumnLayout ofHeader(final List<String> cells)
    {
        final List<String> names = normalise(cells);
        final Map<Column, Integer> indexes = new EnumMap<>(Column.class);
        for (final Column column : Column.values())
        {
            column.names().stream().filter(names::contains).findFirst()
                .ifPresent((name) -> indexes.put(column, names.indexOf(name)));
        }
        return indexes.values().stream().distinct().count() < 2 ? null : new ColumnLayout(indexes, names, names.size());
    }

    private static List<String> normalise(final List<String> cells)
    {
        return cells.stream().map((cell) -> DECORATION.matcher(cell.toLowerCase(Locale.ROOT)).replaceAll(""))
            .map((name) -> TIME_UNIT.matcher(name).replaceAll("")).toList();
    }

    /** Recognises a row of Binance's spot or futures files, after any empty columns. Returns null for another. */
    static ColumnLayout ofBinanceRow(final List<String> cells)
    {
        final int margin = (int)cells.stream().takeWhile(String::isEmpty).count();
        final Map<Column, Integer> known = binanceColumns(cells.subList(margin, cells.size()));
        if (null == known)
        {
            return null;
        }
        final Map<Column, Integer> indexes = new EnumMap<>(Column.class);
        known.forEach((column, index) -> indexes.put(column, margin + index));
        return new ColumnLayout(indexes, List.of(), cells.size());
    }

    private static Map<Column, Integer> binanceColumns(final List<String> cells)
    {
        if (KLINE_WIDTH == cells.size())
        {
            return KLINES;
        }
        for (final Map<Column, Integer> columns : List.of(TRADES, AGG_TRADES))
        {
            // Only spot files have the last column, isBestMatch.
            final int flag = columns.get(Column.IS_BUYER_MAKER);
            if ((flag + 1 == cells.size() || flag + 2 == cells.size()) && null != CellParser.flag(cells.get(flag)))
            {
                return columns;
            }
        }
        return null;
    }

    /** Returns the reason why this header cannot be used, or null. */
    String problem()
    {
        final Stream<Column> required = hasCandles() ?
            Stream.of(Column.TIME, Column.OPEN, Column.HIGH, Column.LOW, Column.CLOSE, Column.QUANTITY) :
            Stream.of(Column.TIME, Column.PRICE, Column.QUANTITY);
        return Stream.concat(
            required.filter((column) -> !has(column)).map((column) -> "the header lacks the " +
                column.name().toLowerCase(Locale.ROOT) + " column, which may be named " +
                String.join(", ", column.names())),
            indexes.values().stream().filter((index) -> header.lastIndexOf(header.get(index)) != index)
                .map((index) -> "the header has two columns named " + header.get(index)))
            .findFirst().orElse(null);
    }

    boolean hasCandles()
    {
        return has(Column.OPEN) || has(Column.CLOSE);
    }

    boolean has(final Column column)
    {
        return indexes.containsKey(column);
    }

    /** Whether a row repeats the header, as in files that were concatenated. */
    boolean isHeader(final List<String> cells)
    {
        final String time = cell(cells, Column.TIME);
        return !time.isEmpty() && !Character.isDigit(time.charAt(0)) && header.equals(normalise(cells));
    }

    /** Returns an empty string for a cell that the row or the file lacks. */
    String cell(final List<String> cells, final Column column)
    {
        final Integer index = indexes.get(column);
        return null == index || index >= cells.size() ? "" : cells.get(index);
    }

    /** The column's name for messages. */
    String name(final Column column)
    {
        return header.isEmpty() ? column.name().toLowerCase(Locale.ROOT).replace('_', ' ') :
            header.get(indexes.get(column));
    }
}
