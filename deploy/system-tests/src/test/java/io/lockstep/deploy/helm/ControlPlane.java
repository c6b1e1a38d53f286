package io.lockstep.deploy.helm;

import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.Programs;
import io.lockstep.testing.TestPorts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A Kubernetes control plane on loopback, which validates objects and creates pods. It has no kubelet, so the pods do
 * not run.
 */
final class ControlPlane implements AutoCloseable
{
    private static final List<String> PROGRAMS =
        List.of("etcd", "kube-apiserver", "kube-controller-manager", "kubectl");
    private static final int KEY_BITS = 2048;
    private static final int LAST_LINES = 5;
    private static final String TOKEN = "of-this-test";

    private final Path dir;
    private final Deque<Process> processes = new ArrayDeque<>();
    private final Thread end = new Thread(this::stop, "control-plane-end");

    /** @param dir empty folder for its files. */
    ControlPlane(final Path dir) throws IOException, GeneralSecurityException
    {
        this.dir = dir;
        Runtime.getRuntime().addShutdownHook(end);
        final String store = "http://127.0.0.1:" + TestPorts.findPort();
        final String peer = "http://127.0.0.1:" + TestPorts.findPort();
        final int port = TestPorts.findPort();
        writeKeys();
        Files.writeString(dir.resolve("tokens.csv"), TOKEN + ",admin,admin,\"system:masters\"\n");
        Files.writeString(kubeconfig(), """
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
            users: [{name: admin, user: {token: %s}}]
            contexts: [{name: test, context: {cluster: test, user: admin, namespace: %s}}]
            current-context: test
            """.formatted(port, TOKEN, Chart.NAMESPACE));
        start("etcd", "--data-dir=etcd", "--unsafe-no-fsync", "--listen-client-urls=" + store,
            "--advertise-client-urls=" + store, "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer,
            "--initial-cluster=default=" + peer);
        start("kube-apiserver", "--etcd-servers=" + store, "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
            "--secure-port=" + port, "--cert-dir=api", "--token-auth-file=tokens.csv", "--authorization-mode=RBAC",
            "--service-account-issuer=https://127.0.0.1", "--service-account-key-file=public.pem",
            "--service-account-signing-key-file=private.pem", "--service-cluster-ip-range=10.0.0.0/24",
            "--endpoint-reconciler-type=none");
        start("kube-controller-manager", "--kubeconfig=kubeconfig", "--bind-address=127.0.0.1",
            "--secure-port=" + TestPorts.findPort(), "--cert-dir=controllers",
            "--service-account-private-key-file=private.pem",
            "--leader-elect=false");
        final boolean isReady = Await.until(
            Await.TIMEOUT_MS, () -> hasEnded() || run("-n", "default", "get", "serviceaccount", "default").isWell);
        assertTrue(isReady && !hasEnded(), this::lastWords);
    }

    private boolean hasEnded()
    {
        return processes.stream().anyMatch((process) -> !process.isAlive());
    }

    private String lastWords()
    {
        final StringBuilder words = new StringBuilder();
        for (final String program : PROGRAMS)
        {
            final Path log = dir.resolve(program + ".log");
            if (Files.exists(log))
            {
                try
                {
                    final List<String> lines = Files.readAllLines(log);
                    lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                        .forEach((line) -> words.append(program).append(": ").append(line).append('\n'));
                }
                catch (final IOException ex)
                {
                    words.append(ex).append('\n');
                }
            }
        }
        return words.toString();
    }

    /** Whether its programs are there. */
    static boolean isInstalled()
    {
        return PROGRAMS.stream().allMatch(Programs::has);
    }

    Path kubeconfig()
    {
        return dir.resolve("kubeconfig");
    }

    /** What kubectl did. */
    record Outcome(boolean isWell, String output)
    {
    }

    /** Run kubectl and expect that it succeeds; returns what it prints. */
    String kubectl(final String... arguments)
    {
        final Outcome outcome = run(arguments);
        assertTrue(outcome.isWell, () -> String.join(" ", arguments) + ": " + outcome.output);
        return outcome.output;
    }

    Outcome run(final String... arguments)
    {
        final List<String> command = Stream.concat(
            Stream.of("kubectl", "--kubeconfig", kubeconfig().toString()), Stream.of(arguments)).toList();
        try
        {
            final Process kubectl = new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(kubectl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Outcome(0 == kubectl.waitFor(), output.trim());
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    private void start(final String program, final String... arguments) throws IOException
    {
        final List<String> command = Stream.concat(Stream.of(program), Stream.of(arguments)).toList();
        processes.push(new ProcessBuilder(command).directory(dir.toFile())
            .redirectErrorStream(true).redirectOutput(dir.resolve(program + ".log").toFile()).start());
    }

    private void writeKeys() throws IOException, GeneralSecurityException
    {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(KEY_BITS);
        final KeyPair keys = generator.generateKeyPair();
        writePem("PRIVATE KEY", keys.getPrivate(), "private.pem");
        writePem("PUBLIC KEY", keys.getPublic(), "public.pem");
    }

    private void writePem(final String kind, final Key key, final String file) throws IOException
    {
        Files.writeString(dir.resolve(file), "-----BEGIN " + kind + "-----\n" +
            Base64.getMimeEncoder().encodeToString(key.getEncoded()) + "\n-----END " + kind + "-----\n");
    }

    @Override
    public void close()
    {
        stop();
        Runtime.getRuntime().removeShutdownHook(end);
    }

    /** The youngest first, since each needs those before it. */
    private void stop()
    {
        while (!processes.isEmpty())
        {
            final Process process = processes.pop();
            process.destroyForcibly();
            process.onExit().join();
        }
    }
}
