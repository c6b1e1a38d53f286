package io.lockstep.core.simulation;

import io.lockstep.core.ExchangeStateMachine;
import org.agrona.IoUtil;

import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compiles a patched copy of the core under {@code target/}, and loads it with its tests in a separate class loader.
 * The sources are not modified.
 */
final class CoreBuild extends URLClassLoader
{
    private static final String CORE = "io.lockstep.core.";
    /** The snapshot's codecs take the core as an argument, so they must be linked against the patched one. */
    private static final String SERVICE = "io.lockstep.service.";
    private static final Path MODULE = Path.of(System.getProperty("basedir", ""));
    private static final Path SOURCES = MODULE.resolve("src/main/java/io/lockstep/core");

    static
    {
        registerAsParallelCapable();
    }

    /**
     * Text to replace, that must be there exactly once.
     *
     * @param file        below the core's package.
     * @param text        to be replaced.
     * @param replacement of it.
     */
    record Patch(String file, String text, String replacement)
    {
    }

    private CoreBuild(final Path classes)
    {
        super(new URL[]{url(classes), location(ExchangeStateMachine.class), location(CoreBuild.class)},
            CoreBuild.class.getClassLoader());
    }

    /**
     * @param name    of the folder under target.
     * @param patches to apply.
     * @param isWhole whether all of the core is compiled again, as it must be when a constant changes: compilers copy
     *                those.
     * @return the loader of the patched core.
     */
    static CoreBuild of(final String name, final List<Patch> patches, final boolean isWhole)
    {
        try
        {
            final Path folder = MODULE.resolve("target/core-builds").resolve(name);
            // What an earlier build left, of a class that is no longer patched, would be loaded before the core's own.
            IoUtil.delete(folder.toFile(), true);
            final Path sources = Files.createDirectories(folder.resolve("src"));
            final Path classes = Files.createDirectories(folder.resolve("classes"));
            final List<Path> files = new ArrayList<>();
            for (final Map.Entry<String, String> patched : patched(patches).entrySet())
            {
                final Path file = sources.resolve(patched.getKey());
                Files.createDirectories(file.getParent());
                Files.writeString(file, patched.getValue());
                files.add(file);
            }
            if (isWhole)
            {
                addRest(files, patches);
            }
            if (!files.isEmpty())
            {
                compile(files, classes);
            }
            return new CoreBuild(classes);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static Map<String, String> patched(final List<Patch> patches) throws IOException
    {
        final Map<String, String> texts = new LinkedHashMap<>();
        for (final Patch patch : patches)
        {
            final String before = texts.containsKey(patch.file) ? texts.get(patch.file) :
                Files.readString(SOURCES.resolve(patch.file));
            if (!applies(patch, before))
            {
                throw new AssertionError("a patch no longer applies, or in more than one place: " + patch);
            }
            texts.put(patch.file, before.replace(patch.text, patch.replacement));
        }
        return texts;
    }

    private static boolean applies(final Patch patch, final String source)
    {
        final int at = source.indexOf(patch.text);
        return at >= 0 && source.indexOf(patch.text, at + 1) < 0;
    }

    /** Whether its text is there exactly once. */
    static boolean applies(final Patch patch)
    {
        try
        {
            return applies(patch, Files.readString(SOURCES.resolve(patch.file)));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void addRest(final List<Path> files, final List<Patch> patches) throws IOException
    {
        try (Stream<Path> all = Files.walk(SOURCES))
        {
            all.filter(file -> file.toString().endsWith(".java"))
                .filter(file -> patches.stream().noneMatch(patch -> file.equals(SOURCES.resolve(patch.file))))
                .forEach(files::add);
        }
    }

    private static void compile(final List<Path> files, final Path classes) throws IOException
    {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final StringWriter messages = new StringWriter();
        try (StandardJavaFileManager manager =
            compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8))
        {
            final List<String> options = List.of(
                "-d", classes.toString(), "-proc:none", "-nowarn",
                "-classpath", path(location(ExchangeStateMachine.class)) + System.getProperty("path.separator") +
                System.getProperty("java.class.path"));
            if (!compiler.getTask(messages, manager, null, options, null, manager.getJavaFileObjectsFromPaths(files))
                .call())
            {
                throw new AssertionError("a patched core does not compile: " + messages);
            }
        }
    }

    private static URL location(final Class<?> of)
    {
        return of.getProtectionDomain().getCodeSource().getLocation();
    }

    private static Path path(final URL url)
    {
        try
        {
            return Path.of(new URI(url.toString()));
        }
        catch (final URISyntaxException ex)
        {
            throw new IllegalArgumentException(ex);
        }
    }

    private static URL url(final Path path)
    {
        try
        {
            return path.toUri().toURL();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** The core and its tests are looked for here first, all else where it always is. */
    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        if (!name.startsWith(CORE) && !name.startsWith(SERVICE))
        {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name))
        {
            final Class<?> loaded = findLoadedClass(name);
            return null != loaded ? loaded : findClass(name);
        }
    }

    /**
     * @param className of a test class.
     * @param method    public, static.
     * @param arguments of it: longs and ints.
     * @return what it returned.
     */
    Object call(final String className, final String method, final Object... arguments)
    {
        try
        {
            for (final java.lang.reflect.Method candidate : loadClass(className).getMethods())
            {
                if (candidate.getName().equals(method))
                {
                    return candidate.invoke(null, arguments);
                }
            }
            throw new AssertionError(className + " has no " + method);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new AssertionError(className + "." + method, ex);
        }
    }
}
