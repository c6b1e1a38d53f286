package io.lockstep.node;

import io.lockstep.node.tuning.GroupCommit;
import io.lockstep.node.tuning.IdleMode;
import io.lockstep.node.tuning.Profile;
import io.lockstep.settings.SettingsException;
import io.lockstep.settings.testing.ConfigurationPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.time.Duration;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeConfigurationTest
{
    private static Properties minimal()
    {
        final Properties properties = new Properties();
        properties.setProperty("node.id", "1");
        properties.setProperty("cluster.members", "a:20000,b:20100, c:20200");
        properties.setProperty("data.dir", "target/data");
        properties.setProperty("principals.file", "target/principals");
        return properties;
    }

    @Test
    void shouldFillInWhatIsNotSaid()
    {
        final NodeConfiguration configuration = NodeConfiguration.of(minimal());
        assertEquals(Profile.DURABLE, configuration.profile());
        assertEquals(1, configuration.profile().fileSyncLevel());
        assertEquals(IdleMode.BACKOFF, configuration.idleMode());
        assertEquals(1408, configuration.udp().datagramBytes());
        assertEquals("127.0.0.1", configuration.httpHost());
        assertEquals(20106, configuration.httpPort());
        assertEquals(Duration.ofHours(1), configuration.upkeep().snapshotInterval());
        assertEquals(NodeConfiguration.Upkeep.FOR_EVER, configuration.upkeep().eventRetention());
        assertEquals("b:20101", configuration.self().archiveEndpoint());
        assertEquals(
            "0,a:20002,a:20003,a:20004,a:20005,a:20001|1,b:20102,b:20103,b:20104,b:20105,b:20101|" +
            "2,c:20202,c:20203,c:20204,c:20205,c:20201|",
            configuration.clusterMembers());
    }

    @Test
    void shouldKeepEventsForDaysAndMinutes()
    {
        final Properties properties = minimal();
        properties.setProperty("events.keep.minutes", "90");
        assertEquals(Duration.ofMinutes(90), NodeConfiguration.of(properties).upkeep().eventRetention());
        properties.setProperty("events.keep.days", "2");
        assertEquals(Duration.ofHours(49).plusMinutes(30), NodeConfiguration.of(properties).upkeep().eventRetention());
    }

    @Test
    void shouldNotUndercutAnExplicitLeaderTimeoutUnlessAsked()
    {
        final Properties properties = minimal();
        assertEquals(300, NodeConfiguration.of(properties).peers().hostTimeout().toMillis());
        properties.setProperty("leader.timeout.ms", "1000");
        assertEquals(1000, NodeConfiguration.of(properties).peers().hostTimeout().toMillis());
        properties.setProperty("leader.host.timeout.ms", "400");
        assertEquals(400, NodeConfiguration.of(properties).peers().hostTimeout().toMillis());
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "10, 10, false", "auto, 10, true"})
    void shouldAdaptGroupCommitOnlyIfAsked(final String value, final long intervalMs, final boolean isAdaptive)
    {
        final Properties properties = minimal();
        properties.setProperty("group.commit.ms", value);
        assertEquals(
            new GroupCommit(Duration.ofMillis(intervalMs), isAdaptive), NodeConfiguration.of(properties).groupCommit());
    }

    @Test
    void shouldBeOnThePageOfAllKeys() throws IOException
    {
        ConfigurationPage.assertShows("node", NodeConfiguration.KEYS);
    }

    @Test
    void shouldRequirePeersOnlyWhereTheyFindThisNode()
    {
        final Properties properties = minimal();
        properties.setProperty("start.requires.peers", "2");
        assertEquals(2, NodeConfiguration.of(properties).peers().required());
        properties.setProperty("http.port", "9000");
        final String message =
            assertThrows(SettingsException.class, () -> NodeConfiguration.of(properties)).getMessage();
        assertTrue(message.startsWith("start.requires.peers:"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "node.id, 3", "node.id, -1", "node.id, x", "node.id, ''", "cluster.members, a", "cluster.members, a:0",
        "cluster.members, 'a:70000'", "data.dir, ''", "principals.file, ' '", "profile, slow", "idle, sleep",
        "reply.ports, 20400", "reply.ports, 20400-20401", "reply.ports, 20463-20400", "reply.ports, 65530-65560",
        "datagram.bytes, 1344", "datagram.bytes, 65505", "datagram.bytes, 1410", "datagram.bytes, 8k",
        "http.port, 65536", "snapshot.interval.minutes, -1", "snapshot.interval.minutes, 1h", "start.requires.peers, 3",
        "nodeid, 1", "threading, dedicated", "cpu.pins, sender:1", "cpu.pins, archive", "cpu.pins, archive:-1",
        "cpu.pins, 'archive:1,archive:2'", "warm.up.ms, 60001", "leader.host.timeout.ms, 1001",
        "group.commit.ms, 51", "group.commit.ms, on"})
    void shouldNameTheKeyThatIsWrong(final String key, final String value)
    {
        final Properties properties = minimal();
        properties.setProperty(key, value);
        final String message =
            assertThrows(SettingsException.class, () -> NodeConfiguration.of(properties)).getMessage();
        assertTrue(message.startsWith(key + ":"), message);
    }
}
