package io.lockstep.deploy.chaos.topology;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCorrupterTest
{
    private static final int LENGTH = 1 << 20;
    private static final int WRITTEN = 50_000;

    @TempDir
    private Path data;

    /** As a recording: the written part first, then nothing. */
    private static byte[] content()
    {
        final byte[] content = new byte[LENGTH];
        for (int i = 0; i < WRITTEN; i++)
        {
            content[i] = (byte)(1 + i % 100);
        }
        return content;
    }

    @Test
    void shouldChangeOneFileWhereSomethingWasWritten() throws IOException
    {
        for (int seed = 0; seed < 100; seed++)
        {
            final Path recording = data.resolve("0-0.rec");
            final Path catalog = data.resolve("archive.catalog");
            final Path other = data.resolve("node.lock");
            Files.write(recording, content());
            Files.write(catalog, content());
            Files.write(other, content());

            final String done = FileCorrupter.of(data, new Random(seed));

            assertArrayEquals(content(), Files.readAllBytes(other), done);
            final boolean isRecording = done.startsWith(recording.toString());
            final byte[] damaged = Files.readAllBytes(isRecording ? recording : catalog);
            assertArrayEquals(content(), Files.readAllBytes(isRecording ? catalog : recording), done);
            assertFalse(Arrays.equals(content(), damaged), "seed " + seed + ": " + done);
        }
    }
}
