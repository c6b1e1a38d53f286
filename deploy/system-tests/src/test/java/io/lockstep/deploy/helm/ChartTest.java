package io.lockstep.deploy.helm;

import com.marcnuri.helm.LintResult;
import io.lockstep.settings.testing.ManualTable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the rendered chart without Kubernetes. */
class ChartTest
{
    private static final Pattern SCRAPING = Pattern.compile("```yaml\n(scrape_configs:.*?)```", Pattern.DOTALL);
    private static final Pattern GIVEN_KEY = Pattern.compile("--from-file=exchange/keys/(\\S+)");

    private Chart chart;

    @BeforeEach
    void render() throws IOException
    {
        chart = new Chart("venue", "");
    }

    @Test
    void shouldPassLint()
    {
        final LintResult result = Chart.lint();
        assertFalse(result.isFailed(), result.getMessages().toString());
    }

    /** A node that hangs is for somebody to judge, and an upgrade stops none by itself. */
    @Test
    void shouldStopNoNodeByItself()
    {
        assertNull(chart.container("node").get("livenessProbe"));
        assertNull(chart.container("node").get("startupProbe"));
        assertEquals("OnDelete", Chart.at(chart.workload("node"), "spec", "updateStrategy", "type"));
        final Map<?, ?> budget = (Map<?, ?>)chart.object("PodDisruptionBudget venue-node").get("spec");
        assertEquals(1, budget.get("maxUnavailable"));
        assertEquals(Chart.at(chart.workload("node"), "spec", "template", "metadata", "labels"),
            Chart.at(budget, "selector", "matchLabels"));
        assertEquals("/livez", Chart.at(chart.container("gateway"), "livenessProbe", "httpGet", "path"));
        assertEquals("/livez", Chart.at(chart.container("bridge"), "livenessProbe", "httpGet", "path"));
    }

    /** The limit counts the heap, /dev/shm, and half a GB that Java needs beside them. A node uses part of its heap. */
    @Test
    void shouldLeaveRoomBesideTheHeap()
    {
        for (final Map.Entry<String, Integer> heap : Map.of("node", 1024, "gateway", 1024, "bridge", 512).entrySet())
        {
            final Map<?, ?> container = chart.container(heap.getKey());
            final Object limit = Chart.at(container, "resources", "limits", "memory");
            assertEquals(limit, Chart.at(container, "resources", "requests", "memory"), heap.getKey());
            final Map<?, ?> sharedMemory = Chart.maps(chart.pod(heap.getKey()).get("volumes")).stream()
                .filter((volume) -> "shm".equals(volume.get("name"))).findAny().orElseThrow();
            assertEquals("Memory", Chart.at(sharedMemory, "emptyDir", "medium"));
            final int shared = mebibytes(Chart.at(sharedMemory, "emptyDir", "sizeLimit"));
            assertTrue(mebibytes(limit) >= heap.getValue() + shared + 512, heap.getKey() + " " + limit);
        }
        assertTrue(Chart.maps(chart.container("node").get("env"))
            .contains(Map.of("name", "LOCKSTEP_NODE_HEAP", "value", "4g")));
        assertTrue(Chart.maps(chart.container("gateway").get("env"))
            .contains(Map.of("name", "LOCKSTEP_GATEWAY_HEAP", "value", "1g")));
    }

    private static int mebibytes(final Object size)
    {
        final String text = (String)size;
        final int number = Integer.parseInt(text.substring(0, text.length() - 2));
        return text.endsWith("Gi") ? 1024 * number : number;
    }

    @Test
    void shouldAskOverHttpsWhereTheGatewayServesIt() throws IOException
    {
        assertEquals("HTTP", Chart.at(chart.container("gateway"), "readinessProbe", "httpGet", "scheme"));
        final Chart secure = new Chart("venue",
            "gateway: {files: certificate, settings: {http.tls.certificate.file: /run/secrets/tls.crt}}");
        assertEquals("HTTPS", Chart.at(secure.container("gateway"), "readinessProbe", "httpGet", "scheme"));
        assertTrue(secure.pod("gateway").toString().contains("{secret={name=certificate}}"));
    }

    @Test
    void shouldOpenOnlyTheFixPortsThatAreSet() throws IOException
    {
        final Chart fix = new Chart("venue", "gateway: {settings: {fix.drop.copy.port: 9001}}");
        final Map<?, ?> service = (Map<?, ?>)Chart.at(fix.object("Service venue-gateway"), "spec");

        assertEquals(
            Map.of("name", "fix-drop-copy", "port", 9001, "targetPort", "fix-drop-copy"),
            ((List<?>)service.get("ports")).get(1));
        assertEquals(
            List.of(Map.of("name", "http", "containerPort", 3001),
                Map.of("name", "fix-drop-copy", "containerPort", 9001)),
            Chart.at(fix.container("gateway"), "ports"));
        assertTrue(fix.object("NetworkPolicy venue").toString().contains("port=fix-drop-copy"));
        assertFalse(chart.object("NetworkPolicy venue").toString().contains("fix-"));
    }

