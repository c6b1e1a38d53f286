package io.lockstep.deploy.command.run;

import io.lockstep.deploy.command.InstanceCommand;
import io.lockstep.deploy.command.TextTable;
import io.lockstep.deploy.hosts.ClusterPoller;
import io.lockstep.deploy.hosts.ClusterProcess;
import io.lockstep.deploy.hosts.DefaultsReport;
import io.lockstep.deploy.hosts.InstalledHost;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.OwnStores;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.json.Json;
import io.lockstep.status.NodeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The {@code status} command: shows the state of every process and the lag of each store. */
@Command(
    name = "status",
    sortOptions = false,
    description = "Show each process's state, each store's lag, the feature level and unsafe defaults. Exit code " +
        "0 if all are ready, otherwise 1. On an installed host, or with the --dir of cluster init, it shows the " +
        "whole cluster.")
public final class StatusCommand extends InstanceCommand
{
    /** A longer reason follows the table, because it would widen every row. */
    private static final int MAX_REASON_CELL_LENGTH = "not running".length();

    @Option(names = "--json", description = "Print JSON, including each process's full status page.")
    private boolean json;

    @Override
    public Integer call()
    {
        final Instance instance = instance();
        final InstalledHost host = instance.isOnInstalledHost() ? new InstalledHost(Path.of("/")) : null;
        final List<ClusterProcess> cluster = null != host ? host.processes() : ClusterProcess.in(instance.dir());
        final SystemStatus status = ClusterPoller.poll(cluster, instance);
        final DefaultsReport defaults = DefaultsReport.poll(cluster, status.entries());
        final PrintWriter out = out();
        if (json)
        {
            final Map<String, Object> all = new LinkedHashMap<>();
            all.put("dir", (null == host ? instance.dir() : host.settingsDir()).toString());
            all.putAll(status.toMap());
            all.putAll(defaults.toMap());
            all.putAll(defaults.jobs().toMap());
            if (OwnStores.of(instance).isAny())
            {
                all.put("stores", OwnStores.of(instance).settings());
            }
            out.println(Json.write(all));
        }
        else
        {
            printProcesses(status, !cluster.isEmpty(), out);
            printDisks(status, out);
            printHops(status, out);
            status.cqlStore().ifPresent((store) -> out.printf("%nCQL store: %s%n", store));
            OwnStores.of(instance).describe().forEach((store) -> out.println("uses " + store));
            printFeeds(status, out);
            printStandby(status, out);
            defaults.jobs().print(out, Instant.now());
            defaults.print(out);
            if (null != host && !host.isDescribed())
            {
                out.printf("%nThese are the processes that this host's settings name. After lockstep cluster init " +
                    "and join, each host shows all.%n");
            }
            if (cluster.isEmpty() && status.entries().stream().allMatch((entry) -> 0 == entry.pid()))
            {
                out.println("nothing is running in " + instance.dir() + "; " + instance.adviceToStart("up"));
            }
        }
        out.flush();
        return status.allReady() ? 0 : 1;
    }

    static void printProcesses(final SystemStatus status, final boolean hasHosts, final PrintWriter out)
    {
        final TextTable table = new TextTable(List.of("process", hasHosts ? "host" : "pid", "port", "ready", "role",
            "eventSeq", "eventPosition", "chainHash", "stateHash", "at logPosition", "last snapshot"));
        for (final SystemStatus.Entry entry : status.entries())
        {
            final Map<String, Object> page = entry.page();
            table.add(List.of(
                entry.name(),
                hasHosts ? entry.host() : 0 == entry.pid() ? "-" : Long.toString(entry.pid()),
                Integer.toString(entry.port()),
                entry.ready() ? "yes" : hasLongReason(entry) ? "no" : entry.reason(),
                cell(page, "role"), cell(page, "eventSeq"), cell(page, "eventPosition"), cell(page, "chainHash"),
                cell(page, "stateHash"), cell(page, "stateHashLogPosition"), snapshot(page)));
        }
        table.print(out);
        status.entries().stream().filter(StatusCommand::hasLongReason)
            .forEach((entry) -> out.println(entry.name() + " is not ready: " + entry.reason()));
    }

