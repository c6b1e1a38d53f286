package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares one table with its expected rows: every column, missing rows and surplus rows. Single-threaded. */
final class TableCheck
{
    private static final String NEWER = "changed since";
    private static final String UNDEFINED = "incomplete by retention or upgrade";
    private static final String RESTORED = "restored by an undo";
    /** At most this many missing and surplus rows are paired up, to find the key column that differs. */
    private static final int MAX_PAIRED = 100;
    static final Set<Table> MUTABLE = Set.of(Table.INSTRUMENTS, Table.ACCOUNTS, Table.FEES, Table.BALANCES,
        Table.ORDERS, Table.ORDERS_BY_CLIENT_ID, Table.TRAILING_STOPS, Table.CANDLES, Table.TRADE_DAYS,
        Table.ACCOUNT_STATISTICS, Table.DEPOSITS_AND_WITHDRAWALS);

    private final Table table;
    private final Check check;
    private final StreamCheck stream;
    private final EventModel model;
    private final RowPresencePolicy scope;
    private final RangeMode mode;
    private final RowDigest verified;
    /** The closed rows that a scan finds. */
    private final RowDigest found;
    private final LongHashSet seen = new LongHashSet();
    private final List<Object[]> surplus = new ArrayList<>();
    private final List<Object[]> missing = new ArrayList<>();
    /** Findings that count only if the cluster has recorded no event after the range. */
    private final Check unlessLater;
    private final List<Object[]> surplusUnlessLater = new ArrayList<>();
    private long newestSeq;

    TableCheck(
        final Table table, final StreamCheck stream, final EventModel model, final RowPresencePolicy scope,
        final RangeMode mode)
    {
        this.mode = mode;
        this.table = table;
        this.stream = stream;
        this.model = model;
        this.scope = scope;
        check = new Check("cql " + table.cqlName());
        unlessLater = new Check(check.name());
        verified = ExpectedTables.isHistory(table) ? model.digest(table) : new RowDigest();
        verified.extend(stream.firstSeq(), stream.size());
        found = verified.emptyCopy();
    }

    /** Returns the column that names the last event that wrote the row. */
    static String lastSeqColumn(final Table table, final Fields row)
    {
        return switch (table)
        {
            case SETTLED_TRADES, USER_TRADES -> "output_sequence";
            case DEPOSITS_AND_WITHDRAWALS ->
                row.number("ended_seq") > row.number("event_seq") ? "ended_seq" : "event_seq";
            default -> "event_seq";
        };
    }

    /** Compares the rows that the mode asks for. Returns false if the table does not exist. */
    boolean read(final StoreCheck.RowSource source)
    {
        final boolean exists;
        if (RangeMode.SCAN == mode || RangeMode.INNER != mode && !ExpectedTables.isHistory(table))
        {
            exists = source.scan(table.cqlName(), this::onRow);
        }
        else
        {
            final KeySlicePlanner planner = new KeySlicePlanner(table);
            forEachUnseen((expected) -> planner.add(expected.cells()));
            exists = source.read(table, planner.slices(), this::onRow);
        }
        endRows();
        return exists;
    }

    /**
     * Passes on the expected rows that were not found. An open row that this range has not changed is checked only in
     * the last range.
     */
    private void forEachUnseen(final Consumer<ExpectedRow> action)
    {
        model.tables().forEachExcept(table, seen, (expected) ->
        {
            if (RangeMode.INNER != mode || expected.lastSeq() >= stream.firstSeq() || !model.isOpen(expected))
            {
                action.accept(expected);
            }
        });
    }

    private long digestSeq(final long rowSeq)
    {
        return Table.FILLED_BUCKETS == table ? RowDigest.NO_SEQ : rowSeq;
    }

