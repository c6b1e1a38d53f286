package io.lockstep.node.storage;

import io.aeron.cluster.RecordingLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class SnapshotSchedulerTest
{
    private static final long INTERVAL_NS = 3_600_000_000_000L;

    private boolean isLeader = true;
    private boolean isWanted;
    private long ageNs = INTERVAL_NS;
    private boolean isAccepted = true;
    private int requestCount;
    private final SnapshotScheduler schedule =
        new SnapshotScheduler(INTERVAL_NS, this::takeWish, () -> isLeader, () -> ageNs, this::request);
    private final long startNs = System.nanoTime();

    private boolean takeWish()
    {
        final boolean wasWanted = isWanted;
        isWanted = false;
        return wasWanted;
    }

    private boolean request()
    {
        requestCount++;
        return isAccepted;
    }

    private int requestsAt(final long sinceStartNs)
    {
        final int before = requestCount;
        schedule.poll(startNs + sinceStartNs);
        return requestCount - before;
    }

    @Test
    void shouldLeaveItToTheLeader()
    {
        isLeader = false;
        assertEquals(0, requestsAt(1));
        isLeader = true;
        assertEquals(1, requestsAt(2));
    }

    @Test
    void shouldNotRepeatAsANewLeaderWhatTheLastOneHadTaken()
    {
        ageNs = INTERVAL_NS / 2;
        assertEquals(0, requestsAt(10 * INTERVAL_NS));
        ageNs = INTERVAL_NS;
        assertEquals(1, requestsAt(10 * INTERVAL_NS + 1));
    }

    @ParameterizedTest
    @CsvSource({"59, 0", "61, 1"})
    void shouldCountFromTheFirstTermAfterARestartWithoutASnapshot(
        final long logAgeMinutes, final int requests, @TempDir final File clusterDir)
    {
        final LatestSnapshotTracker snapshots = new LatestSnapshotTracker(clusterDir, () -> 0);
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        try (RecordingLog log = new RecordingLog(clusterDir, true))
        {
            assertEquals(LatestSnapshotTracker.NONE, snapshots.logPosition());
            log.appendTerm(0, 0, 0, nowNs - TimeUnit.MINUTES.toNanos(logAgeMinutes));
            log.appendTerm(0, 1, 4096, nowNs);
        }

        ageNs = snapshots.replayAgeNs();

        assertEquals(requests, requestsAt(1));
        assertEquals(LatestSnapshotTracker.NONE, snapshots.ageSeconds());
    }

    @Test
    void shouldTryAgainAtOnceWhenNotHeardAndAnIntervalLaterWhenItFailed()
    {
        isAccepted = false;
        assertEquals(1, requestsAt(1));
        isAccepted = true;
        assertEquals(1, requestsAt(2));
        assertEquals(0, requestsAt(INTERVAL_NS));
        assertEquals(1, requestsAt(INTERVAL_NS + 2));
    }

    @Test
    void shouldTakeOneWhenWantedHoweverYoungTheLastIs()
    {
        ageNs = 0;
        assertEquals(0, requestsAt(1));
        isWanted = true;
        isAccepted = false;
        assertEquals(1, requestsAt(2));
        isAccepted = true;
        assertEquals(1, requestsAt(3), "the wish stands until it is heard");
        assertEquals(0, requestsAt(4));
    }

    @Test
    void shouldReadNothingOnceClosed()
    {
        schedule.close();
        assertFalse(schedule.poll(startNs + 1));
        assertEquals(0, requestCount);
    }
}
