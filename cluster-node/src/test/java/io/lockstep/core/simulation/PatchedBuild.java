package io.lockstep.core.simulation;

import org.agrona.IoUtil;

import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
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
 * Compiles patched copies of sources under {@code target/}, and loads them in a separate class loader, together with
 * all other classes of the project and its tests. The sources are not modified.
 */
public final class PatchedBuild extends URLClassLoader
{
    private static final String PROJECT = "io.lockstep.";
    private static final Path MODULE = Path.of(System.getProperty("basedir", ""));
    private static final Path CORE = MODULE.resolve("src/main/java/io/lockstep/core");

    static
    {
        registerAsParallelCapable();
    }

    /**
     * Text to replace, that must be there exactly once.
     *
     * @param file        relative to the folder of the build's sources.
     * @param text        to be replaced.
     * @param replacement of it.
     */
    public record Patch(String file, String text, String replacement)
    {
    }

    private PatchedBuild(final Path classes)
    {
        super(new URL[]{url(classes)}, PatchedBuild.class.getClassLoader());
        setDefaultAssertionStatus(true);
    }

    /**
     * @param name    of the folder under target.
     * @param patches to apply.
     * @param isWhole whether all of the core is compiled again, as it must be when a constant changes: compilers copy
     *                those.
     * @return the loader of the patched core.
     */
    static PatchedBuild ofCore(final String name, final List<Patch> patches, final boolean isWhole)
    {
        return of(name, CORE, patches, isWhole);
    }

    /** Compiles only the patched files, so a patched constant has no effect on other classes. */
    public static PatchedBuild of(final String name, final Path root, final List<Patch> patches)
    {
        return of(name, root, patches, false);
    }

    private static PatchedBuild of(final String name, final Path root, final List<Patch> patches, final boolean isWhole)
    {
        try
        {
            final Path folder = MODULE.resolve("target/patched-builds").resolve(name);
            // What an earlier build left, of a class that is no longer patched, would be loaded before the core's own.
            IoUtil.delete(folder.toFile(), true);
            final Path sources = Files.createDirectories(folder.resolve("src"));
            final Path classes = Files.createDirectories(folder.resolve("classes"));
            final List<Path> files = new ArrayList<>();
            for (final Map.Entry<String, String> patched : patched(root, patches).entrySet())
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
            return new PatchedBuild(classes);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static Map<String, String> patched(final Path root, final List<Patch> patches) throws IOException
    {
        final Map<String, String> texts = new LinkedHashMap<>();
        for (final Patch patch : patches)
        {
            final String before = texts.containsKey(patch.file) ? texts.get(patch.file) :
                Files.readString(root.resolve(patch.file));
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
        return applies(CORE, patch);
    }

    public static boolean applies(final Path root, final Patch patch)
    {
        try
        {
            return applies(patch, Files.readString(root.resolve(patch.file)));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static void addRest(final List<Path> files, final List<Patch> patches) throws IOException
    {
        try (Stream<Path> all = Files.walk(CORE))
        {
            all.filter(file -> file.toString().endsWith(".java"))
                .filter(file -> patches.stream().noneMatch(patch -> file.equals(CORE.resolve(patch.file))))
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
                "-d", classes.toString(), "-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
            if (!compiler.getTask(messages, manager, null, options, null, manager.getJavaFileObjectsFromPaths(files))
                .call())
            {
                throw new AssertionError("a patched source does not compile: " + messages);
            }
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

    /** Every class of the project is defined again, so that it links against the patched ones. */
    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
    {
        if (!name.startsWith(PROJECT))
        {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name))
        {
            final Class<?> loaded = findLoadedClass(name);
            return null != loaded ? loaded : define(name);
        }
    }

    private Class<?> define(final String name) throws ClassNotFoundException
    {
        final String file = name.replace('.', '/') + ".class";
        if (null != findResource(file))
        {
            return findClass(name);
        }
        try (InputStream in = getParent().getResourceAsStream(file))
        {
            if (null == in)
            {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        }
        catch (final IOException ex)
        {
            throw new ClassNotFoundException(name, ex);
        }
    }

    /**
     * @param className of a test class.
     * @param method    public, static.
     * @param arguments of it, whose classes must not be of the project.
     * @return what it returned.
     */
    public Object call(final String className, final String method, final Object... arguments)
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
        catch (final InvocationTargetException ex)
        {
            throw new AssertionError(ex.getCause().getMessage(), ex.getCause());
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new AssertionError(className + "." + method, ex);
        }
    }
}
