package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.CoverageTracker;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides which expected rows and cells the store must hold. Rows expire, and a store that an earlier release created
 * lacks the older rows of some tables. Single-threaded.
 */
final class RowPresencePolicy
{
    /** Allows for clock skew. */
    private static final long RETENTION_MARGIN_MS = TimeUnit.HOURS.toMillis(1);
    private static final Set<Table> SUMS = Set.of(Table.CANDLES, Table.TRADE_DAYS, Table.ACCOUNT_STATISTICS);
    private static final Set<String> AUDIT_TABLES =
        Set.of(Table.AUDIT_EVENTS.cqlName(), Table.REJECTED_COMMANDS.cqlName());
    private static final Set<String> ORDER_TABLES =
        Set.of(Table.MARKET_TRADES.cqlName(), Table.ORDER_HISTORY.cqlName());
    private static final Set<Table> RESTORED_AT_FORK =
        Set.of(Table.BALANCES, Table.ACCOUNTS, Table.INSTRUMENTS, Table.FEES, Table.ACCOUNT_STATISTICS, Table.ORDERS,
        Table.ORDERS_BY_CLIENT_ID, Table.TRAILING_STOPS);
    private static final Set<String> CLEARED_AT_FORK = Set.of("created_at_ns", "prevented_match_id");
    private static final Coverage COMPLETE = new Coverage(1, Long.MIN_VALUE);
    private static final Coverage UNKNOWN = new Coverage(Long.MAX_VALUE, Long.MAX_VALUE);

    private final Map<RecordKind, Long> retentionMs = new EnumMap<>(RecordKind.class);
    private final Map<String, Coverage> coverages = new HashMap<>();
    private final Set<String> addedColumns = new HashSet<>();
    private final Set<Long> forkSeqs = new HashSet<>();
    private final Set<TableGroup> omittedGroups = EnumSet.noneOf(TableGroup.class);
    private final LongSupplier clockMs;
    private boolean isFilling;

    /** A row of history_progress: the first event from which a table group is complete. */
    private record Coverage(long sinceSeq, long sinceMs)
    {
    }

    /** Creates the policy for a store without retention. */
    RowPresencePolicy()
    {
        clockMs = System::currentTimeMillis;
        omittedGroups.add(TableGroup.COMPACT);
    }

    RowPresencePolicy(final SettlementConfiguration configuration, final LongSupplier clockMs)
    {
        this.clockMs = clockMs;
        omittedGroups.addAll(configuration.cqlOmittedGroups());
        for (final RecordKind kind : RecordKind.values())
        {
            retentionMs.put(kind, TimeUnit.SECONDS.toMillis(configuration.cqlRetentionSeconds(kind)));
        }
    }

    void onCoverage(final Fields row)
    {
        // Until the first event is written, since_at is null or left over from an earlier period.
        final long sinceSeq = row.number("since_seq");
        final boolean hasBegun = null != row.get("since_at") && sinceSeq <= row.number("event_seq");
        coverages.put(row.text("id"), new Coverage(sinceSeq, hasBegun ? row.number("since_at") : Long.MAX_VALUE));
    }

    /** Records that the tables of this coverage are being filled, so that any row may be missing. */
    void onFilling(final String id)
    {
        coverages.put(id, UNKNOWN);
    }

    /** Returns whether any group of tables is being filled. */
    boolean isFilling()
    {
        return isFilling;
    }

    void onFillingGroup()
    {
        isFilling = true;
    }

    boolean isWhole(final String id)
    {
        return coverage(id).sinceSeq <= 1;
    }

    boolean isOmitted(final TableGroup group)
    {
        return omittedGroups.contains(group);
    }

    /** Records that an upgrade has added this {@code table.column}, so older rows may lack it. */
    void onAddedColumn(final String name)
    {
        addedColumns.add(name);
    }

    void onFork(final long sharedSeq)
    {
        forkSeqs.add(sharedSeq);
    }

    /**
     * Whether an undo has restored the row. The undo restores its values, but gives it the eventSeq and time of the
     * fork.
     */
    boolean isRestored(final ExpectedRow row, final long storedSeq)
    {
        return RESTORED_AT_FORK.contains(row.table()) && forkSeqs.contains(storedSeq) && row.lastSeq() < storedSeq;
    }

    /**
     * Whether an undo has restored this client order id. It may come from any earlier range, so the row's eventSeq does
     * not identify its span in the digest.
     */
    boolean isRestoredClientId(final Table table, final long storedSeq)
    {
        return Table.ORDERS_BY_CLIENT_ID == table && forkSeqs.contains(storedSeq);
    }

