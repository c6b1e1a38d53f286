package io.lockstep.deploy.chaos.topology;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OperatingCommandsTest
{
    @Test
    void shouldRunEveryCommandThatTheRunbookAndTheAlertsName() throws IOException
    {
        for (final String name : OperatingCommands.PAGES)
        {
            final String page = Files.readString(Path.of("../../docs", name));

            assertTrue(OperatingCommands.namedIn(page).contains("verify"), name);
            assertEquals(List.of(), OperatingCommands.missingFor(page), name + ": add each to OperatingCommands");
            assertFalse(page.contains("deploy/lockstep ") || page.contains("bin/run"), name + ": write lockstep");
            assertFalse(Pattern.compile("[Rr]un \\[?[`\"](?!(sudo )?lockstep |journalctl |systemctl )").matcher(page)
                .find(), name + ": write each command in full, so that it is found");
        }
    }

    @Test
    void shouldNoticeACommandThatNothingRuns()
    {
        assertEquals(List.of("admin freez", "defrag"), OperatingCommands.missingFor(
            "`lockstep admin freeze N`, `sudo lockstep admin freez N`, \"lockstep defrag --all\""));
    }
}
