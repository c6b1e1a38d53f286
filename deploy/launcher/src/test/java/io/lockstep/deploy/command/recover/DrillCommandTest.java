package io.lockstep.deploy.command.recover;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class DrillCommandTest
{
    @Test
    void shouldTakeTheNewestFinishedBackupOfAFolder(@TempDir final Path folder) throws IOException
    {
        assertEquals(folder, DrillCommand.newestIn(folder));
        for (final String name : List.of("2026-03-02T00-12-30Z", "2026-03-01T23-00-00Z", "2026-03-03T00-00-00Z.part"))
        {
            Files.createDirectories(folder.resolve(name).resolve("archive"));
        }
        final Path newest = folder.resolve("2026-03-02T00-12-30Z");

        assertEquals(newest, DrillCommand.newestIn(folder));
        assertEquals(newest, DrillCommand.newestIn(newest));
    }
}
