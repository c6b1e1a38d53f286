package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.restore.CreationMarker;
import io.lockstep.settings.Defaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class HostJoinerTest
{
    private static final String NODE = "restart lockstep-node.service";
    private static final String GATEWAY = "restart lockstep-gateway.service";
    private static final String RELOAD = "reload lockstep-firewall.service";

    @TempDir
    private Path dir;
    private FakeHost host;

    @BeforeEach
    void createHost()
    {
        host = new FakeHost(dir.resolve("root"), "192.0.2.10");
    }

    private static DescriptionBuilder shared()
    {
        return full().hosts(Role.GATEWAY, List.of("n0"));
    }

    private Bundle bundle(final DescriptionBuilder options)
    {
        return TestClusters.bundle(dir.resolve("exchange"), options, "n0");
    }

    @Test
    void shouldStartTheFirewallFirstAndChangeNothingTheSecondTime() throws IOException
    {
        host.join(bundle(shared()));

        assertEquals(List.of("restart lockstep-firewall.service", NODE, GATEWAY), host.actions);
        assertEquals(Set.of(HostJoiner.FIREWALL_UNIT, Role.NODE.unit(), Role.GATEWAY.unit()), host.enabled);
        assertEquals("name=n0\nroles=node,gateway\n", Files.readString(host.at(HostFiles.IDENTITY)));
        assertEquals("rw-------", mode(HostFiles.PRINCIPALS));
        assertEquals("rw-r--r--", mode(Role.NODE.settingsFile()));

        assertEquals(List.of(), host.join(bundle(shared())));
        assertEquals(List.of(), host.actions);
    }

    @Test
    void shouldLetANodeWithTheLatestDefaultsCreateAClusterOnlyAtItsFirstJoin() throws IOException
    {
        final Path marker = host.at("/var/lib/lockstep/node/" + CreationMarker.FILE);
        final Bundle bundle = bundle(shared().defaults(Defaults.V0_8));
        assertEquals("0.8", bundle.properties(Role.NODE.settingsFile()).get(Defaults.KEY));

        host.join(bundle);
        assertTrue(Files.deleteIfExists(marker));
        host.run("systemctl", "stop", Role.NODE.unit());
        host.join(bundle);
        assertTrue(Files.notExists(marker), "a lost disk");

        host = new FakeHost(dir.resolve("other"), "192.0.2.10");
        TestClusters.directory(dir.resolve("exchange")).replace("n0", null, null);
        host.join(Bundle.read(TestClusters.directory(dir.resolve("exchange")).bundle("n0")));
        assertTrue(Files.notExists(host.at("/var/lib/lockstep/node")), "a replacement");
    }

    @Test
    void shouldScheduleTheJobsAndBoundTheEventsUntilTheDescriptionSaysNone() throws IOException
    {
        final Path nodeDropIn = host.at(UpkeepInstaller.dropIn(Role.NODE.unit()));
        final Path backupDropIn = host.at(UpkeepInstaller.dropIn("lockstep-backup.service"));
        final Bundle bundle =
            bundle(shared().hosts(Role.BRIDGE, List.of("n0")).eventArchive("/mnt/events").backupTo("/mnt/backups"));
        new HostJoiner(host, bundle, (line) -> {}).install();
        assertTrue(host.enabled.stream().noneMatch((unit) -> unit.endsWith(".timer")), "a held site has no jobs");
        host.join(bundle);

        assertTrue(host.enabled.containsAll(Set.of(UpkeepInstaller.BACKUP_TIMER, UpkeepInstaller.VERIFY_TIMER)));
        assertTrue(Files.readString(nodeDropIn).endsWith("[Service]\nReadWritePaths=-/mnt/events\n"));
        assertTrue(Files.readString(backupDropIn).endsWith("FOLDER=/mnt/backups LOCKSTEP_BACKUP_MOUNTED=true\n"));
        assertEquals("3", bundle.properties(Role.NODE.settingsFile()).get("events.keep.days"));
        bundle.roles().forEach(
            (role) -> assertEquals("/mnt/events", bundle.properties(role.settingsFile()).get("events.archive.dir")));
        assertEquals(List.of(), host.join(bundle));
        final Bundle ofSecondNode = Bundle.read(TestClusters.directory(dir.resolve("exchange")).bundle("n1"));
        assertEquals(List.of(), new UpkeepInstaller(host, ofSecondNode).timers());

        final Bundle without = bundle(shared().hosts(Role.BRIDGE, List.of("n0")).eventArchive("none").backupTo("none"));
        host.join(without);
        assertEquals(List.of("disable " + UpkeepInstaller.BACKUP_TIMER),
            host.actions.stream().filter((action) -> action.endsWith(".timer")).toList());
        assertTrue(Files.notExists(nodeDropIn) && Files.notExists(backupDropIn));
        assertEquals(List.of(), without.properties(Role.NODE.settingsFile()).keySet().stream()
            .filter((key) -> key.startsWith("events.")).toList());
    }

    @Test
    void shouldShowWhyTheFirewallDidNotLoad()
    {
        host.failingAction = "restart lockstep-firewall.service";

        final String message = assertThrows(CommandFailure.class, () -> host.join(bundle(shared()))).getMessage();

        assertTrue(message.contains("the log of lockstep-firewall.service"), message);
        assertTrue(message.contains("CAP_NET_ADMIN"), message);
    }

    @Test
    void shouldRestartOnlyWhatABundleOrAPackageAffects()
    {
        host.join(bundle(shared()));

        final Bundle withGateway = bundle(full().hosts(Role.GATEWAY, List.of("n0", "g3=192.0.2.22")));
        host.join(withGateway);
        assertEquals(List.of(RELOAD), host.actions);

        host.write("/usr/share/lockstep/lib/gateway.jar", "2");
        host.join(withGateway);
        assertEquals(List.of(GATEWAY), host.actions);
    }

    @Test
    void shouldRestartForAStoresCertificateButNotForAListeners() throws IOException
    {
        bundle(shared());
        final Path keys = dir.resolve("exchange/keys");
        final DescriptionBuilder options = shared();
        for (final String user : List.of("http", "cql"))
        {
            Files.writeString(keys.resolve(user + ".pem"), "first");
            options.set("gateway." + user + ".tls.certificate.file=/etc/lockstep/" + user + ".pem")
                .set("gateway." + user + ".tls.key.file=/etc/lockstep/" + user + ".pem");
        }
        host.join(bundle(options.set("gateway.cql.tls=on")));

        Files.writeString(keys.resolve("http.pem"), "renewed");
        host.join(bundle(options));
        assertEquals("renewed", Files.readString(host.at("/etc/lockstep/http.pem")));
        assertEquals(List.of(), host.actions);

        Files.writeString(keys.resolve("cql.pem"), "renewed");
        host.join(bundle(options));
        assertEquals(List.of(GATEWAY), host.actions);
    }

    @Test
    void shouldRestartAfterARunThatFailedOnceItHadWrittenTheFiles()
    {
        host.join(bundle(shared()));
        final Bundle changed = bundle(shared().stores("kafka:9092", "other:9042", 3));
        host.failingAction = GATEWAY;
        assertThrows(CommandFailure.class, () -> host.join(changed));

        host.failingAction = "";
        host.join(changed);

        assertEquals(List.of(GATEWAY), host.actions);
    }

    @Test
    void shouldHandEditedApiKeysToTheFirstGatewayAndRestartIt() throws IOException
    {
        host.join(bundle(shared()));
        final Path keys = dir.resolve("exchange/keys/api-keys.properties");
        Files.writeString(keys, Files.readString(keys).replace("permissions=CASHIER", "permissions=SUPPORT"));

        host.join(bundle(shared()));

        final String source = HostFiles.properties(host.at(Role.GATEWAY.settingsFile())).get("api.keys.source.file");
        assertEquals(Files.readString(keys), Files.readString(host.at(source)));
        assertEquals(List.of(GATEWAY), host.actions);
    }

    @Test
    void shouldStopAFormerRoleAndRemoveItsKeyButKeepTheGatewaysOwnFile() throws IOException
    {
        host.join(bundle(shared()));
        final String edited = Files.readString(host.at(HostFiles.API_KEYS)) + "# edited";
        host.write(HostFiles.API_KEYS, edited);
        host.join(bundle(shared()));

        assertTrue(host.join(bundle(full())).toString().contains("has secrets that this host no longer needs"));

        assertEquals(List.of("disable lockstep-gateway.service", RELOAD), host.actions);
        assertFalse(Files.exists(host.at("/etc/lockstep/gateway.key")));
        assertEquals(edited, Files.readString(host.at(HostFiles.API_KEYS)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # host  | bundle  | result      | warns
        OLD     | OLD,NEW | OLD,NEW     | false
        OLD,NEW | NEW,OLD | NEW,OLD     | false
        NEW,OLD | NEW     | NEW,OLD     | true
        OWN,OLD | OLD,NEW | OWN,OLD,NEW | true
        """)
    void shouldTakeTheBundlesSealingKeysAndLoseNone(
        final String ofHost, final String ofBundle, final String result, final boolean warns) throws IOException
    {
        bundle(shared());
        Files.writeString(dir.resolve("exchange/keys/api-keys.properties"), "sealing.keys=" + ofBundle);
        host.join(bundle(shared()));
        host.write(HostFiles.API_KEYS, "sealing.keys = " + ofHost.replace(",", ",\\\n  ") + "\n# own\n");

        final String output = host.join(bundle(shared())).toString();

        final String text = Files.readString(host.at(HostFiles.API_KEYS));
        assertEquals(Map.of("sealing.keys", result), HostFiles.parse(text));
        assertTrue(text.endsWith("# own\n"), text);
        assertEquals(result.equals(ofHost) ? List.of() : List.of(GATEWAY), host.actions);
        assertEquals(warns, output.contains("has an entry that the bundle lacks"), output);
    }

    @Test
    void shouldNotCopyAFileThatTheGatewaysUserHasLinked() throws IOException
    {
        host.join(bundle(shared()));
        Files.delete(host.at(HostFiles.API_KEYS));
        Files.createSymbolicLink(host.at(HostFiles.API_KEYS), Files.writeString(dir.resolve("roots"), "secret"));

        assertThrows(CommandFailure.class, () -> host.join(bundle(shared())));
        assertTrue(Files.isSymbolicLink(host.at(HostFiles.API_KEYS)));
    }

    @Test
    void shouldRejectAnotherExchangesBundleOnceThereIsData() throws IOException
    {
        host.join(bundle(full()));
        host.write("/var/lib/lockstep/node/log", "data");
        final String principals = Files.readString(host.at(HostFiles.PRINCIPALS));
        final Bundle other = TestClusters.bundle(dir.resolve("other"), full(), "n0");

        assertRejected(other, "data of another exchange (chain");
        Files.delete(host.at(HostFiles.DESCRIPTION));
        assertRejected(other, "data of another exchange (its keys differ");
        assertEquals(principals, Files.readString(host.at(HostFiles.PRINCIPALS)));
    }

    @Test
    void shouldNameAnotherServicesPortThatTheFirewallCloses()
    {
        host.write("/proc/net/udp", """
              sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid
               1: 00000000:A2A9 00000000:0000 07 00000000:00000000 00:00000000 00000000     0
               2: 0A0200C0:A2AA 010200C0:0035 01 00000000:00000000 00:00000000 00000000     0
               3: 00000000:007B 00000000:0000 07 00000000:00000000 00:00000000 00000000     0
            """);

        assertTrue(host.join(bundle(full())).toString().contains("UDP ports [41641], "));
        assertFalse(host.join(bundle(full().spareUdp(List.of("41000-42000")))).toString().contains("warning"));
    }

    @Test
    void shouldRejectAnotherHostsBundle()
    {
        assertRejected(TestClusters.bundle(dir.resolve("exchange"), full(), "n1"), "bundle of n1 at 192.0.2.11");
    }

    @Test
    void shouldAdoptAHandInstalledNodeOnlyWithItsIdAndDataAndNameTheLostSettings()
    {
        final Bundle bundle = bundle(full());
        host.write(HostFiles.PRINCIPALS, bundle.files().get(HostFiles.PRINCIPALS).text());
        host.write("/srv/node/log", "data");
        host.write("/var/lib/lockstep/node/log", "data");

        host.write(Role.NODE.settingsFile(), "node.id=1\ndata.dir=/var/lib/lockstep/node\n");
        assertRejected(bundle, "has the data of node 1");
        host.write(Role.NODE.settingsFile(), "node.id=0\ndata.dir=/srv/node\n");
        assertRejected(bundle, "--set node.data.dir=/srv/node");

        host.write(Role.NODE.settingsFile(),
            "node.id=0\ndata.dir=/var/lib/lockstep/node\nidle=spin\nprofile=fast\n");
        assertTrue(host.join(bundle).contains("kept the old file as /etc/lockstep/node.properties.before-join; " +
            "the bundle does not set [idle]; it changes profile from fast to durable"));
    }

    @Test
    void shouldKeepTheMemberCountAndBasePortOfANodeWithData()
    {
        final Bundle bundle = bundle(full());
        host.join(bundle);
        host.write("/var/lib/lockstep/node/log", "data");
        final String node = "node.id=0\ndata.dir=/var/lib/lockstep/node\ncluster.members=";

        host.write(Role.NODE.settingsFile(), node + "a:20000,b:20000,c:20000,d:20000,e:20000");
        assertRejected(bundle, "cluster.members: ");
        host.write(Role.NODE.settingsFile(), node + "a:21000,b:21000,c:21000");
        assertRejected(bundle, "base ports [21000, 21000, 21000]");

        host.write(Role.NODE.settingsFile(), node + "a:20000, b:20000, c:20000");
        host.join(bundle);
    }

    @Test
    void shouldLeaveNoRolesDataBehind()
    {
        final Bundle bundle = bundle(shared().hosts(Role.BRIDGE, List.of("n0")));
        host.join(bundle);
        host.write("/srv/journal/0", "data");
        host.write("/srv/keys", "data");

        host.write(Role.BRIDGE.settingsFile(), "journal.dir=/srv/journal");
        assertRejected(bundle, "--set bridge.journal.dir=/srv/journal");
        host.write(Role.GATEWAY.settingsFile(), "api.keys.file=/srv/keys");
        assertRejected(bundle, "--set gateway.api.keys.file=/srv/keys");
    }

    @Test
    void shouldRequireAFileThatTheBundleNamesButLacksOnTheHost()
    {
        final List<String> lines = new ArrayList<>();
        final ClusterDirectory directory = new ClusterDirectory(dir.resolve("exchange"), lines::add);
        directory.init(shared().fix(true).set("gateway.fix.tls.certificate.file=/etc/lockstep/fix.pem")
            .set("gateway.fix.tls.key.file=/etc/lockstep/fix.pem"));
        final Bundle bundle = Bundle.read(directory.bundle("n0"));

        assertRejected(bundle, "gateway.fix.tls.certificate.file: neither the bundle nor this host has");
        assertFalse(Files.exists(host.at(HostFiles.IDENTITY)));
        assertTrue(lines.get(0).startsWith("warning: gateway.fix.tls.certificate.file: "), lines.get(0));

        host.write("/etc/lockstep/fix.pem", "the host's own");
        host.join(bundle);
        assertTrue(host.actions.contains(GATEWAY));
    }

    @Test
    void shouldKeepAnEarlierBundlesFileThatTheSettingsStillName() throws IOException
    {
        final String setting = "gateway.feed.key.file=/etc/lockstep/own.key";
        bundle(shared());
        final Path key = Files.writeString(dir.resolve("exchange/keys/own.key"), "own");
        host.join(bundle(shared().set(setting)));
        Files.delete(key);

        host.join(bundle(shared().set(setting)));

        assertTrue(Files.exists(host.at("/etc/lockstep/own.key")));
    }

    private void assertRejected(final Bundle bundle, final String reason)
    {
        final String message = assertThrows(CommandFailure.class, () -> host.join(bundle)).getMessage();
        assertTrue(message.contains(reason), message);
        assertEquals(List.of(), host.actions);
    }

    private String mode(final String path) throws IOException
    {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(host.at(path)));
    }
}