    private static boolean hasLongReason(final SystemStatus.Entry entry)
    {
        return entry.reason().length() > MAX_REASON_CELL_LENGTH;
    }

    private static String cell(final Map<String, Object> page, final String name)
    {
        final Object value = page.get(name);
        return null == value ? "" : value.toString();
    }

    private static String snapshot(final Map<String, Object> page)
    {
        if (!(page.get("snapshotAgeSeconds") instanceof Number age))
        {
            return "";
        }
        return age.longValue() < 0 ? "none" :
            "at " + cell(page, "snapshotLogPosition") + ", " + age.longValue() / 60 + " min ago";
    }

    static void printDisks(final SystemStatus status, final PrintWriter out)
    {
        final List<SystemStatus.Entry> nodes =
            status.entries().stream().filter((entry) -> entry.node().diskFreeBytes() >= 0).toList();
        if (nodes.isEmpty())
        {
            return;
        }
        out.println();
        for (final SystemStatus.Entry entry : nodes)
        {
            final NodeStatus node = entry.node();
            out.printf(Locale.ROOT, "disk of %s: %.1f GB free, of which %.1f GB are reserved; %s%n", entry.name(),
                node.diskFreeBytes() / 1e9, Math.min(node.diskFreeBytes(), node.diskReserveBytes()) / 1e9,
                node.diskDaysLeft().isPresent() ?
                node.diskDaysLeft().getAsDouble() + " days left" : "no forecast yet, or no growth");
        }
        if (nodes.stream().anyMatch((entry) -> entry.node().isDiskFull()))
        {
            out.println("New orders are rejected, because the disks are nearly full. They resume when there is room.");
        }
    }

    private static void printHops(final SystemStatus status, final PrintWriter out)
    {
        final List<SystemStatus.Hop> hops = status.hops();
        if (hops.isEmpty())
        {
            return;
        }
        out.println();
        final TextTable table = new TextTable(List.of("hop", "eventSeq", "lag", "age", "note"));
        for (final SystemStatus.Hop hop : hops)
        {
            table.add(List.of(hop.name(), text(hop.eventSeq()), text(hop.lag()), age(hop.ageMs()), hop.note()));
        }
        table.print(out);
    }

    private static void printFeeds(final SystemStatus status, final PrintWriter out)
    {
        final List<SystemStatus.Entry> feeds = status.entries().stream()
            .filter((entry) -> entry.name().startsWith(Instance.FEED) && !entry.page().isEmpty()).toList();
        if (!feeds.isEmpty())
        {
            final List<String> fields = List.of("sessionId", "sequence", "orders", "sourceNode", "webSockets");
            final TextTable table = new TextTable(Stream.concat(Stream.of("feed"), fields.stream()).toList());
            feeds.forEach((feed) -> table.add(Stream.concat(
                Stream.of(feed.name()), fields.stream().map((field) -> cell(feed.page(), field))).toList()));
            out.println();
            table.print(out);
        }
    }

    private static void printStandby(final SystemStatus status, final PrintWriter out)
    {
        status.entries().stream().filter((entry) -> Instance.STANDBY.equals(entry.name()))
            .map(SystemStatus.Entry::page).filter((page) -> page.containsKey("lagMs")).forEach((page) ->
            out.printf("%nstandby lag: %s bytes, %s ms%n", cell(page, "lagBytes"), cell(page, "lagMs")));
    }

    private static String age(final long ageMs)
    {
        return ageMs < 0 ? "?" : ageMs / 1000 + " s";
    }

    private static String text(final long value)
    {
        return value < 0 ? "?" : Long.toString(value);
    }
}
