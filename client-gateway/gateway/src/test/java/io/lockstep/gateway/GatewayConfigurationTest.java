package io.lockstep.gateway;

import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.settings.testing.ConfigurationPage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GatewayConfigurationTest
{
    @TempDir
    private Path directory;
    private final Properties properties = new Properties();

    @BeforeEach
    void minimum() throws IOException
    {
        final Path keyFile = directory.resolve("key");
        Files.writeString(keyFile, "gateway:c2VjcmV0\n");
        properties.setProperty("cluster.ingress", "0=127.0.0.1:20002,1=127.0.0.1:20102");
        properties.setProperty("cluster.archives", "127.0.0.1:20001,127.0.0.1:20101");
        properties.setProperty("cluster.key.file", keyFile.toString());
        properties.setProperty("api.keys.file", directory.resolve("api.keys").toString());
    }

    @Test
    void shouldHaveDefaultsForWhatMayBeLeftOut()
    {
        final GatewayConfiguration configuration = new GatewayConfiguration(properties);
        assertEquals("127.0.0.1", configuration.httpHost());
        assertEquals(3001, configuration.httpPort());
        assertEquals(GatewayConfiguration.Idle.BACKOFF, configuration.idle());
        assertEquals("", configuration.cluster().aeronDirectory());
    }

    @Test
    void shouldFollowEditsOfTheFileOfWatchedProcesses() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("processes"), "");
        properties.setProperty("operations.processes", "n:1");
        properties.setProperty("operations.processes.file", file.toString());
        final GatewayConfiguration configuration = new GatewayConfiguration(properties);
        assertEquals("[n:1]", configuration.watchedProcesses().toString());

        Files.writeString(file, "b:2,s:3\n");
        assertEquals("[n:1, b:2, s:3]", configuration.watchedProcesses().toString());

        Files.writeString(file, "b:2\r\n", StandardCharsets.UTF_16);
        assertEquals("[n:1, b:2]", configuration.watchedProcesses().toString());

        Files.writeString(file, "bridge");
        assertEquals(file + ": must hold host:port,host:port,..., not bridge",
            assertThrows(IllegalArgumentException.class, () -> new GatewayConfiguration(properties)).getMessage());
    }

    @Test
    void shouldLeaveConnectionsForHttpWhenFixAndWebSocketAreFull() throws IOException
    {
        final Properties values = new Properties();
        values.load(new StringReader(new GatewayConfiguration(properties).describe()));
        final int sessions = Stream.of("fix.max.sessions", "fix.reserved.sessions", "websocket.max.connections")
            .mapToInt((key) -> Integer.parseInt(values.getProperty(key))).sum();
        assertTrue(sessions < Integer.parseInt(values.getProperty("http.max.connections")), sessions + " sessions");
    }

    @Test
    void shouldKeepTheReleasedExecutionIdsUntilAsked()
    {
        assertEquals(41, new GatewayConfiguration(properties).executionIds().first(41));
        assertEquals(41, new GatewayConfiguration(properties).executionIds().second(41));
        properties.setProperty("execution.ids", "report");
        assertEquals(100_000_000_000_083L, new GatewayConfiguration(properties).executionIds().second(41));
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, EVENT, false, true, false",
        "0.6, false, EVENT, false, true, false",
        "0.7, true, REPORT, true, false, false",
        "0.8, true, REPORT, true, false, true",
        "0.8.0, true, REPORT, true, false, true"})
    void shouldHaveTheDefaultsOfTheNamedRelease(
        final String release,
        final boolean isStrict,
        final ExecutionIds ids,
        final boolean keepsOrderId,
        final boolean sharesLogons,
        final boolean rejectsContradictions) throws IOException
    {
        properties.setProperty("defaults", release);
        final GatewayConfiguration configuration = new GatewayConfiguration(properties);
        final FixConfiguration fix = configuration.fix();
        assertEquals(
            List.of(isStrict, ids, keepsOrderId, sharesLogons, rejectsContradictions),
            List.of(configuration.admin().hasStrictStaffKeys(), configuration.executionIds(), fix.keepsOrderId(),
            fix.sharesLogons(), fix.rejectsContradictions()));

        final Path printed = Files.writeString(directory.resolve("printed"), configuration.describe());
        assertEquals(configuration.describe(), GatewayConfiguration.load(printed).describe());
    }

    @ParameterizedTest
    @CsvSource({
        "defaults=0.6, false",
        "defaults=0.7, true",
        "defaults=0.8, true",
        "defaults=0.8 fix.order.entry.port=9000, true",
        "defaults=0.8 fix.order.entry.port=9000 fix.replace.keeps.order.id=false, false",
        "fix.order.entry.port=9000, false",
        "fix.replace.keeps.order.id=true, true"})
    void shouldFollowChainsWithOrWithoutAFixPort(final String lines, final boolean followsChains)
        throws IOException
    {
        properties.load(new StringReader(lines.replace(' ', '\n')));
        assertEquals(followsChains, new GatewayConfiguration(properties).fix().keepsOrderId());
    }

    /** A dash stands for a start of release 0.7.0, which leaves only its model. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "testing=false        | defaults=0.8                      | must stay event, not report",
        "defaults=0.6         | defaults=0.8                      | must stay event, not report",
        "defaults=0.8         | testing=false                     | must stay report, not event",
        "defaults=0.8         | defaults=0.8 execution.ids=event  |",
        "defaults=0.6         | execution.ids=report              |",
        "-                    | defaults=0.8                      | required beside defaults",
        "-                    | defaults=0.8 execution.ids=event  |",
        "-                    | execution.ids=report              |",
        "defaults=0.7         | defaults=0.8                      |",
        "defaults=0.6         | defaults=0.8 execution.ids=event  |",
        "execution.ids=report | defaults=0.8                      |",
        "testing=false        | execution.ids=report              |",
        "execution.ids=report | testing=false                     |"})
    void shouldRejectAnEditThatRenumbersPastReportsAsASideEffectOfDefaults(
        final String before, final String after, final String error, @TempDir final Path folder) throws IOException
    {
        properties.setProperty("model.file", folder.resolve("model").toString());
        if (!"-".equals(before))
        {
            ExecutionIdsGuard.check(with(before));
        }
        Files.createFile(folder.resolve("model"));
        final GatewayConfiguration edited = with(after);

        for (int start = 0; start < 2; start++)
        {
            if (null == error)
            {
                ExecutionIdsGuard.check(edited);
            }
            else
            {
                final String message =
                    assertThrows(IllegalArgumentException.class, () -> ExecutionIdsGuard.check(edited)).getMessage();
                assertTrue(message.startsWith("execution.ids: " + error), message);
            }
        }
    }

    private GatewayConfiguration with(final String lines) throws IOException
    {
        final Properties all = (Properties)properties.clone();
        all.load(new StringReader(lines.replace(' ', '\n')));
        return new GatewayConfiguration(all);
    }

    @Test
    void shouldLetASingleKeyOverrideTheReleaseAndRejectAnUnknownRelease()
    {
        properties.setProperty("defaults", "0.8");
        properties.setProperty("execution.ids", "event");
        assertEquals(ExecutionIds.EVENT, new GatewayConfiguration(properties).executionIds());
        assertTrue(new GatewayConfiguration(properties).admin().hasStrictStaffKeys());

        properties.setProperty("defaults", "0.9");
        assertEquals("defaults: must be one of 0.6, 0.7, 0.8, not 0.9",
            assertThrows(IllegalArgumentException.class, () -> new GatewayConfiguration(properties)).getMessage());
    }

    @ParameterizedTest
    @EnumSource(GatewayConfiguration.Idle.class)
    void shouldTakeEveryWayToWait(final GatewayConfiguration.Idle idle)
    {
        properties.setProperty("idle", idle.name().toLowerCase(Locale.ROOT));
        assertEquals(idle, new GatewayConfiguration(properties).idle());
    }

    @Test
    void shouldServeFixOnlyIfAskedAndBeyondLoopbackOnlyOverTls()
    {
        properties.setProperty("http.host", "127.0.0.1,0.0.0.0");
        assertTrue(new GatewayConfiguration(properties).fix().ports().isEmpty());

        properties.setProperty("fix.market.data.port", "9002");
        final String text =
            assertThrows(IllegalArgumentException.class, () -> new GatewayConfiguration(properties)).getMessage();
        assertTrue(text.contains("fix.tls.certificate.file") && text.contains("127.0.0.1,0.0.0.0"), text);

        properties.setProperty("fix.host", "127.0.0.1");
        assertEquals(1, new GatewayConfiguration(properties).fix().ports().size());

        properties.remove("fix.host");
        properties.setProperty("http.tls.certificate.file", directory.resolve("key").toString());
        properties.setProperty("http.tls.key.file", directory.resolve("key").toString());
        assertEquals(directory.resolve("key"), new GatewayConfiguration(properties).fix().certificateFile());

        properties.setProperty("fix.tls.certificate.file", directory.resolve("key").toString());
        assertThrows(IllegalArgumentException.class, () -> new GatewayConfiguration(properties));
    }

    @Test
    void shouldExplainEveryKeyThatItTakes()
    {
        for (final String line : new GatewayConfiguration(properties).describe().split("\n"))
        {
            final String key = line.substring(0, line.indexOf('='));
            assertTrue(GatewayConfiguration.KEYS.help().contains(key), key);
        }
    }

    @Test
    void shouldBeOnThePageOfAllKeys() throws IOException
    {
        ConfigurationPage.assertShows("gateway", GatewayConfiguration.KEYS);
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.ingress", "cluster.archives", "cluster.key.file", "api.keys.file"
    })
    void shouldNameAMissingKey(final String key)
    {
        properties.remove(key);
        assertNames(key);
        properties.setProperty(key, " ");
        assertNames(key);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "http.port|65536", "http.port|-1", "http.port|x", "http.event.loops|0", "http.max.connections|0",
        "http.max.body.bytes|10", "cluster.ingress|127.0.0.1:1", "cluster.archives|0=a:1",
        "cluster.key.file|/no/such/file", "cluster.reply.timeout.ms|1", "cluster.max.in.flight|0", "idle|sleep",
        "idle.park.us|0", "read.timeout.ms|0", "http.host|a b", "http.host|a,,b", "http.host|a,",
        "cluster.egress.host|a/b", "http.tls.key.file|/no/such/file"
    })
    void shouldNameABadValuesKeyAndRule(final String key, final String value)
    {
        properties.setProperty(key, value);
        final String message = assertNames(key);
        assertTrue(message.contains("must be"), message);
    }

    @Test
    void shouldTakeSeveralAddressesToListenOn()
    {
        properties.setProperty("http.host", "127.0.0.1,localhost, ::1");
        assertEquals("127.0.0.1,localhost, ::1", new GatewayConfiguration(properties).httpHost());
    }

    @Test
    void shouldWantACertificateWithItsKey()
    {
        properties.setProperty("http.tls.certificate.file", properties.getProperty("cluster.key.file"));
        assertNames("http.tls.key.file");
    }

    @Test
    void shouldRefuseUnknownKeys()
    {
        properties.setProperty("http.prot", "1");
        assertNames("http.prot");
    }

    @Test
    void shouldNameAFileThatIsNotThere()
    {
        final Path file = directory.resolve("none.properties");
        assertTrue(assertThrows(IllegalArgumentException.class, () -> GatewayConfiguration.load(file))
            .getMessage().contains(file.toString()));
    }

    private String assertNames(final String key)
    {
        final String message = assertThrows(
            IllegalArgumentException.class, () -> new GatewayConfiguration(properties)).getMessage();
        assertTrue(message.startsWith(key + ": "), message);
        return message;
    }
}
