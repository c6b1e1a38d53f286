package io.lockstep.settlement.cql;

import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a trade costs the store follows its rows and values, which need no store to count. */
@Tag("system")
@Tag("slow")
class CompactRowCountTest
{
    private final Map<Table, long[]> counts = new EnumMap<>(Table.class);
    private final CountingStore store = new CountingStore();

    private final class CountingStore implements RowReader
    {
        private final Map<RowKey, List<Row>> clientIds = new HashMap<>();

        private void write(final Row row)
        {
            final long[] count = counts.computeIfAbsent(row.table(), (table) -> new long[3]);
            count[0]++;
            for (final Object value : row.values())
            {
                count[1] += null == value ? 0 : 1;
                count[2] += value instanceof ByteBuffer blob ? blob.remaining() : 0;
            }
            if (Table.CLIENT_IDS == row.table())
            {
                clientIds.computeIfAbsent(RowKey.of(row.table(), Arrays.copyOf(row.values(), 3)),
                    (key) -> new ArrayList<>()).add(row);
            }
        }

        @Override
        public List<Row> read(final Collection<RowKey> keys)
        {
            return keys.stream().flatMap((key) -> clientIds.getOrDefault(key, List.of()).stream()).toList();
        }
    }

    @Test
    void shouldWriteAboutTwoRowsATradeAt10000OrdersASecond()
    {
        final Properties settings = new Properties();
        settings.putAll(Map.of("cql.layout", "compact", "cluster.ingress", "0=127.0.0.1:20002", "cluster.archives",
            "127.0.0.1:20001", "cluster.key.file", "bridge.key", "aeron.dir", "aeron", "journal.dir", "journal"));
        final SettlementConfiguration configuration = SettlementConfiguration.of(settings);
        final long intervalMs = configuration.cqlBalancesIntervalMs();
        assertEquals(intervalMs, configuration.cqlStatisticsIntervalMs());
        final List<TableGroup> groups = Stream.of(TableGroup.values())
            .filter((group) -> TableGroup.TRADES != group && !configuration.cqlOmittedGroups().contains(group))
            .toList();
        final List<Projection> projections = groups.stream()
            .map((group) -> Projection.of(group, configuration, KeyRange.ALL, store, (eventSeq) -> false, false))
            .toList();
        final TradeRowBuilder trades = new TradeRowBuilder(System::currentTimeMillis, KeyRange.ALL);
        final RealisticFlow flow = new RealisticFlow();
        final Consumer<List<SettlementEvent>> writer = (batch) ->
        {
            trades.map(batch, false).forEach(store::write);
            projections.forEach((projection) -> projection.map(batch, Instant.MIN).forEach(store::write));
            // A batch also writes two positions, and the coverage of the groups that hold nothing back.
            Stream.of("settled_trades", "pages").forEach((id) ->
                store.write(RowMapper.progress(id, SinkPosition.after(batch.get(0)), "", Instant.EPOCH)));
            Stream.of("audit", "compact").forEach((id) -> store.write(CoverageTracker.row(id, 1, Instant.EPOCH, 1)));
        };
        writer.accept(flow.begin());
        writer.accept(flow.next(1_000));
        projections.forEach((projection) -> projection.release(true));
        counts.clear();

        // The wall clock decides on releases in a bridge, so the test takes their place.
        for (long ms = 0; ms < intervalMs; ms += configuration.cqlTradesIntervalMs())
        {
            writer.accept(flow.next(configuration.cqlTradesIntervalMs()));
        }
        projections.forEach((projection) -> projection.release(true).forEach(store::write));

        final double tradeCount = counts.get(Table.SETTLED_TRADES)[0];
        counts.forEach((table, count) -> System.out.printf(Locale.ROOT, "%-20s %.3f rows %5.2f values %4.0f bytes%n",
            table.cqlName(), count[0] / tradeCount, count[1] / tradeCount, count[2] / tradeCount));
        final double rows = counts.values().stream().mapToLong((count) -> count[0]).sum() / tradeCount;
        final double values = counts.values().stream().mapToLong((count) -> count[1]).sum() / tradeCount;
        final String figures = String.format(Locale.ROOT, "%.2f rows and %.1f values a trade", rows, values);
        System.out.println(figures + ", over " + (long)tradeCount + " trades");
        assertTrue(tradeCount > 100_000 && rows <= 2.2 && values <= 40, figures);
    }
}
