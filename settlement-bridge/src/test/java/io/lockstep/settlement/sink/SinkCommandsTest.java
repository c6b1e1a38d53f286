package io.lockstep.settlement.sink;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SinkCommandsTest
{
    @Test
    void shouldReadACommandAsAnEditorSavesIt(@TempDir final Path directory) throws IOException
    {
        final SinkCommands commands = new SinkCommands(directory, "cql");
        commands.issue(SinkCommands.Command.RESET, "");
        try (Stream<Path> files = Files.walk(directory))
        {
            final Path file = files.filter(Files::isRegularFile).findFirst().orElseThrow();
            for (final Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE))
            {
                Files.writeString(file, "\uFEFF42\r\n", charset);
                assertEquals("42", commands.read(SinkCommands.Command.RESET), charset.name());
            }
        }
    }
}
