package io.lockstep.benchmarks.preset;

import io.lockstep.benchmarks.load.LoadClient;
import io.lockstep.benchmarks.load.LoadOptions;
import io.lockstep.benchmarks.load.LoadOptions.Transport;
import io.lockstep.benchmarks.load.LoadSession;
import io.lockstep.tools.ToolException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Measures the CPU time of a running exchange, idle and under load. The exchange may be of any release. */
@Command(
    name = "load idle",
    sortOptions = false,
    description = "Print the CPU time of each process, idle and under load, and the latency at one order per second " +
        "over SBE and HTTP, when idle threads are parked. Each of the four phases lasts --duration. The last has " +
        "--rate, --transport and --warm-up.")
public final class IdleBench implements Callable<Integer>
{
    private static final Map<String, String> DEFAULTS =
        Map.of("--duration", "30", "--accounts", "100", "--connections", "1");
    private static final String ROW = "%-24s  %-6.1f  %.1f%n";
    private static final String HEADING = "%-24s  %-6s  %s%n";

    @Mixin
    private final LoadOptions options = new LoadOptions();

    @Option(names = "--pid", hidden = true)
    private final Map<String, Long> pids = new LinkedHashMap<>();

    @Spec
    private CommandSpec spec;

    private final StringBuilder latencies = new StringBuilder(HEADING.formatted("report, ms", "median", "p99"));

    public static void main(final String[] args)
    {
        System.exit(LoadClient.runPreset(new IdleBench(), DEFAULTS, args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        options.validate(spec.commandLine());
        final Transport transport = options.transport;
        final long warmUpS = options.warmUpS;
        System.err.println("no orders for " + options.durationS + " s");
        final Sample begin = sample();
        TimeUnit.SECONDS.sleep(options.durationS);
        final Map<String, Double> quiet = sample().percentsSince(begin);
        load(Transport.sbe, 1, 0);
        load(Transport.http, 1, 0);
        final Map<String, Double> loaded = load(transport, options.rate, warmUpS);

        System.out.printf(HEADING, "% of a core", "idle", options.rate + " orders/s");
        quiet.forEach((name, percent) -> System.out.printf(Locale.ROOT, ROW, name, percent, loaded.get(name)));
        System.out.print(System.lineSeparator() + latencies);
        return 0;
    }

    /** The warm-up is a run of its own, so that the returned CPU times leave it out. */
    private Map<String, Double> load(final Transport transport, final long ordersPerS, final long warmUpS)
        throws IOException
    {
        final String name = ordersPerS + " orders/s over " + transport;
        final long durationS = options.durationS;
        options.transport = transport;
        options.warmUpS = 0;
        try (LoadSession session = new LoadSession(options, System.err))
        {
            session.open();
            if (warmUpS > 0)
            {
                options.durationS = warmUpS;
                session.run(ordersPerS);
                options.durationS = durationS;
            }
            final Sample begin = sample();
            final LoadSession.Outcome outcome = session.run(ordersPerS);
            if (!outcome.voidReasons().isEmpty())
            {
                throw new ToolException(name + " failed: " + String.join("; ", outcome.voidReasons()));
            }
            latencies.append(String.format(Locale.ROOT, ROW, name,
                outcome.answers().getValueAtPercentile(50) / 1e6, outcome.answers().getValueAtPercentile(99) / 1e6));
            return sample().percentsSince(begin);
        }
    }

    private Sample sample()
    {
        final Map<String, Long> usedNs = new LinkedHashMap<>();
        pids.forEach((name, pid) -> usedNs.put(name, ProcessHandle.of(pid)
            .flatMap((process) -> process.info().totalCpuDuration())
            .orElseThrow(() -> new ToolException(name + " has exited")).toNanos()));
        usedNs.put("all", usedNs.values().stream().mapToLong(Long::longValue).sum());
        return new Sample(System.nanoTime(), usedNs);
    }

    /** Cumulative CPU time of each process at one instant. */
    private record Sample(long timeNs, Map<String, Long> usedNs)
    {
        Map<String, Double> percentsSince(final Sample earlier)
        {
            final Map<String, Double> percents = new LinkedHashMap<>();
            usedNs.forEach((name, ns) ->
                percents.put(name, 100.0 * (ns - earlier.usedNs.get(name)) / (timeNs - earlier.timeNs)));
            return percents;
        }
    }
}
