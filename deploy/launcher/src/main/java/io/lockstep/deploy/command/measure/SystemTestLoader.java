package io.lockstep.deploy.command.measure;

import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.CommandFailure;
import picocli.CommandLine.Model.CommandSpec;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Loads a class of {@code deploy/system-tests} by name and runs it. A direct reference is impossible, because that
 * module depends on the launcher. The class runs in the launcher's JVM, so that Ctrl-C and SIGTERM reach its shutdown
 * hooks directly. Stateless.
 */
final class SystemTestLoader
{
    private static final String MODULE = "deploy/system-tests";

    private SystemTestLoader()
    {
    }

    /**
     * Runs the class and returns its exit code.
     *
     * @param className an {@link IntSupplier} with a public constructor that takes {@code spec} and {@code options}.
     * @throws CommandFailure if the module is not built or not packaged.
     */
    static int run(final String className, final CommandSpec spec, final Record options)
    {
        final IntSupplier runner;
        try
        {
            runner = load(className).asSubclass(IntSupplier.class)
                .getConstructor(CommandSpec.class, options.getClass()).newInstance(spec, options);
        }
        catch (final ReflectiveOperationException | MalformedURLException ex)
        {
            throw new CommandFailure("cannot load " + className + " from " + MODULE + ": " + ex, ex);
        }
        return runner.getAsInt();
    }

    private static Class<?> load(final String className) throws ClassNotFoundException, MalformedURLException
    {
        try
        {
            return Class.forName(className);
        }
        catch (final ClassNotFoundException ex)
        {
            final List<Path> jars = SourceTree.find().processClasspath(MODULE);
            final URL[] urls = new URL[jars.size()];
            for (int i = 0; i < urls.length; i++)
            {
                urls[i] = jars.get(i).toUri().toURL();
            }
            // The loader is never closed: shutdown hooks load classes through it until the JVM exits.
            return Class.forName(className, true, new URLClassLoader(urls, SystemTestLoader.class.getClassLoader()));
        }
    }
}
