package io.lockstep.benchmarks.load;

import io.lockstep.settings.SettingsException;
import io.lockstep.tools.ToolException;
import io.lockstep.util.UncheckedIo;
import org.agrona.CloseHelper;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * The {@code load} command: an open-loop load generator over SBE, HTTP, WebSocket or FIX. It prints {@code name=value}
 * results on standard output and progress on standard error. Exit codes: 0 for a valid run, 1 for a void or failed run,
 * 2 for a usage error.
 */
@Command(
    name = "load",
    sortOptions = false,
    description = {
        "Send orders at a fixed rate (open loop), and measure latency from each order's scheduled time.",
        "Prints name=value lines. A run is void if any command was lost or not answered."},
    footer = {
        "",
        "A preset's name goes first, as in load idle --rate 500. Each has a --help:",
        "  feed       the time to an order's public message, and the feed's highest rate",
        "  idle       each process's processor time, idle and under load",
        "  isolation  one user's latency while another floods the gateway",
        "  keys       the time to create an API key, among few keys and among many"},
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
        "0:the run is valid", "1:the run is void or failed, or the rate was not held", "2:usage error"})
public final class LoadClient implements Callable<Integer>
{
    private static final int VALID = 0;
    private static final int VOID = 1;

    @Mixin
    private final LoadOptions options = new LoadOptions();
    @Mixin
    private final FlowOptions flow = new FlowOptions();
    @Mixin
    private final WatchOptions watch = new WatchOptions();
    @Option(names = "--in-flight", paramLabel = "N",
        description = "Instead of a fixed rate, keep this many matching orders in flight, and print their rate.")
    private Integer inFlight;
    @Spec
    private CommandSpec spec;

    private final PrintStream out;
    private final PrintStream progress;
    private final RatePlot ratePlot = new RatePlot();
    private LagSampler sampler;
    private List<Bystander> bystanders = List.of();

    LoadClient(final PrintStream out, final PrintStream progress)
    {
        this.out = out;
        this.progress = progress;
    }

    /** Runs a load; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(execute(System.out, System.err, args));
    }

    static int execute(final PrintStream out, final PrintStream progress, final String... args)
    {
        return new CommandLine(new LoadClient(out, progress))
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setOut(new java.io.PrintWriter(out, true))
            .setErr(new java.io.PrintWriter(progress, true))
            .setExecutionExceptionHandler((ex, commandLine, parsed) ->
            {
                progress.println("load: " + describe(ex));
                return VOID;
            })
            .execute(args);
    }

    /** Runs a benchmark with its own defaults for the load client's options, and returns the exit code. */
    public static int runPreset(final Callable<Integer> bench, final Map<String, String> defaults, final String... args)
    {
        return new CommandLine(bench)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setDefaultValueProvider(
                (argument) -> argument instanceof OptionSpec option ? defaults.get(option.longestName()) : null)
            .setExecutionExceptionHandler((ex, commandLine, parsed) ->
            {
                System.err.println("bench: " + describe(ex));
                return VOID;
            })
            .execute(args);
    }

    /** Returns the message of an expected failure, and the class and message of any other. */
    private static String describe(final Exception failure)
    {
        final boolean isExpected = failure instanceof ToolException || failure instanceof SettingsException;
        return isExpected ? failure.getMessage() : failure.toString();
    }

    @Override
    public Integer call() throws IOException
    {
        final OptionValidator rules = new OptionValidator(spec.commandLine());
        options.isHolding = watch.isHolding();
        flow.validate(rules, options, watch.isHolding());
        watch.validate(rules, options);
        rules.require(null == inFlight || !watch.isWatching(),
            "--in-flight", "cannot go with --hold, --lag or --bystander");
        options.validate(spec.commandLine());
        if (null != inFlight && (inFlight < 1 || options.isFindingMax))
        {
            throw new ParameterException(
                spec.commandLine(), "--in-flight: must be 1 or more and without --find-max, not " + inFlight);
        }
        try (LoadSession session = new LoadSession(options, flow, progress))
        {
            if (watch.isWatching())
            {
                sampler = newSampler();
            }
            session.open();
            bystanders = watch.hasBystander ? Bystander.connect(options, session.nextRunId()) : List.of();
            if (null != inFlight)
            {
                return runClosedLoop(session);
            }
            if (watch.isHolding())
            {
                return options.isFindingMax ? findHeld(session, rules) : holdOnce(session);
            }
            return options.isFindingMax ? findMax(session) : runOnce(session);
        }
        finally
        {
            CloseHelper.closeAll(bystanders);
        }
    }

