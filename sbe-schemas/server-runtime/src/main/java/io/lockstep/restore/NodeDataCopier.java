package io.lockstep.restore;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Copies the recordings and cluster files of a node or a backup. Blocks of zeros become holes, because each recording
 * ends with a mostly empty segment file.
 */
public final class NodeDataCopier
{
    /** The subdirectories that every data directory and every backup has. */
    public static final List<String> FOLDERS = List.of("archive", "cluster");
    /** This file marks the data of a node whose events differ from the majority's. */
    public static final String DIVERGED_MARK = "differs-from-others";
    /** A node's checksummed copy of its catalog, its recording log and its restore manifest. */
    public static final String METADATA_COPY = "metadata.copy";
    /** The subdirectory in which a standby keeps its copy of a node's data. */
    public static final String REPLICA = "replica";

    private static final int BLOCK_BYTES = 256 * 1024;
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final byte[] block = new byte[BLOCK_BYTES];
    private final byte[] zeros = new byte[BLOCK_BYTES];
    private final Consumer<String> progress;
    private final long totalBytes;
    private long copiedBytes;
    private long reportedNs = System.nanoTime();

    private NodeDataCopier(final long totalBytes, final Consumer<String> progress)
    {
        this.totalBytes = totalBytes;
        this.progress = progress;
    }

    /** Copies the {@link #FOLDERS} of one directory into another, which must not have them yet. It does not fsync. */
    public static void copy(final Path from, final Path to, final Consumer<String> progress)
    {
        copy(from, to, (path) -> false, progress);
    }

    /** As {@link #copy(Path, Path, Consumer)}, without some files. */
    public static void copy(
        final Path from, final Path to, final Predicate<Path> isLeftOut, final Consumer<String> progress)
    {
        final List<Path> paths = paths(from).stream().filter(isLeftOut.negate()).toList();
        final NodeDataCopier copier =
            new NodeDataCopier(paths.stream().mapToLong((path) -> path.toFile().length()).sum(), progress);
        try
        {
            for (final Path path : paths)
            {
                final Path target = to.resolve(from.relativize(path));
                if (Files.isDirectory(path))
                {
                    Files.createDirectories(target);
                }
                else
                {
                    copier.copyFile(path, target);
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("cannot copy " + from + " to " + to + ": " + ex, ex);
        }
    }

    /** Whether a directory holds a node's recordings, or a standby's copy of them. */
    public static boolean hasRecordings(final Path dir)
    {
        return Stream.of(dir, dir.resolve(REPLICA)).anyMatch((data) -> Files.isDirectory(data.resolve(FOLDERS.get(0))));
    }

    /** The {@link #FOLDERS} of a directory, and everything in them. */
    static List<Path> paths(final Path dir)
    {
        return FOLDERS.stream().flatMap((folder) -> DurableFiles.tree(dir.resolve(folder)).stream()).toList();
    }

    private void copyFile(final Path from, final Path to) throws IOException
    {
        try (InputStream in = Files.newInputStream(from);
            RandomAccessFile out = new RandomAccessFile(to.toFile(), "rw"))
        {
            long position = 0;
            for (int length = read(in); length > 0; length = read(in))
            {
                if (!Arrays.equals(block, 0, length, zeros, 0, length))
                {
                    out.seek(position);
                    out.write(block, 0, length);
                }
                position += length;
                onCopied(length);
            }
            out.setLength(position);
        }
    }

    private int read(final InputStream in) throws IOException
    {
        return in.readNBytes(block, 0, BLOCK_BYTES);
    }

    private void onCopied(final int bytes)
    {
        copiedBytes += bytes;
        if (System.nanoTime() - reportedNs >= REPORT_INTERVAL_NS)
        {
            reportedNs = System.nanoTime();
            progress.accept("copied " + (copiedBytes >> 20) + " of " + (totalBytes >> 20) + " MiB");
        }
    }
}
