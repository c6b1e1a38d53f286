package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.settlement.cql.CoverageTracker;
import io.lockstep.settlement.cql.CqlSchema;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.GroupPhase;
import io.lockstep.settlement.cql.WriteTimestamps;
import io.lockstep.settlement.sink.TableGroup;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Checks the tables that hold the bridge's own state. Columns derived from an event are compared with it. Wall-clock
 * times, names and epochs need only be present and plausible. Single-threaded.
 */
final class ControlTablesCheck
{
    static final String PROGRESS = "settlement_progress";
    static final String COVERAGE = "history_progress";
    /** Progress is read first, so that every row it covers is already stored when the other tables are read. */
    static final List<String> TABLES =
        List.of(PROGRESS, COVERAGE, "schema_version", "settlement_writer", "skipped_events");

    private final Map<String, Check> checks = new LinkedHashMap<>();
    private final Map<String, Set<String>> ids = new HashMap<>();
    private final StreamCheck stream;
    private final EventModel model;
    private final RowPresencePolicy scope;
    private final Map<String, Check> unlessLater = new HashMap<>();
    private final Set<TableGroup> filling = EnumSet.noneOf(TableGroup.class);
    private long newestSeq;
    private long pagesSeq;
    private long mainSeq;
    /** The schema version's row, if that version implies an undo and so requires a fork row too; otherwise null. */
    private ControlRow undone;

    ControlTablesCheck(final StreamCheck stream, final EventModel model, final RowPresencePolicy scope)
    {
        this.stream = stream;
        this.model = model;
        this.scope = scope;
        for (final String table : TABLES)
        {
            checks.put(table, new Check("cql " + table));
            unlessLater.put(table, new Check("cql " + table));
            ids.put(table, new HashSet<>());
        }
    }

    void onRow(final String table, final Fields fields)
    {
        final ControlRow row = new ControlRow(table, fields);
        ids.get(table).add(row.id);
        row.check.countItem();
        switch (table)
        {
            case PROGRESS -> progress(row);
            case COVERAGE -> coverage(row);
            case "schema_version" ->
            {
                scope.onAddedColumn(row.id);
                Optional.ofNullable(WriteTimestamps.Stamp.parse(row.id))
                    .ifPresent((stamp) -> scope.onFork(stamp.sharedSeq()));
                if (CqlSink.MAIN.equals(row.id) && CqlSchema.UNDONE_VERSION == fields.number("version"))
                {
                    undone = row;
                }
                else
                {
                    row.expect("version", CqlSchema.VERSION);
                }
            }
            case "settlement_writer" ->
            {
                row.require("epoch", fields.number("epoch") >= 1, "at least 1");
                row.require("owner", null != fields.get("owner"), "a name, or empty");
            }
            default ->
            {
                row.check.tally("skipped by an operator", 1);
                row.expect("id", CqlSink.MAIN);
                row.eventSeq(1);
                row.require("reason", !fields.text("reason").isEmpty(), "a text");
                row.require("skipped_at", fields.number("skipped_at") > 0, "a time");
            }
        }
    }

    /**
     * Only the row with id "main" must be up to date. The row "synced" lags by design, and the rows of former shards
     * are no longer updated.
     */
    private void progress(final ControlRow row)
    {
        final long eventSeq = row.eventSeq(CqlSink.MAIN.equals(row.id) ? stream.size() : 0);
        mainSeq = CqlSink.MAIN.equals(row.id) ? eventSeq : mainSeq;
        pagesSeq = CompactLayout.PROGRESS_ID.equals(row.id) ? eventSeq : pagesSeq;
        GroupPhase.filledGroup(row.id, row.fields.text("nodes")).ifPresent(filling::add);
        if (!filling.isEmpty())
        {
            scope.onFillingGroup();
            model.onPossibleFill();
        }
        row.expect("chain_id", Long.toUnsignedString(stream.chainId()));
        row.require("nodes", null != row.fields.get("nodes"), "a text");
        row.require("updated_at", row.fields.number("updated_at") > 0, "a time");
        if (stream.isInRange(eventSeq))
        {
            row.expect("chain_hash", Long.toUnsignedString(stream.hash(eventSeq)));
            row.expect("position", stream.position(eventSeq));
        }
    }

