package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.UnknownEventException;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.AccountCreatedEncoder;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.WorkingOrders;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RowMapperTest
{
    private static final Set<Table> MUTABLE =
        EnumSet.of(Table.BALANCES, Table.ORDERS, Table.INSTRUMENTS, Table.ACCOUNTS, Table.FEES,
        Table.ORDERS_BY_CLIENT_ID, Table.CANDLES, Table.TRADE_DAYS, Table.ACCOUNT_STATISTICS,
        Table.DEPOSITS_AND_WITHDRAWALS);

    private final EventStreamFixture stream = new EventStreamFixture().begin().account(1001).account(1002)
        .transfer(1001, EventStreamFixture.BTC, 1_000_000_000_000L, "deposit-1")
        .transfer(1002, EventStreamFixture.USDT, 10_000_000_000_000L, "deposit-2");

    private static List<Row> map(final List<SettlementEvent> events)
    {
        return List.copyOf(new RowMapper().map(events));
    }

    private static List<Row> of(final List<Row> rows, final Table table)
    {
        return rows.stream().filter((row) -> row.table() == table).toList();
    }

    @Test
    void shouldNameTheColumnsOfTheSchemaInItsOrder()
    {
        final List<String> statements = CqlSchema.statements(TestConfiguration.with("cql.layout", "compact"));
        for (final Table table : Table.values())
        {
            final String definition = statements.stream()
                .filter((text) -> text.startsWith("CREATE TABLE IF NOT EXISTS trading." + table.cqlName() + " ("))
                .findFirst().orElseThrow();
            final List<String> columns = definition.lines().map(String::strip)
                .filter((line) -> line.matches("[a-z_]+ [a-z]+( PRIMARY KEY)?,?"))
                .map((line) -> line.replace(" PRIMARY KEY", "").replace(",", "").replace(' ', ':')).toList();
            final List<String> expected = new ArrayList<>();
            for (int i = 0; i < table.columns().size(); i++)
            {
                expected.add(table.columns().get(i) + ":" + table.types().get(i));
            }
            assertEquals(expected, columns, table.cqlName());
            final String key = table.columns().stream().limit(table.partitionKeyColumns())
                .collect(Collectors.joining(", "));
            final String clustering = table.columns().stream().limit(table.primaryKeyColumns())
                .skip(table.partitionKeyColumns()).map((column) -> ", " + column).collect(Collectors.joining());
            assertTrue(definition.contains("PRIMARY KEY ((" + key + ")" + clustering + ")") ||
                1 == table.primaryKeyColumns() &&
                definition.contains(key + " " + table.types().get(0) + " PRIMARY KEY"), table.cqlName());
        }
    }

    @Test
    void shouldTakeNoTimestampThatAStoreRefusesAsTheFuture()
    {
        final long eventMicros = TimeUnit.NANOSECONDS.toMicros(
            new EventView().wrap(stream.events().get(0).buffer(), 0).header().clusterTimeNs());
        final long behindMicros = eventMicros - TimeUnit.DAYS.toMicros(4);
        final long refusedMicros = behindMicros + TimeUnit.DAYS.toMicros(3);
        for (final Row row : new RowMapper(
            () -> TimeUnit.MICROSECONDS.toMillis(behindMicros), RowReader.NONE, KeyRange.ALL).map(stream.events()))
        {
            assertTrue(row.timestampMicros() < refusedMicros, row::toString);
        }
    }

    @Test
    void shouldSetTheKeyspaceItsReplicationAndItsOptions()
    {
        final String statement = CqlSchema.statements(TestConfiguration.with(
            "cql.keyspace", "other", "cql.keyspace.options", "AND tablets={'enabled':false}")).get(0);
        assertEquals("CREATE KEYSPACE IF NOT EXISTS other WITH replication = " +
            "{'class':'SimpleStrategy','replication_factor':1} AND tablets={'enabled':false}", statement);
    }

    @Test
    void shouldWriteOneTradeWithBothSidesAndSixLegs()
    {
        final long sell = stream.order(1001, Side.SELL, 5_000_000, 10_000);
        final long buy = stream.order(1002, Side.BUY, 5_000_100, 10_000);
        stream.trade(buy, sell, 5_000_000, 10_000, Side.BUY);
        final List<Row> rows = map(stream.events());

        final List<Row> trades = of(rows, Table.SETTLED_TRADES);
        assertEquals(1, trades.size());
        final Row trade = trades.get(0);
        assertEquals(1L, trade.get("trade_id"));
        assertEquals((long)stream.events().size(), trade.get("output_sequence"));
        assertEquals(1002L, trade.get("buyer_user_id"));
        assertEquals(1001L, trade.get("seller_user_id"));
        assertEquals(50_000_000_000L, trade.get("quote_amount"));
        assertEquals(1_000_000L, trade.get("base_amount"));
        assertEquals(1_000_000L, trade.get("buyer_refund"));
        assertEquals(2_000L, trade.get("buyer_fee"));
        assertEquals(50_000_000L, trade.get("seller_fee"));
        assertEquals("BUY", trade.get("taker_side"));
        assertEquals(20251209, trade.get("trade_date"));
        assertNull(Arrays.stream(trade.values()).filter((value) -> null == value).findFirst().orElse(null));

        assertEquals(List.of(0, 1), of(rows, Table.USER_TRADES).stream().map((row) -> row.get("role")).toList());
        assertEquals(List.of(false, true),
            of(rows, Table.USER_TRADES).stream().map((row) -> row.get("is_maker")).toList());
        assertEquals(List.of("FILLED", "FILLED"),
            of(rows, Table.ORDERS).stream().map((row) -> row.get("status")).toList());
        assertEquals(List.of("ACCEPTED", "ACCEPTED"),
            of(rows, Table.ORDER_HISTORY).stream().map((row) -> row.get("event_type")).toList());
        assertEquals(
            List.of("deposit", "deposit", "lock", "lock", "trade_debit", "trade_credit", "trade_debit", "trade_credit",
            "trade_fee", "trade_fee"),
            of(rows, Table.BALANCE_LEDGER).stream().map((row) -> row.get("event_type")).toList());
    }

    @Test
    void shouldWriteTheSameRowsHoweverTheEventsAreCutIntoBatches()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(9, 400).events();
        final List<String> together = contents(map(events));
        final List<Row> apart = new ArrayList<>();
        final RowsInMemory store = new RowsInMemory();
        final RowMapper mapper = new RowMapper(System::currentTimeMillis, store, KeyRange.ALL);
        events.forEach((event) -> mapper.map(List.of(event)).forEach((row) ->
        {
            store.write(row);
            apart.add(row);
        }));
        assertEquals(together, contents(apart));
    }

    /** What the tables hold after the rows: by key, the cell with the highest timestamp wins. */
    private static List<String> contents(final List<Row> rows)
    {
        final java.util.TreeMap<String, String> cells = new java.util.TreeMap<>();
        final java.util.Map<String, Long> timestamps = new java.util.HashMap<>();
        for (final Row row : rows)
        {
            final int keys = row.table().primaryKeyColumns();
            final String key = row.table() + " " + Arrays.asList(row.values()).subList(0, keys);
            for (int i = 0; i < row.values().length; i++)
            {
                final String cell = key + " " + row.table().columns().get(i);
                if (null != row.values()[i] && row.timestampMicros() >= timestamps.getOrDefault(cell, 0L))
                {
                    timestamps.put(cell, row.timestampMicros());
                    cells.put(cell, row.values()[i].toString());
                }
            }
        }
        return cells.entrySet().stream().map(Object::toString).toList();
    }

    @Test
    void shouldTakeTimestampsFromTheEvents()
    {
        final List<Row> rows = map(stream.events());
        for (final Row row : rows)
        {
            if (MUTABLE.contains(row.table()))
            {
                assertEquals(RowMapper.MUTABLE_BASE_MICROS + (Long)row.get("event_seq"), row.timestampMicros());
            }
            else if (Table.FILLED_BUCKETS == row.table())
            {
                assertEquals(RowMapper.MUTABLE_BASE_MICROS, row.timestampMicros(), "whichever event writes it");
            }
            else
            {
                assertTrue(row.timestampMicros() > 1_765_315_724_848_000L &&
                    row.timestampMicros() < 1_765_315_725_848_000L, row.toString());
            }
        }
        assertTrue(RowMapper.MUTABLE_BASE_MICROS < Instant.now().toEpochMilli() * 1000);
    }

    @Test
    void shouldKeepPartitionsBounded()
    {
        assertEquals(100_000, RowMapper.ROWS_PER_BUCKET);
        assertEquals(0L, of(map(stream.events()), Table.BALANCE_LEDGER).get(0).get("bucket"));
    }

    private Row last(final Table table)
    {
        final List<Row> all = of(map(stream.events()), table);
        return all.getLast();
    }

    private Row current(final long orderId)
    {
        return of(map(stream.events()), Table.ORDERS).stream()
            .filter((row) -> row.get("order_id").equals(orderId)).findFirst().orElseThrow();
    }

    @Test
    void shouldEndAReplacedOrderAndBeginTheOther()
    {
        final long before = stream.order(1002, Side.BUY, 5_000_000, 10);
        final long after = stream.replace(before, 5_000_001, 20);
        final List<Row> history = of(map(stream.events()), Table.ORDER_HISTORY);
        assertEquals(List.of("ACCEPTED", "CLOSED", "ACCEPTED"),
            history.stream().map((row) -> row.get("event_type")).toList());
        final Row closed = history.get(1);
        final Row accepted = history.get(2);
        assertEquals(closed.get("account_seq"), accepted.get("account_seq"));
        assertEquals(closed.get("event_seq"), accepted.get("event_seq"));
        assertEquals(List.of(before, "CANCELED", "REPLACED", 10L, after), List.of(closed.get("order_id"),
            closed.get("status"), closed.get("close_reason"), closed.get("leaves_quantity"),
            closed.get("replaced_by_order_id")));
        assertEquals(List.of(after, "NEW", 5_000_001L, 20L, before), List.of(accepted.get("order_id"),
            accepted.get("status"), accepted.get("price"), accepted.get("quantity"),
            accepted.get("replaces_order_id")));
        assertEquals("CANCELED REPLACED", current(before).get("status") + " " + current(before).get("close_reason"));
        assertEquals("NEW", current(after).get("status"));
        assertEquals(1002L, current(after).get("user_id"));
        assertNull(current(after).get("close_reason"));
    }

    @Test
    void shouldFollowAConditionalOrder()
    {
        final long orderId = stream.conditional(1002, Side.BUY, OrderType.STOP_LOSS_LIMIT, 5_000_000, 10, 4_900_000);
        assertEquals("PENDING_TRIGGER", current(orderId).get("status"));
        assertEquals(4_900_000L, current(orderId).get("stop_price"));
        assertNull(current(orderId).get("triggered_at"));
        stream.trigger(orderId, 4_950_000);
        final Row triggered = last(Table.ORDER_HISTORY);
        assertEquals(List.of("TRIGGERED", "NEW", 4_950_000L), List.of(
            triggered.get("event_type"), triggered.get("status"), triggered.get("last_price")));
        assertEquals("NEW", current(orderId).get("status"));
        assertTrue(null != current(orderId).get("triggered_at"));
        assertEquals(5_000_000L, current(orderId).get("price"));
    }

    @Test
    void shouldShrinkAnOrderWithoutEndingIt()
    {
        final long buy = stream.order(1002, Side.BUY, 5_000_000, 10);
        stream.trade(buy, stream.order(1001, Side.SELL, 5_000_000, 4), 5_000_000, 4, Side.SELL);
        stream.reduce(buy, 1, CloseReason.SELF_TRADE);
        final Row reduced = last(Table.ORDER_HISTORY);
        assertEquals(List.of("REDUCED", "PARTIALLY_FILLED", "SELF_TRADE", 1L, 9L, 4L, 5L), List.of(
            reduced.get("event_type"), reduced.get("status"), reduced.get("close_reason"),
            reduced.get("reduced_quantity"), reduced.get("quantity"), reduced.get("cum_quantity"),
            reduced.get("leaves_quantity")));
        assertNull(current(buy).get("close_reason"));
        assertEquals(List.of(9L, 5L, 20_000_000L), List.of(current(buy).get("quantity"),
            current(buy).get("leaves_quantity"), current(buy).get("cum_quote_amount")));
    }

    @Test
    void shouldMoveAnOrderWithoutTouchingWhatItHasFilled()
    {
        final long buy = stream.order(1002, Side.BUY, 5_000_000, 10);
        stream.trade(buy, stream.order(1001, Side.SELL, 5_000_000, 4), 5_000_000, 4, Side.SELL);
        stream.move(buy, 5_000_100);
        final Row moved = last(Table.ORDER_HISTORY);
        assertEquals(List.of("MOVED", 5_000_100L), List.of(moved.get("event_type"), moved.get("price")));
        assertNull(moved.get("leaves_quantity"));
        assertEquals(List.of(5_000_100L, 10L, 6L, "PARTIALLY_FILLED"), List.of(current(buy).get("price"),
            current(buy).get("quantity"), current(buy).get("leaves_quantity"), current(buy).get("status")));
    }

    @Test
    void shouldStoreAnOrderListAndItsOneHold()
    {
        final long limit = stream.oco(1001, 10, 5_100_000, 4_900_000);
        assertEquals(List.of(limit, 1001L, "list-" + limit, 1, "OCO", 2), List.of(
            last(Table.ORDER_LISTS).get("order_list_id"), last(Table.ORDER_LISTS).get("user_id"),
            last(Table.ORDER_LISTS).get("client_list_id"), last(Table.ORDER_LISTS).get("instrument_id"),
            last(Table.ORDER_LISTS).get("contingency_type"), last(Table.ORDER_LISTS).get("order_count")));
        final Row lock = last(Table.BALANCE_LEDGER);
        assertEquals(List.of("lock", Long.toString(limit)), List.of(lock.get("event_type"), lock.get("ref_id")));
        stream.cancel(limit).raiseHold(limit + 1);
        final Row relock = last(Table.BALANCE_LEDGER);
        assertEquals(List.of("relock", Long.toString(limit + 1), lock.get("delta_frozen")), List.of(
            relock.get("event_type"), relock.get("ref_id"), relock.get("delta_frozen")));
    }

    @Test
    void shouldStoreAPendingOrderAndItsTurn()
    {
        final long pending = WorkingOrders.oto(stream, 1001, 10, 4_900_000, 5_100_000) + 1;
        final Row before = current(pending);
        assertEquals(List.of("PENDING_NEW", 5_100_000L, 10L), List.of(
            before.get("status"), before.get("price"), before.get("leaves_quantity")));
        assertEquals("PENDING", last(Table.ORDER_HISTORY).get("event_type"));
        WorkingOrders.place(stream, pending);
        assertEquals(List.of("NEW", 1_000L), List.of(
            current(pending).get("status"), current(pending).get("hold_amount")));
    }

    @Test
    void shouldStoreByHowMuchAnOrderFollowsThePrice()
    {
        final long order = stream.conditional(
            1001, Side.SELL, OrderType.STOP_LOSS_LIMIT, 4_900_000, 10, 5_000_000);
        stream.follow(order, 150, EventStreamFixture.NONE);
        assertNull(last(Table.TRAILING_STOPS).get("from_price"));
        stream.follow(order, 150, 4_999_999);
        assertEquals(List.of(order, 1001L, 1, 150, 4_999_999L), List.of(
            last(Table.TRAILING_STOPS).get("order_id"), last(Table.TRAILING_STOPS).get("user_id"),
            last(Table.TRAILING_STOPS).get("instrument_id"), last(Table.TRAILING_STOPS).get("trailing_delta"),
            last(Table.TRAILING_STOPS).get("from_price")));
    }

    @Test
    void shouldKeepStatesAndFeesOfInstrumentsAndAccounts()
    {
        stream.status(InstrumentStatus.HALT, 0, 0).fees(0, 1, -5, 50).fees(3, 0, 7, 8).fees(3, 1, 9, 10)
            .fees(3, 1, 11, 12).changeAccount(1002, 3, AccountStatus.CANCEL_ONLY);
        final Row instrument = last(Table.INSTRUMENTS);
        assertEquals(List.of("BTC_USDT", "HALT", -5, 50), List.of(instrument.get("symbol"), instrument.get("status"),
            instrument.get("maker_fee_ppm"), instrument.get("taker_fee_ppm")));
        assertEquals(Set.of("3 0 7 8", "3 1 11 12"), of(map(stream.events()), Table.FEES).stream()
            .map((row) -> row.get("fee_group_id") + " " + row.get("instrument_id") + " " + row.get("maker_fee_ppm") +
                " " + row.get("taker_fee_ppm")).collect(Collectors.toSet()));
        final Row account = of(map(stream.events()), Table.ACCOUNTS).stream()
            .filter((row) -> row.get("user_id").equals(1002L)).findFirst().orElseThrow();
        assertEquals("CANCEL_ONLY 3", account.get("status") + " " + account.get("fee_group_id"));
    }

    @Test
    void shouldMarkTheTradesOfAnAuction()
    {
        final long sell = stream.order(1001, Side.SELL, 5_000_000, 10);
        final long buy = stream.order(1002, Side.BUY, 5_000_000, 10);
        stream.trade(buy, sell, 5_000_000, 4, Side.BUY);
        stream.trade(buy, sell, 5_000_000, 6, Side.BUY, true);
        final List<Row> rows = map(stream.events());
        assertEquals(List.of(false, true),
            of(rows, Table.SETTLED_TRADES).stream().map((row) -> row.get("auction")).toList());
        assertEquals(List.of(false, false, true, true),
            of(rows, Table.USER_TRADES).stream().map((row) -> row.get("auction")).toList());
    }

    @Test
    void shouldKeepWhoTheOtherWasAndWhyItWasCorrected()
    {
        stream.transferBetween(1001, 1002, EventStreamFixture.BTC, 5, "t-1")
            .adjust(1001, EventStreamFixture.BTC, -5, "a-1", "ticket-9");
        final List<Row> ledger = of(map(stream.events()), Table.BALANCE_LEDGER);
        assertEquals(Arrays.asList(1002L, 1001L, null), ledger.subList(ledger.size() - 3, ledger.size()).stream()
            .map((row) -> row.get("counterparty_user_id")).toList());
        assertEquals("ticket-9", ledger.getLast().get("note"));
        assertNull(ledger.get(0).get("note"));
    }

    @Test
    void shouldRefuseWhatItDoesNotKnow()
    {
        stream.fromTheFuture(999);
        assertTrue(assertThrows(UnknownEventException.class, () -> map(stream.events())).getMessage()
            .contains("template 999"));

        final EventStreamFixture other = new EventStreamFixture().begin().account(1001);
        final UnsafeBuffer buffer = other.events().get(other.events().size() - 1).buffer();
        buffer.putByte(MessageHeaderEncoder.ENCODED_LENGTH + AccountCreatedEncoder.accountStatusEncodingOffset(),
            (byte)99);
        assertTrue(assertThrows(SinkHaltedException.class, () -> map(other.events())).getMessage()
            .contains("event 5 has a AccountStatus"));
    }

    @Test
    void shouldRefuseAStoreOfAnotherVersion()
    {
        CqlSchema.requireOwn(CqlSchema.VERSION, "trading");
        assertTrue(assertThrows(SinkHaltedException.class, () -> CqlSchema.requireOwn(1, "trading")).getMessage()
            .contains("drop the keyspace trading or name another"));
        assertTrue(assertThrows(SinkHaltedException.class, () -> CqlSchema.requireOwn(99, "trading")).getMessage()
            .contains("must be upgraded"));
    }
}
