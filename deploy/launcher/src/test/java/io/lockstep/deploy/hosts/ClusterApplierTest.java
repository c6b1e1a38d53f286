package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.ClusterApplier.Mode;
import io.lockstep.deploy.instance.ServerIdentity;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.util.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each test begins with a cluster that {@code cluster apply} has installed, in which n0 leads. */
class ClusterApplierTest
{
    private final Map<String, Bundle> installed = new HashMap<>();
    private final Map<String, String> packageSums = new HashMap<>();
    private final Map<String, String> marks = new HashMap<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> withoutJava25 = new HashSet<>();
    private final List<String> actions = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final Map<String, String> tunnels = new HashMap<>();
    private Consumer<String> beforeReload = (host) -> {};
    private String leader = "n0";
    private String release = "0.8.0";
    private long featureLevel = 8;

    @TempDir
    private Path dir;

    /** A process fails while its settings have the value 13. */
    private final class Hosts implements RemoteHosts
    {
        @Override
        public Survey survey(final Bundle bundle)
        {
            final Map<String, String> sums = new HashMap<>();
            final Map<String, String> texts = new HashMap<>();
            final Bundle had = installed.get(bundle.host());
            if (null != had)
            {
                had.files().forEach((path, file) -> sums.put(path, HostState.sha256(file.text())));
                had.roles().forEach((it) -> texts.put(it.settingsFile(), had.files().get(it.settingsFile()).text()));
                texts.put(HostFiles.DESCRIPTION, had.cluster().text());
            }
            return new Survey(marks.getOrDefault(bundle.host(), ""), new Release(release),
                packageSums.getOrDefault(bundle.host(), ""), sums, texts,
                null == had ? Set.of() : Set.copyOf(had.roles()), !withoutJava25.contains(bundle.host()));
        }

        @Override
        public void mark(final String host, final String mark)
        {
            marks.put(host, mark);
        }

        @Override
        public void run(final String host, final Path file, final boolean isHeld)
        {
            final Bundle bundle = Bundle.read(file);
            actions.add(isHeld ? host + ":held" : host);
            installed.put(host, bundle);
            Optional.ofNullable(bundle.files().get(HostFiles.TUNNEL)).ifPresent((it) -> tunnels.put(host, it.text()));
            packageSums.put(host, UncheckedIo.get(() -> BundleScript.packageSumIn(file)));
            down.remove(host);
            if (bundle.properties(bundle.roles().get(0).settingsFile()).containsValue("13"))
            {
                down.add(host);
            }
        }

        @Override
        public void reloadTunnel(final String host, final String configuration, final WireGuard.Peer awaited)
        {
            beforeReload.accept(host);
            if (!tunnels.put(host, configuration).contains(HostFiles.parse(configuration).get("PrivateKey")))
            {
                actions.add("key:" + host);
            }
            final Set<String> cutOff = cutOff();
            assertTrue(cutOff.size() <= 1 && !cutOff.contains(leader), cutOff.toString());
        }

        @Override
        public String moveLeader(final String host)
        {
            actions.add("move");
            leader = "n0".equals(host) ? "n1" : "n0";
            return "moved";
        }
    }

    @BeforeEach
    void install()
    {
        down.addAll(TestClusters.directory(dir).init(full()).hosts());

        assertEquals("n0 n1 n2 b g1 g2 f s", apply(null, Mode.APPLY));
    }

    @Test
    void shouldShowTheChangeFirstAndSkipTheHostsTheSecondTime() throws IOException
    {
        edit("set.node.scrub.mb.per.second=1");

        assertEquals("", apply(null, Mode.DRY_RUN));
        assertEquals("n1 n2 move n0 b g1 g2 f s", apply(null, Mode.APPLY));

        assertEquals("set.node.scrub.mb.per.second: (none) -> 1", lines.get(0));
        assertEquals("n0:\n  node.properties: scrub.mb.per.second: (none) -> 1", lines.get(1));
        assertEquals("", apply(null, Mode.APPLY));
    }

    @Test
    void shouldNotMoveTheLeaderForANewCustomer() throws IOException
    {
        edit("admit.consumer=198.51.100.9");

        assertEquals("n1 n2 n0 b g1 g2 f s", apply(null, Mode.APPLY));
    }

