package io.lockstep.benchmarks.gateway;

import io.lockstep.benchmarks.load.LoadClient;
import io.lockstep.benchmarks.load.LoadOptions;
import io.lockstep.benchmarks.load.LoadSession;
import org.HdrHistogram.Histogram;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Measures one user's order latency alone and while another user sends the most expensive inputs, in interleaved
 * rounds.
 */
@Command(
    name = "load isolation",
    sortOptions = false,
    description = {
        "Measure one user's order latency in interleaved rounds: alone, beside orders with very many fills whose " +
        "owner reads the account stream, during a flood of bad requests, and beside both."},
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:all requests were answered", "1:the run is void or failed", "2:usage error"})
public final class IsolationBench implements Callable<Integer>
{
    private static final Map<String, String> DEFAULTS = Map.of(
        "--transport", "http", "--rate", "250", "--duration", "10", "--warm-up", "0", "--accounts", "2");
    private static final int WARM_UP_S = 15;
    private static final int MAX_FILLS = 1_000_000;
    private static final int NO_SWEEPS = -1;
    private static final double MILLI_NS = 1_000_000;

    @Mixin
    private final LoadOptions options = new LoadOptions();

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
        description = "Rounds of each scenario (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--fills", defaultValue = "80000", paramLabel = "N",
        description = "Fills of the other user's large order, a multiple of 100, unless the market allows fewer " +
        "(default: ${DEFAULT-VALUE}).")
    private int fills;

    @Option(names = "--max-fills", paramLabel = "N",
        description = "Set the market's limit on the fills of one order; 0 is unlimited (default: the exchange's).")
    private Integer maxFills;

    @Spec
    private CommandSpec spec;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> faults = new ArrayList<>();

    /** One row of the result. */
    private static final class Scenario
    {
        private final Histogram answers = new Histogram(3);
        private final String name;
        private final boolean hasBadRequests;
        private final int taker;
        private final boolean hasSweeps;
        private long rejected;
        private long badRequests;
        private long sweeps;

        private Scenario(final String name, final boolean hasBadRequests, final int taker)
        {
            this.name = name;
            this.hasBadRequests = hasBadRequests;
            this.taker = taker;
            this.hasSweeps = NO_SWEEPS != taker;
        }
    }

    private IsolationBench()
    {
    }

    /** Runs the benchmark; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(LoadClient.runPreset(new IsolationBench(), DEFAULTS, args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        options.validate(spec.commandLine());
        if (rounds < 1 || fills < 1 || fills > MAX_FILLS || 0 != fills % SweepFlood.ICEBERG_PARTS)
        {
            throw new CommandLine.ParameterException(spec.commandLine(), rounds < 1 ?
                "--rounds: must be 1 or more, not " + rounds :
                "--fills: must be a multiple of 100 from 100 to " + MAX_FILLS + ", not " + fills);
        }
        final List<Scenario> scenarios = List.of(
            new Scenario("nothing", false, NO_SWEEPS), new Scenario("large orders", false, 1),
            new Scenario("bad requests", true, NO_SWEEPS), new Scenario("bad requests and large orders", true, 2));
        try (LoadSession session = new LoadSession(options, System.err);
            SweepFlood sweeps = new SweepFlood(options, fills, maxFills))
        {
            session.open();
            // Warm up with all floods, so that the JIT has compiled every path before the measurement.
            final long durationS = options.durationS;
            options.durationS = Math.min(durationS, WARM_UP_S);
            measure(new Scenario("warm-up", true, 0), session, sweeps);
            options.durationS = durationS;
            sweeps.endWarmUp();
            faults.clear();
            for (int round = 1; round <= rounds; round++)
            {
                for (final Scenario scenario : scenarios)
                {
                    System.err.println("round " + round + " of " + rounds + ", beside " + scenario.name);
                    measure(scenario, session, sweeps);
                }
            }
            print(scenarios, sweeps);
            if (scenarios.stream().anyMatch((scenario) -> scenario.hasSweeps && 0 == scenario.sweeps))
            {
                faults.add("no large order was placed");
            }
        }
        finally
        {
            threads.shutdownNow();
        }
        faults.forEach((fault) -> System.out.println("void: " + fault));
        return faults.isEmpty() ? 0 : 1;
    }

    private void measure(final Scenario scenario, final LoadSession session, final SweepFlood sweeps)
        throws IOException, InterruptedException
    {
        final AtomicBoolean isRunning = new AtomicBoolean(true);
        final List<Future<Long>> floods = new ArrayList<>();
        Future<Long> sweeping = CompletableFuture.completedFuture(0L);
        if (scenario.hasSweeps)
        {
            sweeps.useTaker(scenario.taker);
            sweeps.fillBook(isRunning::get);
            sweeping = threads.submit(() -> sweeps.run(isRunning::get));
        }
        if (scenario.hasBadRequests)
        {
            floods.add(threads.submit(BadRequestFlood.handshakes(options.gatewayUrl, isRunning::get)));
            floods.add(threads.submit(BadRequestFlood.symbolLists(options.gatewayUrl, isRunning::get)));
        }
        try
        {
            final LoadSession.Outcome outcome = session.run(options.rate);
            scenario.answers.add(outcome.answers());
            scenario.rejected += outcome.rejectCount();
            outcome.voidReasons().forEach((reason) -> faults.add(scenario.name + ": " + reason));
        }
        finally
        {
            isRunning.set(false);
        }
        for (final Future<Long> flood : floods)
        {
            scenario.badRequests += count(scenario, flood);
        }
        scenario.sweeps += count(scenario, sweeping);
    }

    private long count(final Scenario scenario, final Future<Long> flood) throws InterruptedException
    {
        try
        {
            return flood.get();
        }
        catch (final ExecutionException ex)
        {
            faults.add(scenario.name + ": the other user has stopped: " + ex.getCause());
            return 0;
        }
    }

    private void print(final List<Scenario> scenarios, final SweepFlood sweeps)
    {
        System.out.println("| " + options.rate + " orders/s, while the other user sends | p50, ms | p99, ms | " +
            "p99 to alone | slowest, ms | rejected | bad requests/s | large orders |\n" +
            "|---|---|---|---|---|---|---|---|");
        final double aloneNs = scenarios.get(0).answers.getValueAtPercentile(99);
        for (final Scenario scenario : scenarios)
        {
            final long p99Ns = scenario.answers.getValueAtPercentile(99);
            System.out.printf(Locale.ROOT, "| %s | %.1f | %.1f | %.2f | %.0f | %,d | %,d | %,d |%n", scenario.name,
                scenario.answers.getValueAtPercentile(50) / MILLI_NS, p99Ns / MILLI_NS, p99Ns / aloneNs,
                scenario.answers.getMaxValue() / MILLI_NS, scenario.rejected,
                scenario.badRequests / (rounds * (options.warmUpS + options.durationS)),
                scenario.sweeps);
        }
        System.out.printf(
            Locale.ROOT, "%nfills of a large order: %,d; stream messages read by its owner: %,d%n", sweeps.fills(),
            sweeps.reports());
    }
}
