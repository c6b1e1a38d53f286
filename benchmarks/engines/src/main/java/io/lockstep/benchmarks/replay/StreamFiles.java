package io.lockstep.benchmarks.replay;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Finds the stream files at a path: one file, a folder, or an archive. An archive is unpacked into a temporary folder
 * until {@link #close}.
 */
public final class StreamFiles implements AutoCloseable
{
    private static final String[] ARCHIVE_ENDINGS = {".tar", ".tar.xz", ".txz", ".tar.gz", ".tgz", ".tar.bz2"};

    private final Path given;
    private final Path root;
    private final boolean isTemporary;
    private final List<Path> streams;

    /** @throws BadInputException if the path does not exist, is a corrupt archive, or has no streams. */
    public StreamFiles(final Path given) throws IOException
    {
        this.given = given;
        final String name = String.valueOf(given.getFileName()).toLowerCase(Locale.ROOT);
        if (!Files.isReadable(given))
        {
            throw BadInputException.of(given, "must be a file or folder that can be read");
        }
        isTemporary = !Files.isDirectory(given) && Stream.of(ARCHIVE_ENDINGS).anyMatch(name::endsWith);
        root = isTemporary ? unpack(given) : given;
        try (Stream<Path> files = Files.walk(root))
        {
            streams = Files.isDirectory(root) ?
                files.filter(StreamFiles::isStream).sorted(Comparator.naturalOrder()).toList() : List.of(given);
        }
        if (streams.isEmpty())
        {
            close();
            throw BadInputException.of(given, "must hold at least one stream, a file that ends in .bin");
        }
    }

    private static boolean isStream(final Path file)
    {
        return Files.isRegularFile(file) && file.getFileName().toString().endsWith(".bin") &&
            !file.getFileName().toString().equals(ExpectedEvents.FILE_NAME);
    }

    private static Path unpack(final Path archive) throws IOException
    {
        final Path folder = Files.createTempDirectory("replay-");
        final Process tar;
        try
        {
            tar = new ProcessBuilder("tar", "-xf", archive.toAbsolutePath().toString(), "-C", folder.toString())
                .redirectErrorStream(true)
                .start();
        }
        catch (final IOException ex)
        {
            delete(folder);
            throw BadInputException.of(archive, "needs the program tar to be unpacked; unpack it and name the folder");
        }
        try (InputStream said = tar.getInputStream();
            BufferedReader reader = new BufferedReader(new InputStreamReader(said, StandardCharsets.UTF_8)))
        {
            final String complaint = reader.readLine();
            reader.transferTo(java.io.Writer.nullWriter());
            if (0 != tar.waitFor())
            {
                delete(folder);
                throw BadInputException.of(archive, "cannot be unpacked: " + complaint);
            }
            return folder;
        }
        catch (final InterruptedException ex)
        {
            tar.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ex);
        }
    }

    public List<Path> streams()
    {
        return streams;
    }

    /** Returns a stream's display name: its path within the archive or folder. */
    String nameOf(final Path stream)
    {
        return root.equals(stream) ? given.toString() : given + ":" + root.relativize(stream);
    }

    /**
     * Memory-maps a file, little-endian.
     *
     * @throws BadInputException if it has 2 GiB or more.
     */
    static ByteBuffer map(final Path file) throws IOException
    {
        try (FileChannel channel = FileChannel.open(file))
        {
            if (channel.size() > Integer.MAX_VALUE)
            {
                throw BadInputException.of(file, "must be smaller than 2 GiB");
            }
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    @Override
    public void close()
    {
        if (isTemporary)
        {
            delete(root);
        }
    }

    /** Deletes a folder recursively. */
    public static void delete(final Path folder)
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            files.sorted(Comparator.reverseOrder()).forEach((file) -> file.toFile().delete());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
