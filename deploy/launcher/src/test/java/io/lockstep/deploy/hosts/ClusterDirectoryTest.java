package io.lockstep.deploy.hosts;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.DefaultsChanger;
import io.lockstep.deploy.instance.DirectoryTree;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.settings.Defaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import static io.lockstep.deploy.hosts.TestClusters.bundle;
import static io.lockstep.deploy.hosts.TestClusters.directory;
import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClusterDirectoryTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldGiveEachHostOnlyItsOwnSecretsAndNoExampleTrader() throws IOException
    {
        final ClusterDescription cluster = directory(dir).init(full().wireGuard(true));
        final Map<String, String> secrets = new TreeMap<>();
        try (Stream<Path> files = Files.walk(dir.resolve("keys")))
        {
            files.filter((file) -> file.toString().endsWith(".key")).forEach((file) -> secrets.put(
                dir.resolve("keys").relativize(file).toString().replace(".key", ""),
                HostFiles.read(file).strip().replaceFirst(".*:", "")));
        }
        secrets.put("sealing", HostFiles.properties(dir.resolve("keys/api-keys.properties")).get("sealing.keys"));

        final Map<String, String> found = new TreeMap<>();
        for (final String host : cluster.hosts())
        {
            final Bundle bundle = Bundle.read(directory(dir).bundle(host));
            found.put(host, secrets.keySet().stream().flatMap((name) -> bundle.files().values().stream()
                .filter((file) -> file.text().contains(secrets.get(name)))
                .map((file) -> Bundle.Access.SERVICE == file.access() ? name : name + ":" + file.access()))
                .distinct().collect(Collectors.joining(" ")));
        }

        final String principals = "admin bridge cashier feed gateway node standby ";
        assertEquals(Map.of(
            "n0", principals + "wireguard/n0:ROOT",
            "n1", principals + "wireguard/n1:ROOT",
            "n2", principals + "wireguard/n2:ROOT",
            "g1", "api-admin api-cashier feed gateway sealing wireguard/g1:ROOT",
            "g2", "feed gateway sealing wireguard/g2:ROOT",
            "b", "admin:ROOT bridge wireguard/b:ROOT",
            "f", "feed wireguard/f:ROOT",
            "s", "node standby wireguard/s:ROOT"), found);
    }

    @Test
    void shouldListTheStandbyForTheOperationsPage()
    {
        directory(dir).init(full());

        final String listed = Bundle.read(directory(dir).bundle("g1")).properties(Role.GATEWAY.settingsFile())
            .get("operations.processes");
        assertTrue(listed.endsWith(":20006,192.0.2.30:3011,192.0.2.50:20306"), listed);
    }

    @Test
    void shouldWriteTheSameBundleAgainAndDropThatOfAHostThatLeft() throws IOException
    {
        directory(dir).init(full().wireGuard(true));
        final byte[] first = Files.readAllBytes(directory(dir).bundle("g1"));

        directory(dir).init(full().wireGuard(true));
        assertArrayEquals(first, Files.readAllBytes(directory(dir).bundle("g1")));

        directory(dir).init(full().hosts(Role.GATEWAY, List.of("g2")));
        assertFalse(Files.exists(directory(dir).bundle("g1")));
    }

    @Test
    void shouldAdoptTheKeysAndChainOfAnEarlierRelease() throws IOException
    {
        final Instance instance = new Instance(dir);
        instance.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE));
        new Credentials().createMissing(instance);
        final String principals = Files.readString(instance.principalsFile()).replaceAll("principal.cashier.*\n", "");
        Files.writeString(instance.principalsFile(), principals);
        Files.delete(instance.clusterKeyFile("cashier"));
        final List<String> lines = new ArrayList<>();

        final ClusterDescription cluster = new ClusterDirectory(dir, lines::add)
            .init(full().set("bridge.operations.key.file=/etc/lockstep/cashier.key"));

        assertEquals("" + instance.settings().chainId(), cluster.get(ClusterDescription.CHAIN_ID));
        final Bundle.Content cashier = Bundle.read(directory(dir).bundle("b")).files().get("/etc/lockstep/cashier.key");
        assertNotNull(cashier);
        assertEquals(
            principals + "principal.cashier.roles=CASHIER\nprincipal." + cashier.text().replace(":", ".secret=") +
                "principal.standby.roles=ADMIN\nprincipal." +
                Files.readString(instance.clusterKeyFile("standby")).replace(":", ".secret="),
            Bundle.read(directory(dir).bundle("n0")).files().get(HostFiles.PRINCIPALS).text());
        assertEquals("standby",
            Bundle.read(directory(dir).bundle("s")).properties(Role.STANDBY.settingsFile()).get("fence.principal"));
        assertNull(genesis(dir));
        assertTrue(lines.get(0).contains("example traders trader-1001 and trader-1002"), lines.get(0));
    }

    @Test
    void shouldAdoptTheDefaultsThatTheKeysWereMadeWith()
    {
        final Instance instance = new Instance(dir);
        instance.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE),
            SetUpDefaults.of(Defaults.V0_8));
        new Credentials().createForProduction(instance, Defaults.V0_8);

        final Map<String, String> settings = bundle(dir, full(), "g1").properties(Role.GATEWAY.settingsFile());
        assertEquals("0.8", settings.get("defaults"));
        assertEquals("report", settings.get("execution.ids"), "without it, a gateway rejects a copied model");
    }

    @Test
    void shouldKeepTheExecutionIdsOfAdoptedKeysThatGotTheirDefaultsLater()
    {
        final Instance instance = new Instance(dir);
        instance.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.DURABLE),
            SetUpDefaults.IMPLIED);
        new Credentials().createForProduction(instance, Defaults.IMPLIED);
        new DefaultsChanger(instance, Defaults.V0_8).apply((line) -> {});

        final Map<String, String> settings =
            bundle(dir, full().fix(true), "g1").properties(Role.GATEWAY.settingsFile());

        assertNull(settings.get("defaults"));
        assertNull(settings.get("execution.ids"));
        assertEquals("reject", settings.get("fix.contradictions"));
    }

    @Test
    void shouldRejectATunnelAddressOnlyIfAnotherTunnelHasIt()
    {
        final Map<String, String> values = new TreeMap<>(directory(dir).init(full().wireGuard(true)).values());
        values.put("admit.monitor", values.get("tunnel.n0"));
        DescriptionReader.check(dir, values);

        values.put("tunnel.n1", values.get("tunnel.n0"));
        final String message = assertThrows(UsageFailure.class, () -> DescriptionReader.check(dir, values))
            .getMessage();
        assertTrue(message.contains("an address of its own"), message);
    }

    @Test
    void shouldSayThatAnOmittedTunnelAndReplicationStay()
    {
        directory(dir).init(full().defaults(Defaults.V0_8).wireGuard(true).stores(null, null, 1));
        final DescriptionBuilder options = new DescriptionBuilder().stores("kafka:9092", "scylla:9042", null)
            .hosts(Role.NODE, List.of("n0=192.0.2.10", "n1=192.0.2.11", "n2=192.0.2.12"))
            .hosts(Role.GATEWAY, List.of("g1=192.0.2.20")).hosts(Role.BRIDGE, List.of("b=192.0.2.30"));
        final List<String> lines = new ArrayList<>();

        new ClusterDirectory(dir, lines::add).change(options, List.of());
        assertTrue(lines.containsAll(List.of("kept: wireguard; to remove it, add: --remove wireguard",
            "kept: replication=1; for the default, add: --replication 3")), lines.toString());

        lines.clear();
        new ClusterDirectory(dir, lines::add).change(options.stores(null, null, 1), List.of("wireguard"));
        assertFalse(lines.toString().matches(".*kept: (wireguard|replication).*"), lines.toString());
    }

    @Test
    void shouldChangeNoOtherHostsSettingsWhenANodeMovesWithinTheTunnel()
    {
        final Bundle before = bundle(dir, full().wireGuard(true), "n0");

        directory(dir).replace("n1", "n3=192.0.2.13", null);

        final Bundle after = Bundle.read(directory(dir).bundle("n0"));
        assertEquals(before.properties(Role.NODE.settingsFile()), after.properties(Role.NODE.settingsFile()));
        assertEquals("1376", after.properties(Role.NODE.settingsFile()).get("datagram.bytes"));
        assertTrue(after.files().get(HostFiles.TUNNEL).text().contains("Endpoint = 192.0.2.13:"));
        assertEquals("1", Bundle.read(directory(dir).bundle("n3")).properties(Role.NODE.settingsFile()).get("node.id"));
    }

    @Test
    void shouldKeepALocalExchangeOutOfTheDirectory()
    {
        directory(dir).init(full());
        final Instance instance = new Instance(dir);

        assertFails("keys of a cluster",
            () -> instance.save(InstanceSettings.create(PortLayout.defaults(), InstanceSettings.Profile.FAST)));
        assertFails("keys of a cluster", instance::delete);
        assertFails("For a cluster, see its --help", instance::settings);
    }

    @Test
    void shouldPrepareAnotherSiteWithoutDismissingTheFirstSitesHosts(@TempDir final Path site) throws IOException
    {
        final String chain = directory(dir).init(full()).get(ClusterDescription.CHAIN_ID);
        DirectoryTree.copy(dir.resolve("keys"), site.resolve("keys"));
        Files.copy(dir.resolve(ClusterDescription.FILE), site.resolve(ClusterDescription.FILE));
        final List<String> lines = new ArrayList<>();

        final ClusterDescription other = new ClusterDirectory(site, lines::add)
            .init(full().hosts(Role.NODE, List.of("m0=192.0.2.60", "m1=192.0.2.61", "m2=192.0.2.62")));

        assertEquals(chain, other.get(ClusterDescription.CHAIN_ID));
        assertFalse(lines.toString().contains("has left"), lines.toString());
        assertNull(genesis(site));

        // The manual has this step repeated whenever a key changes.
        Files.writeString(site.resolve(ClusterDescription.FILE), HostFiles.read(dir.resolve(ClusterDescription.FILE)));
        directory(site).init(full().hosts(Role.NODE, List.of("m0=192.0.2.60", "m1=192.0.2.61", "m2=192.0.2.62")));
        assertNull(genesis(site));
    }

    @Test
    void shouldGiveOnlyOneNodeANewHostUnlessNoneHasJoined() throws IOException
    {
        final String chain = directory(dir).init(full()).get(ClusterDescription.CHAIN_ID);
        final DescriptionBuilder two = full().hosts(Role.NODE, List.of("n0", "m1=192.0.2.61", "m2=192.0.2.62"));

        assertFails("only one node may get a new host at a time, but 2 would", () -> directory(dir).init(two));
        assertFalse(Files.exists(directory(dir).bundle("m1")));

        Files.delete(dir.resolve("nodes.properties"));
        directory(dir).init(two);
        assertEquals(chain, genesis(dir));
    }

    @Test
    void shouldOfferTheGenesisUntilANodeIsReplaced()
    {
        final String chain = directory(dir).init(full()).get(ClusterDescription.CHAIN_ID);
        directory(dir).init(full());
        assertEquals(chain, genesis(dir));

        directory(dir).replace("n1", null, null);
        assertNull(genesis(dir));
        directory(dir).init(full());
        assertNull(genesis(dir));
    }

    private static String genesis(final Path dir)
    {
        return Bundle.read(directory(dir).bundle("g1")).properties(Role.GATEWAY.settingsFile()).get("genesis.chain.id");
    }

    /** Alice's keys in RFC 7748, section 6.1. */
    @Test
    void shouldDeriveWireGuardsPublicKey()
    {
        assertEquals(base64("8520f0098930a754748b7ddcb43ef75a0dbf3a0d26381af4eba4a98eaa9b4e6a"),
            WireGuard.publicKey(base64("77076d0a7318a57d3c16c17251b26645df4c2f87ebc0992ab177fba51db92c2a")));
    }

    @Test
    void shouldReadABundleBehindItsPackageAndRejectATruncatedOne() throws IOException
    {
        final Path deb = TestClusters.deb(dir);
        assertEquals("b", bundle(dir, full().debianPackage(deb), "b").host());

        final byte[] bytes = Files.readAllBytes(directory(dir).bundle("b"));
        final Path cut = Files.write(dir.resolve("cut"), Arrays.copyOf(bytes, bytes.length - 30));
        assertFails("is not a complete bundle", () -> Bundle.read(cut));
    }

    @Test
    void shouldSayThatAnotherBuildOfThePackageChangesEveryBundle() throws IOException
    {
        final Path deb = TestClusters.deb(dir);
        final List<String> lines = new ArrayList<>();
        final ClusterDirectory directory = new ClusterDirectory(dir, lines::add);
        directory.init(full().debianPackage(deb));
        directory.init(full().debianPackage(deb));
        Files.writeString(deb, Files.readString(deb).replace("2.0", "2.1"));
        directory.init(full().debianPackage(deb));

        assertEquals(List.of("new", "unchanged", "changed: package"), lines.stream()
            .filter((line) -> line.contains("b.bundle")).map((line) -> line.replaceFirst(".*; ", "")).toList());
    }

    @Test
    void shouldRejectAListenerThatTheFirewallOrThePeersWouldMiss()
    {
        Map.of(
            "node.http.port=21006", "must be 20006",
            "node.reply.ports=32768-60999", "must be 20400-20463",
            "feed.feed.port=21007", "must be 20007",
            "gateway.http.host=127.0.0.1", "must be 0.0.0.0",
            "gateway.http.port=0", "must be a fixed port",
            "gateway.fix.order.entry.port=9000", "add --fix")
            .forEach((setting, error) -> assertFails(error, () -> directory(dir).init(full().set(setting))));

        assertEquals("8080", bundle(dir, full().set("gateway.http.port=8080").set("node.http.port=20006"), "g1")
            .properties(Role.GATEWAY.settingsFile()).get("http.port"));
    }

    @Test
    void shouldRejectKeysThatTheProcessRejectsTogether()
    {
        Map.of(
            "gateway.http.tls.key.file=/etc/lockstep/key.pem", "must be given with http.tls.certificate.file",
            "feed.websocket.tls.key.file=/etc/lockstep/key.pem", "must be given with websocket.tls.certificate.file",
            "bridge.cql.ranges.own=63", "must be shards from 1 to",
            "node.threading=dedicated", "dedicated needs idle")
            .forEach((setting, error) -> assertFails(error, () -> directory(dir).init(full().set(setting))));
    }

    @Test
    void shouldGiveAGatewayTheDefaultsOfFixOnlyWithFix() throws IOException
    {
        for (final boolean hasFix : List.of(true, false))
        {
            final Map<String, String> gateway = TestClusters.bundle(dir.resolve("" + hasFix), full().fix(hasFix), "g1")
                .properties(Role.GATEWAY.settingsFile());
            assertEquals(hasFix ? "true" : null, gateway.get("fix.replace.keeps.order.id"));
            assertEquals(hasFix ? "false" : null, gateway.get("fix.logon.shared"));
        }
    }

    @Test
    void shouldGiveAnEarlierReleaseOnlyTheKeysThatItKnows() throws IOException
    {
        final List<String> lines = new ArrayList<>();
        new ClusterDirectory(dir, lines::add).init(full().debianPackage(TestClusters.deb(dir, "0.7.0"))
            .set("node.scrub.mb.per.second=1").set("gateway.defaults=0.8"));

        final Map<String, String> node = Bundle.read(directory(dir).bundle("n0")).properties(Role.NODE.settingsFile());
        assertEquals("0", node.get("node.id"));
        assertNull(node.get("scrub.mb.per.second"));
        assertTrue(lines.toString().contains("0.7.0 has no setting node.scrub.mb.per.second"), lines.toString());
        final Map<String, String> gateway =
            Bundle.read(directory(dir).bundle("g1")).properties(Role.GATEWAY.settingsFile());
        assertNull(gateway.get("defaults"));
        assertEquals("reject", gateway.get("fix.contradictions"));

        final Path tooEarly = TestClusters.deb(dir, "0.1.0~SNAPSHOT");
        assertFails("must be release 0.7.0 or later", () -> directory(dir).init(full().debianPackage(tooEarly)));
    }

    @Test
    void shouldRejectATruncatedPackage() throws IOException
    {
        final Path deb = TestClusters.deb(dir);
        final byte[] bytes = Files.readAllBytes(deb);
        for (final int missing : List.of(2, 30, 64))
        {
            Files.write(deb, Arrays.copyOf(bytes, bytes.length - missing));
            assertFails("is not a complete Debian package", () -> directory(dir).init(full().debianPackage(deb)));
        }
    }

    @Test
    void shouldNameTheManualForAnUnknownKeyAndWarnAboutAMissingFile()
    {
        for (final String key : List.of("nosuch", "http.prot"))
        {
            assertFails("reference/configuration.md", () -> directory(dir).init(full().set("gateway." + key + "=1")));
        }

        final List<String> lines = new ArrayList<>();
        new ClusterDirectory(dir, lines::add).init(full().set("gateway.http.tls.key.file=/etc/lockstep/key.pem")
            .set("gateway.http.tls.certificate.file=/etc/lockstep/chain.pem"));
        assertTrue(lines.toString().contains("no bundle carries /etc/lockstep/chain.pem"), lines.toString());
    }

    @Test
    void shouldNameTheCureForABadDescription()
    {
        assertFails("g3 has the address 127.0.1.1, which the other hosts cannot reach; write g3=IP",
            () -> directory(dir).init(full().hosts(Role.GATEWAY, List.of("g3=127.0.1.1"))));
        assertFails("localhost resolves here to 127.0.0.1",
            () -> directory(dir).init(full().hosts(Role.GATEWAY, List.of("localhost"))));
        assertFails("use one name", () -> directory(dir).init(full().hosts(Role.FEED, List.of("x=192.0.2.10"))));
        assertFails("two addresses", () -> full().hosts(Role.FEED, List.of("n0=192.0.2.99")));
        assertFails("3 times, not 2", () -> full().hosts(Role.NODE, List.of("n0", "n1")));
        assertFails("--monitor: must be an IPv4", () -> full().admit(Audience.MONITOR, List.of("10.0.0.0/33")));
        assertFails("--kafka: must be HOST:PORT", () -> full().stores("kafka", "scylla:9042", 3));
        assertFails("follows from the hosts", () -> full().set("node.node.id=1"));
        assertFails("no process may read", () -> full().set("bridge.operations.key.file=/etc/lockstep/admin.key"));
        assertFalse(Files.exists(dir.resolve("keys")));

        directory(dir).init(full());
        assertFails("keep the order n0, n1, n2",
            () -> directory(dir).init(full().hosts(Role.NODE, List.of("n1", "n0", "n2"))));
    }

    private static String base64(final String hex)
    {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }

    private static void assertFails(final String reason, final Executable action)
    {
        final String message = assertThrows(CommandFailure.class, action).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
