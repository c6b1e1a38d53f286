package io.lockstep.restore;

import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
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

    /** Creates or replaces a file, and creates its folder if needed. */
    public static void write(final Path file, final String text)
    {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void write(final Path file, final byte[] content)
    {
        commit(create(unfinishedInFolder(file), content), file);
    }

    /** Like {@link #write}, for a file that only its owner may ever read. */
    public static void writeSecret(final Path file, final byte[] content)
    {
        writeSecret(unfinishedInFolder(file), file, content);
    }

    /** @param unfinished the temporary name, in the same folder, which must exist. A remnant is deleted. */
    public static void writeSecret(final Path unfinished, final Path file, final byte[] content)
    {
        commit(create(
            unfinished, content, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
            file);
    }

    /** Like {@link #write}, for a file that a reader must see whole, but that need not survive a power loss. */
    public static void writeWithoutFsync(final Path file, final byte[] content)
    {
        rename(create(unfinishedInFolder(file), content), file);
    }

    private static Path unfinishedInFolder(final Path file)
    {
        final Path folder = file.toAbsolutePath().getParent();
        return UncheckedIo.get(() ->
        {
            // Some JDKs reject a symbolic link to a folder here.
            if (!Files.isDirectory(folder))
            {
                Files.createDirectories(folder);
            }
            return unfinished(file);
        });
    }

    private static Path create(final Path path, final byte[] content, final FileAttribute<?>... attributes)
    {
        return UncheckedIo.get(() ->
        {
            // Delete any leftover file: it could have wider permissions, or be a symbolic link.
            Files.deleteIfExists(path);
            try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                path, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)))
            {
                out.write(content);
            }
            return path;
        });
    }

    /** Fsyncs a finished file or folder, and gives it its name. */
    public static void commit(final Path unfinished, final Path to)
    {
        syncTree(unfinished);
        move(unfinished, to);
    }

    /** Renames within one file system, and fsyncs both directories. */
    public static void move(final Path from, final Path to)
    {
        rename(from, to);
        Stream.of(to, from).map((path) -> path.toAbsolutePath().getParent()).distinct().forEach(DurableFiles::sync);
    }

    /** Renames within one file system, and replaces a file of that name. A power loss may undo it. */
    public static void rename(final Path from, final Path to)
    {
        UncheckedIo.run(() -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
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
