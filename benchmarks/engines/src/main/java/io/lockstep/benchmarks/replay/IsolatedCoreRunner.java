package io.lockstep.benchmarks.replay;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Runs a {@link CoreRunTimer} in its own class loader, so that its JIT profile is separate. Single-threaded. */
final class IsolatedCoreRunner implements UnaryOperator<String>, AutoCloseable
{
    private final URLClassLoader loader;
    private final UnaryOperator<String> timedCore;

    /**
     * The parameters are those of {@link CoreRunTimer}.
     */
    @SuppressWarnings("unchecked")
    IsolatedCoreRunner(
        final long[] commands,
        final int benchStart,
        final Path streamFile,
        final CoreMode mode,
        final InstrumentRules rules)
    {
        loader = new URLClassLoader(classpath(), ClassLoader.getPlatformClassLoader());
        try
        {
            timedCore = (UnaryOperator<String>)loader.loadClass(CoreRunTimer.class.getName())
                .getConstructor(long[].class, int.class, Path.class, String.class, String.class)
                .newInstance(commands, benchStart, streamFile, mode.name(), rules.name());
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static URL[] classpath()
    {
        final String[] entries = System.getProperty("java.class.path").split(File.pathSeparator);
        final URL[] urls = new URL[entries.length];
        for (int i = 0; i < entries.length; i++)
        {
            try
            {
                urls[i] = Path.of(entries[i]).toAbsolutePath().toUri().toURL();
            }
            catch (final MalformedURLException ex)
            {
                throw new IllegalStateException(ex);
            }
        }
        return urls;
    }

    /** Returns the FULL rules if the core applies every command of the stream under them, else PLAIN. */
    static InstrumentRules fittingRules(final long[] commands, final int benchStart, final Path streamFile)
        throws IOException
    {
        try (IsolatedCoreRunner core =
            new IsolatedCoreRunner(commands, benchStart, streamFile, CoreMode.CORE, InstrumentRules.FULL))
        {
            return "0".equals(core.run().get("not_applied")) ? InstrumentRules.FULL : InstrumentRules.PLAIN;
        }
    }

    @Override
    public String apply(final String what)
    {
        return timedCore.apply(what);
    }

    /** Performs one timed run and returns its values by name. */
    Map<String, String> run()
    {
        return RunTimer.parse(apply(RunTimer.RUN));
    }

    @Override
    public void close() throws IOException
    {
        ((Closeable)timedCore).close();
        loader.close();
    }
}
