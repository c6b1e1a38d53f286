package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.compare.MachineInfo;
import io.lockstep.benchmarks.compare.Baseline;
import io.lockstep.benchmarks.compare.ProcessRunner;
import io.lockstep.benchmarks.compare.RoundValues;
import io.lockstep.benchmarks.count.InstructionCounter;
import io.lockstep.settings.NodeJitOptions;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs a {@link CountWorker} for each case and round, prints their table, and checks it. */
final class CountRunner
{
    /** Rounds of unchanged code differ by less. */
    private static final double BASELINE_TOLERANCE = 1.05;
    private static final double MIN_OPTIMISED_PERCENT = 80;
    /** Each takes about 2 GB. */
    private static final int MAX_WORKERS = 4;
    private static final List<String> WORKER_OPTIONS = List.of(
        // A young generation so large that a collection hardly ever stops the counted thread.
        "-Xms1500m", "-Xmx1500m", "-Xmn1g", "-Dlogback.configurationFile=logback-bench.xml",
        // A single-stepped log entry takes seconds, during which its thread is silent towards the media driver.
        "-Daeron.client.liveness.timeout=300s", "-Daeron.publication.unblock.timeout=400s",
        "-Daeron.driver.timeout=300000");

    private final CountOptions options;
    private final List<String> jvmOptions;
    private final Baseline baseline;
    private final PrintStream out;

    /** @param baseline null for none. */
    CountRunner(
        final CountOptions options, final List<String> jvmOptions, final Baseline baseline, final PrintStream out)
    {
        this.options = options;
        this.jvmOptions = jvmOptions;
        this.baseline = baseline;
        this.out = out;
    }

    /** Returns the exit code. */
    int run(final Collection<OrderFlow> flows, final int rounds) throws IOException
    {
        InstructionCounter.requirePlatform();
        final CountBudgets budgets =
            null == options.budgets ? null :
            new CountBudgets(options.budgets, Runtime.version(), MachineInfo.cpu(), options.isRenewing);
        final List<CountCase> cases = flows.stream()
            .flatMap((flow) -> options.gathered.stream().map((gathered) -> new CountCase(flow, gathered))).toList();
        final Map<CountCase, CountResult> ours = measure(cases, rounds, false);
        final Map<CountCase, CountResult> theirs = null == baseline ? Map.of() : measure(cases, rounds, true);
        out.println("the service thread of a leader, Java " + Runtime.version() + ", medians of " + rounds + " rounds");
        print(ours, theirs);

        final List<String> faults = new ArrayList<>();
        ours.forEach((counted, result) -> faults.addAll(faultsOf(counted, result, theirs.get(counted))));
        if (options.isRenewing && faults.isEmpty())
        {
            budgets.renew(ours);
            out.println("wrote " + options.budgets);
        }
        else if (null != budgets && !options.isRenewing)
        {
            out.println(budgets.describe());
            faults.addAll(excesses(budgets, ours));
        }
        faults.forEach(out::println);
        return faults.isEmpty() ? 0 : 1;
    }

    /**
     * Measures each case that is over budget again, and returns the excesses that repeat. The JIT occasionally inlines
     * differently than in all the rounds that set the budget, but rarely twice in a row.
     */
    private List<String> excesses(final CountBudgets budgets, final Map<CountCase, CountResult> results)
        throws IOException
    {
        final List<CountCase> suspects = results.keySet().stream()
            .filter((counted) -> !budgets.excesses(counted, results.get(counted)).isEmpty()).toList();
        final List<String> excesses = new ArrayList<>();
        measure(suspects, 1, false).forEach((counted, result) -> excesses.addAll(budgets.excesses(counted, result)));
        return excesses;
    }

