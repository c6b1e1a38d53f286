package io.lockstep.deploy.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.tools.roles.ProcessRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which settings of an existing instance may change, and when. No process is started. */
class LocalExchangeTest
{
    private static final int SEED = 7;

    @TempDir
    private Path dir;
    private Instance instance;
    private LocalExchange exchange;

    @BeforeEach
    void setUp()
    {
        instance = new Instance(dir);
        exchange = new LocalExchange(SourceTree.find(), instance, new Progress(System.out), (ignored) -> "");
        exchange.setUp(settings(PortLayout.from(21_000)));
    }

    private static InstanceSettings settings(final PortLayout ports)
    {
        return InstanceSettings.create(ports, InstanceSettings.Profile.FAST);
    }

    private String refusal(final InstanceSettings wanted)
    {
        final InstanceSettings before = instance.settings();
        final String message = assertThrows(CommandFailure.class, () -> exchange.setUp(wanted)).getMessage();
        assertEquals(before, instance.settings(), "a refused command must change nothing");
        return message;
    }

    @Test
    void shouldChangePortsWhileNothingRuns() throws IOException
    {
        Files.createDirectories(instance.data("node0"));
        final long chainId = instance.settings().chainId();
        exchange.setUp(settings(PortLayout.from(22_000)));
        assertEquals(PortLayout.from(22_000), instance.settings().ports());
        assertEquals(chainId, instance.settings().chainId());

        exchange.supervisor().pidFile(Instance.GATEWAY).write(ProcessHandle.current().pid());
        final String message = refusal(settings(PortLayout.from(23_000)).withMarket(SEED));
        assertTrue(message.contains("is running on other ports"), message);
    }

    @Test
    void shouldListABridgeAndAStandbyForTheOperationsPageOnlyIfTheExchangeHasThem() throws IOException
    {
        final PortLayout ports = instance.settings().ports();
        final Path list = Path.of(new LocalSettings(instance.settings(), new SmallMachineOverlay(instance, true))
            .values(ProcessRole.GATEWAY, 0).get("operations.processes.file"));
        exchange.up(Set.of());
        assertEquals("", Files.readString(list));

        // The pid file of a bridge that has crashed.
        exchange.supervisor().pidFile(Instance.BRIDGE).write(0);
        instance.setStandby(true);
        exchange.up(Set.of());
        assertEquals("127.0.0.1:" + ports.bridge() + ",127.0.0.1:" + ports.standbyHttp(), Files.readString(list));
    }

    @Test
    void shouldKeepTheProfileThatDataWasWrittenWith() throws IOException
    {
        final PortLayout ports = instance.settings().ports();
        exchange.setUp(InstanceSettings.create(ports, InstanceSettings.Profile.DURABLE));
        Files.createDirectories(instance.data("node0"));
        final String message = refusal(settings(ports));
        assertTrue(message.contains("was set up with profile durable"), message);
    }

    @Test
    void shouldKeepTheSeedOfTheMarket() throws IOException
    {
        Files.createDirectories(instance.data("node0"));
        final InstanceSettings kept = settings(PortLayout.from(21_000));
        exchange.setUp(kept.withMarket(SEED));
        exchange.setUp(kept);
        assertEquals(OptionalLong.of(SEED), instance.settings().marketSeed());

        final String message = refusal(kept.withMarket(8));
        assertTrue(message.contains("has seed 7, not 8"), message);
    }

    @Test
    void shouldNameThePortThatCannotBe()
    {
        final PortLayout ports = PortLayout.defaults();
        String message = refusal(settings(ports.withNodesFrom(65_500)));
        assertTrue(message.contains("port 65600 of node1 must be from 1 to 65535"), message);
        message = refusal(settings(ports.withNodesFrom(8_942)));
        assertTrue(message.contains("port 9042 is assigned to both cassandra and node1"), message);
    }

    /** Its port follows from the gateway's, so nobody has chosen it. */
    @Test
    void shouldCountThePortOfTheMarketOnlyWhereThereIsOne()
    {
        final PortLayout usual = PortLayout.defaults();
        final PortLayout ports = new PortLayout(3005, usual.bridge(), usual.kafka(), usual.kafkaController(),
            usual.cql(), usual.cqlStorage(), usual.nodes());
        exchange.setUp(settings(ports));
        final String message = refusal(settings(ports).withMarket(SEED));
        assertTrue(message.contains("port 3011 is assigned to both bridge and market"), message);
    }
}
