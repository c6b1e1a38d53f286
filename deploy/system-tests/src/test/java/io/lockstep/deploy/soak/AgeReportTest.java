package io.lockstep.deploy.soak;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.soak.UsageMeter.Usage;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AgeReportTest
{
    private static final long MB = 1 << 20;

    @Test
    void shouldJudgeOnlyTheBytes()
    {
        final Usage young = new Usage(1_000, 1_000 * MB, 50 * MB, 0);
        final AgeReport report = new AgeReport(
            Map.of("start", young, "backup", young, "election", new Usage(1_000, 10 * MB, 50 * MB, 0)),
            Map.of("start", new Usage(9_000, 1_300 * MB, 500 * MB, 0),
            "backup", new Usage(1_000, 1_301 * MB, 50 * MB, 0),
            "election", new Usage(1_000, 138 * MB, 50 * MB, 0)));

        assertEquals(List.of("backup"), report.growing());
        assertTrue(report.table().contains("| start | 1; 9; 9.00 | 1000; 1300; 1.30 | 50; 500; 10.00 |"));
    }

    @Test
    void shouldCountTheReadsOfACommandOnlyForItsOwnOperation()
    {
        final UsageMeter meter = new UsageMeter(List::of);
        final ProcessBuilder reader = new ProcessBuilder("dd", "if=/dev/zero", "of=/dev/null", "bs=1M", "count=500");
        final Usage reading = meter.measure(() -> Foreground.run("dd", reader, Await.TIMEOUT_MS));
        final Usage idle = meter.measure(Await::pause);

        assertTrue(reading.readBytes() >= 500 * MB, reading.toString());
        assertTrue(idle.readBytes() < 100 * MB, idle.toString());
    }
}
