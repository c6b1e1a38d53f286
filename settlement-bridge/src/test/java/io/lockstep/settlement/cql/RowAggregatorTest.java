package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.sink.TableGroup;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests candles, daily statistics, and the state of deposits and withdrawals. */
class RowAggregatorTest
{
    private static final Set<Table> SUMS = EnumSet.of(Table.CANDLES, Table.TRADE_DAYS, Table.ACCOUNT_STATISTICS);
    private static final long BEGIN_NS = TimeUnit.SECONDS.toNanos(
        LocalDate.of(2026, 11, 30).atStartOfDay(ZoneOffset.UTC).toEpochSecond());

    private final EventStreamFixture stream = new EventStreamFixture().begin().account(1001).account(1002)
        .transfer(1001, EventStreamFixture.BTC, 1_000_000_000_000L, "deposit-1")
        .transfer(1002, EventStreamFixture.USDT, 10_000_000_000_000L, "deposit-2");

    /** The same events with another time between one and the next. */
    private static List<SettlementEvent> every(final long seconds, final List<SettlementEvent> events)
    {
        final EventStreamFixture slower = new EventStreamFixture();
        final EventHeaderEncoder header = new EventHeaderEncoder();
        for (final SettlementEvent event : events)
        {
            final byte[] bytes = event.bytes().clone();
            header.wrap(new UnsafeBuffer(bytes), MessageHeaderEncoder.ENCODED_LENGTH)
                .clusterTimeNs(BEGIN_NS + TimeUnit.SECONDS.toNanos(seconds * event.eventSeq()));
            slower.append(bytes);
        }
        return slower.events();
    }

    private static Instant timeOf(final SettlementEvent event)
    {
        return RowBatch.timeOf(new EventView().wrap(event.buffer(), 0).header().clusterTimeNs());
    }

    private static RowsInMemory writtenOnce(final List<SettlementEvent> events)
    {
        final RowsInMemory store = new RowsInMemory();
        new RowMapper().map(events).forEach(store::write);
        return store;
    }

