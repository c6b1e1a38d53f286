package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.compare.BenchCore.Part;
import io.lockstep.benchmarks.plot.Plot;
import io.lockstep.benchmarks.plot.Unit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Renders the stored results as a Markdown table and an SVG plot. A figure is the median over rounds. A ratio is the
 * median of the per-round ratios, with its 95 % interval.
 */
final class Report
{
    private static final String PAGE = "performance.md";
    private static final String BEGIN = "<!-- Made by deploy/lockstep bench core --publish. -->\n";
    private static final String END = "<!-- End of what is made. -->\n";
    private static final Map<String, String> KINDS = new LinkedHashMap<>();
    private static final Map<Part, String> GROWTH = new LinkedHashMap<>();
    /**
     * The rows that the documentation page shows: one for each workload, and one to support each statement in the text
     * below the table.
     */
    private static final Set<String> PUBLISHED_ROWS = Set.of(
        "deep-1m", "pairs-100", "single-1m", "trade-heavy", "sweep-100000", "deep-1m, no prefetch",
        "trade-heavy, random ids", "trade-heavy, events disabled", "single-1m, FOK order, p50 / p99 / p99.9");

    private record Row(String name, String figures)
    {
    }

    private final Results results;

    static
    {
        KINDS.put("place_gtc", "new order");
        KINDS.put("ioc", "IOC order");
        KINDS.put("fok_budget", "FOK order");
        KINDS.put("move", "move");
        KINDS.put("reduce", "reduction");
        KINDS.put("cancel", "cancel");
        GROWTH.put(Part.DEPTH, "resting orders");
        GROWTH.put(Part.DISTANCE, "distance from the middle, ticks");
        GROWTH.put(Part.INSTRUMENTS, "instruments");
    }

    Report(final Results results)
    {
        this.results = results;
    }

    /** Returns one table per Java version, each preceded by a line that describes the machine. */
    String table()
    {
        return table((name) -> true);
    }

    private String table(final Predicate<String> isShown)
    {
        final StringBuilder table = new StringBuilder();
        for (final int java : results.javas())
        {
            table.append(machine(java, "cpu")).append(", cores: ").append(machine(java, "cores")).append(", ")
                .append(machine(java, "os")).append(", ").append(machine(java, "java")).append(".\n\n")
                .append("| | our core | exchange-core | ratio |\n|---|---|---|---|\n");
            allRows(java).stream().filter((row) -> isShown.test(row.name()))
                .forEach((row) -> table.append("| " + row.name() + " | " + row.figures() + " |\n"));
            table.append('\n');
        }
        return table.toString();
    }

    private List<Row> allRows(final int java)
    {
        final List<Row> table = new ArrayList<>();
        rows(java, Part.THROUGHPUT, "", "cpu_ns", Engine.CORE, Engine.EXCHANGE_CORE, table);
        rows(java, Part.THROUGHPUT, ", no prefetch", "cpu_ns", Engine.CORE_ONE_BY_ONE, Engine.EXCHANGE_CORE, table);
        rows(java, Part.THROUGHPUT, ", random ids", "cpu_ns", Engine.CORE_RANDOM_IDS, Engine.EXCHANGE_CORE, table);
        rows(java, Part.THROUGHPUT, ", baseline", "cpu_ns", Engine.BASELINE, Engine.EXCHANGE_CORE, table);
        rows(java, Part.THROUGHPUT, ", beside the baseline instead", "cpu_ns",
            Engine.CORE, Engine.BASELINE, table);
        rows(java, Part.BOOKS, ", events disabled", "cpu_ns", Engine.CORE_UNHEARD, Engine.EXCHANGE_CORE, table);
        rows(java, Part.JOURNAL, ", on disk", "wall_ns",
            Engine.CORE_RECORDED, Engine.EXCHANGE_CORE_JOURNAL, table);
        rows(java, Part.PIPELINE, ", their threads", "wall_ns", Engine.CORE, Engine.EXCHANGE_CORE_PIPELINE, table);
        rows(java, Part.SWEEP, "", "cpu_ns", Engine.CORE, Engine.EXCHANGE_CORE, table);
        rows(java, Part.SWEEP, ", events disabled", "cpu_ns", Engine.CORE_UNHEARD, Engine.EXCHANGE_CORE, table);
        rows(java, Part.INSTRUCTIONS, ", instructions", "instructions", Engine.CORE, Engine.EXCHANGE_CORE, table);
        KINDS.forEach((kind, name) -> rows(java, Part.INSTRUCTIONS, ", " + name + ", instructions",
            kind + ".instructions", Engine.CORE, Engine.EXCHANGE_CORE, table));
        serviceTimes(java, table);
        for (final String name : results.values(java, Part.CAPACITY.key(), "", "", "heap_used_mb.changes"))
        {
            table.add(new Row("heap of 10 million orders and 1 million accounts, MB", name + " | |"));
        }
        return table;
    }

