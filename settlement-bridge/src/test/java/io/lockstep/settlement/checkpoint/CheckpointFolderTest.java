package io.lockstep.settlement.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.util.Digests;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.Mac;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CheckpointFolderTest
{
    @TempDir
    private Path dir;
    private CheckpointFolder folder;

    @BeforeEach
    void saveTwo() throws IOException
    {
        folder = open("verify", "secret");
        folder.save(mark(9), new ArrayList<>(List.of(9L)));
        folder.save(mark(10), new ArrayList<>(List.of(10L)));
    }

    private CheckpointFolder open(final String kind, final String key) throws IOException
    {
        return new CheckpointFolder(dir, kind, Files.writeString(dir.resolve("key"), key));
    }

    private static CheckpointFolder.Mark mark(final long eventSeq)
    {
        return new CheckpointFolder.Mark(7, new Checkpoint(eventSeq, 32 * eventSeq, -eventSeq), 1_000 + eventSeq);
    }

    private static CheckpointFolder.Found newest(final CheckpointFolder of) throws IOException
    {
        return of.newest((mark) -> true, (mark) -> null);
    }

    @Test
    void shouldKeepTheCheckpointsThatWereWrittenLast(@TempDir final Path own) throws IOException
    {
        final CheckpointFolder folder = new CheckpointFolder(own, "test", Files.writeString(own.resolve("key"), "key"));
        final List<Path> files = new ArrayList<>();
        // A restore has lost event 900.
        for (final long eventSeq : new long[]{100, 900, 200, 300})
        {
            files.add(folder.save(new CheckpointFolder.Mark(1, new Checkpoint(eventSeq, 64, 1), 0), "state"));
            Files.setLastModifiedTime(files.getLast(), FileTime.fromMillis(1_000L * files.size()));
        }

        folder.keepLast(2);

        assertEquals(files.subList(2, 4), files.stream().filter(Files::exists).toList());
    }

    @Test
    void shouldBeginAtTheNewestThatIsEarlyEnoughAndOfTheCurrentHistory() throws IOException
    {
        assertEquals(List.of(10L), folder.restore(newest(folder), new ArrayList<Long>()));
        assertEquals(mark(9), folder.newest((mark) -> mark.last().eventSeq() < 10, (mark) -> null).mark());
        assertEquals(mark(9), folder.newest((mark) -> true, (mark) -> mark(10).equals(mark) ? "lost" : null).mark());
    }

    @Test
    void shouldFallBackToAnOlderFileIfTheNewestIsDamaged() throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(newest(folder).file().toFile(), "rw"))
        {
            flipBit(file, file.length() / 2);
            assertEquals(mark(9), newest(folder).mark());
            file.setLength(1);
            assertEquals(mark(9), newest(folder).mark());
        }
    }

    @Test
    void shouldPassOverAFileWithAnyByteChangedOrCutOff(@TempDir final Path own) throws IOException
    {
        // With an older file in the folder, each of the many thousand cases would check that one too.
        final CheckpointFolder single = new CheckpointFolder(own, "verify", dir.resolve("key"));
        try (RandomAccessFile file = new RandomAccessFile(single.save(mark(10), "state").toFile(), "rw"))
        {
            for (long i = 0; i < file.length(); i++)
            {
                flipBit(file, i);
                assertNull(newest(single), "changed at " + i);
                flipBit(file, i);
            }
            assertEquals(mark(10), newest(single).mark());

            for (long length = file.length() - 1; length >= 0; length--)
            {
                file.setLength(length);
                assertNull(newest(single), "cut at " + length);
            }
        }
    }

    private static void flipBit(final RandomAccessFile file, final long offset) throws IOException
    {
        file.seek(offset);
        final int value = file.read();
        file.seek(offset);
        file.write(value ^ 1);
    }

    @Test
    void shouldPassOverTheFilesOfAnotherKeyOrTool() throws IOException
    {
        assertNull(newest(open("verify", "another secret")));

        final Path file = newest(folder).file();
        Files.copy(file, dir.resolve(file.getFileName().toString().replace("verify", "trades")));
        assertNull(newest(open("trades", "secret")));
    }

    private record Holder(long count)
    {
    }

    /** Each edit keeps the length, and makes the file that another build would have written. */
    @ParameterizedTest
    @CsvSource({"long count, long count, 11", "long count, long total, 10", "long count, char count, 10",
        "$Holder [, $Folder [, 10", "avail, value, 10", "PARTIALLY_FILLED, PARTIALLY_KILLED, 10"})
    void shouldLoadTheFileOfAnotherBuildUnlessASavedClassDiffers(
        final String ours, final String theirs, final long expectedSeq) throws IOException
    {
        final Path file = folder.save(mark(11), new ArrayList<>(List.of(new Holder(3))));
        final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertTrue(text.contains(ours));
        final byte[] body =
            text.substring(0, text.length() - 32).replace(ours, theirs).getBytes(StandardCharsets.ISO_8859_1);
        final Mac mac = Digests.hmacSha256(Files.readAllBytes(dir.resolve("key")));
        mac.update("verify".getBytes(StandardCharsets.US_ASCII));
        Files.write(Files.write(file, body), mac.doFinal(body), StandardOpenOption.APPEND);

        assertEquals(mark(expectedSeq), newest(folder).mark());
    }

    @Test
    void shouldRefuseAStateThatItCouldNotRestore() throws IOException
    {
        assertThrows(IllegalArgumentException.class, () -> folder.save(mark(11), List.of(new StringBuilder())));

        assertEquals(mark(10), newest(folder).mark());
    }
}
