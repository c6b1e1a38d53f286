package io.lockstep.settlement.cql;

import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.settlement.sink.TableGroup;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Raises the write timestamps of the events after each undone fork. Those events reuse the eventSeqs of lost events, so
 * their rows must win against the lost rows and against the undo's tombstones. Earlier events keep their timestamps, so
 * rewriting them still changes nothing. Each fork is a row of schema_version. Immutable.
 */
public record WriteTimestamps(List<Stamp> stamps)
{
    static final WriteTimestamps NONE = new WriteTimestamps(List.of());

    private static final String PREFIX = "fork ";
    /** Extra shift that covers lost events which no loss record lists, but whose rows were in flight. */
    private static final long MARGIN_EVENTS = 1_000_000;

    /**
     * One undone fork. Each has a higher shift and floor than all earlier ones.
     *
     * @param shiftMicros is added to the timestamps that derive from a later event's number.
     * @param floorMicros is above the timestamps that derive from a lost event's time.
     * @param lostHash the chain hash of the last lost event.
     */
    public record Stamp(long sharedSeq, long shiftMicros, long floorMicros, long lostHash)
    {
        /** Returns null for any other id. */
        public static Stamp parse(final String id)
        {
            if (!id.matches(PREFIX + "[0-9]{1,18} [0-9]{1,18} [0-9]{1,18} [0-9a-f]{1,16}"))
            {
                return null;
            }
            final String[] words = id.split(" ");

            return new Stamp(Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]),
                Long.parseUnsignedLong(words[4], 16));
        }

        String id()
        {
            return PREFIX + sharedSeq + " " + shiftMicros + " " + floorMicros + " " + Long.toHexString(lostHash);
        }

        /** Returns the timestamp of the undo's own writes, between the lost rows and the later ones. */
        long undoMicros(final Table table)
        {
            return isNumbered(table) ? RowMapper.MUTABLE_BASE_MICROS + sharedSeq + shiftMicros : floorMicros;
        }
    }

    static WriteTimestamps of(final Collection<String> ids)
    {
        return new WriteTimestamps(ids.stream().map(Stamp::parse).filter(Objects::nonNull)
            .sorted(Comparator.comparingLong(Stamp::shiftMicros).reversed()).toList());
    }

    /** Returns whether the table's write timestamps derive from event numbers, and not from times. */
    static boolean isNumbered(final Table table)
    {
        return switch (table)
        {
            case INSTRUMENTS, ACCOUNTS, FEES, BALANCES, ORDERS, ORDERS_BY_CLIENT_ID, TRAILING_STOPS, FILLED_BUCKETS,
                CANDLES, TRADE_DAYS, ACCOUNT_STATISTICS, DEPOSITS_AND_WITHDRAWALS, HISTORY_PROGRESS,
                SETTLEMENT_PROGRESS, ORDER_UPDATES, PAGE_BUCKETS -> true;
            default -> false;
        };
    }

    /** Returns the stamp for an undo. A repeated one gets the same. */
    Stamp next(final long sharedSeq, final Mark lastLost)
    {
        final long lostHash = lastLost.position().checkpoint().chainHash();
        final Stamp newest = stamps.isEmpty() ? new Stamp(0, 0, 0, 0) : stamps.get(0);
        if (newest.sharedSeq == sharedSeq && newest.lostHash == lostHash)
        {
            return newest;
        }
        // An earlier undo has written at its own fork, which may lie beyond this lost history's end.
        final long highestSeq = Math.max(lastLost.eventSeq(), newest.sharedSeq);

        return new Stamp(sharedSeq, newest.shiftMicros + highestSeq - sharedSeq + MARGIN_EVENTS,
            Math.max(newest.floorMicros, TimeUnit.NANOSECONDS.toMicros(lastLost.timeNs())) +
            2L * CompactLayout.BLOCK_EVENTS, lostHash);
    }

    long of(final Row row)
    {
        final long micros = row.timestampMicros();
        if (stamps.isEmpty())
        {
            return micros;
        }
        if (Table.FILLED_BUCKETS == row.table())
        {
            return stamps.get(0).undoMicros(row.table()) + 1;
        }
        if (isNumbered(row.table()))
        {
            final Stamp stamp = before(micros - RowMapper.MUTABLE_BASE_MICROS);

            return null == stamp || isWallClock(micros) ? micros : micros + stamp.shiftMicros;
        }
        if (TableGroup.COMPACT != row.table().group() || Table.TRANSFERS == row.table())
        {
            return micros;
        }
        // A page or block that spans the fork has the time of an event before the fork, so decide by its eventSeq.
        final long eventSeq = CompactRow.eventSeqOf((ByteBuffer)row.get(CompactTable.DATA));
        final Stamp stamp = before(eventSeq);

        return null == stamp ? micros : Math.max(micros, stamp.floorMicros + 1 + eventSeq % CompactLayout.BLOCK_EVENTS);
    }

    /** Whether an undo has raised the timestamp of a mutable row that this event has written. */
    static boolean isShifted(final long eventSeq, final long micros)
    {
        return !isWallClock(micros) && micros - RowMapper.MUTABLE_BASE_MICROS - eventSeq >= MARGIN_EVENTS;
    }

    /**
     * Whether a write timestamp is a wall-clock time, as in the groups' own progress rows. Timestamps derived from an
     * eventSeq never get this high.
     */
    static boolean isWallClock(final long micros)
    {
        return micros > RowMapper.MUTABLE_BASE_MICROS + RowMapper.MUTABLE_BASE_MICROS / 2;
    }

    private Stamp before(final long eventSeq)
    {
        for (final Stamp stamp : stamps)
        {
            if (stamp.sharedSeq < eventSeq)
            {
                return stamp;
            }
        }

        return null;
    }
}
