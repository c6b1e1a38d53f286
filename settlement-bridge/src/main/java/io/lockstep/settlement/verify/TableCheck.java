package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares one table with its expected rows: every column, missing rows and surplus rows. Single-threaded. */
final class TableCheck
{
    private static final String NEWER = "changed since";
    private static final String UNDEFINED = "incomplete by retention or upgrade";
    /** This many missing and surplus rows are paired to find the key column that differs. */
    private static final int MAX_PAIRED = 100;
    static final Set<Table> MUTABLE = Set.of(Table.INSTRUMENTS, Table.ACCOUNTS, Table.FEES, Table.BALANCES,
        Table.ORDERS, Table.ORDERS_BY_CLIENT_ID, Table.TRAILING_STOPS, Table.CANDLES, Table.TRADE_DAYS,
        Table.ACCOUNT_STATISTICS, Table.DEPOSITS_AND_WITHDRAWALS);

    private final Table table;
    private final Check check;
    private final StreamCheck stream;
    private final EventModel model;
    private final RowPresencePolicy scope;
    private final String seqColumn;
    private final LongHashSet seen = new LongHashSet();
    private final List<Object[]> surplus = new ArrayList<>();
    private final List<Object[]> missing = new ArrayList<>();
    /** Findings that count only if the cluster has recorded no event after the range. */
    private final Check unlessLater;
    private final List<Object[]> surplusUnlessLater = new ArrayList<>();
    private long newestSeq;

    TableCheck(final Table table, final StreamCheck stream, final EventModel model, final RowPresencePolicy scope)
    {
        this.table = table;
        this.stream = stream;
        this.model = model;
        this.scope = scope;
        check = new Check("cql " + table.cqlName());
        unlessLater = new Check(check.name());
        seqColumn = table.columns().contains("output_sequence") ? "output_sequence" : "event_seq";
    }

    void onRow(final Fields row)
    {
        final Object[] cells = new Object[table.columns().size()];
        Arrays.setAll(cells, (i) -> CellCodec.normalise(row.get(table.columns().get(i))));
        final long keyHash = CellCodec.hash(cells, table.primaryKeyColumns());
        final ExpectedRow expected = model.tables().find(table, keyHash);
        final String lastSeqColumn = Table.DEPOSITS_AND_WITHDRAWALS == table &&
            row.number("ended_seq") > row.number(seqColumn) ? "ended_seq" : seqColumn;
        final long rowSeq = Table.FILLED_BUCKETS == table ? Fields.MISSING : row.number(lastSeqColumn);
        newestSeq = Math.max(newestSeq, rowSeq);

        if (null == expected)
        {
            onUnexpected(row, cells, rowSeq);
        }
        else if (!seen.add(keyHash))
        {
            check.failRepeated(() -> name(cells));
        }
        else if (rowSeq > stream.size() && MUTABLE.contains(table))
        {
            check.tally(NEWER, 1);
            unlessLater.compare(() -> name(cells), lastSeqColumn, rowSeq, expected.get(lastSeqColumn));
        }
        else if (scope.isComparable(expected))
        {
            compare(cells, expected);
        }
        else
        {
            check.tally(UNDEFINED, 1);
        }
    }

    private void compare(final Object[] cells, final ExpectedRow expected)
    {
        check.countItem();
        for (int i = 0; i < cells.length; i++)
        {
            final String column = table.columns().get(i);
            final Object wanted = expected.cells()[i];
            if (!Objects.equals(cells[i], wanted) && !(null == cells[i] ?
                scope.mayLack(expected, column) : null == wanted && isReleasedNull(column, cells[i])))
            {
                check.compare(() -> name(cells), column, cells[i], wanted);
            }
        }
    }

    /**
     * A triggered trailing stop without a stop price has SBE's null value in order_history.stop_price, instead of null.
     * Released versions write it that way, so it is accepted.
     */
    private boolean isReleasedNull(final String column, final Object value)
    {
        return Table.ORDER_HISTORY == table && "stop_price".equals(column) && value.equals(Fields.MISSING);
    }

    private void onUnexpected(final Fields row, final Object[] cells, final long rowSeq)
    {
        if (rowSeq > stream.size() || Table.FILLED_BUCKETS == table && mayBeFilledLater(row))
        {
            failSurplus(unlessLater, surplusUnlessLater, cells);
        }
        else if (!isOfEarlierRange(rowSeq))
        {
            failSurplus(check, surplus, cells);
        }
    }

    /**
     * Returns whether an unexpected row may belong to an earlier range. A mutable row may have lost its eventSeq: if
     * the retention was shortened between its writes, its latest cells expire before the older ones.
     */
    private boolean isOfEarlierRange(final long rowSeq)
    {
        return Fields.MISSING == rowSeq ? scope.expires(table) && MUTABLE.contains(table) :
            rowSeq >= 1 && rowSeq < stream.firstSeq();
    }

    /** filled_buckets has no eventSeq, so infer from the bucket whether a later event could have written the row. */
    private boolean mayBeFilledLater(final Fields row)
    {
        final long lastId = switch (row.text("of_table"))
        {
            case "market_trades" -> model.lastTradeId();
            case "money_movements", "audit_events", "rejected_commands" -> stream.size();
            case "order_history" -> model.orders().accountSeq(row.number("owner_id")) + ExpectedTables.BUCKET_SIZE;
            default -> Long.MAX_VALUE;
        };
        final long bucket = row.number("bucket");
        return bucket >= lastId / ExpectedTables.BUCKET_SIZE &&
            row.number("era") == bucket / ExpectedTables.BUCKET_SIZE;
    }

    private void failSurplus(final Check target, final List<Object[]> rows, final Object[] cells)
    {
        target.tally("surplus", 1);
        target.fail(rows.size() < MAX_PAIRED ? name(cells) + " matches no event" : "");
        remember(rows, cells);
    }

    private static void remember(final List<Object[]> rows, final Object[] cells)
    {
        if (rows.size() < MAX_PAIRED)
        {
            rows.add(cells);
        }
    }

    private String name(final Object[] cells)
    {
        return IntStream.range(0, table.primaryKeyColumns())
            .mapToObj((i) -> table.columns().get(i) + "=" + Check.shown(cells[i]))
            .collect(Collectors.joining(" ", "row ", ""));
    }

    /** Reports the missing rows. Call this after the table's last row. */
    void endRows()
    {
        model.tables().forEachExcept(table, seen, (expected) ->
        {
            if (scope.isRequired(expected))
            {
                check.failMissing(() -> name(expected.cells()));
                remember(missing, expected.cells());
            }
        });
        seen.clear();
        seen.compact();
    }

    Check finish(final BooleanSupplier hasLaterEvents)
    {
        if (!unlessLater.isOk() && !hasLaterEvents.getAsBoolean())
        {
            check.add(unlessLater);
            surplus.addAll(surplusUnlessLater);
        }
        surplus.forEach((found) -> missing.forEach((lost) -> nameChangedKey(found, lost)));
        return check;
    }

    private void nameChangedKey(final Object[] found, final Object[] lost)
    {
        final int[] differing = IntStream.range(0, found.length)
            .filter((i) -> !Objects.equals(found[i], lost[i])).limit(2).toArray();
        if (1 == differing.length)
        {
            check.nameField(table.columns().get(differing[0]));
        }
    }

    long newestSeq()
    {
        return newestSeq;
    }
}
