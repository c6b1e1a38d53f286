package io.lockstep.deploy.command.operate;

import io.lockstep.preflight.ProcessPlan.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PreflightCommandTest
{
    @Test
    void shouldTakeTheRolesFromTheHostFileOrElseFromTheUnits(@TempDir final Path dir) throws IOException
    {
        final Path file = dir.resolve("host.properties");
        assertEquals(List.of(Role.FEED), PreflightCommand.enabledRoles(file, "lockstep-feed"::equals));
        Files.writeString(file, "roles=gateway, node\n");
        assertEquals(List.of(Role.NODE, Role.GATEWAY), PreflightCommand.enabledRoles(file, "lockstep-feed"::equals));
    }
}
