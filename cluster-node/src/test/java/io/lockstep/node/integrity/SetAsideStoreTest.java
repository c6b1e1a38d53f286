package io.lockstep.node.integrity;

import io.lockstep.util.UncheckedIo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SetAsideStoreTest
{
    @ParameterizedTest
    @ValueSource(ints = { -365, 0, 365 })
    void shouldKeepAnEntryForItsRetentionAndOtherFilesForEver(final int hostAheadDays, @TempDir final Path dataDir)
        throws IOException
    {
        final SetAsideStore store = new SetAsideStore(dataDir);
        final Path folder = dataDir.resolve(SetAsideStore.FOLDER);
        store.replace(Files.writeString(dataDir.resolve("file"), "old"), new byte[]{1});
        final Path note = Files.createFile(folder.resolve("00-note"));

        final Instant now = Instant.now().minus(Duration.ofDays(hostAheadDays));
        store.purge(now);
        store.purge(now.plus(SetAsideStore.RETENTION).minus(Duration.ofDays(1)));
        assertEquals("old", Files.readString(store.entries().get(0)));

        store.purge(now.plus(SetAsideStore.RETENTION).plus(Duration.ofDays(1)));
        final Path dates = folder.resolve(SetAsideStore.DATES);
        assertEquals(List.of(note, dates), UncheckedIo.list(folder));
        assertEquals(List.of(), UncheckedIo.list(dates));
    }
}