    private void coverage(final ControlRow row)
    {
        scope.onCoverage(row.fields);
        final TableGroup group = Arrays.stream(TableGroup.values())
            .filter((each) -> CoverageTracker.idsOf(each).contains(row.id)).findFirst().orElse(null);
        final boolean isWritten = null != group && !scope.isOmitted(group);
        final boolean isFilling =
            isWritten && filling.contains(group) && row.fields.number("event_seq") < stream.size();
        if (isFilling)
        {
            scope.onFilling(row.id);
            row.check.tally("of " + group.word() + ", which is still being filled and may lack rows", 1);
        }
        final long eventSeq = row.eventSeq(isWritten && !isFilling ? stream.size() : 0);
        final long sinceSeq = row.fields.number("since_seq");
        row.require("since_seq", sinceSeq >= 1 && (eventSeq < 0 || sinceSeq <= eventSeq + 1), "1 to event_seq + 1");
        if (stream.isInRange(sinceSeq) && sinceSeq <= eventSeq)
        {
            final long sinceMs = TimeUnit.NANOSECONDS.toMillis(model.timeNs(sinceSeq));
            if (sinceMs != row.fields.number("since_at"))
            {
                // Either column may be the corrupt one.
                row.check.nameField("since_seq");
                row.expect("since_at", sinceMs);
            }
        }
    }

    private List<String> requiredIds(final String table)
    {
        // A standby bridge migrates the schema, but writes no coverage until the former writer's lease expires.
        final boolean awaitsFirstWrite = !ids.get(PROGRESS).contains(CqlSink.TRADES) &&
            ids.get("schema_version").stream().anyMatch((id) -> id.contains("."));
        return switch (table)
        {
            case COVERAGE -> awaitsFirstWrite ? List.of() : List.of(CqlSink.MAIN, CoverageTracker.SUMS);
            case PROGRESS -> scope.isOmitted(TableGroup.COMPACT) || filling.contains(TableGroup.COMPACT) ?
                List.of(CqlSink.MAIN) : List.of(CqlSink.MAIN, CompactLayout.PROGRESS_ID);
            case "schema_version" -> List.of(CqlSink.MAIN);
            default -> List.of();
        };
    }

    List<Check> finish(final BooleanSupplier hasLaterEvents)
    {
        if (null != undone && ids.get(undone.table).stream().allMatch((id) -> null == WriteTimestamps.Stamp.parse(id)))
        {
            undone.expect("version", CqlSchema.VERSION);
        }
        checks.forEach((table, check) ->
        {
            for (final String id : requiredIds(table))
            {
                if (!ids.get(table).contains(id))
                {
                    check.nameField("id");
                    check.failMissing(() -> "row id=" + id);
                }
            }
            if (!unlessLater.get(table).isOk() && !hasLaterEvents.getAsBoolean())
            {
                check.add(unlessLater.get(table));
            }
        });
        // With shards the ids are "main 1/2" and so on.
        if (ids.get("settlement_writer").stream().noneMatch((id) -> id.split(" ")[0].equals(CqlSink.MAIN)))
        {
            checks.get("settlement_writer").nameField("id");
            checks.get("settlement_writer").failMissing(() -> "row id=" + CqlSink.MAIN);
        }
        return List.copyOf(checks.values());
    }

    /** Returns the last event of the range that the compact layout must have. */
    long compactSeq()
    {
        return scope.isWhole(CoverageTracker.COMPACT) || !filling.contains(TableGroup.COMPACT) ?
            stream.size() : Math.min(stream.size(), pagesSeq);
    }

    long mainSeq()
    {
        return mainSeq;
    }

    long newestSeq()
    {
        return newestSeq;
    }

    private final class ControlRow
    {
        private final String table;
        private final Fields fields;
        private final Check check;
        private final String id;

        private ControlRow(final String table, final Fields fields)
        {
            this.table = table;
            this.fields = fields;
            check = checks.get(table);
            id = fields.text("id");
        }

        private String name()
        {
            return "row id=" + Check.shown(id);
        }

        private void expect(final String column, final Object value)
        {
            check.compare(this::name, column, CellCodec.normalise(fields.get(column)), CellCodec.normalise(value));
        }

        private void require(final String column, final boolean holds, final String wanted)
        {
            if (!holds)
            {
                expect(column, "(" + wanted + ")");
            }
        }

        private long eventSeq(final long least)
        {
            final long eventSeq = fields.number("event_seq");
            require("event_seq", eventSeq >= least, "at least " + least);
            newestSeq = Math.max(newestSeq, eventSeq);
            if (eventSeq > stream.size())
            {
                unlessLater.get(table).compare(this::name, "event_seq", eventSeq, "(at most " + stream.size() + ")");
            }
            return eventSeq;
        }
    }
}
