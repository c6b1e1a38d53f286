package io.lockstep.deploy.hosts;

import io.lockstep.metrics.ScheduledJob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class JobsReportTest
{
    @TempDir
    private Path dir;

    private String status(final int trial)
    {
        final StringWriter text = new StringWriter();
        new JobsReport(Map.of(
            "node0", "\nlockstep_node_trial " + trial + "\n" + ScheduledJob.BACKUP.textBeside(dir.resolve("node")),
            "bridge", ScheduledJob.VERIFY.textBeside(dir.resolve("journal"))))
            .print(new PrintWriter(text), Instant.ofEpochSecond(100 * 3_600));
        return text.toString();
    }

    @Test
    void shouldNameJobsThatNeverRanExceptInATrial()
    {
        assertTrue(status(0).contains("last backup: NONE") && status(0).contains("last verify: NONE"), status(0));
        assertEquals("", status(1));
    }

    @Test
    void shouldShowTheAgeAndTheResultFromTheJobsFiles() throws IOException
    {
        final String backup = "# TYPE lockstep_backup_time_seconds gauge\nlockstep_backup_time_seconds 3600\n";
        Files.writeString(dir.resolve("backup.prom"), backup + "lockstep_ready 1\nlockstep_backup_bytes x\n");
        Files.writeString(dir.resolve("verify.prom"), "lockstep_verify_ok 0\nlockstep_verify_time_seconds 349200\n");

        assertEquals("\nlast backup: 99 h ago, OVERDUE\nlast verify: 3 h ago, FAILED\n", status(0));
        assertEquals(backup, ScheduledJob.BACKUP.textBeside(dir.resolve("node")));
    }
}
