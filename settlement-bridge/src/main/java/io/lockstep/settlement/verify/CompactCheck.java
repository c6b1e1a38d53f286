package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactBuilder;
import io.lockstep.projection.compact.CompactKey;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.projection.compact.DamagedRowException;
import io.lockstep.projection.compact.EventKeys;
import io.lockstep.projection.compact.RowSource;
import io.lockstep.sbe.EventChain;
import io.lockstep.settlement.cql.Table;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Checks the blocks and pages of the compact layout for one range of events. Each event of a block must have the hash
 * that the nodes recorded. The other rows are then built again from those events, and must match in their checksums.
 * Single-threaded.
 */
final class CompactCheck
{
    private static final int BLOCKS_PER_READ = 64;

    private final StreamCheck stream;
    private final EventModel model;
    private final RowPresencePolicy scope;
    private final Map<CompactTable, Check> checks = new EnumMap<>(CompactTable.class);
    /** Findings that count only if the cluster has recorded no event after the range. */
    private final Map<CompactTable, Check> unlessLater = new EnumMap<>(CompactTable.class);
    private final Map<CompactKey, Expected> expected = new HashMap<>();
    /** The rows that a scan finds, of this range and of earlier ones. */
    private final Map<CompactTable, RowDigest> found = new EnumMap<>(CompactTable.class);
    private final RangeMode mode;
    private final EventKeys keys = new EventKeys();
    /** The rows of the events from {@code firstSeq} to {@code lastSeq} are in {@link #expected}. */
    private long firstSeq;
    private long lastSeq;
    private long newestSeq;

    private record Expected(long eventSeq, long timeNs, int checksum)
    {
    }

    CompactCheck(final StreamCheck stream, final EventModel model, final RowPresencePolicy scope, final RangeMode mode)
    {
        this.mode = mode;
        this.stream = stream;
        this.model = model;
        this.scope = scope;
        for (final CompactTable table : CompactTable.values())
        {
            checks.put(table, new Check("cql " + table.cqlName()));
            unlessLater.put(table, new Check("cql " + table.cqlName()));
        }
    }

    /** @param endSeq the last event of the range whose rows must be stored. */
    void read(final StoreCheck.RowSource source, final long endSeq)
    {
        build((prefixes) -> intactRows(source, prefixes), endSeq);
        for (final CompactTable table : CompactTable.values())
        {
            digest(table).extend(firstSeq, lastSeq);
            found.put(table, digest(table).emptyCopy());
            final Consumer<Fields> target = (row) -> onRow(table, row);
            if (!(RangeMode.SCAN == mode ?
                source.scan(table.cqlName(), target) : source.read(Table.of(table), slices(table), target)))
            {
                checks.get(table).require(false, () -> "table " + table.cqlName() + " does not exist");
            }
        }
        expected.forEach((key, row) ->
        {
            digest(key.table()).addAbsent(row.eventSeq);
            if (!scope.mayHaveExpired(Table.of(key.table()), TimeUnit.NANOSECONDS.toMillis(row.timeNs)))
            {
                checks.get(key.table()).failMissing(key::toString);
            }
        });
        expected.clear();
        if (RangeMode.SCAN == mode)
        {
            found.forEach((table, rows) ->
                digest(table).reportSurplus(rows, Table.of(table), model.mayBeFilled(), checks.get(table)));
        }
    }

    private RowDigest digest(final CompactTable table)
    {
        return model.digest(Table.of(table));
    }

    private List<KeySlice> slices(final CompactTable table)
    {
        final KeySlicePlanner planner = new KeySlicePlanner(Table.of(table));
        expected.keySet().stream().filter((key) -> table == key.table()).forEach((key) -> planner.add(cells(key)));
        return planner.slices();
    }

    static Object[] cells(final CompactKey key)
    {
        return LongStream.of(key.values()).boxed().toArray();
    }

    /**
     * Whether the row is a copy of client ids under a retention. Its content depends on which rows had expired when it
     * was made.
     */
    static boolean isUnpredictable(final CompactKey key, final RowPresencePolicy scope)
    {
        return CompactTable.CLIENT_IDS == key.table() && 0 != key.values()[0] && scope.expires(Table.CLIENT_IDS);
    }

    private static List<CompactRow> intactRows(final StoreCheck.RowSource source, final List<CompactKey> prefixes)
    {
        final List<CompactRow> rows = new ArrayList<>();
        for (final CompactTable table : prefixes.stream().map(CompactKey::table).distinct().toList())
        {
            final List<KeySlice> slices =
                prefixes.stream().filter((prefix) -> table == prefix.table()).map(KeySlice::of).toList();
            source.read(Table.of(table), slices, (row) ->
            {
                try
                {
                    rows.add(rowOf(table, row));
                }
                catch (final DamagedRowException ex)
                {
                    // The comparison reports it.
                }
            });
        }
        return rows;
    }

