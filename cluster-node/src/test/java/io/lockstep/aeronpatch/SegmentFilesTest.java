package io.lockstep.aeronpatch;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static io.lockstep.sbe.EventStream.TERM_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SegmentFilesTest
{
    private static final int FILE_LENGTH = 4 * TERM_LENGTH;

    @TempDir
    private Path archiveDir;
    private SegmentFiles files;

    @BeforeEach
    void begin()
    {
        // The recording begins in the second term of its first file.
        files = new SegmentFiles(archiveDir, 7, TERM_LENGTH + 32, FILE_LENGTH, TERM_LENGTH);
    }

    @Test
    void shouldKnowWhereAFileEnds()
    {
        final long end = TERM_LENGTH + FILE_LENGTH;
        assertEquals(end, files.endOfFile(TERM_LENGTH + 32));
        assertEquals(end, files.endOfFile(end - 32));
        assertEquals(end + FILE_LENGTH, files.endOfFile(end));
    }

    @Test
    void shouldForceTheFilesThatAreThere() throws IOException
    {
        final Path first = files.file(TERM_LENGTH);
        Files.createFile(first);
        files.syncFrom(TERM_LENGTH + 32);
        files.syncFrom(TERM_LENGTH + FILE_LENGTH);
        Files.delete(first);
        Files.delete(archiveDir);
        assertThrows(UncheckedIOException.class, () -> files.syncFrom(TERM_LENGTH + 32));
    }
}
