package io.lockstep.deploy.monitoring;

import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code monitoring.yml}, and the files that are made from it. */
final class MonitoringSource
{
    private static final String ORIGIN = "made from deploy/monitoring/monitoring.yml";

    private final List<Map<String, Object>> alerts;
    private final List<Map<String, Object>> dashboards;

    MonitoringSource(final Path file) throws IOException
    {
        final Map<String, List<Map<String, Object>>> source = new Yaml().load(Files.readString(file));
        alerts = source.get("alerts");
        dashboards = source.get("dashboards");
    }

    List<Map<String, Object>> dashboards()
    {
        return dashboards;
    }

    /** Expressions of all alerts by their names. */
    Map<String, String> alertExpressions()
    {
        final Map<String, String> expressions = new LinkedHashMap<>();
        alerts.forEach((alert) -> expressions.put(text(alert, "name"), text(alert, "expr")));
        return expressions;
    }

    /** Expressions of all panels by dashboard and title. */
    Map<String, String> panelExpressions()
    {
        final Map<String, String> expressions = new LinkedHashMap<>();
        for (final Map<String, Object> dashboard : dashboards)
        {
            for (final Map<String, Object> panel : panels(dashboard))
            {
                for (final Map<String, Object> series : series(panel))
                {
                    expressions.put(
                        text(dashboard, "title") + ", " + text(panel, "title") + ", " + text(series, "legend"),
                        text(series, "expr"));
                }
            }
        }
        return expressions;
    }

    static String text(final Map<String, Object> object, final String key)
    {
        final Object value = object.get(key);
        if (null == value)
        {
            throw new AssertionError("monitoring.yml: no " + key + " in " + object);
        }
        return value.toString().strip();
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> panels(final Map<String, Object> dashboard)
    {
        return (List<Map<String, Object>>)dashboard.get("panels");
    }

    @SuppressWarnings("unchecked")
    static List<Map<String, Object>> series(final Map<String, Object> panel)
    {
        return panel.containsKey("series") ? (List<Map<String, Object>>)panel.get("series") : List.of(panel);
    }

    /** Rules for Prometheus. */
    String rules()
    {
        final List<Object> rules = new ArrayList<>();
        for (final Map<String, Object> alert : alerts)
        {
            final Map<String, Object> rule = new LinkedHashMap<>();
            rule.put("alert", text(alert, "name"));
            rule.put("expr", text(alert, "expr"));
            rule.put("for", text(alert, "for"));
            rule.put("labels", Map.of("severity", text(alert, "severity")));
            final Map<String, Object> annotations = new LinkedHashMap<>();
            annotations.put("summary", text(alert, "summary"));
            annotations.put("description", text(alert, "meaning") + ' ' + text(alert, "action"));
            annotations.put("runbook", "docs/reference/alerts.md#" + text(alert, "name").toLowerCase(Locale.ROOT));
            rule.put("annotations", annotations);
            rules.add(rule);
        }
        final DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setSplitLines(false);
        final Map<String, Object> group = new LinkedHashMap<>();
        group.put("name", "lockstep");
        group.put("rules", rules);
        return "# Alert rules for Prometheus, " + ORIGIN + ".\n" +
            new Yaml(options).dump(Map.of("groups", List.of(group)));
    }

    /** One section for each alert, for the manual. */
    String manual()
    {
        final StringBuilder text = new StringBuilder();
        for (final Map<String, Object> alert : alerts)
        {
            text.append("### ").append(text(alert, "name")).append("\n\n")
                .append(text(alert, "meaning")).append("\n\n")
                .append("**What to do**: ").append(text(alert, "action")).append("\n\n")
                .append(capital(text(alert, "severity"))).append(", after ").append(text(alert, "for")).append(" of:\n")
                .append("```\n").append(text(alert, "expr")).append("\n```\n\n");
        }
        return text.toString();
    }

    private static String capital(final String word)
    {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
