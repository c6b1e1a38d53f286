package io.lockstep.deploy.process;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses fake {@code /proc} directories. */
final class ProcessIdentityTest
{
    @TempDir
    private Path process;

    @BeforeEach
    void haveOneThread() throws IOException
    {
        Files.createDirectories(process.resolve("task/71"));
    }

    @Test
    void shouldKnowARunningProcessByItsStart() throws IOException
    {
        writeState('S');
        assertTrue(ProcessIdentity.of(process).orElseThrow().endsWith(":4242"));
    }

    @Test
    void shouldTakeTheRemainsOfAProcessForNone() throws IOException
    {
        writeState('Z');
        assertTrue(ProcessIdentity.of(process).isEmpty());
    }

    @Test
    void shouldTakeAProcessForAliveWhileOneOfItsThreadsIs() throws IOException
    {
        writeState('Z');
        Files.createDirectories(process.resolve("task/72"));
        assertFalse(ProcessIdentity.of(process).isEmpty(), "its ports are still taken");
    }

    @Test
    void shouldKnowItself()
    {
        final long pid = ProcessHandle.current().pid();
        assertFalse(ProcessIdentity.of(pid).isEmpty());
        assertEquals(ProcessIdentity.of(pid), ProcessIdentity.of(pid));
    }

    private void writeState(final char state) throws IOException
    {
        // The name of a program may look like the fields behind it.
        Files.writeString(process.resolve("stat"), "71 (a) Z (b) " + state +
            " 1 71 71 0 -1 4194368 107 0 0 0 0 0 0 0 20 0 1 0 4242 5263360 639\n");
    }
}
