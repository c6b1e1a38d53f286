package io.lockstep.deploy.command;

import io.lockstep.deploy.Lockstep;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.Ports;
import org.junit.jupiter.api.BeforeEach;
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
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A command must not delete unrelated files in a directory that the user names. */
class FilesOfOthersTest
{
    @TempDir
    private Path dir;
    private Path letter;

    @BeforeEach
    void write() throws IOException
    {
        letter = Files.writeString(Files.createDirectories(dir.resolve("metrics")).resolve("letter.txt"), "Dear Ada");
    }

    private static int run(final StringWriter said, final String... arguments)
    {
        return Lockstep.commandLine().setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
            .execute(arguments);
    }

    @Test
    void shouldRejectADirectoryThatTheDemoWouldDelete()
    {
        final StringWriter said = new StringWriter();
        assertEquals(CommandLine.ExitCode.USAGE, run(said, "demo", "--dir", dir.toString()), said.toString());
        assertTrue(said.toString().contains("would be deleted"), said.toString());
        assertTrue(Files.exists(letter));
    }

    @Test
    void shouldPurgeTheExchangeAlone() throws IOException
    {
        final Instance instance = new Instance(dir);
        instance.save(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST));
        Files.createDirectories(instance.data("journal"));
        final StringWriter said = new StringWriter();
        assertEquals(0, run(said, "down", "--purge", "--dir", dir.toString()), said.toString());
        assertTrue(Files.exists(letter));
        assertFalse(instance.exists() || instance.hasData());

        Files.delete(letter);
        Files.delete(letter.getParent());
        instance.save(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST));
        assertEquals(0, run(said, "down", "--purge", "--dir", dir.toString()), said.toString());
        assertFalse(Files.exists(dir));
    }
}
