package io.lockstep.benchmarks.compare;

import io.lockstep.settings.NodeJitOptions;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A module of another checkout, such as the last release, that a benchmark runs in its own rounds.
 *
 * @param classpath of the module and its dependencies.
 */
public record Baseline(String classpath)
{
    /** The description of the {@code --baseline} option. */
    public static final String HELP = "A built checkout to measure in the same rounds. The exit code is 1 if a " +
        "headline figure is over 5 %% worse than its own, beyond the noise. Needs at least 5 rounds, unless slices " +
        "take turns.";

    /** With fewer rounds, noise alone would often look like a loss. */
    public static final int MIN_ROUNDS = 5;

    private static final String STARTER_CLASS = "io/lockstep/benchmarks/replay/CoreStarter.class";
    private static final String MARKET_CLASS = "io/lockstep/benchmarks/replay/StreamSymbolMapper.class";

    /** @throws ParameterException if the checkout is not built, or the rounds are too few. */
    public static Baseline of(final Path checkout, final String module, final int rounds, final CommandLine command)
        throws IOException
    {
        if (rounds < MIN_ROUNDS)
        {
            throw new ParameterException(
                command, "--rounds: must be at least " + MIN_ROUNDS + " with --baseline, not " + rounds);
        }
        return of(checkout, module, command);
    }

    /** @throws ParameterException if the checkout is not built. */
    public static Baseline of(final Path checkout, final String module, final CommandLine command) throws IOException
    {
        final Path target = checkout.toAbsolutePath().resolve(module).resolve("target");
        if (!Files.isRegularFile(target.resolve("classpath.txt")))
        {
            throw new ParameterException(command,
                "--baseline: must be a checkout that was built with mvn -DskipTests package, not " + checkout);
        }
        return new Baseline(
            target.resolve("classes") + File.pathSeparator + Files.readString(target.resolve("classpath.txt")).strip());
    }

    /**
     * Returns the class path on which this checkout's benchmark code runs against the baseline's client and node,
     * calling only methods that they have released. A class that the baseline lacks, such as a set-up helper, is loaded
     * from this checkout.
     */
    public String classpathUnder(final Class<?> benchmark)
    {
        return String.join(File.pathSeparator, location(benchmark), location(Baseline.class), classpath,
            System.getProperty("java.class.path"));
    }

    /** Returns the {@link NodeJitOptions} that the baseline ships. Releases up to 0.7.0 have none. */
    public List<String> nodeJitOptions() throws IOException
    {
        final List<URL> urls = new ArrayList<>();
        for (final String entry : classpath.split(File.pathSeparator))
        {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null))
        {
            final Object options = loader.loadClass(NodeJitOptions.class.getName()).getField("OPTIONS").get(null);
            return ((List<?>)options).stream().map(String::valueOf).toList();
        }
        catch (final ClassNotFoundException ex)
        {
            return List.of();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IOException("cannot read the baseline's JIT options", ex);
        }
    }

    /**
     * Returns a baseline whose core benchmark runs at the baseline's newest feature level. The core benchmark of
     * releases up to 0.7.0 runs at level 0, so the classes that open its market are replaced with this checkout's. Its
     * other classes are kept, because they depend on the internals of the baseline's core.
     *
     * @param folder receives the replacement classes.
     */
    Baseline atNewestLevel(final Path folder) throws IOException
    {
        if (Files.exists(Path.of(classpath.split(File.pathSeparator)[0], STARTER_CLASS)))
        {
            return this;
        }
        for (final String name : List.of(STARTER_CLASS, MARKET_CLASS))
        {
            try (InputStream ours = Baseline.class.getResourceAsStream('/' + name))
            {
                Files.createDirectories(folder.resolve(name).getParent());
                Files.write(folder.resolve(name), ours.readAllBytes());
            }
        }
        return new Baseline(folder.toAbsolutePath() + File.pathSeparator + classpath);
    }

    private static String location(final Class<?> type)
    {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString();
    }
}
