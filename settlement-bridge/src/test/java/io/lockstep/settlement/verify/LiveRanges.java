package io.lockstep.settlement.verify;

import com.datastax.oss.driver.api.core.CqlSession;
import io.lockstep.client.event.EventView;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.SettlementEvent;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Reads real stores by key, offset and token, which the stores in memory only imitate. */
public final class LiveRanges
{
    private static final int RANGES = 3;
    private static final int SLICES = 7;
    private static final long LAST_SEQ = 1_000_000;

    private LiveRanges()
    {
    }

    /** @param configuration of stores that hold exactly these events. */
    public static void assertRangesAndSlicesSeeEveryRow(
        final SettlementConfiguration configuration, final List<SettlementEvent> events)
    {
        final StreamCheck stream = new StreamCheck("stream");
        final EventModel model = new EventModel();
        final List<Check> checks = new ArrayList<>();
        try (KafkaReader kafka = new KafkaReader(configuration); StoreReader store = new StoreReader(configuration);
            CqlSession session = CqlSessions.open(configuration))
        {
            for (int range = 1; range <= RANGES; range++)
            {
                replay(events, stream, model, events.size() * range / RANGES);
                final RangeMode mode = RANGES == range ? RangeMode.LAST : RangeMode.INNER;
                if (2 == range)
                {
                    // This range must search for its offsets.
                    model.topicOffsets().replace(0, Map.of(), Long.MIN_VALUE);
                }
                final KafkaCheck topics = new KafkaCheck(stream, model, mode);
                kafka.read(topics);
                checks.addAll(topics.finish());
                final StoreCheck tables =
                    new StoreCheck(stream, model, new RowPresencePolicy(), () -> RangeMode.INNER == mode, mode);
                store.read(tables);
                checks.addAll(tables.finish());
                stream.beginRange();
                model.beginRange();
            }
            assertEquals(List.of(), checks.stream().filter((check) -> !check.isOk()).map(Check::line).toList());

            final String trades = configuration.cqlKeyspace() + ".settled_trades";
            session.execute("INSERT INTO " + trades + " (trade_id, output_sequence) VALUES (-7, 20)");
            final List<String> findings = pass(model, store, store.counter().items() / SLICES);
            session.execute("DELETE FROM " + trades + " WHERE trade_id = -7");
            assertTrue(1 == findings.size() && findings.get(0).matches(".* settled_trades: .* 1 surplus.*"),
                findings.toString());

            final long firstSeq = events.size() / 2;
            final long[] earlierTradeId = {0};
            store.scan("settled_trades", EventRowReader.ofRange("output_sequence", 1, firstSeq - 1,
                (row) -> earlierTradeId[0] = Math.max(earlierTradeId[0], row.number("trade_id"))));
            assertEquals(scannedRowsFrom(store, firstSeq), rowsFrom(store, firstSeq, earlierTradeId[0]));
        }
    }

    /** Returns the keys of the rows that an {@link EventRowReader} finds from an event on, by table. */
    static Map<String, List<String>> rowsFrom(
        final StoreCheck.RowSource source, final long firstSeq, final long earlierTradeId)
    {
        final Map<String, List<String>> keys = new TreeMap<>();
        final EventRowReader reader = new EventRowReader(source);
        reader.readAuditTrail(firstSeq, LAST_SEQ, collector(keys, Table.AUDIT_EVENTS));
        reader.readOrderHistory(firstSeq, LAST_SEQ, collector(keys, Table.ORDER_HISTORY));
        reader.readTrades(earlierTradeId, firstSeq, LAST_SEQ, collector(keys, Table.SETTLED_TRADES));
        keys.values().forEach(Collections::sort);
        return keys;
    }

    /** Returns the same by scans. */
    static Map<String, List<String>> scannedRowsFrom(final StoreCheck.RowSource source, final long firstSeq)
    {
        final Map<String, List<String>> keys = new TreeMap<>();
        for (final Table table : List.of(Table.AUDIT_EVENTS, Table.ORDER_HISTORY, Table.SETTLED_TRADES))
        {
            final String column = Table.SETTLED_TRADES == table ? "output_sequence" : "event_seq";
            source.scan(table.cqlName(), EventRowReader.ofRange(column, firstSeq, LAST_SEQ, collector(keys, table)));
            assertFalse(keys.get(table.cqlName()).isEmpty(), "the events write no row of " + table);
        }
        keys.get("audit_events").removeIf((key) -> !key.startsWith("[0, "));
        keys.values().forEach(Collections::sort);
        return keys;
    }

    private static Consumer<Fields> collector(final Map<String, List<String>> keys, final Table table)
    {
        final List<String> ofTable = keys.computeIfAbsent(table.cqlName(), (any) -> new ArrayList<>());
        return (row) -> ofTable.add(
            table.columns().subList(0, table.primaryKeyColumns()).stream().map(row::number).toList().toString());
    }

    private static void replay(
        final List<SettlementEvent> events, final StreamCheck stream, final EventModel model, final int untilSeq)
    {
        for (final SettlementEvent event : events.subList((int)stream.size(), events.size()))
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
            if (stream.size() >= untilSeq && 0 != new EventView().wrap(event.buffer(), 0).header().lastOfCommand())
            {
                return;
            }
        }
    }

    private static List<String> pass(final EventModel model, final StoreReader store, final long maxRows)
    {
        final SurplusPass pass = new SurplusPass(model);
        List<Check> checks = List.of();
        while (!pass.isComplete())
        {
            checks = pass.run(store, new RowPresencePolicy(), maxRows);
        }
        return VerifiedStream.lines(VerifiedStream.failed(checks));
    }
}
