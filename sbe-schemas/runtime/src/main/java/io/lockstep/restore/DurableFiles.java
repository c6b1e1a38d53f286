package io.lockstep.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** File operations that a crash or a power loss leaves either done or not done. */
public final class DurableFiles
{
    /** The suffix of a file or folder that is still being written. */
    public static final String UNFINISHED = ".part";

    private DurableFiles()
    {
    }

    /** The name under which a file or folder is written before it is renamed. */
    public static Path unfinished(final Path path)
    {
        return path.resolveSibling(path.getFileName() + UNFINISHED);
    }

    public static void write(final Path file, final String text)
    {
        try
        {
            Files.createDirectories(file.toAbsolutePath().getParent());
            sync(Files.writeString(unfinished(file), text));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        move(unfinished(file), file);
    }

    /** Renames within one file system, and fsyncs both directories. */
    public static void move(final Path from, final Path to)
    {
        try
        {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        sync(to.toAbsolutePath().getParent());
        sync(from.toAbsolutePath().getParent());
    }

    /** Fsyncs a folder and everything in it. */
    public static void syncTree(final Path folder)
    {
        tree(folder).forEach(DurableFiles::sync);
    }

    /** A folder and everything in it, sorted, so that each folder precedes its content. */
    static List<Path> tree(final Path folder)
    {
        try (Stream<Path> paths = Files.walk(folder, FileVisitOption.FOLLOW_LINKS))
        {
            return paths.sorted().toList();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Fsyncs a file, or the entries of a folder. */
    public static void sync(final Path path)
    {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ))
        {
            channel.force(true);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
