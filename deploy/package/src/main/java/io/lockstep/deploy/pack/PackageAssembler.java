package io.lockstep.deploy.pack;

import io.lockstep.deploy.instance.DirectoryTree;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Assembles the package's directory from scratch. Each jar is stored once, and {@code classpath/} lists the jars of
 * each module. Jars that only Kafka or Cassandra needs go into {@code lib/servers}, so that they can be omitted. Not
 * thread-safe.
 */
final class PackageAssembler
{
    private final Path root;
    private final SortedMap<String, Path> jars = new TreeMap<>();

    PackageAssembler(final Path root) throws IOException
    {
        this.root = root;
        DirectoryTree.delete(root);
        Files.createDirectories(root.resolve("classpath"));
    }

    Path root()
    {
        return root;
    }

    /** The source file of each jar, by its path in the package. */
    SortedMap<String, Path> jars()
    {
        return jars;
    }

    /** Add Lockstep's modules before the servers, so that {@code lib/servers} gets only jars that they do not need. */
    void addModule(final String module, final List<Path> classpath, final boolean isServer) throws IOException
    {
        final List<String> lines = new ArrayList<>();
        for (final Path jar : classpath)
        {
            final String shared = "lib/" + jar.getFileName();
            final String name = isServer && !jars.containsKey(shared) ? "lib/servers/" + jar.getFileName() : shared;
            final Path known = jars.putIfAbsent(name, jar);
            if (null == known)
            {
                addFile(jar, name);
            }
            else if (!known.equals(jar) && -1 != Files.mismatch(known, jar))
            {
                throw new IOException(known + " and " + jar + " have the same name but different content; rename one");
            }
            lines.add(name);
        }
        Files.write(root.resolve("classpath").resolve(Path.of(module).getFileName()), lines);
    }

    void addTree(final Path source, final String prefix) throws IOException
    {
        try (Stream<Path> files = Files.walk(source))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                addFile(file, prefix + source.relativize(file));
            }
        }
    }

    /** Creates a hard link, or a copy where links are not possible. */
    void addFile(final Path source, final String name) throws IOException
    {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        try
        {
            Files.createLink(file, source);
        }
        catch (final FileSystemException | UnsupportedOperationException ex)
        {
            Files.copy(source, file);
        }
    }
}
