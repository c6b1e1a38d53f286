package io.lockstep.gateway.fix;

import io.lockstep.gateway.report.ReportId;
import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SessionJournalTest
{
    @TempDir
    private Path directory;
    private final AtomicLong clusterTimeMs = new AtomicLong(System.currentTimeMillis());

    private SessionJournal open() throws IOException
    {
        return new SessionJournal(directory.resolve("session"), 1_000, () -> {});
    }

    private static long countFrom(final SessionJournal journal, final long seqNum)
    {
        try (SentMessageCursor cursor = journal.openCursor())
        {
            cursor.seek(seqNum);
            return Stream.generate(cursor::next).takeWhile(Objects::nonNull).count();
        }
    }

    private static void send(final SessionJournal journal, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            final long seqNum = journal.lastSentSeqNum() + 1;
            journal.lastReport(new ReportId(seqNum, 1));
            journal.onSent(seqNum, 1, "8", new byte[46]);
            journal.flush();
        }
    }

    @Test
    void shouldKeepTwoGenerationsAndAdmitWhatItHasLost() throws IOException
    {
        try (SessionJournal journal = open())
        {
            send(journal, 25);
            assertEquals(15, countFrom(journal, 11));
            assertEquals(0, countFrom(journal, 10));
        }
    }

    @Test
    void shouldRecoverTheNumberAndTheReportOfOneRecordWhereverTheFileWasTorn() throws IOException
    {
        try (SessionJournal journal = open())
        {
            send(journal, 12);
        }
        final byte[] whole = Files.readAllBytes(directory.resolve("session"));
        for (int length = 0; length <= whole.length; length++)
        {
            Files.write(directory.resolve("session"), Arrays.copyOf(whole, length));
            try (SessionJournal journal = open())
            {
                final long last = 10 + length / 100;
                assertEquals(List.of(last, last), List.of(journal.lastSentSeqNum(), journal.lastReport().eventSeq()));
                send(journal, 1);
                assertEquals(last + 1, countFrom(journal, 1));
            }
        }
    }

    private SessionDirectory openDirectory()
    {
        return new SessionDirectory(directory, new FixLimits(9, 0, 1, 0, 1_024, 262_144), clusterTimeMs::get);
    }

    /** The days count from this host's time when the session was written. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                          | cluster then | closed | host now | cluster now | kept
        a week has passed               | 0            | true   | 8        | 8           | false
        the host leaps                  | 0            | true   | 365      | 6           | true
        the cluster leaps               | 0            | true   | 6        | 365         | true
        the host was slow               | 365          | true   | 371      | 371         | true
        the host was slow, and crashed  | 365          | false  | 371      | 371         | true
        a week has passed since a crash | 365          | false  | 373      | 373         | false
        """)
    void shouldExpireASessionOnlyIfBothClocksSaySo(
        final String name, final int clusterThen, final boolean isClosed, final int hostNow, final int clusterNow,
        final boolean isKept)
    {
        final long writtenMs = clusterTimeMs.getAndAdd(TimeUnit.DAYS.toMillis(clusterThen));
        try (SessionDirectory before = openDirectory(); SessionDirectory after = openDirectory())
        {
            final SessionJournal journal = before.open(7, SessionKind.DROP_COPY, "name");
            send(journal, 1);
            if (isClosed)
            {
                journal.close();
            }
            else
            {
                before.sweep(writtenMs);
            }

            clusterTimeMs.set(writtenMs + TimeUnit.DAYS.toMillis(clusterNow));
            after.sweep(writtenMs + TimeUnit.DAYS.toMillis(hostNow));

            assertEquals(isKept, Files.exists(directory.resolve("7-DROP_COPY-name")));
        }
    }

    @Test
    void shouldDeleteSurplusAndIdleSessionsButNoOpenOne()
    {
        try (SessionDirectory sessions = openDirectory();
            SessionJournal open = sessions.open(8, SessionKind.DROP_COPY, "open"))
        {
            send(open, 1);
            IntStream.range(0, 12).forEach((i) -> sessions.open(7, SessionKind.DROP_COPY, "name" + i).close());

            sessions.sweep(clusterTimeMs.get());
            assertEquals(9, UncheckedIo.list(directory).size());
            clusterTimeMs.addAndGet(2 * SessionDirectory.MAX_IDLE_MS);
            sessions.sweep(clusterTimeMs.get());
            assertEquals(List.of(directory.resolve("8-DROP_COPY-open")), UncheckedIo.list(directory));
        }
    }
}
