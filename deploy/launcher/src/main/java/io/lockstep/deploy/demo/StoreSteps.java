package io.lockstep.deploy.demo;

import io.lockstep.deploy.demo.DemoStoreReader.Event;
import io.lockstep.json.Json;
import io.lockstep.sbe.event.TradeDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.lockstep.settings.ChangedDefault.CQL_LAYOUT;

/** Demo steps that compare Kafka and the CQL tables with the engine's events. Single-threaded. */
final class StoreSteps
{
    private static final int BLOCK_EVENTS = 128;

    private final DemoContext world;
    private final CheckReporter checks;

    StoreSteps(final DemoContext world)
    {
        this.world = world;
        this.checks = world.checks();
    }

    /** Checks all invariants of the stores, given the number of deposits and trades so far. */
    void check(final int depositCount, final int tradeCount)
    {
        world.awaitStores();
        try (DemoStoreReader stores = new DemoStoreReader(world.instance()))
        {
            final List<Event> events = stores.topic("engine.outputs");
            checkSequence(events);
            checkTrades(stores, DemoStoreReader.trades(events), tradeCount);
            final List<Map<String, Object>> changes = balanceEvents(stores);
            if (isCompact())
            {
                checkBlocks(stores, events.size());
                checkLedger(stores, changes, depositCount);
            }
            else
            {
                checkWideTables(stores, changes.size(), tradeCount, depositCount);
            }
        }
    }

    private void checkSequence(final List<Event> events)
    {
        final long head = world.eventSeq();
        long expected = 1;
        for (final Event event : events)
        {
            if (event.number("eventSeq") != expected)
            {
                checks.that("engine.outputs holds every event once, in order", false,
                    "expected " + expected + ", found " + event.number("eventSeq"));
                return;
            }
            expected++;
        }
        checks.that("engine.outputs holds events 1 to " + (expected - 1) + " once each, in order", expected - 1 >= head,
            "the engine is at " + head);
    }

    private void checkTrades(final DemoStoreReader stores, final List<TradeDecoder> trades, final int tradeCount)
    {
        checks.equal("trades among the engine's events", tradeCount, trades.size());
        final List<Map<String, Object>> rows = stores.rows("SELECT * FROM " + stores.keyspace() + ".settled_trades");
        checks.equal("rows in settled_trades", tradeCount, rows.size());
        for (final TradeDecoder trade : trades)
        {
            final Map<String, Object> row = rows.stream()
                .filter((each) -> each.get("trade_id").equals(trade.tradeId())).findFirst().orElse(Map.of());
            final Map<String, Object> wanted = ExpectedTradeRow.of(trade);
            final StringBuilder different = new StringBuilder();
            wanted.forEach((column, value) ->
            {
                if (!value.equals(row.get(column)))
                {
                    different.append(column).append(": ").append(value).append(" in the engine, ")
                        .append(row.get(column)).append(" in the database; ");
                }
            });
            checks.that("row of trade " + trade.tradeId() + " equals the engine's trade in all " + wanted.size() +
                " fields", different.isEmpty(), different.toString());
        }
    }

    private boolean isCompact()
    {
        return CQL_LAYOUT.newValue().equals(world.instance().defaults().valueOf(CQL_LAYOUT));
    }

    /** Reads only each block's header, as docs/reference/compact-layout.md describes it. verify compares the rest. */
    private void checkBlocks(final DemoStoreReader stores, final long lastSeq)
    {
        final Map<Long, Long> lastSeqByBlock = new TreeMap<>();
        stores.rows("SELECT block, data FROM " + stores.keyspace() + ".event_blocks").forEach((row) ->
            lastSeqByBlock.put((Long)row.get("block"),
            ((ByteBuffer)row.get("data")).slice().order(ByteOrder.LITTLE_ENDIAN).getLong(1)));
        final boolean isWhole = LongStream.rangeClosed(0, lastSeq / BLOCK_EVENTS).allMatch((block) ->
            lastSeqByBlock.getOrDefault(block, 0L) >= Math.min(lastSeq, (block + 1) * BLOCK_EVENTS - 1));
        checks.that("event_blocks holds events 1 to " + lastSeq, isWhole, lastSeqByBlock.toString());
    }

