package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.Side;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.WorkingOrders;
import io.lockstep.settlement.cql.CqlSchema;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.cql.TableDefinition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tables in memory are damaged, expired, upgraded and ahead. {@link LiveCorruptions} damages real ones. */
@Timeout(60)
@Tag("system")
class TableVerificationTest
{
    private static final int EVENTS = 300;
    private static final long ALICE = 1001;
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final VerifiedSystem system = new VerifiedSystem();
    private final EventStreamFixture stream = EventStreamFixture.random(11, EVENTS);
    private MemoryTables tables;
    private long renamedOrderId;

    @BeforeEach
    void fill()
    {
        WorkingOrders.options(stream.reject(ALICE), ALICE);
        renamedOrderId = stream.order(ALICE, Side.BUY, 5_000_000, 10);
        WorkingOrders.rename(stream, renamedOrderId, "renamed");
        for (final BalanceReason end : List.of(BalanceReason.WITHDRAWAL_SETTLE, BalanceReason.WITHDRAWAL_RELEASE))
        {
            stream.withdrawal(ALICE, EventStreamFixture.BTC, 5, end.name(), BalanceReason.WITHDRAWAL_HOLD)
                .withdrawal(ALICE, EventStreamFixture.BTC, 5, end.name(), end);
        }
        use();
    }

    private void use()
    {
        system.use(stream.events());
        tables = system.tables;
    }

    private static Stream<Table> eventTables()
    {
        return Table.inSchemaOf(TestConfiguration.with()).stream()
            .filter((table) -> !ControlTablesCheck.TABLES.contains(table.cqlName()));
    }

    @Test
    void shouldNameEveryColumnThatIsWrongOrNull()
    {
        final VerifiedStream verified = VerifiedStream.of(stream.events());
        assertEquals(List.of(), VerifiedStream.lines(verified.failed(tables)));
        for (final TableDefinition table : CqlSchema.tables(system.configuration))
        {
            final String name = table.name();
            table.types().forEach((column, type) ->
            {
                final boolean isKey = "skipped_events".equals(name) || eventTables().anyMatch((known) ->
                    known.cqlName().equals(name) && known.indexOf(column) < known.primaryKeyColumns());
                final Map<String, Object> row = tables.rowWith(name, column);
                final Object before = row.get(column);
                for (final Object wrong : Arrays.asList(WrongValues.of(name, column, type, isKey, before), null))
                {
                    if (null != wrong || null != before)
                    {
                        row.put(column, wrong);
                        final Map<String, Check> failed = verified.failed(tables);
                        final String message = name + "." + column + "=" + wrong + VerifiedStream.lines(failed);
                        assertEquals(Set.of("cql " + name), failed.keySet(), message);
                        assertTrue(failed.get("cql " + name).wrongFields().contains(column), message);
                    }
                }
                row.put(column, before);
            });
        }
    }

    @Test
    void shouldFindAMissingAndASurplusRowInEveryTable()
    {
        final String[] all = eventTables().map((table) -> "cql " + table.cqlName()).toArray(String[]::new);
        eventTables().forEach((table) -> tables.rows(table.cqlName()).remove(0));
        system.expectOnly(all);

        use();
        eventTables().forEach((table) ->
        {
            final Map<String, Object> row = new HashMap<>(tables.rows(table.cqlName()).get(0));
            row.compute(table.columns().get(0), (column, value) ->
                WrongValues.of("", column, table.types().get(0), true, value));
            tables.add(table.cqlName(), row);
        });
        system.expectOnly(all);
    }

    @Test
    void shouldCountAndShowTheRowsOfAWrongColumn()
    {
        tables.rows("orders").forEach((row) -> row.put("side", "BUY".equals(row.get("side")) ? "SELL" : "BUY"));
        final int count = tables.rows("orders").size();
        final String line = VerifiedStream.of(stream.events()).failed(tables).get("cql orders").line();
        assertTrue(line.matches("FAIL  cql orders: " + count + " checked, " + count +
            " wrong \\(side\\): row order_id=\\d+ has side \\w+ instead of \\w+;.*"), line);
    }

    @Test
    void shouldFindARenamingThatWasNotStored()
    {
        tables.row("orders", "order_id", renamedOrderId).put("client_order_id", "order-" + renamedOrderId);
        tables.rows("orders_by_client_id").remove(tables.row("orders_by_client_id", "client_order_id", "renamed"));
        system.expectOnly("cql orders", "cql orders_by_client_id");
    }

