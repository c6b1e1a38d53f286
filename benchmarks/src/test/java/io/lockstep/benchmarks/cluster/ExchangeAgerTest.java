package io.lockstep.benchmarks.cluster;

import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.RecordingLogFile;
import io.lockstep.node.storage.StorageContext;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.sbe.archive.EventArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("system")
class ExchangeAgerTest
{
    @Test
    @Tag("slow")
    void shouldSpreadADayOverTheClusterTimeBeforeNow(@TempDir final Path dir) throws IOException
    {
        final Path node = dir.resolve("node0");
        final EventArchive archive = new EventArchive(Files.createDirectory(dir.resolve("archive")));
        Files.createFile(archive.dir().resolve(EventArchive.MARKER));
        ExchangeAger.make(1, 20 << 20, new ExchangeAger.Genesis(7, FeatureLevel.LATEST),
            new ExchangeAger.Archive(archive.dir(), true), List.of(node));

        assertEquals(1, archive.files().size());
        try (RecordingLog log = RecordingLogFile.open(node.resolve(StorageContext.CLUSTER_FOLDER).toFile()))
        {
            assertEquals(24, hoursAgo(log.findLastTerm().timestamp));
            // The clock steps while the last snapshot is taken.
            assertEquals(0.5, hoursAgo(log.getLatestSnapshot(0).timestamp), 0.5);
        }
    }

    private static long hoursAgo(final long timeNs)
    {
        return Math.round((System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(timeNs)) / 3_600_000.0);
    }
}
