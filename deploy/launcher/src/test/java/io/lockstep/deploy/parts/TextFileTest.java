package io.lockstep.deploy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest
{
    @TempDir
    private Path dir;

    /** Kafka reads bytes as Latin-1, which is what Properties does with a stream. */
    @Test
    void shouldWriteFolderNamesThatEveryReaderUnderstands() throws IOException
    {
        final Path file = dir.resolve("kafka.properties");
        TextFile.writeProperties(file, "log.dirs=/srv/Börse 取引\\new #1\nnode.id=1\n");
        final Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file))
        {
            properties.load(in);
        }
        assertTrue(Files.readString(file).contains(" \\#1"), "our own processes would take it for a comment");
        assertEquals("/srv/Börse 取引\\new #1", properties.getProperty("log.dirs"));
        assertEquals("1", properties.getProperty("node.id"));
    }

    @Test
    void shouldLetSettingsOfTheUserCount() throws IOException
    {
        final Path file = dir.resolve("node.properties");
        final Path own = dir.resolve("own.properties");
        TextFile.writeProperties(file, "idle=backoff\n", own);
        assertEquals("idle=backoff\n", Files.readString(file));
        Files.writeString(own, "idle=spin # on cores of its own\n");
        TextFile.writeProperties(file, "idle=backoff\n", own);
        assertEquals("idle=spin # on cores of its own\n", Files.readString(file));
    }

    @Test
    void shouldLeaveOutAKeyThatTheUserSets(@TempDir final Path folder) throws IOException
    {
        final Path own = Files.writeString(folder.resolve("own"), "#a=0\n b : 3");

        TextFile.writeProperties(folder.resolve("all"), "a=1\nb=2\n", own);

        assertEquals("a=1\n#a=0\n b : 3", Files.readString(folder.resolve("all")));
    }

    @Test
    void shouldOverrideAKeyHoweverAnEditorHasSavedTheFile(@TempDir final Path folder) throws IOException
    {
        final Path rendered = folder.resolve("rendered");
        for (final Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE))
        {
            TextFile.writeProperties(
                rendered, "a=1\nb=2\n", Files.writeString(folder.resolve("own"), "\uFEFFa=3\r\n", charset));

            assertEquals(List.of("b=2", "a=3"), io.lockstep.settings.TextFile.read(rendered).content().stream()
                .map((line) -> line.text()).toList(), charset.name());
        }
    }
}
