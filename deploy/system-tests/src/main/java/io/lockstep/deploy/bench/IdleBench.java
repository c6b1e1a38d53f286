package io.lockstep.deploy.bench;

import io.lockstep.deploy.command.TextTable;
import io.lockstep.deploy.command.measure.BenchCommand.IdleOptions;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.parts.SourceTree;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.util.UncheckedIo;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/** Measures the CPU time of a running exchange, idle and under load. The exchange may be of any release. */
public final class IdleBench implements IntSupplier
{
    private static final int WARM_UP_S = 10;
    /** The load client exits within this many seconds of its last order. */
    private static final int EXIT_S = 2;
    private static final int MIN_DURATION_S = 5;
    private static final int MAX_DURATION_S = 3_600;

    private final CommandSpec spec;
    private final IdleOptions options;
    private final Instance instance;
    private final ExchangeParts parts;
    private final Progress progress = new Progress(System.err);
    private final Map<String, ProcessHandle> processes = new LinkedHashMap<>();

    /** Cumulative CPU time of each process at one instant. */
    private record Sample(long timeNs, Map<String, Long> usedNs)
    {
        double percentSince(final Sample earlier, final String name)
        {
            return 100.0 * (usedNs.get(name) - earlier.usedNs.get(name)) / (timeNs - earlier.timeNs);
        }
    }

    public IdleBench(final CommandSpec spec, final IdleOptions options)
    {
        this.spec = spec;
        this.options = options;
        instance = options.instance();
        parts = new ExchangeParts(SourceTree.find(), instance);
    }

    @Override
    public int getAsInt()
    {
        return UncheckedIo.get(this::measure);
    }

    private int measure() throws IOException
    {
        if (options.durationS() < MIN_DURATION_S || options.durationS() > MAX_DURATION_S)
        {
            throw new ParameterException(spec.commandLine(),
                "--duration must be " + MIN_DURATION_S + " to " + MAX_DURATION_S + ", not " + options.durationS());
        }
        if (options.rate() < 1)
        {
            throw new ParameterException(spec.commandLine(), "--rate must be 1 or more, not " + options.rate());
        }
        findProcesses();
        progress.say("no orders for " + options.durationS() + " s");
        final Sample quietBegin = sample();
        Await.until(TimeUnit.SECONDS.toMillis(options.durationS()), () -> false);
        final Sample quietEnd = sample();

        final TextTable latencies = new TextTable(List.of("report, ms", "median", "p99"));
        load("sbe", 1, 0, latencies);
        load("http", 1, 0, latencies);
        final List<Sample> loaded = sampleUnderLoad(latencies);

        final PrintWriter out = spec.commandLine().getOut();
        usage(quietBegin, quietEnd, loaded.get(0), loaded.get(loaded.size() - 1)).print(out);
        out.println();
        latencies.print(out);
        return 0;
    }

    private void findProcesses()
    {
        final Supervisor supervisor = new Supervisor(instance.pids(), progress);
        for (final String name : instance.processNames())
        {
            supervisor.livePid(name).ifPresent(
                (pid) -> ProcessHandle.of(pid).ifPresent((process) -> processes.put(name, process)));
        }
        if (!processes.containsKey(Instance.GATEWAY))
        {
            throw new CommandFailure("the exchange is not running; " + instance.adviceToStart("up"));
        }
    }

    private Sample sample()
    {
        final Map<String, Long> usedNs = new LinkedHashMap<>();
        processes.forEach((name, process) -> usedNs.put(name, process.info().totalCpuDuration()
            .orElseThrow(() -> new CommandFailure(name + " has exited")).toNanos()));
        return new Sample(System.nanoTime(), usedNs);
    }

    /**
     * Samples the CPU times under load. The load client's start-up time is unknown, so the measured period is counted
     * back from the client's exit.
     */
    private List<Sample> sampleUnderLoad(final TextTable latencies) throws IOException
    {
        final List<Sample> samples = new CopyOnWriteArrayList<>();
        final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try
        {
            timer.scheduleAtFixedRate(() -> samples.add(sample()), 0, 1, TimeUnit.SECONDS);
            load("sbe", options.rate(), WARM_UP_S, latencies);
        }
        finally
        {
            timer.shutdownNow();
        }
        // Throws if a process has exited, in which case the timer has stopped sampling too.
        sample();
        final List<Sample> taken = List.copyOf(samples);
        return taken.subList(taken.size() - options.durationS() - EXIT_S - 1, taken.size() - EXIT_S);
    }

    private void load(final String transport, final int ordersPerS, final int warmUpS, final TextTable latencies)
        throws IOException
    {
        final String name = ordersPerS + " orders/s over " + transport;
        progress.say(name + " for " + (warmUpS + options.durationS()) + " s");
        final Path result = Files.createTempFile("bench-idle", ".properties");
        final Path log = instance.log("bench-idle");
        final Properties figures;
        try
        {
            final List<String> command = parts.loadCommand(List.of(
                "--transport", transport, "--rate", "" + ordersPerS, "--duration", "" + options.durationS(),
                "--warm-up", "" + warmUpS, "--accounts", "100", "--connections", "1"));
            final int code = Foreground.run("load",
                new ProcessBuilder(command).redirectOutput(result.toFile()).redirectError(log.toFile()),
                TimeUnit.SECONDS.toMillis(options.durationS()) + Await.TIMEOUT_MS);
            figures = UncheckedIo.properties(result);
            if (0 != code)
            {
                throw new CommandFailure(name + " failed: " + figures.getProperty("void_reason", "see " + log));
            }
        }
        finally
        {
            Files.delete(result);
        }
        latencies.add(List.of(name, ms(figures, "ack_p50_us"), ms(figures, "ack_p99_us")));
    }

    private TextTable usage(
        final Sample quietBegin, final Sample quietEnd, final Sample loadBegin, final Sample loadEnd)
    {
        final TextTable table = new TextTable(List.of("% of a core", "idle", options.rate() + " orders/s"));
        double allQuiet = 0;
        double allLoaded = 0;
        for (final String name : processes.keySet())
        {
            final double quiet = quietEnd.percentSince(quietBegin, name);
            final double loaded = loadEnd.percentSince(loadBegin, name);
            table.add(List.of(name, format(quiet), format(loaded)));
            allQuiet += quiet;
            allLoaded += loaded;
        }
        table.add(List.of("all", format(allQuiet), format(allLoaded)));
        return table;
    }

    private static String ms(final Properties figures, final String microsName)
    {
        return format(Double.parseDouble(figures.getProperty(microsName)) / 1000);
    }

    private static String format(final double value)
    {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
