package io.lockstep.settlement.cql;

import java.util.Collection;
import java.util.List;

/** Read access to existing rows, for rows that are derived from earlier ones. */
@FunctionalInterface
interface RowReader
{
    RowReader NONE = (keys) -> List.of();

    /** Returns the existing rows for the given primary keys or key prefixes, in any order. */
    List<Row> read(Collection<RowKey> keys);
}
