package io.lockstep.deploy.monitoring;

import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MonitoringTest
{
    private static final Path MANUAL = Path.of("docs", "reference", "alerts.md");
    private static final Pattern METRIC =
        Pattern.compile("\\b(?:lockstep|cluster|archive|driver|jvm|process)_[a-z0-9_]+");
    private static final Pattern DECLARED = Pattern.compile("^\\| `([a-z0-9_]+)", Pattern.MULTILINE);

    private Path folder;
    private MonitoringSource source;

    @BeforeEach
    void read() throws IOException
    {
        final Path file = ManualTable.find(Path.of("deploy", "monitoring", "monitoring.yml"));
        folder = file.getParent();
        source = new MonitoringSource(file);
    }

    @Test
    void shouldHaveMadeAllFilesFromTheSource() throws IOException
    {
        ManualTable.assertHolds(folder.resolve("alerts.yml"), source.rules());
        for (final Map<String, Object> dashboard : source.dashboards())
        {
            ManualTable.assertHolds(
                folder.resolve("dashboards").resolve(MonitoringSource.text(dashboard, "name") + ".json"),
                GrafanaDashboard.of(dashboard));
        }
        ManualTable.assertShows(MANUAL, "alerts", source.manual());
    }

    /** The page of metrics is compared with the code by the tests of each process. */
    @Test
    void shouldAskForMetricsThatThereAre() throws IOException
    {
        final Set<String> declared = new TreeSet<>();
        final Matcher metrics = DECLARED.matcher(
            Files.readString(ManualTable.find(Path.of("docs", "reference", "metrics.md"))));
        while (metrics.find())
        {
            declared.add(metrics.group(1));
        }
        final Map<String, String> expressions = new LinkedHashMap<>(source.alertExpressions());
        expressions.putAll(source.panelExpressions());
        expressions.forEach((where, expression) ->
        {
            final Matcher asked = METRIC.matcher(expression);
            while (asked.find())
            {
                final String name = asked.group().replaceFirst("_(bucket|sum|count)$", "");
                assertTrue(declared.contains(name) || declared.contains(asked.group()),
                    where + " asks for " + asked.group() + ", which no process has");
            }
        });
    }

    @Test
    @Tag("system")
    @Tag("slow")
    void shouldFireWhenItMustAndOnlyThen() throws IOException, InterruptedException
    {
        Assumptions.assumeTrue(isInstalled(), "promtool is not installed: apt-get install prometheus");
        final String rules = folder.resolve("alerts.yml").toString();
        run("check", "rules", rules);
        final AlertCases cases = new AlertCases();
        assertEquals(source.alertExpressions().keySet(), cases.alerts(), "alerts with a case in alert-cases.yml");
        final Path file = Files.writeString(Path.of("target", "alert-tests.yml"), cases.promtoolTests(rules));
        run("test", "rules", file.toString());
    }

    private static boolean isInstalled()
    {
        return List.of(System.getenv("PATH").split(":")).stream()
            .anyMatch((directory) -> Files.isExecutable(Path.of(directory, "promtool")));
    }

    private static void run(final String... arguments) throws IOException, InterruptedException
    {
        final ProcessBuilder command = new ProcessBuilder("promtool");
        command.command().addAll(List.of(arguments));
        final Process promtool = command.redirectErrorStream(true).start();
        final String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, promtool.waitFor(), output);
    }
}