    @Test
    void shouldFindAValueInAColumnThatTheEventDoesNotCarry()
    {
        tables.row("order_history", "event_type", "MOVED").put("side", "BUY");
        system.expectOnly("cql order_history");
    }

    @Test
    void shouldFindARowThatClaimsAnEventWhichNeverHappened()
    {
        tables.rows("balances").get(0).putAll(Map.of("avail", 1L, "event_seq", stream.events().size() + 1L));
        system.expectOnly("cql balances");
    }

    @Test
    void shouldCompareAStoreThatIsAheadOfTheEventsRead()
    {
        for (int events = EVENTS / 2; events < stream.events().size(); events += 29)
        {
            system.verifiedEvents = events;
            system.expectOnly();
        }
        tables.rows("orders").get(0).put("side", "none");
        tables.rows("balance_ledger").get(0).put("event_seq", (long)stream.events().size());
        system.expectOnly("cql orders", "cql balance_ledger");
    }

    @Test
    void shouldFindAStoreThatIsBehind()
    {
        system.tables = new MemoryTables(stream.events().subList(0, stream.events().size() - 1));
        system.expectOnly("cql settlement_progress", "cql history_progress", "cql balances", "cql balance_ledger",
            "cql withdrawal_ends", "cql deposits_and_withdrawals", "cql audit_events");
    }

    @Test
    void shouldCheckTheProgressOfShardsThatLag()
    {
        final Map<String, Object> row =
            new MemoryTables(stream.events().subList(0, 100)).rows("settlement_progress").get(0);
        row.put("id", "main 2/3");
        tables.add("settlement_progress", row);
        tables.rows("settlement_writer").get(0).put("id", "main 1/2");
        system.expectOnly();

        tables.row("settlement_progress", "id", "main 2/3").put("position", 64L);
        system.expectOnly("cql settlement_progress");
    }

    @Test
    void shouldRequireRowsUntilTheirRetentionEnds()
    {
        system.configuration = TestConfiguration.with("cql.retention.trading.days", "1");
        final long writtenMs = MemoryTables.time(stream.events().get(0)).toEpochMilli();
        tables.rows("settled_trades").remove(0);
        tables.row("orders", "order_id", renamedOrderId).put("side", null);
        system.nowMs = writtenMs + DAY_MS / 2;
        system.expectOnly("cql settled_trades", "cql orders");

        system.nowMs = writtenMs + DAY_MS;
        tables.rows("trade_days").clear();
        system.expectOnly();

        tables.rows("balance_ledger").remove(0);
        tables.row("orders", "order_id", renamedOrderId).put("price", 1L);
        system.expectOnly("cql balance_ledger", "cql orders");
    }

    @Test
    void shouldRequireOfAnUpgradedStoreOnlyTheRowsSinceTheUpgrade()
    {
        final long sinceSeq = EVENTS / 2;
        final Instant sinceAt = MemoryTables.time(stream.events().get((int)sinceSeq - 1));
        tables.rows("history_progress").forEach(
            (row) -> row.putAll(Map.of("since_seq", sinceSeq, "since_at", sinceAt)));
        final List<String> partial = List.of("market_trades", "money_movements", "withdrawal_ends",
            "orders_by_client_id", "deposits_and_withdrawals", "withdrawal_holds", "audit_events", "rejected_commands");
        partial.forEach((table) -> tables.rows(table).removeIf((row) -> (Long)row.get("event_seq") < sinceSeq));
        List.of("candles", "trade_days", "account_statistics").forEach((table) -> tables.rows(table).clear());
        system.expectOnly();

        partial.forEach((table) -> tables.rows(table).remove(0));
        system.expectOnly(partial.stream().map((table) -> "cql " + table).toArray(String[]::new));
    }

    @Test
    void shouldAcceptAnUpgradedStoreWithoutCoverageOnlyUntilItsNewBridgeWrites()
    {
        tables.rows("history_progress").clear();
        tables.add("schema_version", Map.of("id", "orders.self_trade_prevention", "version", CqlSchema.VERSION));
        system.expectOnly();

        // Earlier releases wrote no progress row for trades.
        final Map<String, Object> trades = new HashMap<>(tables.row("settlement_progress", "id", "main"));
        trades.put("id", "trades");
        tables.add("settlement_progress", trades);
        assertCoverageIsMissing();
    }