    private void onRow(final Fields row)
    {
        final Object[] cells = new Object[table.columns().size()];
        Arrays.setAll(cells, (i) -> CellCodec.normalise(row.get(table.columns().get(i))));
        final long keyHash = CellCodec.hash(cells, table.primaryKeyColumns());
        final ExpectedRow expected = model.tables().find(table, keyHash);
        final String lastSeqColumn = lastSeqColumn(table, row);
        final long rowSeq = Table.FILLED_BUCKETS == table ? Fields.MISSING : row.number(lastSeqColumn);
        newestSeq = Math.max(newestSeq, rowSeq);

        if (null != expected && !model.isOpen(expected))
        {
            verified.add(digestSeq(rowSeq), keyHash, expected.firstSeq(), expected.beginMs());
            found.add(digestSeq(rowSeq), keyHash);
        }
        if (null == expected)
        {
            onUnexpected(row, cells, rowSeq, keyHash);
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
        else if (scope.isRestored(expected, rowSeq) && mayNameEarlierOrder(row, expected))
        {
            check.tally(RESTORED, 1);
        }
        else if (scope.isComparable(expected))
        {
            compare(cells, expected, scope.isRestored(expected, rowSeq));
        }
        else
        {
            check.tally(UNDEFINED, 1);
        }
    }

    private void compare(final Object[] cells, final ExpectedRow expected, final boolean isRestored)
    {
        check.countItem();
        for (int i = 0; i < cells.length; i++)
        {
            final String column = table.columns().get(i);
            final Object wanted = expected.cells()[i];
            final boolean isOfFork = isRestored && ("event_seq".equals(column) || column.startsWith("updated_at"));
            if (!isOfFork && !Objects.equals(cells[i], wanted) && !(null == cells[i] ?
                scope.mayLack(expected, column) : null == wanted && isReleasedNull(column, cells[i])))
            {
                check.compare(() -> name(cells), column, cells[i], wanted);
            }
        }
    }

    /**
     * Whether an undo may explain a different order id. An undo gives a client order id to the last order that closed
     * with it, even if another order had it later and was then renamed. The closed order may precede this range, and is
     * then unknown.
     */
    private boolean mayNameEarlierOrder(final Fields row, final ExpectedRow expected)
    {
        if (Table.ORDERS_BY_CLIENT_ID != table || row.number("order_id") == expected.number("order_id"))
        {
            return false;
        }
        final ExpectedRow named = order(row.number("order_id"));

        return !hasKey(order(expected.number("order_id")), expected) &&
            (null == named ? stream.firstSeq() > 1 : hasKey(named, expected));
    }

    private ExpectedRow order(final long orderId)
    {
        return model.tables().find(Table.ORDERS, CellCodec.hash(new Object[] {CellCodec.normalise(orderId)}, 1));
    }

    private boolean hasKey(final ExpectedRow order, final ExpectedRow index)
    {
        return null != order && table.columns().subList(0, table.primaryKeyColumns()).stream()
            .allMatch((column) -> Objects.equals(order.get(column), index.get(column)));
    }

    /**
     * A triggered trailing stop without a stop price has SBE's null value in order_history.stop_price, instead of null.
     * Released versions write it that way, so it is accepted.
     */
    private boolean isReleasedNull(final String column, final Object value)
    {
        return Table.ORDER_HISTORY == table && "stop_price".equals(column) && value.equals(Fields.MISSING);
    }

    private void onUnexpected(final Fields row, final Object[] cells, final long rowSeq, final long keyHash)
    {
        if (rowSeq > stream.size() || Table.FILLED_BUCKETS == table && model.mayBeFilledLater(row))
        {
            failSurplus(unlessLater, surplusUnlessLater, cells);
        }
        else if (stream.firstSeq() > 1 && scope.isRestoredClientId(table, rowSeq))
        {
            check.tally(RESTORED, 1);
        }
        else if (ExpectedTables.isHistory(table) && digestSeq(rowSeq) >= 1 && digestSeq(rowSeq) < stream.firstSeq())
        {
            found.add(digestSeq(rowSeq), keyHash);
        }
        else if (Fields.MISSING != rowSeq || !mayLoseSeq(table, scope))
        {
            failSurplus(check, surplus, cells);
        }
    }

    /** If the retention was shortened between a row's writes, its latest cells expire before the older ones. */
    static boolean mayLoseSeq(final Table table, final RowPresencePolicy scope)
    {
        return scope.expires(table) && MUTABLE.contains(table);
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
        return name(table, cells);
    }

    static String name(final Table table, final Object[] cells)
    {
        return IntStream.range(0, table.primaryKeyColumns())
            .mapToObj((i) -> table.columns().get(i) + "=" + Check.shown(cells[i]))
            .collect(Collectors.joining(" ", "row ", ""));
    }

    private void endRows()
    {
        forEachUnseen((expected) ->
        {
            if (!model.isOpen(expected))
            {
                verified.addAbsent(digestSeq(expected.lastSeq()));
            }
            if (scope.isRequired(expected))
            {
                check.failMissing(() -> name(expected.cells()));
                remember(missing, expected.cells());
            }
        });
        if (RangeMode.SCAN == mode)
        {
            verified.reportSurplus(found, table, model.mayBeFilled(), check);
        }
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
