package io.lockstep.client;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The guard against the real archive of a leader that has 20 events. */
@Timeout(120)
class LeaderGuardTest
{
    private static final int LAST_SEQ = 20;
    private static final EventScript SCRIPT = new EventScript(0x5EED, LAST_SEQ + 1);
    private static final EventScript FORK = SCRIPT.fork(10);

    @TempDir
    private static File folder;
    private static ArchiveNode leader;
    private static AeronConnection connection;
    private static HistoryMark mark;

    @BeforeAll
    static void start()
    {
        leader = new ArchiveNode(new File(folder, "leader")).recorded(SCRIPT.head(LAST_SEQ));
        connection = new AeronConnection(null, null, "test", Throwable::printStackTrace);
        connection.aeron();
        mark = new HistoryMark(new File(folder, "mark").toPath(), System.out::println);
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(mark, connection, leader);
    }

    @Test
    void shouldAcceptALeaderThatHasWhatWasSeen()
    {
        assertNull(refusalOf(read(SCRIPT, 1)));
        assertNull(refusalOf(read(FORK, 10)));
        assertNull(refusalOf(read(SCRIPT, LAST_SEQ)));
        assertNull(refusalOf(SeenHistory.of(SCRIPT.checkpoint(LAST_SEQ), SCRIPT.checkpoint(LAST_SEQ))));
        assertNull(refusalOf(replied(LAST_SEQ, timeNs(LAST_SEQ))));
    }

    @Test
    void shouldRefuseAnotherHistoryAlsoOfTheSameLength()
    {
        assertRefused("has another chain hash", read(FORK, 11));
        assertRefused("has another history", read(FORK, LAST_SEQ));
        assertRefused("has another history", SeenHistory.of(FORK.checkpoint(11), FORK.checkpoint(11)));
        assertRefused("younger than the reply", replied(LAST_SEQ, timeNs(LAST_SEQ) - 1));
    }

    @Test
    void shouldRefuseALeaderThatLacksAnEventWhichOnlyAReplyHasNamed()
    {
        assertRefused("lacks event 21", replied(LAST_SEQ + 1, Long.MAX_VALUE));
    }

    /** The leader of term 0, or of 1, was confirmed. Event 12 of term 0 was read, and a reply has named event 14. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        it has exactly what was seen            | 1 | 1 | 0  | 14 | NOTHING    | true
        it has more, after failed ballots       | 3 | 3 | 0  | 19 | NOTHING    | true
        it lacks the event of the reply         | 1 | 1 | 0  | 13 | NOTHING    | false
        it has missed the confirmed term        | 1 | 1 | -1 | 19 | NOTHING    | false
        it continues a term that was not seen   | 2 | 2 | 1  | 19 | NOTHING    | false
        the report is that of another term      | 2 | 1 | 0  | 19 | NOTHING    | false
        an event of a later term was read       | 2 | 2 | 0  | 19 | LATER_TERM | false
        an event of an earlier term was read    | 2 | 2 | 1  | 19 | OLD_TERM   | false
        its last event has another hash         | 1 | 1 | 0  | 14 | OTHER_HASH | false
        its last event has the same hash        | 1 | 1 | 0  | 14 | SAME_HASH  | true
        the event stream contradicts the mark   | 1 | 1 | 0  | 19 | DOUBT      | false
        a store claims more                     | 1 | 1 | 0  | 19 | CLAIM      | false
        the session was lost                    | 1 | 1 | 0  | 19 | NO_SESSION | false
        """)
    void shouldSkipTheReplayOnlyIfTheReportContinuesTheConfirmedTerm(
        final String name,
        final long termId,
        final long reportedTermId,
        final long previousTermId,
        final long eventSeq,
        final Meanwhile meanwhile,
        final boolean isReleased,
        final @TempDir Path own)
    {
        for (final boolean isReportFirst : List.of(true, false))
        {
            try (HistoryMark seen = new HistoryMark(own.resolve("mark" + isReportFirst), System.out::println))
            {
                final LeaderGuard guard = newGuard(seen);
                guard.onLeader(1, Meanwhile.OLD_TERM == meanwhile ? 1 : 0, 0);
                guard.poll(connection, 0);
                assertFalse(guard.isHolding());
                markEvent(seen, SCRIPT, 12);
                seen.onReply(14, Long.MAX_VALUE);
                switch (meanwhile)
                {
                    case LATER_TERM -> markEvent(seen, SCRIPT.fork(12), 13);
                    case OTHER_HASH, SAME_HASH -> markEvent(seen, SCRIPT, 14);
                    case DOUBT -> seen.doubt();
                    case CLAIM -> guard.alsoRequire(() -> List.of(read(FORK, LAST_SEQ)));
                    case NO_SESSION -> guard.stop();
                    default -> assertFalse(guard.isStale());
                }

                final long hash = (Meanwhile.OTHER_HASH == meanwhile ? FORK : SCRIPT).chainHash((int)eventSeq - 1);
                final Runnable report =
                    () -> guard.onTermReport(new LeaderGuard.TermStart(reportedTermId, previousTermId, eventSeq, hash));
                final Runnable notice = () -> guard.onNextLeader(0, termId, 0);
                (isReportFirst ? List.of(report, notice) : List.of(notice, report)).forEach(Runnable::run);

                assertEquals(isReleased, !guard.isHolding());
            }
        }
    }

    enum Meanwhile
    {
        NOTHING,
        LATER_TERM,
        OLD_TERM,
        OTHER_HASH,
        SAME_HASH,
        DOUBT,
        CLAIM,
        NO_SESSION
    }

    private static void markEvent(final HistoryMark seen, final EventScript script, final int eventSeq)
    {
        final Checkpoint before = script.checkpoint(eventSeq - 1);
        seen.onEvent(
            script.event(eventSeq - 1), 0, eventSeq, script.chainHash(eventSeq - 1), before.position(),
            before.chainHash());
    }

    private static LeaderGuard newGuard(final HistoryMark seen)
    {
        return new LeaderGuard(
            seen, new EventTail.Context().archives("127.0.0.1:1," + leader.endpoint()).key(ArchiveNode.KEY),
            System.out::println);
    }

    private static long timeNs(final int eventSeq)
    {
        return HistoryMark.timeNsOf(SCRIPT.event(eventSeq - 1), 0);
    }

    private static SeenHistory read(final EventScript script, final int eventSeq)
    {
        return SeenHistory.of(script.checkpoint(eventSeq - 1), script.checkpoint(eventSeq));
    }

    private static SeenHistory replied(final long eventSeq, final long timeNs)
    {
        return new SeenHistory(SCRIPT.checkpoint(4), 5, SCRIPT.checkpoint(5).chainHash(), eventSeq, timeNs);
    }

    private static void assertRefused(final String reason, final SeenHistory seen)
    {
        final String refusal = refusalOf(seen);
        assertTrue(null != refusal && refusal.contains(reason), refusal);
    }

    private static String refusalOf(final SeenHistory seen)
    {
        final LeaderGuard guard = newGuard(mark);
        guard.alsoRequire(() -> List.of(seen));
        final long beginNs = System.nanoTime();
        guard.onLeader(1, 0, beginNs);
        Await.until(() -> "a verdict on " + seen, () ->
            guard.poll(connection, System.nanoTime()) >= 0 && (!guard.isHolding() || null != guard.refusal()));
        System.out.println("verdict after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) + " ms");
        guard.stop();
        return guard.refusal();
    }
}
