package io.lockstep.settlement.export;

import io.lockstep.client.event.UnknownEventException;
import io.lockstep.sbe.client.CreateAccountDecoder;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.UpdateAccountDecoder;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.event.CommandRejectedEncoder;
import io.lockstep.settlement.Attributions;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.WorkingOrders;
import io.lockstep.settlement.sink.ConfigurationException;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class DailyExporterTest
{
    private static final int CLUSTER_TIME_OFFSET = 24;
    private static final LocalDate DAY =
        DailyFileWriter.dayOf(new EventStreamFixture().begin().events().get(0).buffer().getLong(
        CLUSTER_TIME_OFFSET, ByteOrder.LITTLE_ENDIAN));

    @TempDir
    private Path directory;
    private ExportOptions options = ExportOptions.of("LOCK", "", "", ExportOptions.FORMAT);

    private void export(
        final DailyExporter.Kind kind, final List<SettlementEvent> events, final LocalDate from, final LocalDate to)
        throws IOException
    {
        final RecordedEvent recorded = new RecordedEvent();
        try (DailyExporter export = new DailyExporter(kind, directory, options, from, to, Long.MAX_VALUE))
        {
            for (final SettlementEvent event : events)
            {
                if (!export.onEvent(
                    recorded.wrap(event.buffer(), 0, event.bytes().length, event.chainHash()), event.position()))
                {
                    break;
                }
            }
            export.finish(to);
        }
    }

    private List<String> lines(final String name) throws IOException
    {
        return Files.readAllLines(directory.resolve(name));
    }

    @Test
    void shouldStopEveryExportAtAnUnknownEvent()
    {
        final List<SettlementEvent> events = new EventStreamFixture().begin().fromTheFuture(99).events();
        for (final DailyExporter.Kind kind : DailyExporter.Kind.values())
        {
            assertThrows(UnknownEventException.class, () -> export(kind, events, DAY, DAY), kind.name());
        }
    }

    @Test
    void shouldTellTheLifeOfOrders() throws IOException
    {
        final EventStreamFixture stream = new EventStreamFixture().begin().account(1001).account(1002);
        final long seller = stream.order(1001, Side.SELL, 5_000_000, 30_000);
        stream.reduce(seller, 10_000, CloseReason.USER_REQUEST);
        final long buyer = stream.order(1002, Side.BUY, 5_000_000, 20_000);
        stream.trade(buyer, seller, 5_000_000, 15_000, Side.BUY);
        stream.cancel(seller);
        final long working = WorkingOrders.oto(stream, 1001, 10_000, 5_000_000, 6_000_000);
        WorkingOrders.place(stream, working + 1);
        export(DailyExporter.Kind.ORDER_RECORDS, stream.events(), DAY, DAY);

        final ObjectMapper json = new ObjectMapper();
        final List<String> told = new ArrayList<>();
        long lastSeq = 0;
        for (final String line : lines("order-records-" + DAY + ".jsonl"))
        {
            final JsonNode record = json.readTree(line);
            told.add(record.at("/OrdrIdData/OrdrId").asString() + ' ' +
                record.at("/OrdrIdData/EvtTp/Cd").asString() + ' ' +
                record.at("/OrdrData/InstrData/RmngQty/Unit").asDecimal().stripTrailingZeros().toPlainString());
            assertTrue(record.at("/OrdrIdData/SeqNb").asLong() > lastSeq);
            lastSeq = record.at("/OrdrIdData/SeqNb").asLong();
        }
        assertEquals(List.of(seller + " NEWO", seller + " CHME", buyer + " NEWO", buyer + " PARF", seller + " PARF",
            seller + " CAME", working + " NEWO", (working + 1) + " NEWO", (working + 1) + " TRIG"),
            told.stream().map((text) -> text.substring(0, text.lastIndexOf(' '))).toList());
    }

    /** A part of 2 is taken in two fills, by self-trade prevention, and shown anew after a move and an auction. */
    private static List<SettlementEvent> iceberg()
    {
        final EventStreamFixture stream = new EventStreamFixture().begin().account(1001).account(1002);
        final long buy = stream.order(1002, Side.BUY, 5_000_000, 100);
        final long sell = stream.more().iceberg(1001, Side.SELL, 5_000_000, 12, 2);
        stream.trade(buy, sell, 5_000_000, 1, Side.SELL);
        stream.trade(buy, sell, 5_000_000, 1, Side.BUY);
        stream.trade(buy, sell, 5_000_000, 1, Side.BUY);
        stream.reduce(sell, 1, CloseReason.SELF_TRADE).reduce(sell, 1, CloseReason.USER_REQUEST).move(sell, 4_999_999);
        stream.trade(buy, sell, 5_000_000, 1, Side.BUY, true);
        return stream.cancel(sell).events();
    }

    private List<JsonNode> orderRecords(final List<SettlementEvent> events) throws IOException
    {
        export(DailyExporter.Kind.ORDER_RECORDS, events, DAY, DAY);
        return new ObjectMapper().readerFor(JsonNode.class)
            .<JsonNode>readValues(directory.resolve("order-records-" + DAY + ".jsonl").toFile()).readAll();
    }

    private JsonNode orderBook(final List<SettlementEvent> events) throws IOException
    {
        export(DailyExporter.Kind.ORDER_BOOK, events, DAY, DAY);
        return new ObjectMapper().readTree(directory.resolve("order-book-" + DAY + ".json").toFile())
            .at("/Document/CrptAsstOrdrBookRpt");
    }

    /** One element of each record of the second order. */
    private static List<String> ofIceberg(final Iterable<JsonNode> records, final String pointer)
    {
        final List<String> values = new ArrayList<>();
        for (final JsonNode record : records)
        {
            if ("2".equals(record.at("/OrdrIdData/OrdrId").asString()))
            {
                values.add(record.at(pointer).asString().replace("0.00000", ""));
            }
        }
        return values;
    }

    @Test
    void shouldGiveTheDisplayedQuantityAndPriorityThatTheBookHas() throws IOException
    {
        final List<String> displayed = List.of("2", "2", "1", "2", "1", "1", "2", "2", "0");
        final List<JsonNode> records = orderRecords(iceberg());
        assertEquals(displayed, ofIceberg(records, "/OrdrData/InstrData/DispdQty/Unit"));
        assertEquals(displayed,
            ofIceberg(orderBook(iceberg()).at("/OrdrRpt/New/Ordr"), "/OrdrData/InstrData/DispdQty/DgtlTknQty/Unit"));

        final List<String> times = ofIceberg(records, "/OrdrIdData/TmStmp");
        assertEquals(Stream.of(0, 0, 0, 3, 3, 3, 6, 6, 6).map(times::get).toList(),
            ofIceberg(records, "/OrdrIdData/Prty/TmStmp"));
    }

    @Test
    void shouldReproduceTheRecordsOfAProofWithoutAFormat() throws IOException
    {
        final Path proof = directory.resolve("order-records-" + DAY + ".jsonl.proof");
        orderRecords(iceberg());
        final Properties stated = ExportTool.read(proof);
        assertEquals(options, ExportOptions.of(stated));

        stated.remove("format");
        options = ExportOptions.of(stated);
        assertEquals(List.of("2"),
            ofIceberg(orderRecords(iceberg()), "/OrdrData/InstrData/DispdQty/Unit").stream().distinct().toList());
        assertEquals(stated.keySet(), ExportTool.read(proof).keySet());
    }

    @Test
    void shouldWriteOneAuth118DocumentADay() throws IOException
    {
        options = ExportOptions.of("LOCK", "ABCDEFGHIJKLMNOPQR12", "BTC=BCD123456", ExportOptions.FORMAT);
        final JsonNode report = orderBook(iceberg());
        assertEquals(options,
            ExportOptions.of(ExportTool.read(directory.resolve("order-book-" + DAY + ".json.proof"))));
        assertEquals("ABCDEFGHIJKLMNOPQR12", report.at("/RptHdr/RptgNtty/LEI").stringValue());
        assertEquals(DAY.toString(), report.at("/RptHdr/RptgPrd/Dt").stringValue());

        final JsonNode records = report.at("/OrdrRpt/New/Ordr");
        assertEquals(List.of("NEWO", "PARF", "PARF", "PARF", "REMA", "REME", "REME", "PARF", "CAME"),
            ofIceberg(records, "/OrdrIdData/EvtTp/Cd"));
        Map.of("/OrdrIdData/VldtyPrd/VldtyPrdCd", "GTSV", "/OrdrIdData/CrptAsst/DgtlTknIdr/DTI", "BCD123456",
            "/OrdrIdData/SeqNb", "16", "/OrdrData/Clnt/AltrnId/Id", "1001", "/OrdrData/InstrData/PssvOnlyInd", "false",
            "/OrdrData/OrdrPrics/LmtPric/DgtlTknPric/DgtlTknQty/Unit", "50000.00",
            "/OrdrData/OrdrPrics/LmtPric/DgtlTknPric/DgtlTknQty/Idr/DTIShrtNm", "USDT",
            "/OrdrData/OrdrPrics/StopPric/NoPric/Pdg", "NOAP")
            .forEach((pointer, value) -> assertEquals(value, records.get(1).at(pointer).stringValue(), pointer));

        export(DailyExporter.Kind.ORDER_BOOK, iceberg(), DAY.plusDays(1), DAY.plusDays(1));
        assertEquals(List.of(), lines("order-book-" + DAY.plusDays(1) + ".json"));
    }

    @Test
    void shouldReportARejectedOrderButNoOtherRejectedCommand() throws IOException
    {
        final List<SettlementEvent> events = new EventStreamFixture().begin().reject(1001).reject(1002).events();
        new CommandRejectedEncoder().wrap(events.getLast().buffer(), MessageHeaderEncoder.ENCODED_LENGTH)
            .refTemplateId(NewOrderDecoder.TEMPLATE_ID);

        final JsonNode records = orderBook(events).at("/OrdrRpt/New/Ordr");
        assertEquals(1, records.size());
        assertEquals("REMO", records.at("/0/OrdrIdData/EvtTp/Cd").stringValue());
        assertEquals("1002", records.at("/0/OrdrData/Clnt/AltrnId/Id").stringValue());
        assertEquals(List.of(), orderRecords(events));
    }

    @Test
    void shouldRejectIdentifiersThatTheSchemaForbids()
    {
        assertTrue(assertThrows(ConfigurationException.class, () -> ExportOptions.of("LOCK", "short", "", 2))
            .getMessage().matches("LEI: must be .*, not short"));
        assertTrue(assertThrows(ConfigurationException.class, () -> ExportOptions.of("LOCK", "", "BTC=AEIOU1234", 2))
            .getMessage().matches("DTI: must be .*, not BTC=AEIOU1234"));
    }

    @Test
    void shouldTellWhoChangedWhatAndWhy() throws IOException
    {
        final EventStreamFixture stream = new EventStreamFixture().begin();
        Attributions.attribute(stream, "key-1", "\u00fcber \"quoted\" <b>", CreateAccountDecoder.TEMPLATE_ID)
            .account(1001);
        stream.transfer(1001, EventStreamFixture.BTC, 150_000_000, "t-1");
        Attributions.attribute(stream, "key-2", "", UpdateAccountDecoder.TEMPLATE_ID);
        stream.cancel(stream.order(1001, Side.SELL, 5_000_000, 10));
        export(DailyExporter.Kind.CHANGES, stream.events(), DAY, DAY);

        final ObjectMapper json = new ObjectMapper();
        final List<JsonNode> told = new ArrayList<>();
        for (final String line : lines("changes-" + DAY + ".jsonl"))
        {
            told.add(json.readTree(line));
        }
        assertEquals(
            List.of("AssetCreated", "AssetCreated", "InstrumentCreated", "AccountCreated", "BalanceChanged", ""),
            told.stream().map((record) -> record.at("/changes/0/event").asString()).toList());
        final JsonNode account = told.get(3);
        assertEquals("key-1", account.get("requestedBy").asString());
        assertEquals("\u00fcber \"quoted\" <b>", account.get("reason").asString());
        assertEquals("gateway", account.get("principal").asString());
        assertEquals("CreateAccount", account.get("command").asString());
        assertEquals(1001, account.at("/changes/0/accountId").asLong());
        final JsonNode deposit = told.get(4);
        assertTrue(deposit.get("requestedBy").isNull(), "its sender did not say");
        assertEquals("1.50000000", deposit.at("/changes/0/available").asString());
        assertEquals("UpdateAccount", told.get(5).get("command").asString());
        assertEquals(1, told.get(5).get("orderEvents").asInt());
    }

    @Test
    void shouldWriteEachTradeOnTheDayOnWhichItHappened() throws IOException
    {
        final List<SettlementEvent> events = EventStreamFixture.random(8, 2_000).events();
        final int half = events.size() / 2;
        for (final SettlementEvent event : events.subList(half, events.size()))
        {
            final UnsafeBuffer bytes = new UnsafeBuffer(event.bytes());
            bytes.putLong(CLUSTER_TIME_OFFSET, bytes.getLong(CLUSTER_TIME_OFFSET, ByteOrder.LITTLE_ENDIAN) +
                TimeUnit.DAYS.toNanos(2), ByteOrder.LITTLE_ENDIAN);
        }
        export(DailyExporter.Kind.TRADES, events, DAY, DAY.plusDays(9));
        final List<String> first = lines("trades-" + DAY + ".csv");
        final List<String> second = lines("trades-" + DAY.plusDays(2) + ".csv");
        assertEquals(TradeRecordMapper.HEADER, first.get(0));
        assertEquals(TradeRecordMapper.HEADER, second.get(0));
        final Map<Boolean, Long> expected = new HashMap<>();
        events.stream().filter((event) -> 10 == event.buffer().getShort(2, ByteOrder.LITTLE_ENDIAN))
            .forEach((event) -> expected.merge(event.eventSeq() <= half, 1L, Long::sum));
        assertEquals(expected.get(true), first.size() - 1L);
        assertEquals(expected.get(false), second.size() - 1L);
        assertTrue(
            first.stream().allMatch((line) -> TradeRecordMapper.HEADER.split(",").length == line.split(",").length));
        assertTrue(Files.readString(directory.resolve("trades-" + DAY + ".csv.proof")).contains("events.last=" + half));
        try (Stream<Path> files = Files.list(directory))
        {
            assertEquals(20, files.count(), "two a day, on quiet days too");
        }
        assertEquals(List.of(TradeRecordMapper.HEADER), lines("trades-" + DAY.plusDays(1) + ".csv"));
        assertEquals(List.of(TradeRecordMapper.HEADER), lines("trades-" + DAY.plusDays(9) + ".csv"));
        assertTrue(Files.readString(directory.resolve("trades-" + DAY.plusDays(1) + ".csv.proof"))
            .contains("events.first=" + (half + 1) + "\nevents.last=" + half + "\n"));
    }

    /** As a check does, which knows only the last event of the file. */
    @Test
    void shouldGiveTheSameFileOfAQuietDayAgain() throws IOException
    {
        final List<SettlementEvent> events = EventStreamFixture.random(8, 100).events();
        export(DailyExporter.Kind.TRADES, events, DAY.plusDays(1), DAY.plusDays(1));
        final Path proof = directory.resolve("trades-" + DAY.plusDays(1) + ".csv.proof");
        assertEquals(Long.toString(events.size()), ExportTool.read(proof).getProperty("events.last"));
        try (Stream<Path> files = Files.list(directory))
        {
            assertEquals(2, files.count(), "nothing of the day before");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "file=x", "file=trades-2026-12-01.csv\nevents.last=all\nvenue.mic=",
        "file=trades-2026-12-01.csv\nvenue.mic=", "\\u12"})
    void shouldRefuseAFileThatIsNoProof(final String text) throws IOException
    {
        final Path file = Files.writeString(directory.resolve("some.proof"), text);
        final String message = assertThrows(ConfigurationException.class, () -> ExportTool.read(file)).getMessage();
        assertTrue(message.startsWith(file + ": must be the .proof file of an export"), message);
    }

    @Test
    void shouldGiveTheSameBytesAgainAndNoticeAChange() throws IOException
    {
        final List<SettlementEvent> events = EventStreamFixture.random(9, 3_000).events();
        export(DailyExporter.Kind.ORDER_RECORDS, events, DAY, DAY);
        final Path file = directory.resolve("order-records-" + DAY + ".jsonl");
        final Path copy = Files.copy(file, directory.resolve("copy"));
        export(DailyExporter.Kind.ORDER_RECORDS, events, DAY, DAY);
        assertTrue(ExportTool.compare(copy, file));
        Files.writeString(copy, Files.readString(copy).replaceFirst("\"BUYI\"", "\"SELL\""));
        assertFalse(ExportTool.compare(copy, file));
    }
}
