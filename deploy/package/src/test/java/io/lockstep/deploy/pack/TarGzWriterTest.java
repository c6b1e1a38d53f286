package io.lockstep.deploy.pack;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TarGzWriterTest
{
    private static final Instant TIME = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    private Path dir;

    @Test
    void shouldGiveTheSameBytesWhoeverWroteTheFilesAndWhen() throws IOException
    {
        final Path first =
            archive(dir.resolve("first"), List.of("bin/run", "lib/a.jar", "lib/b.jar"), 1_000, "rw-------");
        final Path second =
            archive(dir.resolve("second"), List.of("lib/b.jar", "bin/run", "lib/a.jar"), 2_000, "rwxrwxr-x");

        assertArrayEquals(Files.readAllBytes(first), Files.readAllBytes(second));
        final List<String> entries = new ArrayList<>();
        try (TarArchiveInputStream tar =
            new TarArchiveInputStream(new GzipCompressorInputStream(Files.newInputStream(first))))
        {
            for (TarArchiveEntry entry = tar.getNextEntry(); null != entry; entry = tar.getNextEntry())
            {
                entries.add(entry.getName() + " " + Integer.toOctalString(entry.getMode() & 0777));
                assertEquals(TIME, entry.getModTime().toInstant());
            }
        }
        assertEquals(
            List.of("p/ 755", "p/bin/ 755", "p/bin/run 755", "p/lib/ 755", "p/lib/a.jar 644", "p/lib/b.jar 644"),
            entries);
    }

    private static Path archive(final Path parent, final List<String> names, final long timeMs, final String rights)
        throws IOException
    {
        for (final String name : names)
        {
            final Path file = parent.resolve("p").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, name);
            Files.setLastModifiedTime(file, FileTime.fromMillis(timeMs));
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(rights));
        }
        final Path archive = parent.resolve("p.tar.gz");
        TarGzWriter.write(parent.resolve("p"), TIME, archive);
        return archive;
    }
}
