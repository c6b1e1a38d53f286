package io.lockstep.settlement.verify;

import io.lockstep.projection.compact.CompactBuilder;
import io.lockstep.projection.compact.CompactLayout;
import io.lockstep.projection.compact.CompactRow;
import io.lockstep.projection.compact.CompactTable;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.EventHeaderEncoder;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.checkpoint.Checkpoints;
import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.MemoryTopics.Message;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every day has the same trades. Verifying one costs the same on any day, and a separate pass finds surplus rows. */
@Tag("system")
class RangeReadsTest
{
    private static final long ALICE = 1001;
    private static final long BOB = 1002;
    private static final int TRADES_PER_DAY = 40;
    private static final long FIRST_DAY_NS = TimeUnit.DAYS.toNanos(20_400);
    private static final String RESULTS = KafkaTopics.BALANCE_RESULTS;

    @TempDir
    private Path dir;
    private final VerifiedSystem system = new VerifiedSystem();
    private final List<Integer> dayEnds = new ArrayList<>();
    private MemoryTopics topics;
    private StreamCheck stream;
    private EventModel model;

    private void trade(final int days, final String layout)
    {
        final EventStreamFixture source = new EventStreamFixture().begin().account(ALICE).account(BOB);
        final EventStreamFixture dated = new EventStreamFixture();
        dayEnds.clear();
        for (int day = 0; day < days; day++)
        {
            source.transfer(ALICE, EventStreamFixture.USDT, 1_000_000_000_000_000L, "usdt-" + day);
            source.transfer(BOB, EventStreamFixture.BTC, 1_000_000_000_000L, "btc-" + day);
            for (int i = 0; i < TRADES_PER_DAY; i++)
            {
                final long sell = source.order(BOB, Side.SELL, 5_000_000, 10);
                source.trade(source.order(ALICE, Side.BUY, 5_000_000, 10), sell, 5_000_000, 10, Side.BUY);
                source.reject(ALICE);
            }
            for (final SettlementEvent event : source.events().subList(dated.events().size(), source.events().size()))
            {
                final UnsafeBuffer copy = new UnsafeBuffer(event.bytes().clone());
                new EventHeaderEncoder().wrap(copy, MessageHeaderEncoder.ENCODED_LENGTH)
                    .clusterTimeNs(FIRST_DAY_NS + TimeUnit.DAYS.toNanos(day));
                dated.append(copy.byteArray());
            }
            dayEnds.add(dated.events().size());
        }
        system.use(dated.events());
        system.configuration = TestConfiguration.with("cql.layout", layout);
        if ("compact".equals(layout))
        {
            addPages();
        }
        topics = system.topics();
        stream = new StreamCheck("stream");
        model = new EventModel();
    }

    private void addPages()
    {
        final CompactBuilder builder = new CompactBuilder((prefixes) -> List.of());
        system.events.forEach((event) -> builder.add(event.bytes()));
        builder.take().forEach(this::put);
        final Map<String, Object> pages = new HashMap<>(system.tables.row("settlement_progress", "id", "main"));
        pages.put("id", CompactLayout.PROGRESS_ID);
        system.tables.add("settlement_progress", pages);
    }

    private void put(final CompactRow row)
    {
        final CompactTable table = row.key().table();
        final Map<String, Object> cells = new HashMap<>(Map.of(CompactTable.DATA, ByteBuffer.wrap(row.data())));
        table.keyColumns().forEach(
            (column) -> cells.put(column, row.key().values()[table.keyColumns().indexOf(column)]));
        system.tables.add(table.cqlName(), cells);
    }

    /** Adds an operation, and its answer unless that is lost. */
    private void operate(final int day, final boolean isAnswered)
    {
        final long offset = topics.answered.merge(0, 1L, Long::sum) - 1;
        topics.messages(KafkaTopics.BALANCE_OPERATIONS).add(new Message(0, null, new byte[]{'{'}, Map.of()));
        final String json = "{'success':false,'message':'no JSON','code':'MALFORMED_MESSAGE','partition':0,'offset':";
        final Message answer = new Message(
            0, null, (json + offset + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8), Map.of());
        answer.timeMs = TimeUnit.NANOSECONDS.toMillis(FIRST_DAY_NS + TimeUnit.DAYS.toNanos(day));
        topics.messages(RESULTS).addAll(isAnswered ? List.of(answer) : List.of());
    }

