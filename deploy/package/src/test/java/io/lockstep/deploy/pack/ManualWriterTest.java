package io.lockstep.deploy.pack;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualWriterTest
{
    @Test
    void shouldUnlinkOnlyTargetsOutsideTheManual(@TempDir final Path sources, @TempDir final Path unpacked)
        throws IOException
    {
        final String kept = "[a](../start.md#up), [b](#own), [c](https://example.com/x), ![d](plot.png) for $1\n";
        final String page = kept + "See the [Helm\nchart](../../deploy/helm/README.md#upgrade).\n";
        final byte[] image = {(byte)0x89, 0, (byte)0xFF};
        final Path folder = Files.createDirectories(sources.resolve("docs/operating"));
        Files.writeString(folder.resolve("install.md"), page);
        Files.write(folder.resolve("plot.png"), image);

        ManualWriter.write(sources.resolve("docs/.."), unpacked);

        assertEquals(
            kept + "See the Helm\nchart (`deploy/helm/README.md` in the sources).\n",
            Files.readString(unpacked.resolve("docs/operating/install.md")));
        assertArrayEquals(image, Files.readAllBytes(unpacked.resolve("docs/operating/plot.png")));
        assertEquals(page, Files.readString(folder.resolve("install.md")));
    }
}