    private LagSampler newSampler()
    {
        final LagSampler created =
            new LagSampler(watch.nodeUrls, options.gatewayUrl, options.isWithoutBridge ? null : options.bridgeUrl);
        progress.println("feature level " + created.highest("featureLevel") + " of " +
            created.highest("latestFeatureLevel") + "; overlay: " + watch.overlay + "; " +
            (created.hasBridge() ? "with" : "without") + " a bridge");
        return created;
    }

    /** Returns null if no option requires a watcher. */
    private RunWatcher newWatcher(final boolean isHold)
    {
        return watch.isWatching() ? new RunWatcher(sampler, bystanders, watch, progress, isHold) : null;
    }

    private int holdOnce(final LoadSession session)
    {
        return judge(session, options.rate, true).isEmpty() ? VALID : VOID;
    }

    private int findHeld(final LoadSession session, final OptionValidator rules)
    {
        final double factor = rules.isGiven("--find-max-factor") ? options.findMaxFactor : HeldRateSearch.FACTOR;
        final long held = new HeldRateSearch(
            factor, options.findMaxSteps, (rate, isHold) -> judge(session, rate, isHold).isEmpty())
            .search(options.rate);
        final ResultCollector lines = new ResultCollector()
            .add("held_rate_per_s", held)
            .add("held_for_s", watch.holdS)
            .add("flow", flow.flow.name())
            .add("open_orders", flow.openOrders)
            .add("feature_level", sampler.highest("featureLevel"))
            .add("overlay", watch.overlay)
            .add("bridge", Boolean.toString(sampler.hasBridge()));
        if (null != options.plotFile)
        {
            final String subtitle = flow.flow + " flow over " + options.transport + ", feature level " +
                sampler.highest("featureLevel") + ", overlay: " + watch.overlay;
            UncheckedIo.get(() -> Files.writeString(options.plotFile, ratePlot.draw(subtitle, held, watch.holdS)));
            lines.add("plot", options.plotFile.toString());
        }
        lines.print(out);
        return MaxRateSearch.NONE == held ? VOID : VALID;
    }

    /** Runs a probe or a whole hold, prints it, and returns why it failed. */
    private List<String> judge(final LoadSession session, final long rate, final boolean isHold)
    {
        final RunWatcher watcher = newWatcher(isHold);
        final LoadSession.Outcome outcome =
            UncheckedIo.get(() -> session.run(rate, isHold ? watch.holdS : watch.probeS, watcher));
        final List<String> reasons = watcher.reasons(outcome);
        final String why = String.join("; ", reasons);
        final String step = isHold ? "hold" : "probe";
        ratePlot.add(rate, outcome.answers());
        outcome.lines().add("step", step).add("held", Boolean.toString(reasons.isEmpty())).add("not_held_reason", why)
            .print(out);
        out.println();
        progress.println(step + " at " + rate + " orders/s " + (reasons.isEmpty() ? "passed" : "failed: " + why));
        return reasons;
    }

    private int runOnce(final LoadSession session) throws IOException
    {
        final LoadSession.Outcome outcome = session.run(options.rate, options.durationS, newWatcher(false));
        outcome.lines().print(out);
        return outcome.voidReasons().isEmpty() ? VALID : VOID;
    }

    private int runClosedLoop(final LoadSession session)
    {
        final BenchResult result = session.runClosedLoop(inFlight);
        new ResultCollector()
            .add("transport", options.transport.name())
            .add("in_flight", inFlight)
            .add("rate_per_s", Math.round(result.ratePerSecond()))
            .add("ack_p50_us", result.micros(50))
            .add("ack_p99_us", result.micros(99))
            .add("lost", result.lost())
            .add("result", 0 == result.lost() ? "valid" : "void")
            .print(out);
        return 0 == result.lost() ? VALID : VOID;
    }

    private int findMax(final LoadSession session)
    {
        final long sustained = new MaxRateSearch(options.findMaxFactor, options.findMaxSteps)
            .search(options.rate, (rate) -> sustain(session, rate));
        new ResultCollector()
            .add("highest_sustained_rate_per_s", sustained)
            .add("held_for_s", options.warmUpS + options.durationS)
            .print(out);
        return MaxRateSearch.NONE == sustained ? VOID : VALID;
    }

    private String sustain(final LoadSession session, final long rate)
    {
        return UncheckedIo.get(() ->
        {
            final LoadSession.Outcome outcome = session.run(rate, options.durationS, newWatcher(false));
            final String failure = outcome.failure();
            outcome.lines()
                .add("sustained", null == failure ? "true" : "false")
                .add("not_sustained_reason", null == failure ? "" : failure)
                .print(out);
            out.println();
            return failure;
        });
    }
}
