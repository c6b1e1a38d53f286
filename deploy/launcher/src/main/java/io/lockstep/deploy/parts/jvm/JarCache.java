package io.lockstep.deploy.parts.jvm;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Copies our jars into a content-addressed cache, so that a build can replace the originals while processes run. Safe
 * for concurrent threads and commands.
 */
public final class JarCache
{
    private JarCache()
    {
    }

    /** Returns the class path with each jar from a {@code target} directory replaced by its cached copy. */
    public static List<Path> copy(final Path cache, final List<Path> classpath)
    {
        final List<Path> copies = new ArrayList<>();
        for (final Path jar : classpath)
        {
            copies.add("target".equals(String.valueOf(jar.getParent().getFileName())) ? copy(cache, jar) : jar);
        }
        return copies;
    }

    private static Path copy(final Path cache, final Path jar)
    {
        try
        {
            final byte[] hash = Digests.sha256().digest(Files.readAllBytes(jar));
            final String name = HexFormat.of().formatHex(hash, 0, 6) + "-" + jar.getFileName();
            final Path copy = cache.resolve(name);
            if (!Files.exists(copy))
            {
                Files.createDirectories(copy.getParent());
                final Path temporary = Files.createTempFile(cache, name, ".new");
                Files.copy(jar, temporary, StandardCopyOption.REPLACE_EXISTING);
                DurableFiles.rename(temporary, copy);
            }
            return copy;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