    /** Whether the core's throughput on a stream is below the baseline's beyond the noise. */
    boolean isSlowerThanBaseline(final int java, final String stream)
    {
        final Function<Engine, RoundValues> times =
            (engine) -> RoundValues.of(results.values(java, Part.THROUGHPUT.key(), stream, engine.key(), "cpu_ns"));
        return times.apply(Engine.CORE).isClearlyAbove(times.apply(Engine.BASELINE));
    }

    private String machine(final int java, final String name)
    {
        return String.join("", results.values(java, "machine", "", "", name));
    }

    private void rows(
        final int java,
        final Part part,
        final String suffix,
        final String name,
        final Engine ours,
        final Engine theirs,
        final List<Row> table)
    {
        for (final String stream : results.streams(java, part.key()))
        {
            final List<String> our = results.values(java, part.key(), stream, ours.key(), name);
            final List<String> their = results.values(java, part.key(), stream, theirs.key(), name);
            if (!our.isEmpty() && !their.isEmpty())
            {
                final RoundValues ratio = RoundValues.of(our).ratioOf(RoundValues.of(their));
                table.add(new Row(stream + suffix, String.format(Locale.ROOT, "%,.0f | %,.0f | %s",
                    RoundValues.of(our).median(), RoundValues.of(their).median(), ratio.withInterval())));
            }
        }
    }

    private void serviceTimes(final int java, final List<Row> table)
    {
        for (final String stream : results.streams(java, Part.LATENCY.key()))
        {
            KINDS.forEach((kind, name) ->
            {
                final String ours = percentiles(java, stream, Engine.CORE, kind);
                if (!ours.isEmpty())
                {
                    table.add(new Row(stream + ", " + name + ", p50 / p99 / p99.9",
                        ours + " | " + percentiles(java, stream, Engine.EXCHANGE_CORE, kind) + " |"));
                }
            });
        }
    }

    private String percentiles(final int java, final String stream, final Engine engine, final String kind)
    {
        final List<String> columns = new ArrayList<>();
        for (final String percentile : List.of("p50", "p99", "p99.9"))
        {
            final List<String> values = results.values(
                java, Part.LATENCY.key(), stream, engine.key(), kind + "." + percentile + "_ns");
            if (!values.isEmpty())
            {
                columns.add(String.format(Locale.ROOT, "%,.0f", RoundValues.of(values).median()));
            }
        }
        return String.join(" / ", columns);
    }

    /**
     * Replaces the table in the folder's {@value #PAGE} with the main rows. Writes the plot, and a CSV file with all
     * results, to the subfolder named after that page.
     */
    void write(final Path folder) throws IOException
    {
        final Path page = folder.resolve(PAGE);
        final String text = Files.exists(page) ? Files.readString(page, StandardCharsets.UTF_8) : BEGIN + END;
        final int begin = text.indexOf(BEGIN);
        final int end = text.indexOf(END);
        if (begin < 0 || end < begin)
        {
            throw new IOException(page + ": must have a line " + BEGIN.trim() + " and after it " + END.trim());
        }
        final Path data = Files.createDirectories(folder.resolve(PAGE.replace(".md", "")));
        Files.writeString(data.resolve("core.svg"), plot(), StandardCharsets.UTF_8);
        results.write(data.resolve("core.csv"));
        final String table = table(PUBLISHED_ROWS::contains);
        Files.writeString(page, text.substring(0, begin + BEGIN.length()) + "\n" + table + text.substring(end),
            StandardCharsets.UTF_8);
    }

    private String plot()
    {
        final List<Plot.Panel> panels = new ArrayList<>();
        GROWTH.forEach((part, title) ->
        {
            final NavigableMap<Double, String> sizes = new TreeMap<>();
            final List<Plot.Line> lines = new ArrayList<>();
            for (final int java : results.javas())
            {
                final String suffix = results.javas().size() > 1 ? ", Java " + java : "";
                lines.add(line("our core" + suffix, java, part, Engine.CORE, sizes));
                lines.add(line("exchange-core" + suffix, java, part, Engine.EXCHANGE_CORE, sizes));
            }
            lines.removeIf((line) -> 0 == line.y().length);
            panels.add(new Plot.Panel(title, new Plot.Axis(sizes), Plot.Axis.above(lines, Unit.NUMBER), lines));
        });
        return Plot.draw("Processor time a command, ns", panels);
    }

    /** Adds the sizes of the line's streams to the labels of the x axis, on which they are evenly spaced. */
    private Plot.Line line(
        final String name, final int java, final Part part, final Engine engine, final Map<Double, String> sizes)
    {
        final List<Double> medians = new ArrayList<>();
        for (final String stream : results.streams(java, part.key()))
        {
            sizes.put((double)medians.size(),
                Unit.NUMBER.text(Long.parseLong(stream.substring(stream.lastIndexOf('-') + 1))));
            medians.add(RoundValues.of(results.values(java, part.key(), stream, engine.key(), "cpu_ns")).median());
        }
        return Plot.Line.upTo(medians.size() - 1, name, medians.stream().mapToDouble(Double::doubleValue).toArray());
    }
}
