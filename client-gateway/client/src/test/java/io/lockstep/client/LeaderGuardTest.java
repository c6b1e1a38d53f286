package io.lockstep.client;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.util.List;
import java.util.concurrent.TimeUnit;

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
        final LeaderGuard guard = new LeaderGuard(
            mark, new EventTail.Context().archives("127.0.0.1:1," + leader.endpoint()).key(ArchiveNode.KEY),
            System.out::println);
        guard.alsoRequire(() -> List.of(seen));
        final long beginNs = System.nanoTime();
        guard.onLeader(1, beginNs);
        Await.until(() -> "a verdict on " + seen, () ->
            guard.poll(connection, System.nanoTime()) >= 0 && (!guard.isHolding() || null != guard.refusal()));
        System.out.println("verdict after " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) + " ms");
        guard.stop();
        return guard.refusal();
    }
}
