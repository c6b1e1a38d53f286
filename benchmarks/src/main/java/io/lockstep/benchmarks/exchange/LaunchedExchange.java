package io.lockstep.benchmarks.exchange;

import io.lockstep.tools.roles.ProcessRole;
import io.lockstep.tools.roles.RoleDescription;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * An exchange that a checkout's {@code up} runs on free ports. Only a release's own launcher can set it up, so this
 * drives the script. Closing it, or JVM shutdown, deletes it.
 */
final class LaunchedExchange implements AutoCloseable
{
    private static final long POLL_MS = 20;
    /**
     * Release 0.7.0's {@code up} always tunes these keys, whereas an installation leaves them unset. The values are the
     * processes' own defaults.
     */
    private static final Map<ProcessRole, Map<String, String>> UNTUNED = Map.of(
        ProcessRole.NODE, Map.of("datagram.bytes", "1408", "group.commit.ms", "0"),
        ProcessRole.BRIDGE, Map.of("kafka.batch.interval.ms", "0", "cql.batch.interval.ms", "0",
        "cql.trades.interval.ms", "20", "cql.sync.ms", "10000"));

    private final Path launcher;
    private final Path dir;
    private boolean hasEnded;

    /** @param lines the standard output. */
    record Load(String lines, SettlementUsage usage)
    {
    }

    private interface Observer
    {
        /** @param progress the file that receives the standard error. */
        void observe(Process process, Path progress) throws IOException, InterruptedException;
    }

    /** @param work the folder for the exchange's directory. */
    LaunchedExchange(final Path launcher, final Path work) throws IOException
    {
        this.launcher = launcher;
        dir = Files.createTempDirectory(Files.createDirectories(work), "exchange-").toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "end-exchange"));
    }

    /** Releases before 0.7.0 print one version, and their bridge cannot limit the bytes of a batch. */
    boolean knowsInstalledSettings() throws IOException
    {
        return !run("--version").contains("0.1.0-SNAPSHOT");
    }

    /** Starts the exchange, and returns the lines that name its changed settings. */
    List<String> up(final String command, final boolean hasOverlay) throws IOException
    {
        if (hasOverlay)
        {
            return run(command).lines().filter((line) -> line.startsWith("overlay ")).toList();
        }
        if (run("up --help").contains("--overlay"))
        {
            run(command + " --overlay=false");
            return List.of();
        }
        final List<String> lines = writeInstalledSettings(dir);
        run(command);
        return lines;
    }

    /**
     * Writes the settings of an installed exchange as operator settings. They override the tuning overlay of a release
     * that cannot turn its overlay off.
     */
    static List<String> writeInstalledSettings(final Path dir) throws IOException
    {
        final Path folder = Files.createDirectories(dir.resolve("settings"));
        final List<String> lines = new ArrayList<>();
        for (final ProcessRole role : List.of(ProcessRole.NODE, ProcessRole.BRIDGE))
        {
            final Map<String, String> values = new TreeMap<>(UNTUNED.get(role));
            values.putAll(RoleDescription.tuning(role));
            final List<String> entries = values.entrySet().stream().map(String::valueOf).toList();
            Files.write(folder.resolve(role.word() + ".properties"), entries);
            lines.add("as installed  " + role.word() + ": " + String.join(" ", entries));
        }
        return lines;
    }

    /** Runs a command of the exchange's own launcher, and returns its standard output. */
    String run(final String arguments) throws IOException
    {
        return run(launcher, arguments);
    }

    /**
     * Runs a command of any checkout's launcher on this exchange, and returns its standard output.
     *
     * @throws IOException with all its output, if the command fails.
     */
    String run(final Path script, final String arguments) throws IOException
    {
        return run(script, arguments, (process, progress) ->
        {
        });
    }

    /**
     * Runs a load, and samples the settlement's usage during its measured time. That leaves out the deposits that
     * precede it.
     */
    Load load(final String options, final int warmUpS, final int durationS) throws IOException
    {
        final List<SettlementUsage> samples = new ArrayList<>();
        final String lines = run(launcher, "load " + options + " --warm-up " + warmUpS + " --duration " + durationS,
            (process, progress) ->
            {
                while (process.isAlive() && !Files.readString(progress).contains("running "))
                {
                    process.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
                }
                for (final int seconds : List.of(warmUpS, durationS))
                {
                    process.waitFor(seconds, TimeUnit.SECONDS);
                    samples.add(SettlementUsage.of(dir));
                }
            });
        return new Load(lines, samples.get(1).minus(samples.get(0)));
    }

    private String run(final Path script, final String arguments, final Observer observer) throws IOException
    {
        final List<String> command = new ArrayList<>(List.of(arguments.split(" ")));
        command.add(0, script.toString());
        command.add("--dir=" + dir);
        final Path progress = Files.createTempFile("lockstep-progress-", ".txt");
        try
        {
            final ProcessBuilder builder = new ProcessBuilder(command).redirectError(progress.toFile());
            builder.environment().put("LOCKSTEP_SKIP_BUILD", "1");
            final Process process = builder.start();
            observer.observe(process, progress);
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (0 != process.onExit().join().exitValue())
            {
                throw new IOException(String.join(" ", command) + " failed:\n" + Files.readString(progress) + output);
            }
            return output;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(String.join(" ", command));
        }
        finally
        {
            Files.delete(progress);
        }
    }

    @Override
    public synchronized void close()
    {
        try
        {
            if (!hasEnded)
            {
                hasEnded = true;
                run("down --purge");
            }
        }
        catch (final IOException ex)
        {
            System.err.println(ex.getMessage());
        }
    }
}
