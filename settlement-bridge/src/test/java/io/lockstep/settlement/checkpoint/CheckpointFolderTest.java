package io.lockstep.settlement.checkpoint;

import io.lockstep.client.Checkpoint;
import io.lockstep.util.Digests;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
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
    void shouldPassOverAFileWithAnyByteChangedOrCutOff() throws IOException
    {
        final Path file = newest(folder).file();
        final byte[] bytes = Files.readAllBytes(file);
        for (int i = 0; i < bytes.length; i++)
        {
            replace(file, Arrays.copyOf(bytes, i));
            assertEquals(mark(9), newest(folder).mark(), "cut at " + i);

            final byte[] changed = bytes.clone();
            changed[i] ^= 1;
            replace(file, changed);
            assertEquals(mark(9), newest(folder).mark(), "changed at " + i);
        }
    }

    /** Deletes first, because ext4 flushes a file that is truncated and rewritten. */
    private static void replace(final Path file, final byte[] bytes) throws IOException
    {
        Files.delete(file);
        Files.write(file, bytes);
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
