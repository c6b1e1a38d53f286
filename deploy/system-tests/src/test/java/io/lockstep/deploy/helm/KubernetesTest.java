package io.lockstep.deploy.helm;

import com.marcnuri.helm.Helm;
import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.process.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Follows the chart's README on a real control plane. The test marks pods as ready in place of a kubelet. */
@Tag("system")
@Tag("slow")
class KubernetesTest
{
    private static final Pattern CREATE_KEYS =
        Pattern.compile("kubectl (-n trading create secret .*?)\n```", Pattern.DOTALL);
    private static final List<String> NODES = List.of("lockstep-node-0", "lockstep-node-1", "lockstep-node-2");

    @TempDir
    private static Path dir;
    private static ControlPlane kubernetes;

    @BeforeAll
    static void start() throws IOException, GeneralSecurityException
    {
        Assumptions.assumeTrue(
            ControlPlane.isInstalled(), "Kubernetes is not installed: see docs/internals/contributing.md");
        kubernetes = new ControlPlane(Files.createDirectory(dir.resolve("control-plane")));
        kubernetes.kubectl("create", "namespace", Chart.NAMESPACE);
        final Instance exchange = new Instance(dir.resolve("exchange"));
        new Credentials().createMissing(exchange);
        final var create = CREATE_KEYS.matcher(Files.readString(Chart.FOLDER.resolve("README.md")));
        assertTrue(create.find());
        kubernetes.kubectl(Stream.of(create.group(1).split("[\\s\\\\]+"))
            .map((word) -> word.replace("=exchange/", "=" + exchange.dir() + "/")).toArray(String[]::new));
    }

    @AfterAll
    static void stop()
    {
        if (null != kubernetes)
        {
            kubernetes.close();
        }
    }

    @BeforeEach
    void install()
    {
        new Helm(Chart.FOLDER).install().withName("lockstep").withNamespace(Chart.NAMESPACE)
            .withKubeConfig(kubernetes.kubeconfig()).call();
        awaitPods("node", 3);
        awaitPods("bridge", 1);
        awaitPods("gateway", 2);
    }

    @AfterEach
    void uninstall()
    {
        Helm.uninstall("lockstep").withNamespace(Chart.NAMESPACE).withKubeConfig(kubernetes.kubeconfig()).call();
        // While its ReplicaSet is there, a deleted pod comes back.
        assertTrue(Await.until(Await.TIMEOUT_MS, () -> names("replicasets,statefulsets").isEmpty()));
        kubernetes.kubectl("delete", "pods,persistentvolumeclaims", "--all", "--force", "--wait");
    }

    private static List<String> names(final String kind)
    {
        final String names = kubernetes.kubectl("get", kind, "-o", "jsonpath={.items[*].metadata.name}");
        return Stream.of(names.split(" ")).filter((name) -> !name.isEmpty()).sorted().toList();
    }

    private static List<String> pods(final String process)
    {
        return kubernetes.kubectl("get", "pods", "-l", "app.kubernetes.io/component=" + process,
            "-o", "jsonpath={range .items[*]}{.metadata.name} {.metadata.uid}{\"\\n\"}{end}").lines().toList();
    }

    private static void awaitPods(final String process, final int count)
    {
        assertTrue(Await.until(Await.TIMEOUT_MS, () -> count == pods(process).size()),
            () -> process + ": " + pods(process) + kubernetes.kubectl("get", "events"));
    }

    private static void makeReady(final String pod)
    {
        kubernetes.kubectl("patch", "pod", pod, "--subresource=status", "--type=merge", "-p",
            "{\"status\":{\"phase\":\"Running\",\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\"}]}}");
    }

    private static void awaitHealthyNodes(final int count)
    {
        assertTrue(Await.until(Await.TIMEOUT_MS, () -> Integer.toString(count).equals(kubernetes.kubectl(
            "get", "poddisruptionbudget", "lockstep-node", "-o", "jsonpath={.status.currentHealthy}"))));
    }

    /** As "kubectl drain" does, which needs a machine. */
    private static ControlPlane.Outcome evict(final String pod) throws IOException
    {
        final Path eviction = Files.writeString(dir.resolve("eviction.json"),
            "{\"apiVersion\":\"policy/v1\",\"kind\":\"Eviction\",\"metadata\":{\"name\":\"" + pod + "\"}}");
        return kubernetes.run("create", "--raw",
            "/api/v1/namespaces/" + Chart.NAMESPACE + "/pods/" + pod + "/eviction", "-f", eviction.toString());
    }

    @Test
    void shouldLetNobodyTakeASecondNodeAway() throws IOException
    {
        makeReady(NODES.get(0));
        makeReady(NODES.get(1));
        awaitHealthyNodes(2);
        final ControlPlane.Outcome refused = evict(NODES.get(0));
        assertFalse(refused.isWell(), refused.output());
        assertTrue(refused.output().contains("disruption budget"), refused.output());

        makeReady(NODES.get(2));
        awaitHealthyNodes(3);
        final ControlPlane.Outcome taken = evict(NODES.get(0));
        assertTrue(taken.isWell(), taken.output());
    }

    @Test
    void shouldReplaceNoNodeInAnUpgrade()
    {
        final List<String> nodes = pods("node");
        final List<String> bridge = pods("bridge");
        final List<String> gateway = pods("gateway");
        Stream.of(nodes, bridge, gateway).flatMap(List::stream).forEach((pod) -> makeReady(pod.split(" ")[0]));
        new Helm(Chart.FOLDER).upgrade().withName("lockstep").withNamespace(Chart.NAMESPACE)
            .withKubeConfig(kubernetes.kubeconfig()).set("image", "lockstep:next").call();
        assertTrue(Await.until(Await.TIMEOUT_MS, () -> 1 == pods("bridge").size() && !bridge.equals(pods("bridge"))));
        assertTrue(
            Await.until(Await.TIMEOUT_MS, () -> 2 == pods("gateway").size() &&
            Collections.disjoint(gateway, pods("gateway"))));
        assertTrue(Await.until(Await.TIMEOUT_MS, KubernetesTest::hasNewRevisionOfNodes));
        assertEquals(nodes, pods("node"));
    }

    /** Kubernetes has seen the upgrade, and would replace the nodes now. */
    private static boolean hasNewRevisionOfNodes()
    {
        final String[] status = kubernetes.kubectl("get", "statefulset", "lockstep-node", "-o", "jsonpath=" +
            "{.metadata.generation} {.status.observedGeneration} {.status.currentRevision} {.status.updateRevision}")
            .split(" ");
        return status[0].equals(status[1]) && !status[2].equals(status[3]);
    }

    @Test
    void shouldKeepTheMoneyAndTheKeysWhenItIsUninstalled()
    {
        Helm.uninstall("lockstep").withNamespace(Chart.NAMESPACE).withKubeConfig(kubernetes.kubeconfig()).call();
        assertTrue(Await.until(Await.TIMEOUT_MS, () -> pods("node").isEmpty()));
        assertEquals(
            List.of("data-lockstep-bridge-0", "data-lockstep-gateway-added-0", "data-lockstep-node-0",
                "data-lockstep-node-1", "data-lockstep-node-2", "lockstep-gateway"),
            names("persistentvolumeclaims"));
        install();
    }
}
