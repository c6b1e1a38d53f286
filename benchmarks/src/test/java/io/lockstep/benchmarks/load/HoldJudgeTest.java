package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HoldJudgeTest
{
    private final Map<String, LagSeries> lags = new LinkedHashMap<>();

    private void lag(final String name, final long... samplesMs)
    {
        final LagSeries series = new LagSeries();
        LongStream.of(samplesMs).map(TimeUnit.MILLISECONDS::toNanos).forEach(series::add);
        lags.put(name, series);
    }

    private static LoadSession.Outcome outcome(final List<String> voidReasons, final long rejects, final long p99Ms)
    {
        final Histogram latenciesNs = new Histogram(4);
        latenciesNs.recordValueWithCount(TimeUnit.MILLISECONDS.toNanos(p99Ms), 99);
        latenciesNs.recordValue(TimeUnit.SECONDS.toNanos(5));
        final Histogram rowsNs = new Histogram(4);
        rowsNs.recordValue(TimeUnit.MILLISECONDS.toNanos(10 * p99Ms));
        return new LoadSession.Outcome(null, voidReasons, rejects, 0, latenciesNs, latenciesNs, null, null, rowsNs);
    }

    @Test
    void shouldAcceptAPassingStallAndASteadyLag()
    {
        lag("gateway", 0, 999, 0, 0);
        lag("follower", 0, 0, 0, 0, 0, 5_000, 0, 0, 0, 0, 0, 2_000);
        lag("bridge", 3_000, 3_000, 3_000, 3_500);

        assertEquals(List.of(), HoldJudge.reasons(outcome(List.of(), 0, 99), lags, false, false));
    }

    @Test
    void shouldNameEveryReason()
    {
        lag("gateway", 0, 1_000, 0, 0);
        lag("bridge", 0, 200, 400, 600);

        assertEquals(
            List.of(
                "1 with unknown outcome",
                "2 rejected",
                "p99 of the orders is 100 ms, not under 100 ms",
                "p99 of the cancels is 100 ms, not under 100 ms",
                "p99 of the trade rows is 1.0 s, not under 1 s",
                "the gateway lagged 1.0 s, not under 1 s",
                "the bridge lag grew by 0.6 s, over 0.5 s",
                "no node completed a snapshot within the run",
                "stopped early"),
            HoldJudge.reasons(outcome(List.of("1 with unknown outcome"), 2, 100), lags, true, true));
    }

    @Test
    void shouldGiveUpOnlyOnceTheWholeRunsP99IsLost()
    {
        final LoadPlan plan = new LoadPlan("t", 100, 1_000_000_000L, 10_000_000_000L, 2, 0, 0, 0);
        final RunProgress progress = new RunProgress(0);
        lag("gateway", 0);

        progress.slowOrders = 10;
        assertFalse(HoldJudge.cannotHold(plan, progress, lags));
        progress.slowOrders = 11;
        assertTrue(HoldJudge.cannotHold(plan, progress, lags));
    }
}
