package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Compares all tables of the CQL store with one range of the event stream. Single-threaded. */
public final class StoreCheck
{
    private final ControlTablesCheck control;
    private final Map<String, TableCheck> tables = new LinkedHashMap<>();
    private final List<Check> absentTables = new ArrayList<>();
    private final BooleanSupplier hasLaterEvents;
    /** Null unless the store has the compact layout. */
    private final CompactCheck compact;

    /** Supplies a table's rows: from the store, or from a test. */
    @FunctionalInterface
    public interface RowSource
    {
        /** Returns false if the table does not exist. */
        boolean scan(String table, Consumer<Fields> target);

        /** Passes the rows of each slice, in the order of the slices. Returns false if the table does not exist. */
        default boolean read(final Table table, final List<KeySlice> slices, final Consumer<Fields> target)
        {
            throw new UnsupportedOperationException("this source can only scan");
        }

        /** Passes the rows of one partition in descending order, until the target returns false. */
        default void readBackwards(final Table table, final List<Object> partitionKey, final Predicate<Fields> target)
        {
            throw new UnsupportedOperationException("this source can only scan");
        }

        /**
         * Passes whole partitions in token order, until at least {@code minRows} rows have been passed.
         *
         * @param token the last one that was read, or null to begin.
         * @return the last token that was read, or null at the table's end.
         */
        default String scanAfter(
            final Table table, final String token, final long minRows, final Consumer<Fields> target)
        {
            throw new UnsupportedOperationException("this source has no tokens");
        }
    }

    /** Creates a check for a store without retention, and a stream that has ended. */
    public StoreCheck(final StreamCheck stream, final EventModel model)
    {
        this(stream, model, new RowPresencePolicy(), () -> false, RangeMode.SCAN);
    }

    /** Creates a check for the tables of a configuration, and a stream that has ended. */
    public StoreCheck(final StreamCheck stream, final EventModel model, final SettlementConfiguration configuration)
    {
        this(stream, model, new RowPresencePolicy(configuration, System::currentTimeMillis), () -> false,
            RangeMode.SCAN);
    }

    /** {@code hasLaterEvents} is called after the last row, and only if a row seems newer than the range. */
    StoreCheck(
        final StreamCheck stream, final EventModel model, final RowPresencePolicy scope,
        final BooleanSupplier hasLaterEvents, final RangeMode mode)
    {
        this.hasLaterEvents = hasLaterEvents;
        control = new ControlTablesCheck(stream, model, scope);
        compact = scope.isOmitted(TableGroup.COMPACT) ? null : new CompactCheck(stream, model, scope, mode);
        for (final Table table : Table.values())
        {
            if (TableGroup.COMPACT == table.group() && (null == compact || Table.TRANSFERS != table))
            {
                continue;
            }
            if (scope.isOmitted(table.group()))
            {
                final Check omitted = new Check("cql " + table.cqlName());
                omitted.note("omitted by cql.tables.omit" + (null == compact ? "" : " or cql.layout"));
                absentTables.add(omitted);
            }
            else if (!ControlTablesCheck.TABLES.contains(table.cqlName()))
            {
                tables.put(table.cqlName(), new TableCheck(table, stream, model, scope, mode));
            }
        }
    }

    void read(final RowSource source)
    {
        ControlTablesCheck.TABLES.forEach(
            (table) -> requireTable(table, source.scan(table, (row) -> control.onRow(table, row))));
        tables.forEach((table, check) -> requireTable(table, check.read(source)));
        if (null != compact)
        {
            compact.read(source, control.compactSeq());
        }
    }

    private void requireTable(final String table, final boolean exists)
    {
        if (!exists)
        {
            final Check check = new Check("cql tables");
            check.require(false, () -> "table " + table + " does not exist");
            absentTables.add(check);
        }
    }

    /** Returns one check per table. Call this after the last row. */
    public List<Check> finish()
    {
        final List<Check> checks = new ArrayList<>(absentTables);
        tables.values().forEach((table) -> checks.add(table.finish(hasLaterEvents)));
        checks.addAll(null == compact ? List.of() : compact.finish(hasLaterEvents));
        checks.addAll(control.finish(hasLaterEvents));
        return checks;
    }

    long newestSeq()
    {
        return tables.values().stream().mapToLong(TableCheck::newestSeq)
            .reduce(Math.max(control.newestSeq(), null == compact ? 0 : compact.newestSeq()), Math::max);
    }
}
