package io.lockstep.deploy.command.recover;

import io.lockstep.client.HistoryMark;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.restore.ProcessProperties;
import io.lockstep.restore.PreparedBackup;
import io.lockstep.restore.RestoreManifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The bridge's step of a restore, when it is run again. */
class BridgeRestoreTest
{
    @Test
    void shouldBeRepeatableOnlyUntilTheBridgeHasRun(@TempDir final Path dir) throws IOException
    {
        final Path journal = dir.resolve("journal");
        final ProcessProperties bridge =
            new ProcessProperties(Files.writeString(dir.resolve("bridge.properties"), "journal.dir=" + journal));
        final Runnable step = () -> BridgeRestore.run(
            bridge, new PreparedBackup(journal, new RestoreManifest("id", "backup", 1, 1, 1, 1)),
            true, List.of(), 0, new Progress(System.out));
        Files.createDirectories(journal.resolve("before-id.part"));
        Files.createDirectories(journal.resolve("generation-1"));
        Files.createFile(journal.resolve(HistoryMark.BRIDGE_FILE));

        step.run();
        step.run();
        assertFalse(Files.exists(journal.resolve(HistoryMark.BRIDGE_FILE)));
        assertTrue(Files.exists(journal.resolve("before-id/generation-1")));

        Files.createDirectories(journal.resolve("generation-1"));
        assertTrue(assertThrows(CommandFailure.class, step::run).getMessage().contains("prepare the backup again"));
    }
}