    @Test
    void shouldRunTwoGatewaysBehindOneService()
    {
        final Map<?, ?> added = chart.object("StatefulSet venue-gateway-added");
        final Map<?, ?> selector = (Map<?, ?>)Chart.at(chart.object("Service venue-gateway"), "spec", "selector");

        for (final Map<?, ?> workload : List.of(chart.workload("gateway"), added))
        {
            assertEquals(1, Chart.at(workload, "spec", "replicas"));
            assertTrue(((Map<?, ?>)Chart.at(workload, "spec", "template", "metadata", "labels")).entrySet()
                .containsAll(selector.entrySet()));
        }
    }

    /** An upgrade takes the nodes first. */
    @Test
    void shouldGiveOneProcessAnotherImage() throws IOException
    {
        final Chart upgraded = new Chart("venue", "{image: 'lockstep:1', node: {image: 'lockstep:2'}}");
        assertEquals("lockstep:2", upgraded.container("node").get("image"));
        assertEquals("lockstep:1", upgraded.container("bridge").get("image"));
        assertEquals("lockstep:1", upgraded.container("gateway").get("image"));
    }

    @Test
    void shouldNameWrongValues()
    {
        final String wrong = """
            node: {memory: 3 GB, settings: {idel: spin}}
            gateway: {settings: {http.port: 3002}}
            bridge: {replicas: 3}
            nodes: 5
            """;
        final String message =
            assertThrows(IllegalStateException.class, () -> new Chart("venue", wrong)).getMessage();
        for (final String name : List.of("'idel'", "'http.port'", "/bridge/replicas", "'3 GB'", "'nodes'"))
        {
            assertTrue(message.contains(name), name + " is not in: " + message);
        }
    }

    @Test
    void shouldTakeTheKeysThatTheManualPutsIntoTheSecret() throws IOException
    {
        final List<String> given = GIVEN_KEY.matcher(Files.readString(Chart.FOLDER.resolve("README.md"))).results()
            .map((key) -> key.group(1)).sorted().toList();
        final List<String> taken = new ArrayList<>();
        for (final String process : List.of("node", "gateway", "bridge"))
        {
            final Map<?, ?> volume = Chart.maps(chart.pod(process).get("volumes")).stream()
                .filter((candidate) -> "keys".equals(candidate.get("name"))).findAny().orElseThrow();
            final Map<?, ?> secret = (Map<?, ?>)Chart.at(volume, "projected", "sources", "0", "secret");
            assertEquals("lockstep-keys", secret.get("name"));
            Chart.maps(secret.get("items")).forEach((item) -> taken.add((String)item.get("key")));
        }
        assertTrue(taken.remove("admin.key"), "the Secret of an earlier release has it");
        assertEquals(taken.stream().sorted().toList(), given);
    }

    /** The same alerts and dashboards are good for it. */
    @Test
    void shouldBeScrapedUnderTheNamesOfTheAlerts() throws IOException
    {
        final var readme = SCRAPING.matcher(Files.readString(Chart.FOLDER.resolve("README.md")));
        assertTrue(readme.find());
        final Map<String, List<?>> jobs = jobs(readme.group(1));
        final Path usual = ManualTable.find(Path.of("deploy/monitoring/prometheus.yml"));
        assertEquals(jobs(Files.readString(usual)).keySet(), jobs.keySet());
        final Map<?, ?> settings = (Map<?, ?>)new Chart("lockstep", "").object("ConfigMap lockstep").get("data");
        final List<Object> processes = new ArrayList<>(jobs.get("lockstep-node"));
        processes.addAll(jobs.get("lockstep-bridge"));
        assertTrue(((String)settings.get("gateway.properties")).replace(".cluster.local", "").lines()
            .anyMatch(("operations.processes=" + String.join(",", processes.toArray(new String[0])))::equals));
        assertTrue(readme.group(1).contains("[lockstep-gateway-pods.trading.svc.cluster.local]"));
        assertEquals("None", Chart.at(chart.object("Service venue-gateway-pods"), "spec", "clusterIP"));
    }

    private static Map<String, List<?>> jobs(final String prometheus)
    {
        final Map<?, ?> file = new Yaml(new SafeConstructor(new LoaderOptions())).load(prometheus);
        final Map<String, List<?>> jobs = new TreeMap<>();
        Chart.maps(file.get("scrape_configs")).forEach((job) ->
            jobs.put((String)job.get("job_name"), (List<?>)Chart.at(job, "static_configs", "0", "targets")));
        return jobs;
    }
}
