package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactKey;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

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
    interface RowSource
    {
        /** Returns false if the table does not exist. */
        boolean scan(String table, Consumer<Fields> target);

        /** Passes the rows whose key starts with a prefix, in their order. */
        default void read(final CompactKey prefix, final Consumer<Fields> target)
        {
            throw new UnsupportedOperationException("this source has no compact layout");
        }
    }

    /** Creates a check for a store without retention, and a stream that has ended. */
    public StoreCheck(final StreamCheck stream, final EventModel model)
    {
        this(stream, model, new RowPresencePolicy(), () -> false);
    }

    /** Creates a check for the tables of a configuration, and a stream that has ended. */
    public StoreCheck(final StreamCheck stream, final EventModel model, final SettlementConfiguration configuration)
    {
        this(stream, model, new RowPresencePolicy(configuration, System::currentTimeMillis), () -> false);
    }

    /** {@code hasLaterEvents} is called after the last row, and only if a row seems newer than the range. */
    StoreCheck(
        final StreamCheck stream, final EventModel model, final RowPresencePolicy scope,
        final BooleanSupplier hasLaterEvents)
    {
        this.hasLaterEvents = hasLaterEvents;
        control = new ControlTablesCheck(stream, model, scope);
        compact = scope.isOmitted(TableGroup.COMPACT) ? null : new CompactCheck(stream, model, scope);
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
                tables.put(table.cqlName(), new TableCheck(table, stream, model, scope));
            }
        }
    }

    void read(final RowSource source)
    {
        ControlTablesCheck.TABLES.forEach((table) -> scan(source, table, (row) -> control.onRow(table, row)));
        tables.forEach((table, check) ->
        {
            scan(source, table, check::onRow);
            check.endRows();
        });
        if (null != compact)
        {
            compact.read(source, control.compactSeq());
        }
    }

    private void scan(final RowSource source, final String table, final Consumer<Fields> target)
    {
        if (!source.scan(table, target))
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
