package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.BenchCluster.Kind;
import io.lockstep.benchmarks.cluster.DrivenCluster.Slice;
import io.lockstep.benchmarks.cluster.ThreadSample.Usage;
import io.lockstep.benchmarks.compare.ProcessRunner;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Runs one round for some sides: starts and warms up their clusters, and then interleaves the sides in short runs
 * called slices. Noise that lasts longer than a slice affects all sides equally, and so does not change their ratio.
 */
final class SliceRunner implements AutoCloseable
{
    private static final int SLICES_PER_SECOND = 4;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SLICE_NS = SECOND_NS / SLICES_PER_SECOND;
    /** The fewest slices that give a 95 % confidence interval. */
    private static final int SYSTEM_CALL_SLICES = 6;
    /**
     * The JIT compilers count as idle once they take less than this share of the processor time in two consecutive
     * passes.
     */
    private static final double RESTING_SHARE = 0.05;
    /**
     * The JIT compilers work in bursts. A shorter pass could fall between two bursts, and end the warm-up too early.
     */
    private static final long MIN_PASS_NS = 2 * SECOND_NS;

    private final Map<Kind, DrivenCluster> clusters = new EnumMap<>(Kind.class);
    private final List<BenchSide> sides;
    private final List<BenchCase> cases;
    private final ClusterSettings settings;
    private final ClusterReport report;

    SliceRunner(
        final List<BenchSide> sides, final List<BenchCase> cases, final ClusterSettings settings,
        final ClusterReport report)
    {
        this.sides = sides;
        this.cases = cases;
        this.settings = settings;
        this.report = report;
    }

    /**
     * @param maxWarmUpS the limit for the warm-up of one cluster, if its JIT compilers do not become idle.
     * @param durationS the total length of one side's slices of a case.
     */
    void run(final long minWarmUpS, final long maxWarmUpS, final long durationS, final boolean countsSystemCalls)
        throws IOException
    {
        for (final Kind kind : sides.stream().map((side) -> side.kind).distinct().toList())
        {
            start(kind, minWarmUpS, maxWarmUpS);
        }
        flushFiles();
        final long slices = SLICES_PER_SECOND * durationS;
        for (int slice = 0; slice < slices; slice++)
        {
            System.err.println("slice " + (slice + 1) + " of " + slices);
            takeTurns(slice, (load) -> !load.isCold(), (side, each) -> measure(side, each, SLICE_NS));
        }
        for (int slice = 0; countsSystemCalls && slice < Math.min(slices, SYSTEM_CALL_SLICES); slice++)
        {
            System.err.println("counting system calls");
            takeTurns(slice, BenchLoad::isClosedLoop, (side, each) -> report.add(
                side, each, BenchFigure.SYSTEM_CALLS, clusters.get(side.kind).countSystemCalls(side, each, SLICE_NS)));
        }
        for (final Kind kind : clusters.keySet())
        {
            measureCold(kind, BenchLoad.FAIL_OVER);
        }
    }

    private interface Turn
    {
        void take(BenchSide side, BenchCase slice) throws IOException;
    }

    /** The order of the sides is reversed in every second pass, because a slice leaves some work to the next one. */
    private void takeTurns(final int pass, final Predicate<BenchLoad> loads, final Turn turn) throws IOException
    {
        for (final BenchCase each : casesOf(loads))
        {
            for (int i = 0; i < sides.size(); i++)
            {
                final BenchSide side = sides.get(0 == pass % 2 ? i : sides.size() - 1 - i);
                if (side.runs(each.load()))
                {
                    turn.take(side, each);
                }
            }
        }
    }

    private List<BenchCase> casesOf(final Predicate<BenchLoad> loads)
    {
        return cases.stream().filter((each) -> loads.test(each.load())).toList();
    }

    private List<BenchSide> sidesOf(final Kind kind)
    {
        return sides.stream().filter((side) -> kind == side.kind).toList();
    }

    private void start(final Kind kind, final long minWarmUpS, final long maxWarmUpS) throws IOException
    {
        final String name = kind.name().toLowerCase(Locale.ROOT);
        System.err.println("starting and warming: " + name);
        clusters.put(kind, new DrivenCluster(kind, settings, cases.stream().map(BenchCase::flow).distinct().toList()));
        measureCold(kind, BenchLoad.FIRST);
        final long beginNs = System.nanoTime();
        int restingPasses = 0;
        while (System.nanoTime() - beginNs < (restingPasses < 2 ? maxWarmUpS : minWarmUpS) * SECOND_NS)
        {
            Usage usage = Usage.NONE;
            for (final long passNs = System.nanoTime(); System.nanoTime() - passNs < MIN_PASS_NS;)
            {
                usage = usage.plus(warmOnce(kind));
            }
            final double share = usage.compilerNs() / Math.max(1.0, usage.compilerNs() + usage.processorNs());
            System.err.println("the compilers take " + Math.round(100 * share) + " %");
            restingPasses = share <= RESTING_SHARE ? restingPasses + 1 : 0;
        }
        report.note(name + (restingPasses >= 2 ? ": the compilers rested after " : ": NOT WARM after ") +
            (System.nanoTime() - beginNs) / SECOND_NS + " s");
        // If the user has fixed the length of the warm-up, busy compilers do not mark the result as cold.
        if (restingPasses < 2 && minWarmUpS < maxWarmUpS)
        {
            report.markCold();
        }
    }

    /**
     * Runs every case once, because each case takes different branches, and a branch that is taken for the first time
     * causes a deoptimisation. A heavy load is always included: a light load would need minutes to reach the JIT
     * compilation thresholds.
     */
    private Usage warmOnce(final Kind kind) throws IOException
    {
        final Set<BenchCase> warmed = new LinkedHashSet<>(casesOf((load) -> !load.isCold()));
        cases.forEach((each) -> warmed.add(new BenchCase(each.flow(), BenchLoad.MOST)));
        Usage usage = Usage.NONE;
        for (final BenchSide side : sidesOf(kind))
        {
            for (final BenchCase each : warmed)
            {
                if (side.runs(each.load()))
                {
                    usage = usage.plus(clusters.get(kind).run(side, each, SLICE_NS).all());
                }
            }
        }
        return usage;
    }

    /**
     * A cluster starts only once and fails over only once, so only the first of the sides that share it measures these
     * loads.
     */
    private void measureCold(final Kind kind, final BenchLoad load) throws IOException
    {
        final BenchSide side = sidesOf(kind).get(0);
        for (final BenchCase each : casesOf(load::equals))
        {
            flushFiles();
            if (BenchLoad.FAIL_OVER == load)
            {
                clusters.get(kind).failOver(side, each.flow());
            }
            measure(side, each, SECOND_NS);
        }
    }

    private void measure(final BenchSide side, final BenchCase each, final long durationNs) throws IOException
    {
        final Slice slice = clusters.get(side.kind).run(side, each, durationNs);
        report.add(side, each, slice.result());
        // Without /proc there are no costs.
        if (settings.isSleeping() && each.load().isClosedLoop() && slice.all().processorNs() > 0)
        {
            report.addCosts(side, each, slice);
        }
    }

    /** Flushes dirty pages and deletions, whose write-back would disturb the next measurement. */
    private static void flushFiles() throws IOException
    {
        ProcessRunner.run(List.of("sync"));
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(clusters.values());
    }
}
