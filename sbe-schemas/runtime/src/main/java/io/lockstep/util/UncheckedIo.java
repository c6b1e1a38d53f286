package io.lockstep.util;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/** I/O for callers that cannot recover from a failure. Each method throws an {@link UncheckedIOException}. */
public final class UncheckedIo
{
    /** I/O with a result. */
    public interface Query<T>
    {
        T get() throws IOException;
    }

    /** I/O without a result. */
    public interface Action
    {
        void run() throws IOException;
    }

    private UncheckedIo()
    {
    }

    public static <T> T get(final Query<T> query)
    {
        try
        {
            return query.get();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    public static void run(final Action action)
    {
        try
        {
            action.run();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The entries of a folder, sorted. */
    public static List<Path> list(final Path folder)
    {
        try (Stream<Path> entries = get(() -> Files.list(folder)))
        {
            return entries.sorted().toList();
        }
    }

    /** The total size of the files in a folder and below it. A file that is deleted meanwhile counts as 0 bytes. */
    public static long sizeBytes(final Path folder)
    {
        try (Stream<Path> files = get(() -> Files.walk(folder)))
        {
            return files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
        }
    }

    /** Reads a text in UTF-8 from the class path, as {@link Class#getResourceAsStream} finds it. */
    public static String resource(final Class<?> owner, final String name)
    {
        return get(() ->
        {
            try (InputStream in = owner.getResourceAsStream(name))
            {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        });
    }

    /** Reads a properties file in UTF-8. */
    public static Properties properties(final Path file)
    {
        return properties(get(() -> Files.readString(file)));
    }

    public static Properties properties(final String text)
    {
        final Properties properties = new Properties();
        run(() -> properties.load(new StringReader(text)));
        return properties;
    }
}
