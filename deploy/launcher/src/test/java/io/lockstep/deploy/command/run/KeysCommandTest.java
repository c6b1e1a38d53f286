package io.lockstep.deploy.command.run;

import io.lockstep.deploy.instance.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class KeysCommandTest
{
    @Test
    void shouldCreateNoExampleTrader(@TempDir final Path dir) throws IOException
    {
        final StringWriter out = new StringWriter();

        assertEquals(0,
            new CommandLine(new KeysCommand()).setOut(new PrintWriter(out)).execute("--create", "--dir", "" + dir));

        assertFalse(Files.readString(new Instance(dir).principalsFile()).contains("TRADER"));
        assertFalse(out.toString().contains("trader") || out.toString().contains("missing"), out.toString());
    }
}