    @Test
    @Tag("system")
    void shouldChangeNoHostForACertificateThatNoProcessWouldServe() throws IOException, GeneralSecurityException
    {
        final String first = ServerIdentity.readOrIssue(dir.resolve("1.p12"), List.of("first")).serverPem();
        final String second = ServerIdentity.readOrIssue(dir.resolve("2.p12"), List.of("second")).serverPem();
        final Path chain = Files.writeString(dir.resolve("keys/chain.pem"), first);
        final Path key = Files.writeString(dir.resolve("keys/key.pem"), first);
        edit("set.gateway.http.tls.certificate.file=/etc/lockstep/chain.pem");
        edit("set.gateway.http.tls.key.file=/etc/lockstep/key.pem");
        apply(null, Mode.APPLY);

        Files.writeString(chain, second);
        assertCertificateRejected("keys/key.pem: must hold the private key of the certificate for ");
        Files.writeString(key, second);
        Files.writeString(chain, second + first.substring(0, 100));
        assertCertificateRejected("keys/chain.pem: must hold whole certificates in PEM");
        Files.writeString(chain, second + first.replaceFirst("\n.*\n", "\n"));
        assertCertificateRejected("keys/chain.pem: must hold whole certificates in PEM");

        Files.writeString(chain, second);
        assertEquals("g1 g2", apply(null, Mode.APPLY));
    }

    private void assertCertificateRejected(final String start)
    {
        final String message = assertThrows(UsageFailure.class, () -> apply(null, Mode.APPLY)).getMessage();
        assertTrue(message.startsWith(start), message);
        assertEquals(List.of(), actions);
    }

    @Test
    void shouldNameARenewedSecretWithoutShowingIt() throws IOException
    {
        edit("set.bridge.cql.key.file=/etc/lockstep/cql.key");
        Files.writeString(dir.resolve("keys/cql.key"), "bridge:first-password");
        apply(null, Mode.APPLY);
        Files.writeString(dir.resolve("keys/cql.key"), "bridge:second-password");

        assertEquals("b", apply(null, Mode.APPLY));

        assertTrue(lines.contains("b:\n  cql.key changes"), lines.toString());
        assertFalse(lines.toString().contains("password"), lines.toString());
    }

    @Test
    void shouldStopAtTheFirstFailureAndRepairThatHostFirst() throws IOException
    {
        final String before = Files.readString(dir.resolve(ClusterDescription.FILE));
        edit("set.node.scrub.mb.per.second=13");

        assertRefused("gave up waiting for the node on n1", null);
        assertEquals(List.of("n1"), actions);

        Files.writeString(dir.resolve(ClusterDescription.FILE), before);
        assertEquals("n1", apply(null, Mode.APPLY));
    }

    @Test
    void shouldChangeNoHostWhileANodeIsDown() throws IOException
    {
        edit("admit.consumer=198.51.100.9");
        down.add("n2");

        assertRefused("the node on n2 (down)", null);

        assertEquals(List.of(), actions);
        assertTrue(apply(null, Mode.HELD).startsWith("n0:held n1:held"));
    }

    @Test
    void shouldChangeNoHostWhileOneLacksTheJavaOfThePackage() throws IOException
    {
        withoutJava25.add("g2");

        assertRefused("g2 needs Java 25", TestClusters.deb(dir, "0.8.0"));

        assertEquals(List.of(), actions);
        assertEquals("s f g1 g2 b n1 n2 move n0", apply(TestClusters.deb(dir, "0.7.0"), Mode.APPLY));
    }

    @Test
    void shouldGoBackUntilTheLevelIsRaised() throws IOException
    {
        assertEquals("s f g1 g2 b n1 n2 move n0", apply(TestClusters.deb(dir, "0.7.0"), Mode.APPLY));
        assertEquals("n0 n2 move n1 b g1 g2 f s", apply(TestClusters.deb(dir, "0.8.0"), Mode.APPLY));
        featureLevel = 9;

        assertRefused("the exchange is at level 9", TestClusters.deb(dir, "0.7.0"));

        assertEquals("", apply(null, Mode.APPLY));
    }

    @Test
    void shouldCarryOutEachRoundOfARotationOnlyAfterAllHostsHaveTheLast()
    {
        rotate("bridge");
        down.add("n2");
        assertRefused("the node on n2 (down)", null);
        down.clear();

        assertEquals("n1 n2 move n0 " + "n0 n2 move n1 b " + "n1 n2 move n0", apply(null, Mode.APPLY));

        assertEquals("", apply(null, Mode.APPLY));
    }

