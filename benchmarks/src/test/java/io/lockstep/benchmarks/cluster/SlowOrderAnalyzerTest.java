package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.Activity.ThreadName;
import io.lockstep.benchmarks.cluster.SlowOrderAnalyzer.Address;
import io.lockstep.benchmarks.cluster.SlowOrderAnalyzer.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SlowOrderAnalyzerTest
{
    /** Its commit stage lasts from 20 to 120. */
    private static final long[] ORDER = {0, 10, 20, 120, 130, 140};
    private static final Activity WAIT =
        new Activity(Cause.SCHEDULER, new ThreadName("leader", "consensus-modul", 1), 20, 120);

    @ParameterizedTest
    @CsvSource({
        "FSYNC,       follower, archive-conduct, 70, 200, FSYNC,       follower archive-conduct",
        "FSYNC,       follower, archive-conduct, 71, 200, SCHEDULER,   leader consensus-modul",
        "FSYNC,       leader,   event-disk,       0, 200, SCHEDULER,   leader consensus-modul",
        "SAFEPOINT,   follower, VM Thread,        0, 100, SAFEPOINT,   follower VM Thread",
        "SAFEPOINT,   client,   VM Thread,        0, 100, SCHEDULER,   leader consensus-modul",
        "COMPILATION, client,   C2 CompilerThre,  0, 100, COMPILATION, client C2 CompilerThre"})
    void shouldTakeTheFirstCauseThatCoversHalfOfTheLongestStage(
        final Cause cause,
        final String process,
        final String thread,
        final long beginNs,
        final long endNs,
        final Cause expected,
        final String expectedThread)
    {
        final Activity activity = new Activity(cause, new ThreadName(process, thread, 2), beginNs, endNs);
        assertEquals(new Address(Stage.COMMIT, expected, expectedThread),
            new SlowOrderAnalyzer(List.of(WAIT, activity)).address(ORDER));
    }

    @Test
    void shouldNotBlameABusyThreadIfNoneWaitedForACore()
    {
        final Activity polling = new Activity(Cause.RUNNING, new ThreadName("follower", "exchange", 2), 0, 200);
        assertEquals(Cause.OTHER, new SlowOrderAnalyzer(List.of(polling)).address(ORDER).cause());
    }

    @Test
    void shouldSplitOnlyTheSlowestPercent()
    {
        final List<long[]> orders = new ArrayList<>(Collections.nCopies(198, new long[]{0, 1, 2, 3, 4, 9}));
        orders.add(ORDER);
        orders.add(new long[]{0, 4_000, 4_001, 4_002, 4_003, 5_000});
        assertEquals(
            Set.of("| load | commit | scheduler | leader consensus-modul | 50 % | 0 |",
            "| load | send | other |  | 50 % | 5 |"),
            Set.copyOf(new SlowOrderAnalyzer(List.of(WAIT)).rows("load", orders)));
    }
}