    /**
     * A bridge dies again and again with some rows of its last batch written. The next one begins a little earlier, in
     * batches of other lengths. What was still on its way arrives at any time.
     */
    @Test
    void shouldComeToTheSameWhateverIsWrittenAgain()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        final List<SettlementEvent> events = every(71, EventStreamFixture.random(seed, 3_000).events());
        final RowsInMemory store = new RowsInMemory();
        final List<Row> late = new ArrayList<>();
        int held = 0;
        int deaths = 0;
        while (held < events.size())
        {
            final RowMapper mapper = new RowMapper(System::currentTimeMillis, store, KeyRange.ALL);
            int next = held;
            boolean isAlive = true;
            while (isAlive && next < events.size())
            {
                final int end = Math.min(events.size(), next + 1 + random.nextInt(150));
                isAlive = random.nextInt(5) > 0;
                for (final Row row : mapper.map(events.subList(next, end)))
                {
                    if (isAlive || random.nextBoolean())
                    {
                        store.write(row);
                    }
                    else if (random.nextBoolean())
                    {
                        late.add(row);
                    }
                }
                next = isAlive ? end : next;
            }
            late.removeIf((row) ->
            {
                final boolean arrives = random.nextInt(3) == 0;
                if (arrives)
                {
                    store.write(row);
                }
                return arrives;
            });
            deaths++;
            held = isAlive ? next : Math.max(held, next - random.nextInt(200));
        }
        late.forEach(store::write);
        assertTrue(deaths > 2, "seed " + seed + " kills " + deaths);
        assertEquals(
            String.join("\n", writtenOnce(events).lines()), String.join("\n", store.lines()), "seed " + seed);
    }

    /** An earlier release has written the first part, so a reset writes all again. */
    @Test
    void shouldLeaveOutWhatLacksEventsUntilAllAreWrittenAgain()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final List<SettlementEvent> events = every(71, EventStreamFixture.random(seed, 3_000).events());
        final RowsInMemory store = writtenOnce(events.subList(0, 1_500));
        SUMS.forEach(store::drop);
        final Instant upgraded = timeOf(events.get(1_500));
        final RowMapper mapper = new RowMapper(System::currentTimeMillis, store, KeyRange.ALL);
        mapper.map(events.subList(1_500, events.size()), upgraded).forEach(store::write);

        final List<String> whole = writtenOnce(events).lines();
        final List<String> found = store.lines();
        assertTrue(whole.containsAll(found), "seed " + seed + ": a row lacks events");
        assertTrue(found.size() < whole.size() && found.stream().anyMatch((line) -> line.contains("CANDLES")),
            "seed " + seed);

        final RowMapper afterReset = new RowMapper(System::currentTimeMillis, store, KeyRange.ALL);
        for (int i = 0; i < events.size(); i += 500)
        {
            afterReset.map(events.subList(i, Math.min(events.size(), i + 500))).forEach(store::write);
        }
        assertEquals(String.join("\n", whole), String.join("\n", store.lines()), "seed " + seed);
    }

    /**
     * Each part changes hands, and who had it does not know: it writes on, behind the other or ahead of it, in batches
     * of its own.
     */
    @Test
    void shouldComeToTheSameWhenSeveralWriteAPartEach()
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        final Random random = new Random(seed);
        final List<SettlementEvent> events = every(71, EventStreamFixture.random(seed, 3_000).events());
        final RowsInMemory store = new RowsInMemory();
        final int parts = 2 + random.nextInt(6);
        for (int number = 1; number <= parts; number++)
        {
            final List<String> before = store.lines();
            final KeyRange part = new KeyRange(number, parts);
            final RowMapper[] writers = new RowMapper[2];
            final int[] next = new int[writers.length];
            while (Math.min(next[0], next[1]) < events.size())
            {
                final int writer = null == writers[0] ? 0 : random.nextInt(writers.length);
                if (null == writers[writer])
                {
                    writers[writer] = new RowMapper(System::currentTimeMillis, store, part);
                    next[writer] = next[0];
                }
                final int end = Math.min(events.size(), next[writer] + 1 + random.nextInt(500));
                final List<Row> rows = new ArrayList<>(writers[writer].map(events.subList(next[writer], end)));
                Collections.shuffle(rows, random);
                rows.forEach(store::write);
                next[writer] = end;
            }
            assertTrue(store.lines().containsAll(before), "seed " + seed + ": two parts have the same row");
            assertTrue(store.lines().size() > before.size(), "seed " + seed + ": nothing in part " + number);
        }
        assertEquals(
            String.join("\n", writtenOnce(events).lines()), String.join("\n", store.lines()), "seed " + seed);
    }

    private static List<Object> values(final Row row, final String columns)
    {
        return Arrays.stream(columns.split(" ")).map(row::get).toList();
    }

    private List<Row> rows(final Table table, final long secondsBetweenEvents)
    {
        return new RowMapper().map(every(secondsBetweenEvents, stream.events())).stream()
            .filter((row) -> table == row.table()).toList();
    }

    @Test
    void shouldAddTradesUpToCandles()
    {
        final long sell = stream.order(1001, Side.SELL, 5_000_000, 30);
        final long buy = stream.order(1002, Side.BUY, 5_000_300, 30);
        stream.trade(buy, sell, 5_000_100, 4, Side.BUY);
        stream.trade(buy, sell, 5_000_300, 5, Side.SELL);
        stream.trade(buy, sell, 5_000_000, 6, Side.BUY);
        stream.trade(buy, sell, 5_000_200, 7, Side.BUY);
        final List<Row> candles = rows(Table.CANDLES, 20);
        final String columns = "open high low close quantity taker_buy_quantity trades first_trade_id last_trade_id";

        final Row day = candles.stream().filter((row) -> "1d".equals(row.get("length"))).findFirst().orElseThrow();
        assertEquals(List.of(5_000_100L, 5_000_300L, 5_000_000L, 5_000_200L, 22L, 17L, 4L, 1L, 4L),
            values(day, columns));
        assertEquals(List.of(1, 202611, Instant.ofEpochSecond(0, BEGIN_NS), 4L * 5_000_100 + 5L * 5_000_300 +
            6L * 5_000_000 + 7L * 5_000_200), values(day, "instrument_id month open_at quote_amount"));
        assertEquals(2, candles.stream().filter((row) -> "1m".equals(row.get("length"))).count());
        assertEquals(Set.of("1m", "5m", "15m", "30m", "1h", "1d"), Set.copyOf(
            candles.stream().map((row) -> row.get("length")).toList()));
    }

    @Test
    void shouldKeepStatisticsOfEachAccountDayAndMarket()
    {
        final long sell = stream.order(1001, Side.SELL, 5_000_000, 10_000);
        final long buy = stream.order(1002, Side.BUY, 5_000_000, 10_000);
        stream.trade(buy, sell, 5_000_000, 10_000, Side.BUY);
        stream.cancel(stream.replace(stream.order(1002, Side.BUY, 5_000_000, 5), 5_000_001, 6));
        final List<Row> accounts = rows(Table.ACCOUNT_STATISTICS, 1);
        final String columns = "user_id month day instrument_id orders canceled_orders trades maker_trades " +
            "bought_quantity bought_quote_amount base_fees sold_quantity sold_quote_amount quote_fees";
        assertEquals(List.of(
            List.of(1001L, 202611, 20261130, 1, 1L, 0L, 1L, 1L, 0L, 0L, 0L, 10_000L, 50_000_000_000L, 50_000_000L),
            List.of(1002L, 202611, 20261130, 1, 3L, 2L, 1L, 0L, 10_000L, 50_000_000_000L, 2_000L, 0L, 0L, 0L)),
            accounts.stream().map((row) -> values(row, columns)).toList());
    }

    @Test
    void shouldSayWhichBucketsHaveTheTradesOfADay()
    {
        final long sell = stream.order(1001, Side.SELL, 5_000_000, 30);
        final long buy = stream.order(1002, Side.BUY, 5_000_000, 30);
        for (int i = 0; i < 4; i++)
        {
            stream.trade(buy, sell, 5_000_000, 1, Side.BUY);
        }
        // The second day ends in the middle of the trades.
        final long secondsBetweenEvents = TimeUnit.DAYS.toSeconds(2) / (stream.events().size() - 1) + 1;
        assertEquals(List.of(List.of(20261201, 0L, 1L, 2L, 2L), List.of(20261202, 0L, 3L, 4L, 2L)),
            rows(Table.TRADE_DAYS, secondsBetweenEvents).stream()
            .map((row) -> values(row, "day bucket first_trade_id last_trade_id trades")).toList());
    }

    @Test
    void shouldFollowAWithdrawalToItsEnd()
    {
        stream.withdrawal(1001, EventStreamFixture.BTC, 5, "w-1", BalanceReason.WITHDRAWAL_HOLD)
            .withdrawal(1001, EventStreamFixture.BTC, 6, "w-2", BalanceReason.WITHDRAWAL_HOLD)
            .withdrawal(1001, EventStreamFixture.BTC, 7, "w-3", BalanceReason.WITHDRAWAL_HOLD)
            .withdrawal(1001, EventStreamFixture.BTC, 5, "w-1", BalanceReason.WITHDRAWAL_SETTLE)
            .withdrawal(1001, EventStreamFixture.BTC, 6, "w-2", BalanceReason.WITHDRAWAL_RELEASE)
            .transfer(1001, EventStreamFixture.BTC, -8, "w-4")
            .transferBetween(1001, 1002, EventStreamFixture.BTC, 9, "no withdrawal")
            // The id may be used again later.
            .withdrawal(1001, EventStreamFixture.BTC, 10, "w-1", BalanceReason.WITHDRAWAL_HOLD);
        final RowsInMemory store = new RowsInMemory();
        final RowMapper mapper = new RowMapper(System::currentTimeMillis, store, KeyRange.ALL);
        stream.events().forEach((event) -> mapper.map(List.of(event)).forEach(store::write));
        final int month = StatisticsRowBuilder.month(timeOf(stream.events().get(0)));
        assertEquals(Set.of("DEPOSIT DONE 1000000000000", "WITHDRAWAL DONE 5", "WITHDRAWAL RELEASED 6",
            "WITHDRAWAL HELD 7", "WITHDRAWAL DONE 8", "WITHDRAWAL HELD 10"),
            Set.copyOf(store.read(List.of(RowKey.of(Table.DEPOSITS_AND_WITHDRAWALS, 1001L, month))).stream()
            .map((row) -> row.get("kind") + " " + row.get("state") + " " + row.get("amount")).toList()));
    }

    @Test
    void shouldReadNoSumOfAPeriodThatItHasSeenFromItsStart()
    {
        final List<SettlementEvent> events = every(71, EventStreamFixture.random(1, 3_000).events());
        final RowsInMemory store = writtenOnce(events.subList(0, 100));
        final List<RowKey> read = new ArrayList<>();
        final RowMapper mapper = new RowMapper(System::currentTimeMillis, (keys) ->
        {
            keys.stream().filter((key) -> Table.ACCOUNT_STATISTICS == key.table()).forEach(read::add);
            return store.read(keys);
        }, KeyRange.ALL);
        for (int i = 100; i < events.size(); i += 100)
        {
            mapper.map(events.subList(i, Math.min(events.size(), i + 100))).forEach(store::write);
        }
        assertEquals(Set.of(RowMapper.date(timeOf(events.get(100)))),
            Set.copyOf(read.stream().map((key) -> key.values().get(2)).toList()), "only the first day is read");
        assertEquals(writtenOnce(events).lines(), store.lines());
    }

    /** Memory holds two accounts' sums. */
    @Test
    void shouldHoldSumsForTheIntervalAndReadThoseThatItHasEvicted()
    {
        final RowsInMemory store = new RowsInMemory();
        final RowAggregator sums = new RowAggregator(store, 2, 1_000);
        final long startNs = System.nanoTime();
        final List<Integer> released = new ArrayList<>();
        int eventSeq = 0;
        for (final long accountId : new long[]{1, 1, 1, 2, 3, 1})
        {
            sums.begin(Instant.MIN);
            sums.onEvent(++eventSeq, Instant.EPOCH);
            final Row part = sums.add(Table.ACCOUNT_STATISTICS, Instant.EPOCH, eventSeq)
                .set("user_id", accountId).set("month", 197001).set("day", 19700101).set("instrument_id", 1);
            Arrays.fill(part.values(), part.table().primaryKeyColumns(), part.values().length - 1, 1L);
            assertTrue(sums.finish().isEmpty());
            final List<Row> rows = sums.release(false, startNs);
            rows.forEach(store::write);
            released.add(rows.size());
        }
        assertEquals(List.of(1, 0, 0, 2, 0, 2), released);
        assertEquals(4L, store.read(List.of(RowKey.of(Table.ACCOUNT_STATISTICS, 1L, 197001))).get(0).get("orders"));
    }

    @Test
    void shouldNotBeCompleteWhileItHoldsSums()
    {
        final List<SettlementEvent> events = EventStreamFixture.random(1, 1_000).events();
        final SettlementEvent last = events.getLast();
        final Projection projection = new RowMapper(System::currentTimeMillis, RowReader.NONE, KeyRange.ALL,
            EnumSet.allOf(TableGroup.class), TimeUnit.HOURS.toMillis(1)).asProjection();
        final RowsInMemory store = new RowsInMemory();
        for (final List<SettlementEvent> batch : List.of(events.subList(0, 500), events.subList(500, events.size())))
        {
            projection.map(batch, Instant.MIN).forEach(store::write);
            projection.release(false).forEach(store::write);
        }
        assertNull(projection.complete(last));
        projection.release(true).forEach(store::write);
        assertEquals(last, projection.complete(last));
        assertEquals(writtenOnce(events).lines(), store.lines());
    }

    @Test
    void shouldCountBeyond64Bits()
    {
        final RowAggregator sums = new RowAggregator(RowReader.NONE, 10, 0);
        Row sum = null;
        for (int i = 1; i <= 3; i++)
        {
            sums.begin(Instant.MIN);
            sums.add(Table.ACCOUNT_STATISTICS, Instant.EPOCH, i)
                .set("user_id", 1L).set("month", 197001).set("day", 19700101).set("instrument_id", 1)
                .set("orders", 0L).set("canceled_orders", 0L).set("trades", 1L).set("maker_trades", 0L)
                .set("bought_quantity", Long.MAX_VALUE).set("bought_quote_amount", 1L).set("base_fees", -1L)
                .set("sold_quantity", 0L).set("sold_quote_amount", 0L).set("quote_fees", 0L);
            sum = sums.finish().iterator().next();
        }
        assertEquals(BigInteger.valueOf(Long.MAX_VALUE).multiply(BigInteger.valueOf(3)), sum.get("bought_quantity"));
        assertEquals(List.of(3L, 3L, -3L, 3L), values(sum, "trades bought_quote_amount base_fees event_seq"));
    }
}
