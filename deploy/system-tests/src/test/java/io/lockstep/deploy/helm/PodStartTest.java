package io.lockstep.deploy.helm;

import io.lockstep.deploy.instance.Credentials;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.gateway.GatewayConfiguration;
import io.lockstep.gateway.feed.FeedConfiguration;
import io.lockstep.node.NodeConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Starts the command of each pod with the files that it is given, and reads the settings as the process would. */
@Tag("system")
class PodStartTest
{
    @TempDir
    private Path dir;
    private Path keys;

    @BeforeEach
    void makeKeys()
    {
        final Instance instance = new Instance(dir.resolve("exchange"));
        new Credentials().createMissing(instance);
        keys = instance.principalsFile().getParent();
    }

    private PodFiles files(final String process, final String podName, final String values) throws IOException
    {
        return new PodFiles(dir.resolve(podName), new Chart("venue", values), process, keys);
    }

    /** Let the pod start its process, and take the file that the process was given. */
    private static Path settings(final PodFiles files, final String podName, final String mainClass) throws Exception
    {
        final Process process = files.start(podName);
        final String output = new String(process.getInputStream().readAllBytes()).trim();
        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains(" " + mainClass + " "), output);
        assertEquals(mainClass.endsWith("GatewayServer"),
            output.contains("-Dlockstep.api.keys.secret=" + files.path("/run/secrets/api-keys") + " "), output);
        return Path.of(output.substring(output.lastIndexOf(' ') + 1));
    }

    private static void assertOwnerOnly(final Path file) throws IOException
    {
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)), file.toString());
    }

    @Test
    void shouldStartEachNodeAsTheMemberThatItsNameSays() throws Exception
    {
        for (int i = 0; i < 3; i++)
        {
            final String pod = "venue-node-" + i;
            final PodFiles files = files("node", pod, "");
            final Path settings = settings(files, pod, "io.lockstep.node.ExchangeNode");
            final NodeConfiguration node = NodeConfiguration.read(settings);
            assertEquals(i, node.nodeId());
            final String[] members = properties(settings).getProperty("cluster.members").split(",");
            assertEquals(3, members.length);
            assertEquals(pod + ".venue-node.trading.svc.cluster.local:20000", members[i]);
            assertEquals(20006, node.httpPort());
            assertEquals(2, node.peers().required());
            assertEquals(files.path("/var/lib/lockstep/node"), node.dataDir());
            assertOwnerOnly(node.principalsFile());
        }
    }

    @ParameterizedTest
    @CsvSource({"admin, cashier", "cashier, admin"})
    void shouldGiveTheBridgeTheKeyThatTheSecretHas(final String absent, final String principal) throws Exception
    {
        Files.delete(keys.resolve(absent + ".key"));
        final String pod = "venue-bridge-0";

        final Path settings = settings(files("bridge", pod, ""), pod, "io.lockstep.settlement.SettlementBridge");

        final Path key = Path.of(properties(settings).getProperty("operations.key.file"));
        assertEquals(principal, Files.readString(key).split(":")[0]);
    }

    @Test
    void shouldStartTheGatewayWithItsKeys() throws Exception
    {
        final PodFiles files = files("gateway", "venue-gateway-x", "");
        final Path keyFile = files.path("/var/lib/lockstep/api-keys.properties");
        for (int i = 0; i < 2; i++)
        {
            final Path settings = settings(files, "venue-gateway-x", "io.lockstep.gateway.GatewayServer");
            final String inForce = GatewayConfiguration.load(settings).toString();
            assertEquals("10.1.2.3", properties(settings).getProperty("cluster.egress.host"), inForce);
            assertEquals("3001", properties(settings).getProperty("http.port"));
            assertEquals(keyFile.toString(), properties(settings).getProperty("api.keys.file"));
            assertOwnerOnly(keyFile);
            // As a volume may be when it is mounted again.
            Files.setPosixFilePermissions(keyFile, PosixFilePermissions.fromString("rw-rw----"));
        }
    }

    @Test
    void shouldLetOnlyTheFirstGatewayImportAndGiveEachTheSecretsSealingKeys() throws Exception
    {
        for (final String process : List.of("gateway", "gateway-added"))
        {
            final PodFiles files = files(process, process, "");
            final Path keyFile = files.path("/var/lib/lockstep/api-keys.properties");
            Files.writeString(keyFile, "sealing.keys=old\nkey.own.secret=s\n");

            final Path settings = settings(files, process, "io.lockstep.gateway.GatewayServer");

            assertEquals(
                "gateway".equals(process) ? null : "false", properties(settings).getProperty("api.keys.import"));
            final String sealingKeys = properties(keys.resolve("api-keys.properties")).getProperty("sealing.keys");
            assertEquals("sealing.keys=" + sealingKeys + "\nkey.own.secret=s\n", Files.readString(keyFile));
            assertOwnerOnly(keyFile);
        }
    }

    @Test
    void shouldStartTheBridgeWithTheSettingsThatAreGiven() throws Exception
    {
        final PodFiles files = files("bridge", "venue-bridge-0",
            "bridge: {settings: {kafka.retention.balances.ms: 2592000000}}");
        final Path settings = settings(files, "venue-bridge-0", "io.lockstep.settlement.SettlementBridge");
        assertEquals(3011, SettlementConfiguration.load(settings).httpPort());
        assertEquals("2592000000", properties(settings).getProperty("kafka.retention.balances.ms"));
        assertEquals("10.1.2.3", properties(settings).getProperty("cluster.egress.host"));
    }

    @Test
    void shouldStartAFeedAndTellTheGatewayOfIt() throws Exception
    {
        final String values = "feed: {replicas: 2}";
        final Path feed = settings(files("feed", "feed", values), "feed", "io.lockstep.gateway.feed.FeedServer");
        final Path gateway = settings(files("gateway", "gw", values), "gw", "io.lockstep.gateway.GatewayServer");

        assertDoesNotThrow(() -> new FeedConfiguration(properties(feed)));
        assertDoesNotThrow(() -> GatewayConfiguration.load(gateway));
        assertEquals("10.1.2.3", properties(feed).getProperty("cluster.egress.host"));
        assertTrue(properties(gateway).getProperty("feed.status").endsWith(
            ",venue-feed-1.venue-feed.trading.svc.cluster.local:" + properties(feed).getProperty("http.port")));
    }

    private static Properties properties(final Path file) throws IOException
    {
        final Properties properties = new Properties();
        try (BufferedReader reader = Files.newBufferedReader(file))
        {
            properties.load(reader);
        }
        return properties;
    }
}
