package io.lockstep.settlement.cql;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.LegType;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.projection.compact.CompactBuilder;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.DamagedRowException;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Produces the blocks and pages of the compact layout, and its table of transfers. Single-threaded. */
final class CompactProjection implements Projection
{
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final EventView view = new EventView();
    private final LongSupplier wallClockMs;
    private final CompactBuilder builder;
    private final RowBatch transfers;
    private final LongPredicate isSkipped;
    private final boolean mayExpire;
    private boolean hasBegun;

    /** @param mayExpire whether blocks have a TTL. Pages then expire no later. */
    CompactProjection(
        final LongSupplier wallClockMs, final RowReader store, final LongPredicate isSkipped, final boolean mayExpire)
    {
        this.wallClockMs = wallClockMs;
        this.isSkipped = isSkipped;
        this.mayExpire = mayExpire;
        builder = new CompactBuilder((prefixes) -> store.read(prefixes.stream().map(CompactProjection::keyOf).toList())
            .stream().map(CompactProjection::read).toList());
        transfers = new RowBatch(wallClockMs, KeyRange.ALL);
    }

    static RowKey keyOf(final CompactKey key)
    {
        return RowKey.of(Table.of(key.table()), Arrays.stream(key.values()).boxed().toArray());
    }

    /** @throws SinkHaltedException if the row is damaged. */
    static CompactRow read(final Row row)
    {
        final long[] key = new long[row.table().primaryKeyColumns()];
        Arrays.setAll(key, (i) -> (Long)row.values()[i]);
        try
        {
            return CompactRow.read(
                new CompactKey(CompactTable.valueOf(row.table().name()), key), (ByteBuffer)row.get(CompactTable.DATA));
        }
        catch (final DamagedRowException ex)
        {
            throw damaged(ex.getMessage());
        }
    }

    private static SinkHaltedException damaged(final String finding)
    {
        return new SinkHaltedException(finding + "; run settlement rebuild-db");
    }

    @Override
    public List<Row> map(final List<SettlementEvent> batch, final Instant wholeAfter)
    {
        if (!hasBegun || batch.get(0).eventSeq() <= builder.lastSeq())
        {
            resumeBefore(batch.get(0).eventSeq());
        }
        transfers.clear();
        for (final SettlementEvent event : batch)
        {
            builder.add(event.bytes());
            if (BalanceChangedDecoder.TEMPLATE_ID == view.wrap(event.buffer(), 0).templateId())
            {
                transfers.begin(view.header());
                LedgerLegs.forEach(view, this::onLeg);
            }
        }
        final List<Row> rows = transfers.finish();
        // Cap the write timestamps, because a store may reject future ones. The cap changes only once a day, so that a
        // longer version of a block still gets a higher timestamp.
        final long latestMicros = TimeUnit.MILLISECONDS.toMicros((wallClockMs.getAsLong() / DAY_MS + 2) * DAY_MS);
        builder.take().forEach((row) -> rows.add(rowOf(row, latestMicros)));
        return rows;
    }

    private void resumeBefore(final long firstSeq)
    {
        long eventSeq = firstSeq - 1;
        boolean isWhole = builder.resume(eventSeq);
        while (!isWhole && isSkipped.test(eventSeq))
        {
            isWhole = builder.resume(--eventSeq);
        }
        if (!isWhole && !mayExpire)
        {
            throw damaged("event_blocks lacks events of the window of event " + eventSeq);
        }
        hasBegun = true;
    }

    static Row rowOf(final CompactRow row, final long latestMicros)
    {
        final CompactTable table = row.key().table();
        final long timeMicros = Math.min(latestMicros, TimeUnit.NANOSECONDS.toMicros(row.timeNs()));
        // Time-window compaction needs real times. All versions of a block may have the same time, so the event's index
        // in the block is added to order them.
        final long timestampMicros = CompactTable.EVENT_BLOCKS == table ?
            timeMicros + row.eventSeq() % CompactLayout.BLOCK_EVENTS :
            table.isMutable() ? RowMapper.MUTABLE_BASE_MICROS + row.eventSeq() : timeMicros;
        final long[] key = row.key().values();
        final Object[] values = new Object[key.length + 1];
        Arrays.setAll(values, (i) -> i < key.length ? (Object)key[i] : ByteBuffer.wrap(row.data()));
        return new Row(Table.of(table), timestampMicros, values);
    }

    private void onLeg(final LedgerLeg leg)
    {
        if (LegType.TRANSFER_IN == leg.type() || LegType.TRANSFER_OUT == leg.type() || LegType.ADJUSTMENT == leg.type())
        {
            transfers.add(Table.TRANSFERS, leg.accountId())
                .set("user_id", leg.accountId())
                .set("month", StatisticsRowBuilder.month(transfers.time()))
                .set("event_seq", leg.eventSeq())
                .set("asset_id", leg.assetId())
                .set("event_type", leg.type().word())
                .set("transfer_id", leg.refId())
                .set("amount", leg.availableDelta())
                .set("counterparty_user_id", RowBatch.optional(leg.counterpartyAccountId(), LedgerLeg.NO_ACCOUNT))
                .set("note", leg.note().isEmpty() ? null : leg.note())
                .set("created_at", transfers.time());
        }
    }

    /**
     * Halts the sink if filling the compact layout's pages would stop the writing of the wide tables, and either the
     * operator has not named the layout or neither layout would get the new events.
     */
    static void requireSafeFill(
        final ShardStore store, final StoreProgress progress, final SinkPosition main, final FillRequests fills)
        throws InterruptedException
    {
        final Set<TableGroup> omitted = store.configuration().cqlOmittedGroups();
        if (0 == main.eventSeq())
        {
            return;
        }
        final boolean stopsTables = Stream.of(TableGroup.ORDERS, TableGroup.LEDGER).anyMatch((group) ->
            omitted.contains(group) && !CoverageTracker.wasOmitted(group, progress, main.eventSeq()));
        if (stopsTables && store.configuration().isCqlLayoutCompact() && !store.configuration().isCqlLayoutNamed())
        {
            throw new SinkHaltedException("the store has the wide layout, but the defaults imply the compact one: " +
                "set cql.layout=wide and restart the bridge, or see docs/operating/stores.md#layouts for a change");
        }
        if (null != store.feed() && omitted.contains(TableGroup.ORDERS) && !fills.hasFirstEvent(main.chainId()))
        {
            throw new SinkHaltedException("the compact layout is filled from event 1, which is not available: " +
                "set cql.tables.keep=orders,ledger and restart the bridge, or resume once the nodes have it");
        }
    }

    /**
     * Halts if the tables have rows that no progress row accounts for. A rebuild by release 0.7.0 leaves such rows
     * behind, and they may stem from events that a restore has replaced.
     */
    static void requireNoLeftovers(final ShardStore store)
    {
        final String keyspace = store.configuration().cqlKeyspace();
        if (null != PagedRowReader.one(store.session(), SimpleStatement.newInstance(
            "SELECT block FROM " + keyspace + ".event_blocks LIMIT 1").setIdempotent(true)))
        {
            throw new SinkHaltedException("the tables of the compact layout have rows from before a rebuild: drop " +
                Stream.of(Table.values()).filter((table) -> TableGroup.COMPACT == table.group()).map(Table::cqlName)
                .collect(Collectors.joining(", ")) + ", and resume");
        }
    }
}
