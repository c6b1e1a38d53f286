package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.StoreLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;

/**
 * Manages the class-data sharing (CDS) archives of an instance's JVMs. A JVM dumps its loaded classes on a clean exit.
 * The next JVM of that kind maps them, and starts with a third to a half less CPU time. Not thread-safe.
 * <p>
 * A JVM dumps into the instance's temporary directory. {@link #keep} moves the file to the cache after the JVM has
 * exited, so that no JVM reads a partial archive.
 */
public final class CdsArchives
{
    static final String WRITE_OPTION = "-XX:ArchiveClassesAtExit=";
    /** System property that forces archives to be written. Commands that restart processes repeatedly set it. */
    public static final String ALWAYS = "lockstep.classes.always";
    private static final String SUFFIX = ".jsa";
    /** Keeps the JVM from logging each class that it omits from the archive. */
    private static final List<String> QUIET = List.of("-Xshare:auto", "-Xlog:disable", "-Xlog:all=error:stderr");

    private final Path cache;
    private final Path fresh;

    /**
     * @param cache directory of complete archives.
     * @param fresh directory of archives that are being written.
     */
    CdsArchives(final Path cache, final Path fresh)
    {
        this.cache = cache;
        this.fresh = fresh;
    }

    /**
     * Whether the load average leaves a core free, or {@link #ALWAYS} is set. Dumping a store's archive delays its
     * shutdown: by seconds on an idle machine, and up to a minute on a busy one.
     */
    static boolean hasTimeToWrite()
    {
        final OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
        return Boolean.getBoolean(ALWAYS) || machine.getSystemLoadAverage() < machine.getAvailableProcessors();
    }

    /**
     * Whether this server of a store writes the CDS archive. Replicas share one archive. Only the first replica writes
     * it, and only in runs long enough to benefit, which set {@link #ALWAYS}.
     */
    static boolean isWrittenBy(final StoreLayout stores, final String store, final int replica)
    {
        return stores.isReplicated(store) ? 1 == replica && Boolean.getBoolean(ALWAYS) : hasTimeToWrite();
    }

    /**
     * The JVM options that use the archive, or that create it if it is missing.
     *
     * @param kind processes of one kind share an archive.
     * @param writes whether this process may create a missing archive.
     */
    List<String> options(
        final String kind, final Path java, final Collection<Path> classpath, final boolean writes)
    {
        final String name = kind + "-" + fingerprint(java, classpath) + SUFFIX;
        final Path archive = cache.resolve(name);
        if (Files.isReadable(archive))
        {
            return with("-XX:SharedArchiveFile=" + archive);
        }
        return writes ? with(WRITE_OPTION + fresh.resolve(name)) : List.of();
    }

    private static List<String> with(final String option)
    {
        return List.of(QUIET.get(0), QUIET.get(1), QUIET.get(2), option);
    }

    /** Hashes the inputs that the JVM validates an archive against: the JDK, and each jar's path, size and mtime. */
    private static String fingerprint(final Path java, final Collection<Path> classpath)
    {
        try
        {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            final Path modules = java.toRealPath().resolveSibling("../lib/modules").normalize();
            add(digest, Files.exists(modules) ? modules : java);
            for (final Path jar : classpath)
            {
                add(digest, jar);
            }
            return HexFormat.of().formatHex(digest.digest(), 0, 6);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static void add(final MessageDigest digest, final Path file) throws IOException
    {
        final String text = file + "|" + Files.size(file) + "|" + Files.getLastModifiedTime(file).toMillis() + "\n";
        digest.update(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Moves newly dumped archives into the cache, and deletes older archives of the same kind. A JVM that still has a
     * deleted archive mapped is unaffected.
     */
    void keep()
    {
        if (!Files.isDirectory(fresh))
        {
            return;
        }
        try (var written = Files.newDirectoryStream(fresh, "*" + SUFFIX))
        {
            Files.createDirectories(cache);
            for (final Path archive : written)
            {
                final String name = archive.getFileName().toString();
                final Path temporary = cache.resolve(name + ".new");
                Files.move(archive, temporary, StandardCopyOption.REPLACE_EXISTING);
                Files.move(temporary, cache.resolve(name), StandardCopyOption.ATOMIC_MOVE);
                deleteOthers(name);
            }
        }
        catch (final IOException ex)
        {
            // Best effort: archives only save time, so a full or read-only disk must not fail the shutdown.
        }
    }

    private void deleteOthers(final String name) throws IOException
    {
        final String kind = name.substring(0, name.lastIndexOf('-'));
        try (var others = Files.newDirectoryStream(cache, kind + "-*" + SUFFIX))
        {
            for (final Path other : others)
            {
                if (!name.equals(other.getFileName().toString()))
                {
                    Files.deleteIfExists(other);
                }
            }
        }
    }
}