    private RowPresencePolicy scope()
    {
        return new RowPresencePolicy(system.configuration, () -> system.nowMs);
    }

    private void replay(final int day)
    {
        for (final SettlementEvent event : system.events.subList((int)stream.size(), dayEnds.get(day)))
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
        }
    }

    private void endRange()
    {
        stream.beginRange();
        model.beginRange();
    }

    /** Verifies the events up to the end of a day, and returns the findings. */
    private List<String> verify(final int day, final RangeMode mode)
    {
        replay(day);
        topics.recordsRead = 0;
        system.tables.rowsRead = 0;
        final KafkaCheck kafka = new KafkaCheck(stream, model, mode);
        kafka.read(topics);
        final StoreCheck store = new StoreCheck(stream, model, scope(), () -> day < dayEnds.size() - 1, mode);
        store.read(system.tables);
        final List<Check> checks = new ArrayList<>(kafka.finish());
        checks.addAll(store.finish());
        endRange();
        return VerifiedStream.lines(VerifiedStream.failed(checks));
    }

    private void verifyNightly(final int days)
    {
        for (int day = 0; day < days; day++)
        {
            operate(day, true);
            assertEquals(List.of(), verify(day, day < dayEnds.size() - 1 ? RangeMode.CUT : RangeMode.LAST));
        }
    }

    private static void assertFinds(final String finding, final List<String> lines)
    {
        assertTrue(1 == lines.size() && lines.get(0).matches("FAIL  " + finding), lines.toString());
    }

    /** Returns the records and rows that the day after a history reads, from a checkpoint. */
    private List<Long> readsAfter(final int days, final String layout, final RangeMode mode) throws IOException
    {
        trade(days + 1, layout);
        verifyNightly(days);
        model = Checkpoints.copy(Files.createTempDirectory(dir, "checkpoint"), model, new EventModel());
        operate(days, true);
        assertEquals(List.of(), verify(days, mode));
        return List.of(topics.recordsRead, system.tables.rowsRead);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wide", "compact"})
    void shouldReadAsMuchAfterTenDaysAsAfterOne(final String layout) throws IOException
    {
        final List<Long> young = readsAfter(1, layout, RangeMode.LAST);
        final List<Long> old = readsAfter(10, layout, RangeMode.LAST);
        final List<Long> scanned = readsAfter(10, layout, RangeMode.SCAN);
        final String reads = layout + " records and rows: " + young + ", " + old + ", with a scan " + scanned;
        System.out.println(reads);

        assertEquals(young.get(0), old.get(0), reads);
        assertTrue(old.get(1) <= young.get(1) * 11 / 10 && scanned.get(1) > 5 * old.get(1), reads);
    }

    @Test
    void shouldKeepNoClosedRowInACheckpoint()
    {
        final EventStreamFixture events = new EventStreamFixture().begin().account(ALICE).reject(ALICE);
        final EventModel aged = VerifiedStream.of(events.events()).model();
        final SettlementEvent reject = events.events().get(events.events().size() - 1);
        for (long i = 0; i < 2 * ExpectedTables.BUCKET_SIZE; i++)
        {
            new EventHeaderEncoder().wrap(new UnsafeBuffer(reject.bytes()), MessageHeaderEncoder.ENCODED_LENGTH)
                .eventSeq(aged.events() + 1);
            aged.onEvent(reject.buffer(), 0);
        }
        aged.beginRange();

        final List<Object> buckets = new ArrayList<>();
        aged.tables().forEachExcept(
            Table.FILLED_BUCKETS, new org.agrona.collections.LongHashSet(), (row) -> buckets.add(row.get("bucket")));
        assertEquals(List.of(2L), buckets);
    }

    @Test
    void shouldFindItsRangeWithoutOffsetsAndInRecreatedTopics()
    {
        trade(10, "wide");
        IntStream.range(0, 10).forEach((day) -> operate(day, true));
        replay(7);
        endRange();
        assertEquals(List.of(), verify(8, RangeMode.CUT));
        assertTrue(topics.recordsRead < 2L * (system.events.size() + system.legs.size()) / 10, "" + topics.recordsRead);

        topics.topicId = "second";
        topics.messages(KafkaTopics.BALANCE_EVENTS).subList(0, 100).clear();
        topics.messages(KafkaTopics.ENGINE_OUTPUTS).remove((int)dayEnds.get(8));
        assertFinds(
            "kafka engine.outputs: .* event " + (dayEnds.get(8) + 1) + " is missing", verify(9, RangeMode.LAST));
    }

    @Test
    void shouldExcuseOnlyTheEventsThatRetentionHasDeleted()
    {
        trade(2, "wide");
        verifyNightly(1);
        final int deleted = dayEnds.get(0) + 20;
        topics.messages(KafkaTopics.ENGINE_OUTPUTS).subList(0, deleted + 1).clear();
        topics.deleted(KafkaTopics.ENGINE_OUTPUTS)[0] = deleted;

        assertFinds("kafka engine.outputs: .* 20 deleted by Kafka, 1 missing.*", verify(1, RangeMode.LAST));
    }

    @Test
    void shouldFindLostAndRepeatedRecordsAfterACheckpoint()
    {
        trade(5, "wide");
        verifyNightly(1);
        operate(1, false);
        assertFinds("kafka " + RESULTS + ": .* offset 1 is missing", verify(1, RangeMode.CUT));

        topics.messages(RESULTS).add(topics.messages(RESULTS).get(0));
        assertEquals(List.of(), verify(2, RangeMode.INNER));
        assertFinds("kafka " + RESULTS + ": .* offset 0 is duplicated", verify(3, RangeMode.CUT));

        topics.messages(KafkaTopics.ENGINE_OUTPUTS).add(topics.messages(KafkaTopics.ENGINE_OUTPUTS).get(6));
        assertFinds("kafka engine.outputs: .* event 7, .* is duplicated", verify(4, RangeMode.LAST));
    }

    /** Runs a pass in slices, each from a checkpoint, and returns the findings of the last. */
    private List<String> passInSlices() throws IOException
    {
        SurplusPass pass = new SurplusPass(model);
        List<Check> checks = List.of();
        int slices = 0;
        for (; !pass.isComplete(); slices++)
        {
            pass = Checkpoints.copy(Files.createTempDirectory(dir, "pass"), pass, new SurplusPass(new EventModel()));
            checks = pass.run(system.tables, scope(), 150);
        }
        assertTrue(slices > 2, slices + " slices");
        return VerifiedStream.lines(VerifiedStream.failed(checks));
    }

    @Test
    void shouldFindSurplusAndVanishedRowsOfEarlierDaysInSlices() throws IOException
    {
        trade(3, "wide");
        verifyNightly(2);
        assertEquals(List.of(), passInSlices());

        final List<Map<String, Object>> trades = system.tables.rows("settled_trades");
        system.tables.add("settled_trades", Map.of("trade_id", 999L, "output_sequence", 30L));
        assertFinds("surplus pass settled_trades: .* 1 surplus.* events 30 to 31 match no event", passInSlices());

        trades.removeLast();
        trades.remove(0);
        assertFinds("surplus pass settled_trades: .* 1 missing.*", passInSlices());

        system.configuration = TestConfiguration.with("cql.retention.trading.days", "1");
        assertEquals(List.of(), passInSlices());
    }

    @Test
    void shouldNotVouchForTheRowsBesideExpiredOnes()
    {
        trade(3, "wide");
        verifyNightly(2);
        final String whole = lastLineOfAPass();
        assertFalse(whole.contains(RowDigest.UNDECIDED), whole);
        system.configuration = TestConfiguration.with("cql.retention.trading.days", "1");
        final List<Map<String, Object>> sides = system.tables.rows("user_trades");
        final Map<String, Object> surplus = new HashMap<>(sides.get(0));
        surplus.put("account_seq", 99_999L);
        sides.removeIf((row) -> row.get("trade_id").equals(surplus.get("trade_id")));
        sides.add(surplus);

        final String line = lastLineOfAPass();

        assertTrue(line.contains(", 1 " + RowDigest.UNDECIDED), line);
    }

    private String lastLineOfAPass()
    {
        final List<Check> checks = new SurplusPass(model).run(system.tables, scope(), Long.MAX_VALUE);
        return checks.getLast().line();
    }

    @Test
    void shouldReadAsManyRowsOfTheLastDayWithoutItsEventsAfterTenDaysAsAfterOne()
    {
        assertEquals(rowsReadForTheDayAfter(1), rowsReadForTheDayAfter(10));
    }

    private long rowsReadForTheDayAfter(final int days)
    {
        trade(days + 1, "wide");
        system.tables.rowsRead = 0;
        final long firstSeq = dayEnds.get(days - 1) + 1;
        final Map<String, List<String>> read =
            LiveRanges.rowsFrom(system.tables, firstSeq, (long)days * TRADES_PER_DAY);
        final long rowsRead = system.tables.rowsRead;

        assertEquals(LiveRanges.scannedRowsFrom(system.tables, firstSeq), read);
        assertEquals(TRADES_PER_DAY, read.get("settled_trades").size());
        return rowsRead;
    }

    /** The columns: the trade id before the range, and the ids of the stored trades. Those from 100 on are wanted. */
    @ParameterizedTest
    @CsvSource({
        "99, 98 99 100 599 600 1099", "99, 99 100 7000 7001", "6999, 98 99 7000", "99, 99 7000 90000",
        "99, 3000 3001", "0, 100"})
    void shouldFindTradesBeyondGapsAndExpiredRows(final long earlierTradeId, final String storedIds)
    {
        trade(1, "wide");
        system.tables.rows("settled_trades").clear();
        final List<Long> ids = Stream.of(storedIds.split(" ")).map(Long::valueOf).toList();
        for (int i = 0; i < ids.size(); i++)
        {
            system.tables.add("settled_trades", Map.of("trade_id", ids.get(i), "output_sequence", ids.get(i)));
            if (ids.get(i) >= 7000 && ids.get(i) > ids.get(i - 1) + 1)
            {
                system.tables.add(
                    "trade_id_gaps", Map.of("last_trade_id", ids.get(i - 1), "next_trade_id", ids.get(i)));
            }
        }

        final List<Long> found = new ArrayList<>();
        new EventRowReader(system.tables)
            .readTrades(earlierTradeId, 100, Long.MAX_VALUE, (row) -> found.add(row.number("trade_id")));

        assertEquals(ids.stream().filter((id) -> id >= 100).toList(), found);
    }

    @Test
    void shouldFindAnAccountsRowsAcrossItsBuckets()
    {
        trade(1, "wide");
        system.tables.rows("order_history").clear();
        for (final long bucket : List.of(0L, 99_998L, 99_999L, 100_000L, 100_001L))
        {
            // An earlier release may have begun the last bucket without listing it.
            system.tables.add("filled_buckets", Map.of("of_table", "order_history", "owner_id", ALICE,
                "era", Math.min(bucket, 100_000) / 100_000, "bucket", Math.min(bucket, 100_000)));
            system.tables.add("order_history",
                Map.of("user_id", ALICE, "bucket", bucket, "account_seq", bucket * 100_000, "event_seq", bucket));
        }
        system.tables.rowWith("balances", "user_id").putAll(Map.of("user_id", ALICE, "frozen", 1L));

        final List<Long> found = new ArrayList<>();
        new EventRowReader(system.tables).readOrderHistory(99_999, 100_001, (row) -> found.add(row.number("bucket")));

        assertEquals(List.of(100_001L, 100_000L, 99_999L), found);
    }

    @Test
    void shouldFindASurplusPageOfAnEarlierDayInAPassAndInTheLastRange() throws IOException
    {
        trade(6, "compact");
        verifyNightly(5);
        assertEquals(List.of(), passInSlices());

        final CompactBuilder other = new CompactBuilder((prefixes) -> List.of());
        system.events.subList(20, 50).forEach((event) -> other.add(event.bytes()));
        other.add(system.events.get(dayEnds.get(0) + 9).bytes());
        other.take().stream().filter((row) -> CompactTable.MARKET_PAGES == row.key().table()).forEach(this::put);

        assertFinds("surplus pass market_pages: .* 1 surplus.*", passInSlices());
        assertFinds("cql market_pages: .* 1 surplus.*", verify(5, RangeMode.SCAN));
    }
}
