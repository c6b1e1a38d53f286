package io.lockstep.settlement.loss;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.BalanceChangedDecoder;
import io.lockstep.sbe.event.OrderAcceptedDecoder;
import io.lockstep.sbe.event.TradeDecoder;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.sink.SinkPosition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a record lists and admits, and the commands that need no cluster. */
class LossRecordTest
{
    @TempDir
    private Path directory;
    private String settings = "";

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private RestoreFixture restore;

    @BeforeEach
    void restore()
    {
        restore = new RestoreFixture(directory.resolve("losses"), 1, 300, 1_000);
    }

    @AfterEach
    void close()
    {
        restore.close();
    }

    private static String read(final LossRecord record, final String file) throws IOException
    {
        return Files.readString(record.folder().resolve(file));
    }

    private List<String> lostSeqs(final int templateId)
    {
        return restore.lost.stream().skip(restore.sharedSeq)
            .filter((event) -> templateId == new EventView().wrap(event.buffer(), 0).templateId())
            .map((event) -> Long.toString(event.eventSeq())).toList();
    }

    private static List<String> column(final LossRecord record, final String file, final int index) throws IOException
    {
        return read(record, file).lines().skip(1).map((line) -> line.split(",")[index]).toList();
    }

    @Test
    void shouldListEveryLostChangeAndTheSameFromRowsAsFromEvents() throws IOException
    {
        final LossRecord record = restore.recordAll();

        assertFalse(lostSeqs(TradeDecoder.TEMPLATE_ID).isEmpty());
        assertEquals(lostSeqs(TradeDecoder.TEMPLATE_ID), column(record, "trades.csv", 16));
        assertEquals(lostSeqs(BalanceChangedDecoder.TEMPLATE_ID), column(record, "money.csv", 0));
        assertTrue(column(record, "orders.csv", 0).containsAll(lostSeqs(OrderAcceptedDecoder.TEMPLATE_ID)));
        assertTrue(column(record, "changes.csv", 0).containsAll(lostSeqs(AccountChangedDecoder.TEMPLATE_ID)));
        assertTrue(read(record, "record.properties").contains("complete=true"));

        try (RestoreFixture again = new RestoreFixture(directory.resolve("rows"), 1, 300, 1_000))
        {
            final LossRecord fromRows = again.record(again.sharedSeq, again.tables(again.lost.size())).get(0);
            for (final String file : List.of("trades.csv", "money.csv"))
            {
                for (final int index : List.of(0, 2, 3, 4, 5, 6, 7))
                {
                    assertEquals(column(record, file, index), column(fromRows, file, index));
                }
            }
        }
    }

