package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.probe.StatusPageClient;
import io.lockstep.deploy.parts.probe.SystemStatus;
import io.lockstep.json.Json;
import io.lockstep.metrics.UnsafeDefaultsMetric;
import io.lockstep.sbe.FeatureLevel;
import io.lockstep.settings.ChangedDefault;

import java.io.PrintWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The feature level and the unsafe defaults in force. They are read from the processes' metrics, because the gateway's
 * status page is public. Immutable.
 */
public final class DefaultsReport
{
    private static final String MANUAL = "docs/operating/defaults.md";
    private static final List<String> REPORTERS =
        List.of(Instance.NODE, Instance.GATEWAY, Instance.BRIDGE, Instance.STANDBY);

    private record InForce(String name, String value)
    {
        /** Empty for a default that only a later release knows. */
        String risk()
        {
            return Arrays.stream(ChangedDefault.values()).filter((change) -> change.key().equals(name))
                .map(ChangedDefault::risk).findFirst().orElse("");
        }
    }

    private final Map<InForce, List<String>> processesByDefault = new LinkedHashMap<>();
    private final List<String> unchecked = new ArrayList<>();
    private final Map<String, String> pages = new LinkedHashMap<>();
    private final OptionalLong featureLevel;
    private boolean hasAnswer;

    /** @param metrics reads the metrics of a process that has answered with its status. */
    DefaultsReport(final List<SystemStatus.Entry> processes, final Function<SystemStatus.Entry, String> metrics)
    {
        featureLevel = processes.stream().filter((process) -> process.name().startsWith(Instance.NODE))
            .map(SystemStatus.Entry::page).filter((page) -> Json.number(page.get("eventSeq")) > 0)
            .mapToLong((page) -> Json.number(page.get("featureLevel"))).filter((level) -> level >= 0).max();
        for (final SystemStatus.Entry process : processes)
        {
            if (process.wanted() && REPORTERS.stream().anyMatch(process.name()::startsWith))
            {
                hasAnswer |= !process.page().isEmpty();
                pages.put(process.name(), process.page().isEmpty() ? "" : metrics.apply(process));
                UnsafeDefaultsMetric.parse(pages.get(process.name()))
                    .ifPresentOrElse((values) -> add(process.name(), values), () -> unchecked.add(process.name()));
            }
        }
    }

    /** @param cluster where the processes are; empty if they are those of a local instance. */
    public static DefaultsReport poll(final List<ClusterProcess> cluster, final List<SystemStatus.Entry> processes)
    {
        return new DefaultsReport(processes, (entry) -> StatusPageClient.get(
            cluster.stream().filter((process) -> process.name().equals(entry.name())).map(ClusterProcess::uri)
            .findFirst().orElse(URI.create("http://127.0.0.1:" + entry.port())),
            "/metrics", UnverifiedTls::apply).body());
    }

    /** It comes from the same metrics. */
    public JobsReport jobs()
    {
        return new JobsReport(pages);
    }

    private void add(final String process, final Map<String, String> values)
    {
        values.forEach((name, value) ->
            processesByDefault.computeIfAbsent(new InForce(name, value), (key) -> new ArrayList<>()).add(process));
    }

    /** For {@code status}. It prints nothing if no process answers. */
    public void print(final PrintWriter out)
    {
        if (hasAnswer)
        {
            out.println();
            featureLevel.ifPresent((level) -> out.println("feature level: " + level +
                (level < FeatureLevel.LATEST ? "; the latest is " + FeatureLevel.LATEST : "")));
            print("unsafe defaults in force", List.copyOf(processesByDefault.keySet()), out);
        }
    }

    /** For a raise of the feature level, which changes no other default. */
    public void printRemaining(final PrintWriter out)
    {
        if (hasAnswer)
        {
            print("Unsafe defaults that remain at any level", processesByDefault.keySet().stream()
                .filter((it) -> !ChangedDefault.FEATURE_LEVEL.key().equals(it.name())).toList(), out);
        }
        else
        {
            out.println("The raise changes no other default; see " + MANUAL + ".");
        }
        out.flush();
    }

    private void print(final String title, final List<InForce> defaults, final PrintWriter out)
    {
        out.println(title + (defaults.isEmpty() ? ": none found" : " (see " + MANUAL + "):"));
        defaults.forEach((it) -> out.println("  " + it.name() + "=" + it.value() + " (" +
            String.join(", ", processesByDefault.get(it)) + "): " + it.risk()));
        if (!unchecked.isEmpty())
        {
            out.println("  not checked: " + String.join(", ", unchecked) +
                " (not started yet, of an earlier release, or metrics.readers excludes this machine)");
        }
    }

    /** The fields of {@code status --json}. */
    public Map<String, Object> toMap()
    {
        final List<Object> defaults = new ArrayList<>();
        processesByDefault.forEach((it, processes) ->
        {
            final Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("name", it.name());
            fields.put("value", it.value());
            fields.put("risk", it.risk());
            fields.put("processes", processes);
            defaults.add(fields);
        });
        final Map<String, Object> all = new LinkedHashMap<>();
        all.put("featureLevel", featureLevel.isPresent() ? featureLevel.getAsLong() : null);
        all.put("unsafeDefaults", defaults);
        all.put("defaultsNotChecked", List.copyOf(unchecked));
        return all;
    }
}
