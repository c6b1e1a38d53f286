package io.lockstep.service.events;

import io.lockstep.aeronpatch.SegmentFiles;
import io.lockstep.core.types.InvariantViolation;
import io.lockstep.sbe.EventStream;
import io.lockstep.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventFsyncWorkerTest
{
    private static final long RECORDING_ID = 5;
    private static final int FILE_LENGTH = 4 * EventStream.TERM_LENGTH;

    private final List<Integer> levels = new CopyOnWriteArrayList<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    @TempDir
    private Path folder;
    private EventFsyncWorker disk;

    @AfterEach
    void close()
    {
        disk.close();
    }

    private void open(final int syncLevel)
    {
        disk = new EventFsyncWorker(folder.resolve("archive"), levels::add, syncLevel, Thread::new, errors::add);
    }

    private void start() throws IOException
    {
        Files.createDirectory(folder.resolve("archive"));
        disk.start(new SegmentFiles(
            folder.resolve("archive"), RECORDING_ID, 0, FILE_LENGTH, EventStream.TERM_LENGTH), 0);
    }

    @Test
    void shouldLetTheArchiveForceAllOtherRecordings()
    {
        open(1);
        disk.beginUnsynced(() -> assertEquals(List.of(0), levels));
        assertEquals(List.of(0, 1), levels);
        assertThrows(IllegalStateException.class, () -> disk.beginUnsynced(() ->
        {
            throw new IllegalStateException();
        }));
        assertEquals(List.of(0, 1, 0, 1), levels);
    }

    @Test
    void shouldForceNothingWhereTheArchiveDoesNot()
    {
        open(0);
        disk.start(null, RECORDING_ID, 0);
        assertTrue(disk.isSynced(Long.MAX_VALUE));
        assertEquals(Long.MAX_VALUE, disk.endOfFile(0));
    }

    @Test
    void shouldForceWhatIsRecorded() throws IOException
    {
        open(1);
        start();
        assertEquals(FILE_LENGTH, disk.endOfFile(0));
        assertTrue(disk.isSynced(0));
        assertFalse(disk.isSynced(960), "nothing is recorded yet");
        disk.onRecorded(960);
        Await.until("forced", () -> disk.isSynced(960));
        assertFalse(disk.isSynced(992));
    }

    @Test
    void shouldFailWithTheDisk() throws IOException
    {
        open(1);
        start();
        Files.delete(folder.resolve("archive"));
        disk.onRecorded(960);
        Await.until("the disk fails", () -> !errors.isEmpty());
        assertInstanceOf(UncheckedIOException.class, errors.get(0));
        Await.until("nobody waits in vain", () ->
        {
            try
            {
                return disk.isSynced(960);
            }
            catch (final InvariantViolation ex)
            {
                return true;
            }
        });
        assertThrows(InvariantViolation.class, () -> disk.isSynced(960));
    }
}
