package io.lockstep.settlement.cql;

import java.util.List;

/** A primary key, or a prefix of one. No value is null. */
record RowKey(Table table, List<Object> values)
{
    static RowKey of(final Table table, final Object... values)
    {
        return new RowKey(table, List.of(values));
    }
}