    @Test
    void shouldGiveNoSecondSecretToAReleaseThatRejectsIt() throws IOException
    {
        release = "0.7.0";
        rotate("bridge");

        assertRefused("n0 has release 0.7.0", null);

        assertEquals(List.of(), actions);
        assertTrue(apply(TestClusters.deb(dir, "0.8.0"), Mode.APPLY).startsWith("n1 n2 move n0"));
    }

    @Test
    void shouldCutOffOnlyOneHostAtATimeAndNeverTheLeaderForANewKeyOfWireGuard()
    {
        final Map<String, String> before = installTunnel();
        rotate("wireguard");

        final String done = apply(null, Mode.APPLY);

        assertTrue(done.startsWith("key:b key:f key:g1 key:g2 key:n1 key:n2 key:s move key:n0 "), done);
        assertEquals(Set.of(), cutOff());
        before.forEach((peer, key) -> assertNotEquals(key, tunnelKeys().get(peer), peer));
        assertTrue(HostFiles.read(dir.resolve("tunnels/198.51.100.2.conf")).contains(tunnelKeys().get("198.51.100.2")));
        assertEquals("", apply(null, Mode.APPLY));
    }

    @Test
    void shouldReconnectAHostFirstThatAnInterruptedRotationHasCutOff()
    {
        installTunnel();
        rotate("wireguard");
        beforeReload = (host) ->
        {
            if (actions.contains("key:n1"))
            {
                throw new CommandFailure(host + " is unreachable");
            }
        };
        assertRefused("n0 is unreachable", null);
        assertEquals(Set.of("n1"), cutOff());
        down.add("n1");
        beforeReload = (host) -> down.clear();

        assertTrue(apply(null, Mode.APPLY).startsWith("key:n2 key:s move key:n0 "));

        assertEquals(Set.of(), cutOff());
    }

    @Test
    void shouldChangeNoFurtherKeyOfWireGuardOnceANodeIsDown()
    {
        installTunnel();
        rotate("wireguard");
        beforeReload = (host) -> down.addAll(actions.contains("key:f") ? List.of("n2") : List.of());

        assertRefused("the node on n2 (down)", null);
        assertEquals(List.of("key:b", "key:f"), actions);

        assertRefused("the node on n2 (down)", null);
        assertEquals(List.of(), actions);
    }

    /** Returns the private keys. */
    private Map<String, String> installTunnel()
    {
        installed.clear();
        down.addAll(TestClusters.directory(dir).init(full().wireGuard(true)).hosts());
        apply(null, Mode.APPLY);
        return tunnelKeys();
    }

    private Map<String, String> tunnelKeys()
    {
        return ClusterDescription.in(dir).orElseThrow().tunnels().keySet().stream().collect(
            Collectors.toMap((peer) -> peer, (peer) -> HostFiles.read(dir.resolve("keys/wireguard/" + peer + ".key"))));
    }

    /** The hosts whose key another host does not know. */
    private Set<String> cutOff()
    {
        return tunnels.keySet().stream().filter((host) ->
        {
            final String key = WireGuard.publicKey(HostFiles.parse(tunnels.get(host)).get("PrivateKey"));
            return tunnels.keySet().stream().anyMatch((peer) -> !peer.equals(host) && !tunnels.get(peer).contains(key));
        }).collect(Collectors.toSet());
    }

    private void rotate(final String name)
    {
        new SecretRotator(dir).begin(new SecretRotator.Request(List.of(name), false, false, null), lines::add);
    }

    private void edit(final String line) throws IOException
    {
        Files.writeString(dir.resolve(ClusterDescription.FILE), line + "\n", StandardOpenOption.APPEND);
    }

    private void assertRefused(final String reason, final Path deb)
    {
        final String message = assertThrows(CommandFailure.class, () -> apply(deb, Mode.APPLY)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    /** Returns the hosts whose bundles ran, and the moves of the leader. */
    private String apply(final Path deb, final Mode mode)
    {
        actions.clear();
        lines.clear();
        new ClusterApplier(dir, (cluster) -> new Hosts(),
            (cluster) -> new ClusterWatcher(() -> health(cluster), lines::add, 0), lines::add).apply(deb, mode);
        return String.join(" ", actions);
    }

    private ClusterHealth health(final ClusterDescription cluster)
    {
        final ClusterHealth health = TestClusters.health(cluster, leader, String.join(" ", down));
        return new ClusterHealth(health.faults(), leader, featureLevel, health.hasGenesis(), true);
    }
}
