package io.lockstep.sbe.archive;

import io.lockstep.sbe.EventChain;
import io.lockstep.sbe.EventStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.Inflater;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EventArchiveFormatTest
{
    private static final int VERSION_OFFSET = 8;
    private static final int LENGTH_OFFSET = 48;
    private static final int DIGEST_LENGTH = 32;

    private final long seed = Long.getLong("lockstep.seed", 1);
    private final Random random = new Random(seed);
    @TempDir
    private Path dir;
    private EventArchive archive;

    @BeforeEach
    void mount() throws IOException
    {
        System.out.println("seed " + seed);
        Files.createFile(dir.resolve(EventArchive.MARKER));
        archive = new EventArchive(dir);
    }

    /** Events of every length and template, in which one byte of {@code sparseness} is random. */
    private EventFile file(final int count, final int sparseness) throws IOException
    {
        final EventFile.Builder builder = new EventFile.Builder(0);
        long hash = 0;
        for (int i = 0; i < count; i++)
        {
            final int length = random.nextInt(EventFile.MIN_EVENT_LENGTH, EventStream.MAX_EVENT_LENGTH + 1);
            final UnsafeBuffer event = new UnsafeBuffer(new byte[length]);
            for (int at = 0; at < length; at++)
            {
                event.putByte(at, (byte)(2 == at || 0 == random.nextInt(sparseness) ? random.nextInt() : 0));
            }
            event.putLong(Long.BYTES, 2 + i);
            hash = EventChain.next(hash, event, 0, length);
            event.putLong(length - EventChain.HASH_LENGTH, hash);
            builder.add(event, 0, length);
        }
        return builder.build("test");
    }

    private ByteBuffer stored(final EventFile file) throws IOException
    {
        return ByteBuffer.wrap(Files.readAllBytes(archive.path(file.name()))).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Test
    void shouldReadTheSameEventsFromACompressedFile() throws IOException
    {
        final EventFile file = file(3_000, 40);

        archive.writeCompressed(file);

        assertEquals(2, stored(file).getInt(VERSION_OFFSET));
        assertTrue(stored(file).limit() < file.bytes().limit() / 2);
        assertEquals(file.bytes(), archive.read(file.name()).bytes());
    }

    @Test
    void shouldNotCompressAFileThatWouldGrow() throws IOException
    {
        final EventFile file = file(300, 1);

        archive.writeCompressed(file);

        assertEquals(file.bytes(), stored(file));
    }

    @Test
    void shouldWriteTheDocumentedFormat() throws Exception
    {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[100]);
        event.putByte(2, (byte)5);
        event.putLong(8, 7);
        event.putInt(88, 300);
        final EventFile.Builder builder = new EventFile.Builder(0).add(event, 0, 100);
        event.putByte(2, (byte)6);
        event.putLong(8, 8);
        event.putLong(92, EventChain.next(0, event, 0, 100));
        final EventFile file = builder.add(event, 0, 100).build("test");

        archive.writeCompressed(file);

        final Inflater inflater = new Inflater();
        inflater.setInput(stored(file).position(LENGTH_OFFSET + Integer.BYTES));
        final byte[] packed = new byte[100];
        final String rest = "00".repeat(9) + "d804";
        assertEquals("0564" + "808028" + "0e" + rest + "0664" + "808030" + "02" + rest,
            HexFormat.of().formatHex(packed, 0, inflater.inflate(packed)));
        assertEquals(48 + 2 * 104 + DIGEST_LENGTH, stored(file).getInt(LENGTH_OFFSET));
    }

    @Test
    void shouldRejectEveryChangeOfACompressedFileEvenWithAMatchingDigest() throws Exception
    {
        final EventFile file = file(20, 40);
        archive.writeCompressed(file);
        final ByteBuffer intact = stored(file);
        final int length = intact.getInt(LENGTH_OFFSET);

        assertTrue(rejection(file, stored(file).putInt(LENGTH_OFFSET, Integer.MAX_VALUE).array()).endsWith(
            "its uncompressed length must be from 80 to " + EventFile.MAX_LENGTH + ", not " + Integer.MAX_VALUE));
        for (final int wrong : List.of(-1, 80, length - 1, length + 1))
        {
            rejection(file, ByteBuffer.wrap(intact.array().clone()).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(LENGTH_OFFSET, wrong).array());
        }
        for (final int size : List.of(80, 84, intact.limit() / 2, intact.limit() - 1, intact.limit() + 1))
        {
            rejection(file, Arrays.copyOf(intact.array(), size));
        }
        for (final int offset : List.of(8, 12, 16, 32, 40, 52, intact.limit() - DIGEST_LENGTH - 1))
        {
            final byte[] changed = intact.array().clone();
            changed[offset] ^= 1;
            rejection(file, changed);
        }
    }

    private String rejection(final EventFile file, final byte[] bytes) throws Exception
    {
        final int end = bytes.length - DIGEST_LENGTH;
        ByteBuffer.wrap(bytes).put(end, MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(bytes, end)));
        Files.write(archive.path(file.name()), bytes);
        return assertThrows(DamagedArchiveException.class, () -> archive.read(file.name())).getMessage();
    }

    @Test
    void shouldFindRecentFilesWithoutListingOlderFolders() throws IOException
    {
        // A listing of this folder would fail.
        Files.createFile(dir.resolve("000000"));
        for (final long term : List.of(1_998L, 1_999L, 2_000L, 2_001L, 3_000L))
        {
            final Path path = archive.path(new EventFileName(term, 10 * term, term, term + 1));
            Files.createDirectories(path.getParent());
            Files.createFile(path);
        }

        assertEquals(List.of(2_000L, 1_999L), archive.newestUpTo(20_009, 2).stream().map(EventFileName::term).toList());
        assertEquals(3, archive.history(1_999, 2_002, 2_002).size());
    }
}
