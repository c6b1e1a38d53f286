package io.lockstep.node.integrity;

import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SetAsideStoreTest
{
    @Test
    void shouldKeepAnEntryForItsRetentionAndOtherFilesForEver(@TempDir final Path dataDir) throws IOException
    {
        final SetAsideStore store = new SetAsideStore(dataDir);
        final Path folder = dataDir.resolve(SetAsideStore.FOLDER);
        store.replace(Files.writeString(dataDir.resolve("file"), "old"), new byte[]{1});
        final Path note = Files.createFile(folder.resolve("00-note"));

        store.purge(Instant.now().plus(SetAsideStore.RETENTION).minus(Duration.ofDays(1)));
        assertEquals("old", Files.readString(UncheckedIo.list(folder).get(1)));

        store.purge(Instant.now().plus(SetAsideStore.RETENTION).plus(Duration.ofDays(1)));
        assertEquals(List.of(note), UncheckedIo.list(folder));
    }
}
