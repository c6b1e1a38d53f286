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
 * Class-data archives of the JVMs that an instance starts. A JVM that ends by itself writes the classes it had loaded;
 * the next one of its kind maps them into memory and starts with a third to a half less processor time. Used from one
 * thread.
 * <p>
 * A JVM writes to the instance's temporary folder first. {@link #keep} moves the file to the cache once the JVM has
 * ended, so that no JVM ever reads half an archive.
 */
public final class ClassArchives
{
    static final String WRITE_OPTION = "-XX:ArchiveClassesAtExit=";
    /** A command that starts the same processes again and again sets this property: then an archive always pays. */
    public static final String ALWAYS = "lockstep.classes.always";
    private static final String SUFFIX = ".jsa";
    /** The JVM would list each class that it leaves out, in the middle of the process's log. */
    private static final List<String> QUIET = List.of("-Xshare:auto", "-Xlog:disable", "-Xlog:all=error:stderr");

    private final Path cache;
    private final Path fresh;

    /**
     * @param cache folder for the archives that can be used.
     * @param fresh folder for those that are being written.
     */
    ClassArchives(final Path cache, final Path fresh)
    {
        this.cache = cache;
        this.fresh = fresh;
    }

    /**
     * Writing the archive of a store takes seconds on an idle machine, and up to a minute on a busy one. Whoever stops
     * the exchange waits for it.
     *
     * @return true if a processor was free of late, or {@link #ALWAYS} is set.
     */
    static boolean hasTimeToWrite()
    {
        final OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
        return Boolean.getBoolean(ALWAYS) || machine.getSystemLoadAverage() < machine.getAvailableProcessors();
    }

    /** Replicas share one archive. The first writes it, and only in a run that is long enough to gain from it. */
    static boolean isWrittenBy(final StoreLayout stores, final String store, final int replica)
    {
        return stores.isReplicated(store) ? 1 == replica && Boolean.getBoolean(ALWAYS) : hasTimeToWrite();
    }

    /**
     * @param kind      of process; those of one kind share an archive.
     * @param java      program that runs it.
     * @param classpath of the process.
     * @param writes    true if this process may write the archive when there is none.
     * @return JVM options.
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

    /** Changes with everything that the JVM compares: itself, and path, length and time of each jar. */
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
     * Take over what processes that have ended by themselves have written. Archives of the same kind that are for other
     * jars go: a JVM that still has one mapped keeps it.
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
            // They only save time: a full or read-only disk must not make a stop fail.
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
