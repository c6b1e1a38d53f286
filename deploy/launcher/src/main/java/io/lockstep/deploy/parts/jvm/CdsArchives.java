package io.lockstep.deploy.parts.jvm;

import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.restore.DurableFiles;
import io.lockstep.util.Digests;
import io.lockstep.util.UncheckedIo;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static java.util.stream.Collectors.joining;

/**
 * Manages the class-data sharing (CDS) archives of an instance's JVMs. A JVM that maps one starts with a third to a
 * half less CPU time. Not thread-safe.
 * <p>
 * A JVM without an archive only lists the classes that it loads, because dumping them at its exit would delay its stop
 * by up to a minute. {@link #keep} has another process dump them, and waits for it.
 */
public final class CdsArchives
{
    /** System property that forces archives to be written. Commands that restart processes repeatedly set it. */
    public static final String ALWAYS = "lockstep.classes.always";
    private static final String SUFFIX = ".jsa";
    private static final String LIST = ".list";
    /** The file beside a list that holds the JVM's executable and its class path, one on each line. */
    private static final String JVM = ".jvm";
    /** Keeps the JVM from logging about an archive that it cannot use. */
    private static final List<String> QUIET = List.of("-Xshare:auto", "-Xlog:disable", "-Xlog:all=error:stderr");

    private final Path cache;
    private final Path fresh;

    /**
     * @param cache directory of complete archives.
     * @param fresh directory of the class lists of running JVMs.
     */
    public CdsArchives(final Path cache, final Path fresh)
    {
        this.cache = cache;
        this.fresh = fresh;
    }

    /**
     * Whether the load average leaves a core free, or {@link #ALWAYS} is set. Dumping a store's archive takes
     * seconds of CPU time.
     */
    public static boolean hasTimeToWrite()
    {
        final OperatingSystemMXBean machine = ManagementFactory.getOperatingSystemMXBean();
        return Boolean.getBoolean(ALWAYS) || machine.getSystemLoadAverage() < machine.getAvailableProcessors();
    }

    /**
     * Whether this server of a store writes the CDS archive. Replicas share one archive. Only the first replica writes
     * it, and only in runs long enough to benefit, which set {@link #ALWAYS}.
     */
    public static boolean isWrittenBy(final StoreLayout stores, final String store, final int replica)
    {
        return stores.isReplicated(store) ? 1 == replica && Boolean.getBoolean(ALWAYS) : hasTimeToWrite();
    }

    /**
     * The JVM options that use the archive, or that list the classes for it if it is missing.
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
        if (!writes)
        {
            return List.of();
        }
        try
        {
            Files.write(fresh.resolve(name + JVM), List.of(
                java.toString(), classpath.stream().map(Path::toString).collect(joining(File.pathSeparator))));
            return with("-XX:DumpLoadedClassList=" + fresh.resolve(name + LIST));
        }
        catch (final IOException ex)
        {
            // Archives only save time, so a full disk must not fail the start.
            return List.of();
        }
    }

    private static List<String> with(final String option)
    {
        return List.of(QUIET.get(0), QUIET.get(1), QUIET.get(2), option);
    }

    /** Hashes the inputs that the JVM validates an archive against: the JDK, and each jar's path, size and mtime. */
    private static String fingerprint(final Path java, final Collection<Path> classpath)
    {
        return UncheckedIo.get(() ->
        {
            final MessageDigest digest = Digests.sha256();
            final Path modules = java.toRealPath().resolveSibling("../lib/modules").normalize();
            add(digest, Files.exists(modules) ? modules : java);
            for (final Path jar : classpath)
            {
                add(digest, jar);
            }
            return HexFormat.of().formatHex(digest.digest(), 0, 6);
        });
    }

    private static void add(final MessageDigest digest, final Path file) throws IOException
    {
        final String text = file + "|" + Files.size(file) + "|" + Files.getLastModifiedTime(file).toMillis() + "\n";
        digest.update(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Dumps the listed classes into the cache, and leaves no process behind. Deletes older archives of the same kinds;
     * a JVM that still has one mapped is unaffected.
     *
     * @param timeoutMs for all archives. Those that it cuts short are left to a later run.
     */
    public void keep(final Predicate<String> kinds, final long timeoutMs, final Progress progress)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        try (var lists = Files.newDirectoryStream(fresh, "*" + SUFFIX + LIST))
        {
            for (final Path list : lists)
            {
                final String name = list.getFileName().toString().replace(SUFFIX + LIST, SUFFIX);
                final long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
                if (leftMs > 0 && kinds.test(kindOf(name)) && !Files.exists(cache.resolve(name)) && isCurrent(name))
                {
                    Files.createDirectories(cache);
                    deleteOthers(name);
                    progress.say("writing the class-data archive of " + kindOf(name) + ", for faster starts");
                    dump(name, leftMs);
                }
            }
        }
        catch (final IOException | UncheckedIOException | CommandFailure ex)
        {
            // Best effort: archives only save time, so a full disk or a slow dump must not fail the shutdown.
        }
    }

    /**
     * Whether a class list belongs to the current build. An earlier build's list may be left over, and its archive
     * would evict the current one.
     */
    private boolean isCurrent(final String name) throws IOException
    {
        final List<String> jvm = Files.readAllLines(fresh.resolve(name + JVM));
        final List<Path> classpath = Stream.of(jvm.get(1).split(File.pathSeparator)).map(Path::of).toList();
        return classpath.stream().allMatch(Files::exists) &&
            name.endsWith(fingerprint(Path.of(jvm.get(0)), classpath) + SUFFIX);
    }

    /** Dumps outside the cache and renames within it, so that no JVM finds a partial archive there. */
    private void dump(final String name, final long timeoutMs) throws IOException
    {
        final List<String> jvm = Files.readAllLines(fresh.resolve(name + JVM));
        final Path dumped = fresh.resolve(name);
        // Other instances share the cache, which may be on another file system.
        final Path copy = cache.resolve(name + '.' + UUID.randomUUID());
        try
        {
            final ProcessBuilder dump = new ProcessBuilder(
                jvm.get(0), "-Xshare:dump", "-Xrs", "-XX:+UseSerialGC", "-Xmx512m", "-XX:-UsePerfData",
                "-cp", jvm.get(1), "-XX:SharedClassListFile=" + fresh.resolve(name + LIST),
                "-XX:SharedArchiveFile=" + dumped)
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
            if (0 == Foreground.run("the dump of " + name, dump, timeoutMs))
            {
                DurableFiles.sync(Files.move(dumped, copy));
                DurableFiles.move(copy, cache.resolve(name));
            }
        }
        finally
        {
            Files.deleteIfExists(dumped);
            Files.deleteIfExists(copy);
        }
    }

    private static String kindOf(final String name)
    {
        return name.substring(0, name.lastIndexOf('-'));
    }

    private void deleteOthers(final String name) throws IOException
    {
        try (var others = Files.newDirectoryStream(cache, kindOf(name) + "-*" + SUFFIX + "*"))
        {
            for (final Path other : others)
            {
                if (!other.getFileName().toString().startsWith(name))
                {
                    Files.deleteIfExists(other);
                }
            }
        }
    }
}