    /** Workers run side by side, because that changes no count. */
    private Map<CountCase, CountResult> measure(final List<CountCase> cases, final int rounds, final boolean isBaseline)
        throws IOException
    {
        final ExecutorService threads =
            Executors.newFixedThreadPool(Math.min(MAX_WORKERS, Runtime.getRuntime().availableProcessors()));
        try
        {
            final List<CountCase> runs =
                cases.stream().flatMap((counted) -> Collections.nCopies(rounds, counted).stream()).toList();
            final List<Future<List<String>>> outputs =
                runs.stream().map((counted) -> threads.submit(() -> runWorker(counted, isBaseline))).toList();
            final Map<CountCase, CountResult> results = new LinkedHashMap<>();
            for (int run = 0; run < runs.size(); run++)
            {
                results.computeIfAbsent(runs.get(run), (counted) -> new CountResult()).add(outputs.get(run).get());
            }
            return results;
        }
        catch (final ExecutionException | InterruptedException ex)
        {
            throw new IOException("a count has failed; see the error above", ex);
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    private List<String> runWorker(final CountCase counted, final boolean isBaseline) throws IOException
    {
        System.err.println("counting " + counted + (isBaseline ? ", baseline" : ""));
        final List<String> all = new ArrayList<>(InstructionCounter.JVM_OPTIONS);
        all.addAll(WORKER_OPTIONS);
        all.addAll(isBaseline ? baseline.nodeJitOptions() : NodeJitOptions.OPTIONS);
        all.addAll(isBaseline ? List.of() : jvmOptions);
        return ProcessRunner.run(ChildJvm.command(
            all, isBaseline ? baseline.classpathUnder(CountWorker.class) : ChildJvm.OWN_CLASSPATH, CountWorker.class,
            counted.flow().name(), Integer.toString(counted.gathered())));
    }

    private void print(final Map<CountCase, CountResult> ours, final Map<CountCase, CountResult> theirs)
    {
        out.println("\n| | exchange | spread |" + (theirs.isEmpty() ? "" : " baseline | to baseline |"));
        out.println("|---|---|---|" + (theirs.isEmpty() ? "" : "---|---|"));
        ours.forEach((counted, result) ->
        {
            for (final CountFigure figure : CountFigure.values())
            {
                final RoundValues values = result.values(figure);
                final RoundValues other = theirs.isEmpty() ? null : theirs.get(counted).values(figure);
                out.println("| " + counted + ": " + figure.text + " | " + figure.text(values.median()) + " | " +
                    figure.text(values.max() - values.min()) + " |" + (null == other ? "" :
                    " " + figure.text(other.median()) + " | " + other.ratioOf(values).withInterval() + " |"));
            }
        });
        if (options.isProfiling)
        {
            ours.forEach((counted, result) ->
            {
                out.println('\n' + counted.toString() + ": instructions an order, with the inlined methods");
                result.methods().forEach(out::println);
            });
        }
        out.println();
    }

    private static boolean isCold(final CountResult result)
    {
        return result.values(CountFigure.OPTIMISED_PERCENT).min() < MIN_OPTIMISED_PERCENT;
    }

    /** @param other the baseline's result; null for none. */
    private static List<String> faultsOf(final CountCase counted, final CountResult result, final CountResult other)
    {
        final List<String> faults = new ArrayList<>();
        // A cold baseline would hide a loss.
        if (isCold(result) || null != other && isCold(other))
        {
            faults.add("not warm: " + counted + ": under " + MIN_OPTIMISED_PERCENT + " % of the instructions are " +
                "in C2's code; see --methods");
        }
        for (final CountFigure figure : CountFigure.COSTS)
        {
            final double theirs = null == other ? Double.POSITIVE_INFINITY : other.values(figure).median();
            if (result.values(figure).median() >
                (CountFigure.INSTRUCTIONS == figure ? BASELINE_TOLERANCE * theirs : theirs + CountBudgets.BYTES_MARGIN))
            {
                faults.add("worse than the baseline: " + counted + ": " + figure.text);
            }
        }
        return faults;
    }
}
