package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.DamagedRowException;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.TableGroup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Scans the history tables in token order, and compares them with the {@link RowDigest}s of a checkpoint. It can stop
 * between partitions, and this object is all that it needs to resume. Rows of later events wait for the next pass.
 * Single-threaded.
 */
final class SurplusPass
{
    /** The model at the pass's first checkpoint, which has the rows that were still open. */
    private final EventModel model;
    /** The failed checks, which every run reports until the pass ends. */
    private final List<Check> findings = new ArrayList<>();
    private int tableIndex;
    /** The last token that was read of the current table, or null. */
    private String token;
    private RowDigest found;
    private Check check;
    private long undecidedRows;
    private transient long newestSeq;
    private transient long rowsLeft;

    /** @param model after {@link EventModel#beginRange()}. */
    SurplusPass(final EventModel model)
    {
        this.model = model;
    }

    /** Reads {@code maxRows} rows and the rest of the last partition, and returns the checks. */
    List<Check> run(final StoreCheck.RowSource source, final RowPresencePolicy scope, final long maxRows)
    {
        final ControlTablesCheck control = new ControlTablesCheck(new StreamCheck("none"), model, scope);
        ControlTablesCheck.TABLES.forEach((table) -> source.scan(table, (row) -> control.onRow(table, row)));
        rowsLeft = maxRows;
        // During a fill or a rebuild, the pass would report rows as missing that are simply not written yet.
        final boolean isFilling = scope.isFilling() || control.mainSeq() < model.events();
        while (!isComplete() && rowsLeft > 0 && !isFilling)
        {
            final Table table = Table.values()[tableIndex];
            if (!ExpectedTables.isHistory(table) || scope.isOmitted(table.group()) || read(source, scope, table))
            {
                tableIndex++;
                token = null;
                found = null;
            }
        }

        final Check progress = new Check("surplus pass");
        progress.countItems(maxRows - rowsLeft);
        if (undecidedRows > 0)
        {
            progress.tally(RowDigest.UNDECIDED, undecidedRows);
        }
        final String state = isFilling ? "waits for the store's fill in " : "continues in ";
        progress.note((isComplete() ? "complete" : state + Table.values()[tableIndex].cqlName()) +
            ", up to event " + model.events());
        final List<Check> checks = new ArrayList<>(findings);
        if (null != found && !check.isOk())
        {
            checks.add(check);
        }
        checks.add(progress);
        return checks;
    }

    /** Returns whether the table has been read to its end. */
    private boolean read(final StoreCheck.RowSource source, final RowPresencePolicy scope, final Table table)
    {
        final RowDigest verified = model.digest(table);
        if (null == found)
        {
            found = verified.emptyCopy();
            check = new Check("surplus pass " + table.cqlName());
        }
        token = source.scanAfter(table, token, rowsLeft, (row) -> onRow(scope, table, row));
        if (null != token)
        {
            return false;
        }
        undecidedRows += verified.reportSurplus(found, table, true, check);
        verified.reportMissing(found, table, scope, check);
        if (!check.isOk())
        {
            findings.add(check);
        }
        return true;
    }

    private void onRow(final RowPresencePolicy scope, final Table table, final Fields row)
    {
        rowsLeft--;
        check.countItem();
        final Object[] key = new Object[table.primaryKeyColumns()];
        Arrays.setAll(key, (i) -> CellCodec.normalise(row.get(table.columns().get(i))));
        final long keyHash = CellCodec.hash(key, key.length);
        if (TableGroup.COMPACT == table.group() && Table.TRANSFERS != table)
        {
            onCompactRow(scope, table, row, keyHash);
        }
        else if (Table.FILLED_BUCKETS == table)
        {
            if (!model.mayBeFilledLater(row))
            {
                found.add(RowDigest.NO_SEQ, keyHash);
            }
        }
        else if (null == model.tables().find(table, keyHash))
        {
            final long rowSeq = row.number(TableCheck.lastSeqColumn(table, row));
            if (Fields.MISSING == rowSeq ?
                !TableCheck.mayLoseSeq(table, scope) : !scope.isRestoredClientId(table, rowSeq))
            {
                count(table, key, rowSeq, keyHash);
            }
        }
    }

    private void onCompactRow(final RowPresencePolicy scope, final Table table, final Fields fields, final long keyHash)
    {
        try
        {
            final CompactRow row = CompactCheck.rowOf(CompactTable.valueOf(table.name()), fields);
            if (!CompactCheck.isUnpredictable(row.key(), scope))
            {
                count(table, CompactCheck.cells(row.key()), row.eventSeq(), keyHash);
            }
        }
        catch (final DamagedRowException ex)
        {
            check.failField(CompactTable.DATA, ex::getMessage);
        }
    }

    private void count(final Table table, final Object[] key, final long rowSeq, final long keyHash)
    {
        newestSeq = Math.max(newestSeq, rowSeq);
        found.add(rowSeq, keyHash);
        if (rowSeq < 1)
        {
            check.tally("surplus", 1);
            check.fail(TableCheck.name(table, key) + " matches no event");
        }
    }

    boolean isComplete()
    {
        return tableIndex == Table.values().length;
    }

    /** Returns the highest eventSeq that this run has found. */
    long newestSeq()
    {
        return newestSeq;
    }
}