    private static CompactKey keyOf(final CompactTable table, final Fields row)
    {
        return new CompactKey(table, table.keyColumns().stream().mapToLong(row::number).toArray());
    }

    static CompactRow rowOf(final CompactTable table, final Fields row)
    {
        return CompactRow.read(keyOf(table, row), (ByteBuffer)row.get(CompactTable.DATA));
    }

    private void build(final RowSource store, final long endSeq)
    {
        final Check blocks = checks.get(CompactTable.EVENT_BLOCKS);
        firstSeq = stream.firstSeq();
        while (firstSeq <= endSeq &&
            scope.mayHaveExpired(Table.EVENT_BLOCKS, TimeUnit.NANOSECONDS.toMillis(model.timeNs(firstSeq))))
        {
            firstSeq++;
        }
        lastSeq = firstSeq - 1;
        final CompactBuilder builder = new CompactBuilder(store);
        if (firstSeq <= endSeq && !builder.resume(lastSeq))
        {
            blocks.failMissing(() -> "a block of the window of event " + lastSeq);
            return;
        }
        for (long from = CompactLayout.blockOf(firstSeq); lastSeq < endSeq; from += BLOCKS_PER_READ)
        {
            final long untilSeq = Math.min(endSeq, (from + BLOCKS_PER_READ) * CompactLayout.BLOCK_EVENTS - 1);
            store.read(LongStream.rangeClosed(from, CompactLayout.blockOf(untilSeq)).mapToObj(CompactKey::ofBlock)
                .toList()).forEach((block) -> block.events().forEach((event) -> add(builder, event, untilSeq)));
            builder.take().forEach((row) ->
                expected.put(row.key(), new Expected(row.eventSeq(), row.timeNs(), row.checksum())));
            if (lastSeq < untilSeq)
            {
                blocks.failMissing(() -> "event " + (lastSeq + 1) + ", as the nodes recorded it,");
                blocks.note("pages are compared up to event " + lastSeq);
                return;
            }
        }
    }

    private void add(final CompactBuilder builder, final byte[] event, final long untilSeq)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(event);
        if (lastSeq < untilSeq && lastSeq + 1 == keys.wrap(event).eventSeq() &&
            stream.hash(lastSeq + 1) == EventChain.next(stream.hash(lastSeq), buffer, 0, event.length) &&
            stream.hash(lastSeq + 1) == buffer.getLong(event.length - EventChain.HASH_LENGTH, ByteOrder.LITTLE_ENDIAN))
        {
            builder.add(event);
            lastSeq++;
        }
    }

    private void onRow(final CompactTable table, final Fields fields)
    {
        final Check check = checks.get(table);
        final Expected wanted = expected.remove(keyOf(table, fields));
        final CompactRow row;
        try
        {
            row = rowOf(table, fields);
        }
        catch (final DamagedRowException ex)
        {
            check.countItem();
            check.failField(CompactTable.DATA, ex::getMessage);
            return;
        }
        newestSeq = Math.max(newestSeq, row.eventSeq());
        if (row.eventSeq() > stream.size())
        {
            unlessLater.get(table).tally("surplus", 1);
            unlessLater.get(table).fail(row.key() + " matches no event");
        }
        if (isUnpredictable(row.key(), scope))
        {
            check.tally("incomplete by retention", 1);
            return;
        }
        final long keyHash = CellCodec.hash(cells(row.key()), row.key().values().length);
        if (null != wanted)
        {
            digest(table).add(row.eventSeq(), keyHash, row.eventSeq(), TimeUnit.NANOSECONDS.toMillis(wanted.timeNs));
        }
        if (null != wanted || row.eventSeq() < firstSeq)
        {
            found.get(table).add(row.eventSeq(), keyHash);
        }
        if (null != wanted && !(table.isMutable() && row.eventSeq() > lastSeq))
        {
            check.countItem();
            check.compare(row.key()::toString, "checksum", row.checksum(), wanted.checksum);
        }
        else if (null == wanted && row.eventSeq() <= lastSeq && (row.eventSeq() >= firstSeq || row.eventSeq() < 1))
        {
            check.tally("surplus", 1);
            check.fail(row.key() + " matches no event");
        }
    }

    List<Check> finish(final BooleanSupplier hasLaterEvents)
    {
        unlessLater.forEach((table, findings) ->
        {
            if (!findings.isOk() && !hasLaterEvents.getAsBoolean())
            {
                checks.get(table).add(findings);
            }
        });
        return List.copyOf(checks.values());
    }

    long newestSeq()
    {
        return newestSeq;
    }
}