    private void checkWideTables(
        final DemoStoreReader stores, final int changeCount, final int tradeCount, final int depositCount)
    {
        checks.equal("rows in user_trades", 2 * tradeCount,
            stores.rows("SELECT trade_id FROM " + stores.keyspace() + ".user_trades").size());
        final Map<Object, Object> statusById = new TreeMap<>();
        stores.rows("SELECT order_id, client_order_id, status FROM " + stores.keyspace() + ".orders")
            .forEach((row) -> statusById.put(row.get("client_order_id"), row.get("status")));
        checks.equal("sell-1 in orders", "FILLED", statusById.get("sell-1"));
        checks.equal("buy-1 in orders", "FILLED", statusById.get("buy-1"));
        final List<Map<String, Object>> ledger = stores.rows("SELECT * FROM " + stores.keyspace() + ".balance_ledger");
        checkLedger(stores, ledger, depositCount);
        checks.equal("records in balance.events, against ledger rows", ledger.size(), changeCount);
    }

    private void checkLedger(
        final DemoStoreReader stores, final List<Map<String, Object>> changes, final int depositCount)
    {
        final Map<String, TreeMap<Long, Map<String, Object>>> ledgers = new TreeMap<>();
        for (final Map<String, Object> row : changes)
        {
            final String ledger = row.get("user_id") + "/" + row.get("asset_id");
            ledgers.computeIfAbsent(ledger, (key) -> new TreeMap<>()).put((Long)row.get("version"), row);
        }
        final StringBuilder breaks = new StringBuilder();
        ledgers.forEach((name, ledger) ->
        {
            long version = 0;
            long available = 0;
            long held = 0;
            for (final Map<String, Object> row : ledger.values())
            {
                version++;
                available += (Long)row.get("delta_avail");
                held += (Long)row.get("delta_frozen");
                final boolean continues = (Long)row.get("version") == version &&
                    (Long)row.get("avail") == available && (Long)row.get("frozen") == held;
                if (!continues)
                {
                    breaks.append(name).append(" breaks at version ").append(row.get("version")).append("; ");
                    return;
                }
            }
        });
        checks.that("the ledgers of " + ledgers.size() + " balances are continuous and add up", breaks.isEmpty() &&
            !ledgers.isEmpty(), breaks.toString());
        checks.equal("deposits in the ledgers", depositCount, ledgers.values().stream()
            .flatMap((ledger) -> ledger.values().stream())
            .filter((row) -> "deposit".equals(row.get("event_type"))).count());
        for (final Map<String, Object> row : stores.rows("SELECT * FROM " + stores.keyspace() + ".balances"))
        {
            final TreeMap<Long, Map<String, Object>> ledger =
                ledgers.getOrDefault(row.get("user_id") + "/" + row.get("asset_id"), new TreeMap<>());
            final boolean same = !ledger.isEmpty() && ledger.lastKey().equals(row.get("version")) &&
                ledger.lastEntry().getValue().get("avail").equals(row.get("avail")) &&
                ledger.lastEntry().getValue().get("frozen").equals(row.get("frozen"));
            checks.that("balance of " + row.get("user_id") + " in asset " + row.get("asset_id") +
                " is the last of its ledger", same, row.toString());
        }
    }

    /** Returns the records of balance.events, with the columns and types of balance_ledger. */
    private List<Map<String, Object>> balanceEvents(final DemoStoreReader stores)
    {
        final Map<String, Map<String, Object>> changes = new HashMap<>();
        final List<Event> records = stores.topic("balance.events");
        for (final Event event : records)
        {
            final Map<String, Object> fields =
                new HashMap<>(Json.asObject(Json.parse(new String(event.value(), StandardCharsets.UTF_8))));
            Stream.of("delta_avail", "delta_frozen", "avail", "frozen")
                .forEach((amount) -> fields.put(amount, Long.valueOf((String)fields.get(amount + "_raw"))));
            fields.put("version", Json.number(fields.get("version")));
            changes.put(fields.get("event_seq") + "/" + fields.get("leg"), fields);
        }
        checks.equal("duplicate records in balance.events", 0, records.size() - changes.size());

        return List.copyOf(changes.values());
    }
}
