package io.lockstep.logging;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LogRotatorTest
{
    @Test
    void shouldKeepTheNewestFilesOfALogThatStaysOpen(@TempDir final Path dir) throws IOException
    {
        try (OutputStream log = new FileOutputStream(dir.resolve("node0.log").toFile(), true))
        {
            for (final String line : new String[]{"first\n", "second\n", "third\n", "fourth\n", "5\n"})
            {
                log.write(line.getBytes(StandardCharsets.US_ASCII));
                LogRotator.rotate(dir, 4);
            }
        }

        assertEquals("5\n", Files.readString(dir.resolve("node0.log")));
        assertEquals("fourth\n", Files.readString(dir.resolve("node0.log.1")));
        assertEquals("second\n", Files.readString(dir.resolve("node0.log.3")));
        assertEquals(1 + LogRotator.KEPT_COUNT, dir.toFile().list().length);
    }
}
