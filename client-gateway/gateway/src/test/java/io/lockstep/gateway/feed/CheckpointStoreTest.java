package io.lockstep.gateway.feed;

import io.lockstep.client.Checkpoint;
import io.lockstep.projection.feed.FeedTranslator;
import io.lockstep.projection.feed.PacketSink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CheckpointStoreTest
{
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final PacketSink NOWHERE = (buffer, offset, length) ->
    {
    };

    @TempDir
    private Path folder;

    @Test
    void shouldKeepTheTwoNewestAndTheLastOfEightDays() throws IOException
    {
        for (long hour = 6; hour <= 9 * 24 + 18; hour += 6)
        {
            save(hour * HOUR_MS, hour);
        }

        assertEquals(List.of(234L, 228L, 210L, 186L, 162L, 138L, 114L, 90L, 66L), marks());
    }

    @Test
    void shouldSkipADamagedFileAndDeleteItWithTheNextWrite() throws IOException
    {
        save(1, 1);
        save(2, 2);
        final Path newest = folder.resolve("feed-2.checkpoint");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(newest)));
        final byte[] bytes = Files.readAllBytes(newest);
        bytes[Long.BYTES * 4] ^= 1;
        Files.write(newest, bytes);

        try (CheckpointStore store = new CheckpointStore(folder, () -> 0))
        {
            assertEquals(1, store.loadNext(NOWHERE).lastHash());
            assertTrue(Files.exists(newest));
            store.save(marked(3));
        }

        assertEquals(List.of(3L, 1L), marks());
    }

    @Test
    void shouldReportAWriteThatFails() throws IOException
    {
        final CheckpointStore store = new CheckpointStore(folder.resolve("gone"), () -> 0);
        assertNull(store.loadNext(NOWHERE));
        Files.delete(folder.resolve("gone"));

        store.save(marked(1));
        store.close();

        assertTrue(store.isFailing());
    }

    private void save(final long timeMs, final long mark) throws IOException
    {
        try (CheckpointStore store = new CheckpointStore(folder, () -> timeMs))
        {
            store.save(marked(mark));
        }
    }

    private static FeedCheckpoint marked(final long mark)
    {
        return new FeedCheckpoint(Checkpoint.START, mark, new FeedTranslator(NOWHERE));
    }

    private List<Long> marks() throws IOException
    {
        try (CheckpointStore store = new CheckpointStore(folder, () -> 0))
        {
            return Stream.generate(() -> store.loadNext(NOWHERE)).takeWhile(Objects::nonNull)
                .map(FeedCheckpoint::lastHash).toList();
        }
    }
}