    @Test
    void shouldRequireCoverageOfAStoreThatWasNeverUpgraded()
    {
        tables.rows("history_progress").clear();
        assertCoverageIsMissing();
    }

    private void assertCoverageIsMissing()
    {
        final Map<String, Check> failed = VerifiedStream.of(stream.events()).failed(tables);
        assertEquals(Set.of("cql history_progress"), failed.keySet());
        assertEquals("row id=main is missing; row id=sums is missing", failed.get("cql history_progress").reasons());
    }

    @Test
    void shouldSkipOmittedGroupsAndRequireTheirRowsOnceTheyAreWrittenAgain()
    {
        final long end = stream.events().size();
        for (final String id : List.of("orders", "ledger"))
        {
            tables.add("history_progress", Map.of("id", id, "since_seq", 1L, "event_seq", 0L));
        }
        tables.row("history_progress", "id", "main").put("event_seq", 0L);
        List.of("balance_ledger", "orders", "market_trades").forEach((table) -> tables.rows(table).clear());
        system.expectOnly("cql history_progress", "cql balance_ledger", "cql orders", "cql market_trades");
        system.configuration = TestConfiguration.with("cql.tables.omit", "ledger,history");
        system.expectOnly();

        system.configuration = TestConfiguration.with();
        final Instant sinceAt = MemoryTables.time(stream.events().get((int)end - 1));
        tables.rows("history_progress").forEach(
            (row) -> row.putAll(Map.of("since_seq", end, "since_at", sinceAt, "event_seq", end)));
        system.expectOnly("cql balance_ledger");
    }

    @Test
    void shouldAcceptMissingRowsOnlyInAGroupThatIsBeingFilled()
    {
        tables.fillingOrders();
        system.expectOnly();
        tables.rows("money_movements").clear();
        system.expectOnly("cql money_movements");
    }

    @Test
    void shouldAcceptNullButNoWrongValueInAColumnThatAnUpgradeAdded()
    {
        tables.add("schema_version", Map.of("id", "orders.self_trade_prevention", "version", CqlSchema.VERSION));
        tables.rows("orders").get(0).put("self_trade_prevention", null);
        system.expectOnly();

        tables.rows("orders").get(0).put("self_trade_prevention", "EXPIRE_BOTH");
        system.expectOnly("cql orders");
    }

    @Test
    void shouldAddUpBeyondSixtyFourBits()
    {
        final ExpectedRow sum = new ExpectedRow(Table.CANDLES, new Object[0])
            .add("quantity", Long.MAX_VALUE).add("quantity", Long.MAX_VALUE).add("quote_amount", -Long.MAX_VALUE);
        final ExpectedRow unpacked = new ExpectedRow(Table.CANDLES, sum.pack(ByteBuffer.allocate(256)));
        assertEquals(new BigInteger("18446744073709551614"), unpacked.get("quantity"));
        assertEquals(-Long.MAX_VALUE, unpacked.get("quote_amount"));
    }

    @Test
    void shouldAcceptAnotherOwnerOfARestoredClientOrderIdOnlyIfItsLastOneWasRenamed()
    {
        final long earlierOrderId = stream.order(ALICE, Side.BUY, 5_000_000, 10);
        final long laterOrderId = stream.order(ALICE, Side.BUY, 5_000_000, 10);
        WorkingOrders.rename(stream, earlierOrderId, "shared");
        WorkingOrders.rename(stream, laterOrderId, "shared");
        WorkingOrders.rename(stream, laterOrderId, "moved on");

        for (final long orderId : List.of(earlierOrderId, laterOrderId))
        {
            restoreClientId("shared", orderId);
            system.expectOnly();
        }
        for (final Map.Entry<String, Long> wrong : List.of(Map.entry("shared", renamedOrderId),
            Map.entry("shared", Long.MAX_VALUE), Map.entry("renamed", earlierOrderId)))
        {
            restoreClientId(wrong.getKey(), wrong.getValue());
            assertEquals(
                Set.of("cql orders_by_client_id"), VerifiedStream.of(stream.events()).failed(tables).keySet());
        }
    }

    private void restoreClientId(final String clientOrderId, final long orderId)
    {
        use();
        final long forkSeq = stream.events().size();
        tables.add("schema_version", Map.of("id", "fork " + forkSeq + " 1 1 1", "version", CqlSchema.VERSION));
        tables.row("orders_by_client_id", "client_order_id", clientOrderId)
            .putAll(Map.of("order_id", orderId, "event_seq", forkSeq));
    }
}
