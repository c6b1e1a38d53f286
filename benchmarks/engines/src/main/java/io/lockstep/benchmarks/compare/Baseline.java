package io.lockstep.benchmarks.compare;

import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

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
     * The class path on which this checkout's benchmark drives the baseline's client and node, through their released
     * methods. A class that the baseline lacks, such as a helper of the set-up, comes from this checkout.
     */
    public String classpathUnder(final Class<?> benchmark)
    {
        return String.join(File.pathSeparator, location(benchmark), location(Baseline.class), classpath,
            System.getProperty("java.class.path"));
    }

    private static String location(final Class<?> type)
    {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString();
    }
}
