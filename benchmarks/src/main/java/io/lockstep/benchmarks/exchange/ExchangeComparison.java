package io.lockstep.benchmarks.exchange;

import io.lockstep.benchmarks.compare.Baseline;
import io.lockstep.benchmarks.compare.RoundValues;
import io.lockstep.benchmarks.exchange.ExchangeScenario.Bound;
import io.lockstep.benchmarks.exchange.ExchangeScenario.Figure;
import io.lockstep.benchmarks.exchange.ExchangeScenario.Run;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * The parts of {@code bench regression} that need a whole exchange. Each of the two checkouts runs an exchange with the
 * same settings, and their measurements are interleaved.
 */
@Command(name = "bench regression")
public final class ExchangeComparison implements Callable<Integer>
{
    private static final int ROUND_S = 4;
    private static final int STEP_S = 30;

    @Option(names = "--part", required = true)
    private ExchangeScenario scenario;

    @Option(names = "--launcher", required = true)
    private Path launcher;

    @Option(names = "--baseline", required = true)
    private Path baseline;

    @Option(names = "--rounds", required = true)
    private int rounds;

    @Option(names = "--rate", required = true)
    private int ordersPerSecond;

    @Option(names = "--find-max")
    private boolean isFindingMax;

    @Option(names = "--overlay")
    private boolean hasOverlay;

    @Option(names = "--work", required = true)
    private Path work;

    @Spec
    private CommandSpec spec;

    private int runCount;
    private int repeatedCount;

    private ExchangeComparison()
    {
    }

    public static void main(final String[] args)
    {
        System.exit(new CommandLine(new ExchangeComparison())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler((failure, commandLine, parsed) ->
            {
                System.err.println("bench: " + (failure instanceof IOException ? failure.getMessage() : failure));
                return CommandLine.ExitCode.SOFTWARE;
            })
            .execute(args));
    }

    @Override
    public Integer call() throws IOException
    {
        Baseline.of(baseline, "benchmarks", rounds, spec.commandLine());
        final List<Map<Figure, Double>> ours = new ArrayList<>();
        final List<Map<Figure, Double>> theirs = new ArrayList<>();
        try (LaunchedExchange our = new LaunchedExchange(launcher, work);
            LaunchedExchange their = new LaunchedExchange(baseline.resolve("deploy/lockstep"), work))
        {
            if (!hasOverlay && !their.knowsInstalledSettings())
            {
                System.err.println("the baseline is older than 0.7.0, so both exchanges keep their overlays");
                hasOverlay = true;
            }
            for (final LaunchedExchange exchange : List.of(our, their))
            {
                System.err.println("starting and warming: " + (our == exchange ? "exchange" : "baseline"));
                exchange.up(scenario.upCommand, hasOverlay).forEach(System.err::println);
                measure(exchange, scenario.warmUpS);
            }
            for (int round = 1; round <= rounds; round++)
            {
                System.err.println("round " + round + " of " + rounds);
                for (final LaunchedExchange exchange : 0 == round % 2 ? List.of(our, their) : List.of(their, our))
                {
                    (our == exchange ? ours : theirs).add(measure(exchange, ROUND_S));
                }
            }
            System.out.println("runs that failed and were repeated: " + repeatedCount + "\n");
            final int exitCode = print(ours, theirs);
            if (isFindingMax && ExchangeScenario.STORES == scenario)
            {
                final long theirRate = highestRate(their, 2L * ordersPerSecond);
                final long ourRate = highestRate(our, theirRate);
                System.out.printf(Locale.ROOT,
                    "highest rate without a backlog: %,d orders/s, baseline %,d, ratio %.2f%n",
                    ourRate, theirRate, (double)ourRate / theirRate);
            }
            return exitCode;
        }
    }

    /**
     * Searches for the highest sustained rate, starting at the first rate. If that rate already fails, starts again at
     * half of it.
     */
    private static long highestRate(final LaunchedExchange exchange, final long firstRate) throws IOException
    {
        final String search = "load --transport sbe --find-max --warm-up 0 --duration " + STEP_S + " --rate ";
        System.err.println("searching the highest rate from " + firstRate);
        String lines;
        try
        {
            lines = exchange.run(search + firstRate);
        }
        catch (final IOException ex)
        {
            System.err.println(ex.getMessage() + "searching from half that rate");
            lines = exchange.run(search + Math.max(1, firstRate / 2));
        }
        lines.lines().filter(Pattern.compile("^(target_rate|bridge_catch_up|not_sustained_reason=.)").asPredicate())
            .forEach(System.err::println);
        return (long)ExchangeScenario.value(lines, "highest_sustained_rate_per_s");
    }

    /** A stall of the machine can void a run, which should not cost the minutes of all the others. */
    private Map<Figure, Double> measure(final LaunchedExchange exchange, final int seconds) throws IOException
    {
        try
        {
            return scenario.measure(exchange, launcher, new Run(runCount++, seconds, ordersPerSecond));
        }
        catch (final IOException ex)
        {
            System.err.println(ex.getMessage() + "repeating that once");
            repeatedCount++;
            return scenario.measure(exchange, launcher, new Run(runCount++, seconds, ordersPerSecond));
        }
    }

    private static int print(final List<Map<Figure, Double>> ourRounds, final List<Map<Figure, Double>> theirRounds)
    {
        final List<String> worse = new ArrayList<>();
        System.out.println("| | exchange | baseline | to baseline |\n|---|---|---|---|");
        ourRounds.get(0).keySet().stream().sorted(Comparator.comparing(Figure::name)).forEach((figure) ->
        {
            final RoundValues ours = values(ourRounds, figure);
            final RoundValues theirs = values(theirRounds, figure);
            System.out.println("| " + figure.name() + " | " + ours.withInterval() + " | " + theirs.withInterval() +
                " | " + theirs.ratioOf(ours).withInterval() + " |");
            if (Bound.ABOVE == figure.bound() && ours.isClearlyAbove(theirs) ||
                Bound.BELOW == figure.bound() && theirs.isClearlyAbove(ours))
            {
                worse.add(figure.name());
            }
        });
        System.out.println();
        worse.forEach((name) -> System.out.println("worse than the baseline: " + name));
        return worse.isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private static RoundValues values(final List<Map<Figure, Double>> rounds, final Figure figure)
    {
        return new RoundValues(rounds.stream().mapToDouble((round) -> round.get(figure)).toArray());
    }
}