    @Test
    void shouldSayWhichEventsNoSourceHas() throws IOException
    {
        final EventStore late = restore.store(restore.sharedSeq + 100, restore.lost.size());
        assertTrue(assertThrows(LossException.class, () -> restore.record(LossRecorder.UNKNOWN, null, late))
            .getMessage().contains("--shared-seq"));

        final LossRecord record = restore.record(restore.sharedSeq, null, late).get(0);

        assertTrue(read(record, "README.txt").contains(
            "events " + (restore.sharedSeq + 1) + "-" + (restore.sharedSeq + 99) + ": no source has them"));
        assertTrue(read(record, "record.properties").contains("complete=false"));
        assertTrue(restore.records.covers(SinkPosition.after(restore.lost.get(restore.sharedSeq + 200))));
        assertFalse(restore.records.covers(SinkPosition.after(restore.lost.get(restore.sharedSeq + 50))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldHaveAGapIfNoSourceReachesTheOldNodesLastEvent(final int missingCount) throws IOException
    {
        final int lastSeq = restore.lost.size();
        try (LossSources sources = new LossSources();
            RestoredHistory history = restore.history())
        {
            sources.add(restore.store(1, lastSeq - missingCount));
            final LossRecord record =
                new LossRecorder(restore.records, history, sources).expecting(lastSeq).record(restore.sharedSeq).get(0);

            assertEquals(0 == missingCount, record.isComplete());
            assertEquals(1 == missingCount, read(record, "README.txt").contains("the old nodes had them"));
        }
    }

    @Test
    void shouldNameNoTimeIfNoEventIsShared() throws IOException
    {
        final String summary = read(restore.record(0, null, restore.store(1, 1)).get(0), "README.txt");

        assertTrue(summary.startsWith("The restored cluster shares no event"), summary);
    }

    @Test
    void shouldRecordOnceThatNothingWasLost() throws IOException
    {
        final EventStore behind = restore.store(1, restore.sharedSeq);
        assertEquals(4, run("status"));

        assertEquals(List.of(), restore.record(restore.sharedSeq, null, behind).get(0).ranges());

        assertEquals(List.of(), restore.record(restore.sharedSeq, null, behind));
        assertEquals(0, run("status"));
        assertEquals(0, run("realign"));
        assertFalse(Files.exists(directory.resolve("journal/cql.rebuild")));
    }

    @Test
    void shouldReadAJournalThatWasSetAsideAndHaveItDeletedOnlyAfterTheRecord() throws IOException
    {
        final Path journalDir = directory.resolve("journal");
        try (EventJournal journal = EventJournal.open(journalDir))
        {
            restore.lost.forEach((event) -> journal.append(event.buffer(), 0, event.bytes().length, event.eventSeq(),
                event.position(), event.chainHash(), event.chainId()));
            journal.setAside();
        }
        assertEquals(4, run("realign"));
        EventJournal.open(journalDir).close();

        try (LossSources sources = new LossSources())
        {
            sources.openJournal(journalDir);
            assertEquals(List.of(), sources.failures());
            assertEquals(List.of(new EventRange(restore.sharedSeq + 1, restore.lost.size())),
                restore.record(LossRecorder.UNKNOWN, sources).get(0).ranges());
        }
        assertEquals(0, run("realign"));
        EventJournal.open(journalDir).close();

        assertEquals(1, EventJournal.generations(journalDir).size());
        Files.delete(journalDir.resolve("kafka.rebuild"));
        Files.delete(journalDir.resolve("cql.rebuild"));
        assertEquals(0, run("realign"));
        assertFalse(Files.exists(journalDir.resolve("cql.rebuild")), "a second run rebuilds nothing");
    }

    @ParameterizedTest
    @CsvSource({"cql.layout=wide, '', ''", "cql.tables.omit=history, '', ''", "cql.layout=compact, '', undo",
        "realign.from=fork, undo, undo"})
    void shouldAskForAnUndoOnlyWithTheSettingsOf08(final String setting, final String ofKafka, final String ofCql)
        throws IOException
    {
        restore.recordAll();
        assertEquals(0, run("realign"));
        settings = setting;

        assertEquals(0, run("realign", "--again"));

        assertEquals(ofKafka, Files.readString(directory.resolve("journal/kafka.rebuild")));
        assertEquals(ofCql, Files.readString(directory.resolve("journal/cql.rebuild")));
    }

    @Test
    void shouldWaiveOnlyOpenCorrectionsAndOnlyWithAReason() throws IOException
    {
        final LossRecord record = restore.recordAll();

        assertEquals(3, run("status"));
        assertEquals(2, run("waive", "--by", "bob", "1.1"));
        assertEquals(2, run("waive", "--by", "bob", "--reason", "paid", "1.1", "9.9"));
        assertFalse(Files.exists(record.folder().resolve("corrections.log")));
        assertEquals(0, run("waive", "--by", "bob", "--reason", "=paid, by \"hand\"", "1.1"));
        assertEquals(3, run("status"));
        assertFalse(output.toString(StandardCharsets.UTF_8).contains(" 1.1 "));
        assertTrue(read(record, "corrections.log").endsWith(",bob,\"'=paid, by \"\"hand\"\"\""));

        assertEquals(0, run("waive", "--by", "bob", "--reason", "a drill", "all"));
        assertEquals(0, run("status"));
        assertFalse(restore.records.hasOpenCorrections());
    }

    private int run(final String verb, final String... more) throws IOException
    {
        final Path config = Files.writeString(directory.resolve("bridge.properties"), """
            cluster.ingress=0=127.0.0.1:1
            cluster.archives=127.0.0.1:1
            cluster.key.file=unused.key
            aeron.dir=unused
            journal.dir=""" + directory.resolve("journal") + "\n" + settings);
        output.reset();
        final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return LossTool.run(
            out, out, Stream.concat(Stream.of(verb, config.toString()), Stream.of(more)).toArray(String[]::new));
    }
}
