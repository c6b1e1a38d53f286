package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The value of {@code --columns}, in one of its two forms.
 *
 * @param inOrder the position of each column, as in {@code time,-,price,quantity}; empty in the other form.
 * @param count the number of names in that list.
 * @param byTitle the header's title for some columns, as in {@code time=Day}; empty in the other form.
 */
record ColumnsOption(Map<Column, Integer> inOrder, int count, Map<Column, String> byTitle)
{
    private static final String IGNORED = "-";

    /** @param text null if the option was not given. */
    static ColumnsOption parse(final String text)
    {
        if (null == text)
        {
            return new ColumnsOption(Map.of(), 0, Map.of());
        }
        final List<String> items = Arrays.stream(text.split(",", -1)).map(String::trim).toList();
        return text.contains("=") ? byTitle(items) : inOrder(items);
    }

    boolean names(final Column column)
    {
        return byTitle.containsKey(column) || inOrder.containsKey(column);
    }

    private static ColumnsOption byTitle(final List<String> items)
    {
        final Map<Column, String> titles = new EnumMap<>(Column.class);
        for (final String item : items)
        {
            final String[] parts = item.split("=", 2);
            if (parts.length < 2)
            {
                throw new ToolException("--columns must give a title for every name or for none, as in " +
                    "time=Day,price=Last or time,-,price,quantity, but has " + TextRow.quote(item));
            }
            put(titles, column(parts[0].trim()), IGNORED.equals(parts[1].trim()) ? "" : parts[1].trim());
        }
        return new ColumnsOption(Map.of(), 0, titles);
    }

    private static ColumnsOption inOrder(final List<String> items)
    {
        final Map<Column, Integer> indexes = new EnumMap<>(Column.class);
        for (int i = 0; i < items.size(); i++)
        {
            if (!items.get(i).isEmpty() && !IGNORED.equals(items.get(i)))
            {
                put(indexes, column(items.get(i)), i);
            }
        }
        if (!indexes.containsKey(Column.TIME) && indexes.containsKey(Column.DATE))
        {
            indexes.put(Column.TIME, indexes.remove(Column.DATE));
        }
        if (indexes.containsKey(Column.CLOSE_TIME) && indexes.containsKey(Column.CLOSE))
        {
            indexes.putIfAbsent(Column.TIME, indexes.get(Column.CLOSE_TIME));
        }
        final ColumnLayout layout = new ColumnLayout(indexes, List.of(), items.size(), "");
        if (!layout.has(Column.TIME) || !layout.prices().stream().allMatch(layout::has) ||
            !layout.hasCandles() && !layout.has(layout.quantity()))
        {
            throw new ToolException("--columns must have time, price and quantity, or time (or close_time), open, " +
                "high, low and close, but is " + String.join(",", items));
        }
        return new ColumnsOption(indexes, items.size(), Map.of());
    }

    private static <T> void put(final Map<Column, T> map, final Column column, final T value)
    {
        if (null != map.put(column, value))
        {
            throw new ToolException("--columns has " + column.label() + " twice");
        }
    }

    private static Column column(final String name)
    {
        final String normalised = HeaderParser.normalise(name);
        final Column column = Column.DATE.names().contains(normalised) ? Column.DATE : Column.named(normalised);
        if (null == column)
        {
            throw new ToolException("--columns has " + TextRow.quote(name) + ", but the names are " +
                Arrays.stream(Column.values()).map(Column::label).collect(Collectors.joining(", ")) +
                ", and - for a column to ignore");
        }
        return column;
    }

    /** Returns the layout for the positional form. The first {@code margin} columns are skipped. */
    ColumnLayout layout(final int margin, final List<String> titles, final int width, final String origin)
    {
        final Map<Column, Integer> indexes = new EnumMap<>(Column.class);
        inOrder.forEach((column, index) -> indexes.put(column, margin + index));
        return new ColumnLayout(indexes, titles, width, origin);
    }
}
