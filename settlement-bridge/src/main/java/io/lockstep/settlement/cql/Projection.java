package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.RecordKind;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Turns events into the rows of one group of tables, for one shard. A new group needs a {@link TableGroup}, its
 * tables, a coverage id in {@link CoverageTracker#idsOf}, and a case in {@link #of}.
 * <p>
 * An instance gets consecutive events, except those that an operator has skipped. It starts after event 0, after the
 * target of a reset, after any event up to which the group was complete, or where its omission has ended. It may be
 * dropped at any time, and another instance may write the same events meanwhile. So rewriting must be harmless.
 * Single-threaded.
 */
interface Projection
{
    /**
     * @param store reads the rows that earlier instances have written.
     * @param isRewrite whether the instance repeats events after a store node's crash, beside the first writer.
     */
    static Projection of(
        final TableGroup group,
        final SettlementConfiguration configuration,
        final KeyRange range,
        final RowReader store,
        final LongPredicate isSkipped,
        final boolean isRewrite)
    {
        if (TableGroup.COMPACT == group)
        {
            return new CompactProjection(
                System::currentTimeMillis, store, isSkipped, 0 != configuration.cqlRetentionSeconds(RecordKind.MONEY));
        }
        final Projection rows = new RowMapper(System::currentTimeMillis, store, range, Set.of(group),
            isRewrite ? 0 : configuration.cqlStatisticsIntervalMs()).asProjection();
        // Delayed balances are written with the REFERENCE group. That group is never omitted or filled, so it can take
        // them over at any position.
        return TableGroup.REFERENCE == group && 0 != configuration.cqlBalancesIntervalMs() ?
            new HeldBalances(rows, range, configuration.cqlBalancesIntervalMs()) : rows;
    }

    /**
     * Returns the rows to write now. The list is valid until the next call.
     *
     * @param batch not empty.
     * @param wholeAfter the tables lack events up to this time.
     */
    List<Row> map(List<SettlementEvent> batch, Instant wholeAfter);

    /**
     * Returns the rows that were held back and are due. Called after each batch, and several times a second while
     * there is none.
     *
     * @param isUrgent whether all rows are due, because events have paused or the instance is about to be dropped.
     */
    default List<Row> release(final boolean isUrgent)
    {
        return List.of();
    }

    /**
     * Returns the last event whose rows have all been returned, or null if that has not changed. It becomes the
     * group's position once those rows are stored. Called after each {@link #release}.
     *
     * @param last the last event that was mapped or skipped.
     */
    default SettlementEvent complete(final SettlementEvent last)
    {
        return last;
    }
}