    boolean expires(final Table table)
    {
        return 0 != retentionMs.getOrDefault(table.kind(), 0L);
    }

    boolean mayHaveExpired(final Table table, final long writtenMs)
    {
        return expires(table) && writtenMs + retentionMs.get(table.kind()) - RETENTION_MARGIN_MS < clockMs.getAsLong();
    }

    private Coverage coverage(final String id)
    {
        return coverages.getOrDefault(id, UNKNOWN);
    }

    /** Returns whether the row's events fall within its table's coverage. */
    private boolean isCovered(final ExpectedRow row)
    {
        final Coverage sums = coverage(CoverageTracker.SUMS);
        return switch (row.table())
        {
            case MARKET_TRADES, MONEY_MOVEMENTS, WITHDRAWAL_ENDS, ORDERS_BY_CLIENT_ID, AUDIT_EVENTS,
                REJECTED_COMMANDS -> row.lastSeq() >= historySinceSeq(row.table().cqlName());
            case FILLED_BUCKETS -> row.lastSeq() >= historySinceSeq(row.text("of_table"));
            case DEPOSITS_AND_WITHDRAWALS, WITHDRAWAL_HOLDS -> row.firstSeq() >= sums.sinceSeq;
            case CANDLES, TRADE_DAYS, ACCOUNT_STATISTICS -> sums.sinceSeq <= 1 || row.beginMs() > sums.sinceMs;
            // The coverage rows of orders and ledger exist only in a store that has ever omitted those tables.
            case ORDERS, ORDER_HISTORY, USER_TRADES, ORDER_LISTS, TRAILING_STOPS ->
                row.firstSeq() >= coverages.getOrDefault(CoverageTracker.ORDERS, COMPLETE).sinceSeq;
            // The upgrade that added the column also added the table.
            case ORDER_DECREMENTS -> !addedColumns.contains("orders.decremented") &&
                row.firstSeq() >= coverages.getOrDefault(CoverageTracker.ORDERS, COMPLETE).sinceSeq;
            case BALANCE_LEDGER ->
                row.firstSeq() >= coverages.getOrDefault(CoverageTracker.LEDGER, COMPLETE).sinceSeq;
            case TRANSFERS -> row.firstSeq() >= coverage(CoverageTracker.COMPACT).sinceSeq;
            default -> true;
        };
    }

    private long historySinceSeq(final String table)
    {
        final long auditSeq = coverage(CoverageTracker.AUDIT).sinceSeq;
        if (ORDER_TABLES.contains(table) || Table.ORDERS_BY_CLIENT_ID.cqlName().equals(table))
        {
            return isOmitted(TableGroup.ORDERS) ? Long.MAX_VALUE : coverage(CqlSink.MAIN).sinceSeq;
        }
        // The money tables are written with the audit tables but predate them, so their coverage may start earlier.
        return AUDIT_TABLES.contains(table) ? auditSeq : Math.min(auditSeq, coverage(CqlSink.MAIN).sinceSeq);
    }

    boolean isRequired(final ExpectedRow row)
    {
        // An undo deletes the client order id row of a lost order, even if an earlier order had the same id.
        final boolean mayBeUndone =
            Table.ORDERS_BY_CLIENT_ID == row.table() && forkSeqs.stream().anyMatch((seq) -> row.lastSeq() <= seq);
        return isCovered(row) && isComparable(row) && !mayHaveExpired(row.table(), row.lastMs()) && !mayBeUndone;
    }

    /**
     * Returns whether the row's content can be predicted. The bridge builds some rows on top of stored ones, so their
     * content is undefined if the stored row may have been absent.
     */
    boolean isComparable(final ExpectedRow row)
    {
        if (SUMS.contains(row.table()) || Table.DEPOSITS_AND_WITHDRAWALS == row.table())
        {
            return isCovered(row) && !mayHaveExpired(row.table(), row.beginMs());
        }
        return !TableCheck.MUTABLE.contains(row.table()) || isCovered(row);
    }

    /**
     * Returns whether a cell may be null: it has expired before the rest of its row, an upgrade added its column,
     * or an undo has cleared it.
     */
    boolean mayLack(final ExpectedRow row, final String column)
    {
        return row.firstSeq() != row.lastSeq() && mayHaveExpired(row.table(), row.beginMs()) ||
            addedColumns.contains(row.table().cqlName() + '.' + column) ||
            Table.ORDERS == row.table() && forkSeqs.stream().anyMatch((seq) -> row.firstSeq() <= seq) &&
            (CLEARED_AT_FORK.contains(column) || "price".equals(column) && null != row.get("peg_price_type"));
    }
}
