package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.DrivenCluster.Slice;
import io.lockstep.benchmarks.compare.RoundValues;
import io.lockstep.benchmarks.load.BenchResult;
import org.HdrHistogram.Histogram;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.lockstep.benchmarks.cluster.BenchFigure.P99;

/** Collects the slices of {@link ClusterBench}, prints their table, and finds regressions against a baseline. */
final class ClusterReport
{
    private static final double MICRO_NS = 1_000;

    /** The slices of each round. */
    private final Map<Cell, SortedMap<Integer, List<Double>>> cells = new HashMap<>();
    private final Map<BenchSide, Histogram> plotted = new EnumMap<>(BenchSide.class);
    private final List<String> notes = new ArrayList<>();
    private final List<BenchCase> cases;
    private final boolean areSlicesPaired;
    private int round;
    private long lost;
    private boolean isCold;

    private record Cell(BenchSide side, BenchCase slice, BenchFigure figure)
    {
    }

    /** A side's figures, or, unless {@code over} is null, their ratio to those of another side. */
    record Column(String heading, BenchSide side, BenchSide over)
    {
    }

    /** @param areSlicesPaired false if the sides ran one after another, so that only whole rounds are pairs. */
    ClusterReport(final List<BenchCase> cases, final boolean areSlicesPaired)
    {
        this.cases = cases;
        this.areSlicesPaired = areSlicesPaired;
    }

    void beginRound()
    {
        round++;
    }

    /** Adds a line below the table. */
    void note(final String line)
    {
        System.err.println(line);
        notes.add(line);
    }

    void add(final BenchSide side, final BenchCase slice, final BenchResult result)
    {
        lost += result.lost();
        add(side, slice, P99, result.micros(99));
        if (!slice.load().isCold())
        {
            add(side, slice, BenchFigure.P50, result.micros(50));
        }
        if (slice.load().inFlight > 1)
        {
            add(side, slice, BenchFigure.RATE, result.ratePerSecond());
        }
        if (BenchLoad.FAST == slice.load())
        {
            plotted.computeIfAbsent(side, (key) -> new Histogram(3)).add(result.latencies());
        }
    }

    void addCosts(final BenchSide side, final BenchCase each, final Slice slice)
    {
        final double orders = slice.result().orders();
        add(side, each, BenchFigure.PROCESSOR, slice.all().processorNs() / MICRO_NS / orders);
        add(side, each, BenchFigure.CLIENT_PROCESSOR, slice.client().processorNs() / MICRO_NS / orders);
        add(side, each, BenchFigure.SWITCHES, slice.all().switches() / orders);
        add(side, each, BenchFigure.CLIENT_SWITCHES, slice.client().switches() / orders);
        if (each.load().inFlight > 1)
        {
            add(side, each, BenchFigure.BUSIEST, slice.nodes().busiestNs() / orders);
        }
    }

    void add(final BenchSide side, final BenchCase slice, final BenchFigure figure, final double value)
    {
        cells.computeIfAbsent(new Cell(side, slice, figure), (cell) -> new TreeMap<>())
            .computeIfAbsent(round, (key) -> new ArrayList<>()).add(value);
    }

    /** The number of orders that were lost, rejected or sent again. */
    long lost()
    {
        return lost;
    }

    void markCold()
    {
        isCold = true;
    }

    /** Whether a cluster was measured while its compilers were still busy. */
    boolean isCold()
    {
        return isCold;
    }

    /** The latencies of all slices at 10,000 orders/s. */
    Map<BenchSide, Histogram> plotted()
    {
        return plotted;
    }

    void print(final List<Column> columns, final PrintStream out)
    {
        out.println(columns.stream().map(Column::heading).collect(Collectors.joining(" | ", "| | ", " |")));
        out.println("|---".repeat(1 + columns.size()) + '|');
        for (final BenchCase slice : cases)
        {
            for (final BenchFigure figure : BenchFigure.values())
            {
                if (null != values(BenchSide.EXCHANGE, slice, figure))
                {
                    out.println(columns.stream().map((column) -> text(column, slice, figure))
                        .collect(Collectors.joining(" | ", "| " + slice + ": " + figure.text + " | ", " |")));
                }
            }
        }
        out.println();
        notes.forEach(out::println);
    }

    private String text(final Column column, final BenchCase slice, final BenchFigure figure)
    {
        final RoundValues values = values(column.side, slice, figure);
        final RoundValues over = values(null == column.over ? column.side : column.over, slice, figure);
        if (null == values || null == over)
        {
            return "";
        }
        final double median = values.median();
        return null != column.over ? over.ratioOf(values).withInterval() :
            String.format(Locale.ROOT, median < 1 ? "%.3f" : median < 100 ? "%.1f" : "%,.0f", median);
    }

    /** The names of the headline figures that are worse than the baseline's beyond the noise. */
    List<String> regressions()
    {
        final List<String> names = new ArrayList<>();
        for (final BenchCase slice : cases)
        {
            for (final BenchFigure figure : BenchFigure.values())
            {
                final RoundValues ours = values(BenchSide.EXCHANGE, slice, figure);
                final RoundValues theirs = values(BenchSide.BASELINE, slice, figure);
                if (null != theirs && figure.isHeadline(slice.load()) &&
                    (BenchFigure.RATE == figure ? theirs.isClearlyAbove(ours) : ours.isClearlyAbove(theirs)))
                {
                    names.add(slice + ": " + figure.text);
                }
            }
        }
        return names;
    }

    /** Returns null if the figure was not measured. */
    private RoundValues values(final BenchSide side, final BenchCase slice, final BenchFigure figure)
    {
        if (BenchFigure.TIMES_STEADY_P99 == figure && slice.load().isCold())
        {
            final RoundValues steady = byRound(new Cell(side, new BenchCase(slice.flow(), BenchLoad.SLOW), P99));
            final RoundValues cold = byRound(new Cell(side, slice, P99));
            return null == steady || null == cold ? null : steady.ratioOf(cold);
        }
        final Cell cell = new Cell(side, slice, figure);
        return areSlicesPaired && cells.containsKey(cell) ?
            of(cells.get(cell).values().stream().flatMap(List::stream)) : byRound(cell);
    }

    private RoundValues byRound(final Cell cell)
    {
        return !cells.containsKey(cell) ? null :
            of(cells.get(cell).values().stream().map((slices) -> of(slices.stream()).median()));
    }

    private static RoundValues of(final Stream<Double> values)
    {
        return new RoundValues(values.mapToDouble(Double::doubleValue).toArray());
    }
}
