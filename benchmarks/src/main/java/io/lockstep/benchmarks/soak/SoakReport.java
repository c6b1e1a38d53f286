package io.lockstep.benchmarks.soak;

import io.lockstep.benchmarks.plot.Plot;
import io.lockstep.benchmarks.plot.Unit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Reports on a soak test: plots every dashboard, and lists the alerts that fired and the resources that grew. */
@Command(
    name = "soak-report",
    mixinStandardHelpOptions = true,
    description = "Plot the dashboards for the last minutes, and list the alerts that fired and the resources that " +
        "grew. Exit code 0 if nothing grew and no critical alert fired after the first quarter of the run.")
public final class SoakReport implements Callable<Integer>
{
    private static final List<String> DASHBOARDS = List.of("overview", "cluster", "settlement", "gateway", "machine");
    /** The panels of the summary plot, soak.svg. */
    private static final List<String> ESSENTIAL = List.of("Orders and trades", "Cluster round trip",
        "Store lag in events", "Memory", "Heap in use", "Directory size",
        "Free disk", "Open files and sockets");

    /**
     * This alert is about the exchange's configuration and not about the run, so it is listed but does not count as a
     * failure.
     */
    private static final String SET_UP_ALERT = "LockstepUnsafeDefault";
    private static final double MEGABYTE = 1 << 20;

    /**
     * The permitted growth of one metric.
     *
     * @param expression in PromQL.
     * @param legend format of a series' name.
     * @param share permitted growth as a fraction of the earlier value.
     * @param amount additional permitted growth, in the metric's unit.
     */
    private record Limit(
        String name, String expression, String legend, Unit unit, double share, double amount)
    {
    }

    /** A leader has more heap, memory and open files than a follower, so these take the maximum over all nodes. */
    private static final List<Limit> LIMITS = List.of(
        new Limit("heap after a collection", "max by (job) (min_over_time(jvm_memory_used_bytes{area=\"heap\"}[10m]))",
            "{{job}}", Unit.BYTES, 0.1, 16 * MEGABYTE),
        // A restarted process takes over an hour to touch its pages again, so this is the peak since the run began.
        new Limit("memory", "max by (job) (max_over_time(process_resident_memory_bytes[30d]))",
            "{{job}}", Unit.BYTES, 0.1, 32 * MEGABYTE),
        new Limit("threads", "jvm_threads_current", "{{job}} {{instance}}", Unit.NUMBER, 0, 3),
        new Limit("open files", "max by (job) (process_open_fds)", "{{job}}", Unit.NUMBER, 0.05, 10),
        // The log and the event recording are purged in segments of 64 MB.
        new Limit("folder", "lockstep_folder_bytes{folder=~\"data.dir|journal.dir\"}",
            "{{folder}} {{instance}}", Unit.BYTES, 0.1, 3 * 64 * MEGABYTE),
        new Limit("folder", "soak_folder_bytes{bounded=\"true\"}", "{{folder}}", Unit.BYTES, 0.1, 3 * 64 * MEGABYTE));
    /** The soak run measures these itself. */
    private static final Dashboard.Panel OTHER_FOLDERS =
        new Dashboard.Panel("Other folders", "bytes", List.of(Map.entry("{{folder}}", "soak_folder_bytes")));

    @Option(names = "--prometheus", required = true, paramLabel = "URL", description = "Prometheus server.")
    private URI prometheus;

    @Option(names = "--dashboards", required = true, paramLabel = "DIR", description = "Grafana dashboards.")
    private Path dashboards;

    @Option(names = "--minutes", required = true, paramLabel = "N", description = "Length of the run.")
    private long minutes;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Directory for the plots.")
    private Path out;

    @Option(names = "--steady",
        description = "The run had no fill phase: any alert but " + SET_UP_ALERT + " fails the report, and growth " +
            "is only listed.")
    private boolean isSteady;

    private final PrintStream print;

    SoakReport(final PrintStream print)
    {
        this.print = print;
    }

    /** Writes the report; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(new CommandLine(new SoakReport(System.out)).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final long nowS = System.currentTimeMillis() / 1000;
        final PrometheusClient figures = new PrometheusClient(prometheus, nowS - minutes * 60, nowS);
        final List<Plot.Panel> essential = new ArrayList<>();
        Files.createDirectories(out);
        for (final String name : DASHBOARDS)
        {
            final Dashboard dashboard = Dashboard.read(dashboards.resolve(name + ".json"));
            final List<Plot.Panel> panels = new ArrayList<>();
            for (final Dashboard.Panel panel : dashboard.panels())
            {
                panels.add(panel.fill(figures));
            }
            panels.stream().filter((panel) -> ESSENTIAL.contains(panel.title())).forEach(essential::add);
            write(name, dashboard.title(), panels);
        }
        essential.add(OTHER_FOLDERS.fill(figures));
        write("soak", "The exchange over " + minutes + " minutes", essential);
        return isCalm(figures) & (isFlat(figures) | isSteady) ? 0 : 1;
    }

    private void write(
        final String name, final String title, final List<Plot.Panel> panels)
        throws IOException
    {
        Files.writeString(out.resolve(name + ".svg"), Plot.draw(title, panels));
        print.println("picture: " + out.resolve(name + ".svg"));
    }

    private boolean isCalm(final PrometheusClient figures) throws IOException, InterruptedException
    {
        boolean isCalm = true;
        final var fired = new TreeMap<String, String>();
        for (final PrometheusClient.Series series : figures.ask(
            "max by (alertname, severity) (ALERTS{alertstate=\"firing\"})"))
        {
            final int[] points = IntStream.range(0, series.values().length)
                .filter((i) -> Double.isFinite(series.values()[i])).toArray();
            final int last = points[points.length - 1];
            final double minutesAPoint = figures.minutes() / (series.values().length - 1);
            fired.put(series.labels().get("severity") + " " + series.labels().get("alertname"), String.format(
                Locale.ROOT, "for %.0f min, from minute %.0f to %.0f",
                points.length * minutesAPoint, points[0] * minutesAPoint, last * minutesAPoint));
            isCalm &= SET_UP_ALERT.equals(series.labels().get("alertname")) || !isSteady &&
                (!"critical".equals(series.labels().get("severity")) || MetricGrowth.isEarly(last, series.values()));
        }
        fired.forEach((alert, when) -> print.println("alert: " + alert + " " + when));
        if (fired.isEmpty())
        {
            print.println("alert: none");
        }
        return isCalm;
    }

    private boolean isFlat(final PrometheusClient figures) throws IOException, InterruptedException
    {
        boolean isFlat = true;
        for (final Limit limit : LIMITS)
        {
            for (final PrometheusClient.Series series : figures.ask(limit.expression()))
            {
                final MetricGrowth growth = MetricGrowth.of(series.values());
                final boolean isOver = growth.isOver(limit.share(), limit.amount());
                print.println((isOver ? "GREW: " : "flat: ") + limit.name() + " of " +
                    Dashboard.legend(limit.legend(), series.labels()) + ": " + limit.unit().text(growth.before()) +
                    ", then " + limit.unit().text(growth.after()));
                isFlat &= !isOver;
            }
        }
        return isFlat;
    }
}
