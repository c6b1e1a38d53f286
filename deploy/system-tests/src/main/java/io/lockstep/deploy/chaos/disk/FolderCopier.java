package io.lockstep.deploy.chaos.disk;

import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Copies the data directory of a stopped node. The copy is sparse, because most of a segment is unused. Stateless. */
public final class FolderCopier
{
    private static final int CHUNK_LENGTH = 1 << 16;

    private FolderCopier()
    {
    }

    /** Replaces the content of {@code to}, which may be a mount point, or missing. */
    public static void copy(final Path from, final Path to)
    {
        UncheckedIo.run(() ->
        {
            if (!Files.exists(to))
            {
                Files.setOwner(Files.createDirectories(to), Files.getOwner(from));
            }
        });
        empty(to);
        for (final Path entry : UncheckedIo.list(from))
        {
            final Path target = to.resolve(entry.getFileName());
            if (Files.isDirectory(entry))
            {
                copy(entry, target);
            }
            else
            {
                UncheckedIo.run(() -> copyFile(entry, target));
            }
        }
    }

    static void empty(final Path folder)
    {
        UncheckedIo.list(folder).forEach(DirectoryTree::delete);
    }

    static void copyFile(final Path from, final Path to) throws IOException
    {
        final byte[] zeros = new byte[CHUNK_LENGTH];
        final byte[] chunk = new byte[CHUNK_LENGTH];
        try (InputStream in = Files.newInputStream(from);
            RandomAccessFile out = new RandomAccessFile(to.toFile(), "rw"))
        {
            out.setLength(0);
            long offset = 0;
            int length;
            while ((length = in.readNBytes(chunk, 0, CHUNK_LENGTH)) > 0)
            {
                if (!Arrays.equals(chunk, 0, length, zeros, 0, length))
                {
                    out.seek(offset);
                    out.write(chunk, 0, length);
                }
                offset += length;
            }
            out.setLength(offset);
            // Fsync the copy. Otherwise a later power cut would add damage that the seed did not choose.
            out.getFD().sync();
        }
        // An installed node does not run as the harness's user.
        Files.setOwner(to, Files.getOwner(from));
    }
}
