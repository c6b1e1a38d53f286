package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactKey;
import io.lockstep.settlement.cql.Table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The rows of one query: those whose key starts with a prefix, and whose next key column has one of some values or lies
 * in a range. Values are {@link CellCodec#normalise normalised}.
 *
 * @param anyOf null unless the next column is restricted to these values.
 * @param first null unless the next column is restricted to a range, which includes {@code last}.
 */
record KeySlice(List<Object> prefix, List<Object> anyOf, Long first, Long last)
{
    static KeySlice of(final CompactKey prefix)
    {
        return new KeySlice(LongStream.of(prefix.values()).<Object>mapToObj(Long::valueOf).toList(), null, null, null);
    }

    /** Returns the WHERE clause with bind markers. */
    String where(final Table table)
    {
        final List<String> terms = new ArrayList<>();
        table.columns().subList(0, prefix.size()).forEach((column) -> terms.add(column + " = ?"));
        final String next = table.columns().get(prefix.size());
        if (null != anyOf)
        {
            terms.add(next + " IN ?");
        }
        else if (null != first)
        {
            terms.add(next + " >= ? AND " + next + " <= ?");
        }
        return " WHERE " + String.join(" AND ", terms);
    }

    /** Returns the values of the bind markers, in the driver's types. */
    Object[] values(final Table table)
    {
        final List<Object> values = new ArrayList<>();
        prefix.forEach((value) -> values.add(typed(table.types().get(values.size()), value)));
        final String type = table.types().get(prefix.size());
        if (null != anyOf)
        {
            values.add(anyOf.stream().map((value) -> typed(type, value)).toList());
        }
        else if (null != first)
        {
            values.addAll(List.of(typed(type, first), typed(type, last)));
        }
        return values.toArray();
    }

    private static Object typed(final String type, final Object value)
    {
        return switch (type)
        {
            case "int" -> Integer.valueOf(((Long)value).intValue());
            case "timestamp" -> Instant.ofEpochMilli((Long)value);
            default -> value;
        };
    }
}
