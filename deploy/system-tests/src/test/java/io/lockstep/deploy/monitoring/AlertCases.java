package io.lockstep.deploy.monitoring;

import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Converts {@code alert-cases.yml} to promtool tests. Each case lists all alerts that may fire. */
final class AlertCases
{
    private static final String EVALUATED_AT = "40m";

    private final Map<String, String> healthy;
    private final List<Map<String, Object>> cases;

    @SuppressWarnings("unchecked")
    AlertCases() throws IOException
    {
        try (InputStream in = AlertCases.class.getResourceAsStream("/alert-cases.yml"))
        {
            final Map<String, Object> file = new Yaml().load(in);
            healthy = (Map<String, String>)file.get("healthy");
            cases = (List<Map<String, Object>>)file.get("cases");
        }
    }

    Set<String> alerts()
    {
        final Set<String> alerts = new LinkedHashSet<>();
        cases.stream().filter((one) -> one.containsKey("alert"))
            .forEach((one) -> alerts.add(one.get("alert").toString()));
        return alerts;
    }

    @SuppressWarnings("unchecked")
    String promtoolTests(final String rules)
    {
        final List<Object> tests = new ArrayList<>();
        tests.add(test(Map.of(), Set.of()));
        for (final Map<String, Object> one : cases)
        {
            final Set<String> raised = new TreeSet<>((List<String>)one.getOrDefault("also", List.of()));
            if (one.containsKey("alert"))
            {
                raised.add(one.get("alert").toString());
            }
            tests.add(test((Map<String, String>)one.get("series"), raised));
        }
        return new Yaml().dump(Map.of("rule_files", List.of(rules), "evaluation_interval", "15s", "tests", tests));
    }

    private Map<String, Object> test(final Map<String, String> changed, final Set<String> raised)
    {
        if (!healthy.keySet().containsAll(changed.keySet()))
        {
            throw new AssertionError("not among the healthy series: " + changed.keySet());
        }
        final Map<String, String> values = new LinkedHashMap<>(healthy);
        values.putAll(changed);
        final List<Object> series = new ArrayList<>();
        values.forEach((name, samples) -> series.add(Map.of("series", name, "values", samples)));
        final List<Object> samples = new ArrayList<>();
        raised.forEach((alert) -> samples.add(Map.of("labels", "{alertname=\"" + alert + "\"}", "value", 1)));
        return Map.of("interval", "15s", "input_series", series, "promql_expr_test", List.of(Map.of(
            "expr", "group by (alertname) (ALERTS{alertstate=\"firing\"})",
            "eval_time", EVALUATED_AT,
            "exp_samples", samples)));
    }
}
