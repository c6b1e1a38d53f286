package io.lockstep.node.backup;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Packs files for an object store, which has no sparse files. The format brings a checksum for each file. */
final class ZipFiles
{
    private static final int BLOCK_BYTES = 256 * 1024;

    private ZipFiles()
    {
    }

    /** The files in and below a folder, by relative path. */
    static Map<String, Path> entriesOf(final Path folder) throws IOException
    {
        final Map<String, Path> entries = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder))
        {
            files.filter(Files::isRegularFile).forEach((file) -> entries.put(folder.relativize(file).toString(), file));
        }
        return entries;
    }

    /** @param onBlock runs before each block, and may throw. */
    static void pack(final Map<String, Path> entries, final Path zip, final Runnable onBlock) throws IOException
    {
        final byte[] block = new byte[BLOCK_BYTES];
        try (ZipOutputStream out =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip), BLOCK_BYTES)))
        {
            // Use the fastest compression, to leave the processor to the node on the same machine.
            out.setLevel(Deflater.BEST_SPEED);
            for (final Map.Entry<String, Path> entry : entries.entrySet())
            {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                try (InputStream in = Files.newInputStream(entry.getValue()))
                {
                    for (int length = in.read(block); length > 0; length = in.read(block))
                    {
                        onBlock.run();
                        out.write(block, 0, length);
                    }
                }
            }
        }
    }

    /** Writes sparse files, and replaces those that exist. Returns false if the archive is damaged. */
    static boolean unpack(final Path zip, final Path folder) throws IOException
    {
        try (ZipFile in = new ZipFile(zip.toFile()))
        {
            for (final ZipEntry entry : Collections.list(in.entries()))
            {
                final Path file = folder.resolve(entry.getName()).normalize();
                final CRC32 crc = new CRC32();
                if (!file.startsWith(folder.normalize()))
                {
                    return false;
                }
                Files.createDirectories(file.getParent());
                writeSparse(new CheckedInputStream(in.getInputStream(entry), crc), file);
                if (crc.getValue() != entry.getCrc())
                {
                    return false;
                }
            }
            return in.size() > 0;
        }
        catch (final ZipException | EOFException ex)
        {
            return false;
        }
    }

    private static void writeSparse(final InputStream in, final Path file) throws IOException
    {
        final byte[] block = new byte[BLOCK_BYTES];
        final byte[] zeros = new byte[BLOCK_BYTES];
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw"))
        {
            out.setLength(0);
            long position = 0;
            for (int length; (length = in.readNBytes(block, 0, BLOCK_BYTES)) > 0; position += length)
            {
                if (!Arrays.equals(block, 0, length, zeros, 0, length))
                {
                    out.seek(position);
                    out.write(block, 0, length);
                }
            }
            out.setLength(position);
        }
    }
}
