package io.lockstep.node;

import io.aeron.cluster.RecordingLog;
import io.lockstep.aeronpatch.RecordingLogImage;
import io.lockstep.aeronpatch.TermEndCache;
import io.lockstep.aeronpatch.UncommittedLogTruncator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A recording log of 100 terms, each with two snapshots. Snapshot n has the recordings 2n + 1 and 2n + 2. */
class RecordingLogAgeTest
{
    private static final int TERMS = 100;
    private static final long TERM_BYTES = 4096;

    @TempDir
    private Path dir;
    private Path file;

    @BeforeEach
    void age()
    {
        file = dir.resolve(RecordingLogImage.FILE);
        try (RecordingLog log = new RecordingLog(dir.toFile(), true))
        {
            long id = 1;
            for (long term = 0; term < TERMS; term++)
            {
                final long base = term * TERM_BYTES;
                log.appendTerm(0, term, base, 0);
                for (final long position : List.of(base + 64, base + 128))
                {
                    log.appendSnapshot(id++, term, base, position, 0, 0);
                    log.appendSnapshot(id++, term, base, position, 0, -1);
                }
            }
        }
    }

    @Test
    void shouldReadEachEntryOnceAndSeeANewTermAtOnce() throws IOException
    {
        final TermEndCache ends = new TermEndCache(dir.toFile());
        assertEquals(TERM_BYTES, ends.applyAsLong(0));
        assertEquals(Long.MAX_VALUE, ends.applyAsLong(TERMS - 1));

        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            log.appendTerm(0, TERMS, TERMS * TERM_BYTES, 0);
        }
        // A second read would find that term 0 begins at 0, and so does term 1.
        final byte[] changed = Files.readAllBytes(file);
        changed[5 * 64 + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET + 1] = 0;
        Files.write(file, changed, StandardOpenOption.WRITE);

        assertEquals(TERMS * TERM_BYTES, ends.applyAsLong(TERMS - 1));
        assertEquals(TERM_BYTES, ends.applyAsLong(0));
        assertEquals(0, new TermEndCache(dir.toFile()).applyAsLong(0));
    }

    @Test
    void shouldKeepTheNewestSnapshotsAndTheTermsThatAPeerMayAskAbout() throws IOException
    {
        final RecordingLogImage pruned =
            new RecordingLogImage(Files.readAllBytes(file)).withoutPurged((id) -> true, 98 * TERM_BYTES);
        Files.write(file, pruned.bytes());

        assertEquals(Set.of(97L, 98L, 99L), UncommittedLogTruncator.terms(dir.toFile()).keySet());
        assertEquals((3 + 4) * 64, Files.size(file));
        try (RecordingLog log = new RecordingLog(dir.toFile(), false))
        {
            assertEquals(4 * TERMS - 1, log.getLatestSnapshot(0).recordingId);
        }
    }

    @Test
    void shouldKeepASnapshotWithARecordingLeftAndEveryTermSinceIt() throws IOException
    {
        final RecordingLogImage pruned =
            new RecordingLogImage(Files.readAllBytes(file)).withoutPurged((id) -> 4 * 90 + 1 != id, Long.MAX_VALUE);

        assertEquals(3, pruned.snapshots().size());
        assertEquals((10 + 6) * 64, pruned.bytes().length);
    }
}
