package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.file.OrderCodec;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.projection.OrderTerms;
import io.lockstep.projection.OrderView;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReportJournalTest
{
    private static final long OWN = 7;

    @TempDir
    private Path directory;
    private SegmentLog log;
    private ReportJournal journal;

    @BeforeEach
    void create() throws IOException
    {
        reopen();
        journal.reset(0, 0);
    }

    @AfterEach
    void close()
    {
        CloseHelper.close(journal);
    }

    private void reopen() throws IOException
    {
        close();
        log = new SegmentLog(directory);
        journal = new ReportJournal(log);
    }

    static byte[] payload(final long orderId)
    {
        final ModelSerializer image = ModelSerializer.empty();
        final OrderTerms terms = new OrderTerms(orderId, OWN, 1, "id", 1, 1, 0, 0, 0, 0, Side.BUY, OrderType.LIMIT,
            TimeInForce.GTC, SelfTradePrevention.NONE, 0, 0);
        ReportCodec.write(ChangeReport.ofAcceptance(0, 0, new OrderView(terms, OrderCodec.BLANK.progress())), image);
        return Arrays.copyOf(image.array(), image.length());
    }

    private static ModelSerializer report(final long accountId, final long accountSeq, final long eventSeq)
    {
        final ModelSerializer report = ModelSerializer.empty();
        report.value(accountId);
        report.value(accountSeq);
        report.value(eventSeq);
        report.bytes(payload(accountSeq));
        return report.reader();
    }

    /** Report n is of order n and of event 10 n. */
    private void append(final long firstSeq, final long lastSeq, final int otherAccounts) throws IOException
    {
        for (long seq = firstSeq; seq <= lastSeq; seq++)
        {
            for (long account = OWN; account <= OWN + otherAccounts; account++)
            {
                journal.append(report(account, seq, 10 * seq));
            }
        }
        journal.mark(10 * lastSeq, lastSeq);
    }

    private static String text(final ReportPage page)
    {
        final List<ChangeReport> reports = page.reports();
        return reports.isEmpty() ? page.status().name() :
            reports.get(0).order().orderId() + ".." + reports.getLast().order().orderId();
    }

    @Test
    void shouldReadAsManyRecordsWhateverOtherAccountsDo() throws IOException
    {
        final List<Long> readCounts = new ArrayList<>();
        for (final int otherAccounts : List.of(0, 20))
        {
            journal.reset(0, 0);
            append(1, 2_000, otherAccounts);
            journal.roll();
            append(2_001, 5_000, otherAccounts);
            reopen();
            assertEquals("18..273", text(journal.after(OWN, 17)));
            readCounts.add(log.readCount());
        }
        assertEquals(readCounts.get(0), readCounts.get(1));
        assertTrue(readCounts.get(0) < ReportJournal.PAGE_LENGTH + 64, readCounts.toString());
        for (long seq = 0; seq < 5_000; seq += 37)
        {
            assertEquals(seq + 1 + ".." + Math.min(seq + 256, 5_000), text(journal.after(OWN, seq)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # Reports 1 to 20 are deleted. Event 410 is a trade between the orders 41 and 42.
        7 | 190-19 | EXPIRED
        7 | 199-0  | EXPIRED
        7 | 200-20 | 21..42
        7 | 205-0  | 21..42
        7 | 320-32 | 33..42
        7 | 320-31 | UNKNOWN_SEQUENCE
        7 | 321-32 | UNKNOWN_SEQUENCE
        7 | 410-41 | 42..42
        7 | 410-42 | COMPLETE
        7 | 411-0  | UNKNOWN_SEQUENCE
        # Account 8 has been idle since, and 9 has never traded.
        8 | 190-19 | EXPIRED
        8 | 200-20 | COMPLETE
        9 | 0-0    | COMPLETE
        9 | 320-32 | UNKNOWN_SEQUENCE
        """)
    void shouldContinueAfterAnExecIdOnlyIfNothingIsMissing(final long accountId, final String id, final String page)
        throws IOException
    {
        append(1, 20, 1);
        journal.roll();
        append(21, 41, 0);
        journal.append(report(OWN, 42, 410));
        journal.mark(410, 0);
        assertTrue(log.deleteFirstBefore(Long.MAX_VALUE));
        reopen();

        assertEquals(page, text(journal.after(accountId, ReportId.parse(id))));
        assertEquals("EXPIRED 21..42", text(journal.after(OWN, 19)) + ' ' + text(journal.after(OWN, 20)));
    }

    @Test
    void shouldResumeAtTheLastMarkWhereverTheFileWasTorn() throws IOException
    {
        append(1, 3, 0);
        journal.roll();
        append(4, 5, 0);
        final Path last = Collections.max(UncheckedIo.list(directory));
        final byte[] whole = Files.readAllBytes(last);
        for (int length = 0; length < whole.length; length++)
        {
            Files.write(last, Arrays.copyOf(whole, length));
            reopen();
            assertEquals("30 3 1..3",
                journal.eventSeq() + " " + journal.chainHash() + ' ' + text(journal.after(OWN, 0)), "at " + length);
        }
        append(4, 6, 0);
        assertEquals("1..6", text(journal.after(OWN, 0)));
    }

    @Test
    void shouldNotReturnACorruptReport() throws IOException
    {
        append(1, 3, 0);
        final Path file = UncheckedIo.list(directory).get(0);
        final byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThrows(IOException.class, () -> journal.after(OWN, 0));
    }

    @Test
    void shouldNotTakeAnEventOfALostHistoryForOneOfThePresent() throws IOException
    {
        final ReportId lost = new ReportId(20, journal.epochId());
        journal.reset(5, 0);
        append(1, 3, 0);

        assertEquals("EXPIRED", text(journal.after(OWN, lost)));
        assertEquals("3..3", text(journal.after(OWN, new ReportId(20, journal.epochId()))));
    }
}
