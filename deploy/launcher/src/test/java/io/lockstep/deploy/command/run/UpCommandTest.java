package io.lockstep.deploy.command.run;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** How the options of {@code up} set an instance's settings. An unknown process name keeps it from starting. */
class UpCommandTest
{
    @TempDir
    private Path dir;

    private PortLayout up(final String... options)
    {
        final List<String> arguments =
            new ArrayList<>(List.of("--dir", dir.toString(), "--only", "nothing"));
        arguments.addAll(Arrays.asList(options));
        final StringWriter said = new StringWriter();
        final int exitCode = new CommandLine(new UpCommand()).setErr(new PrintWriter(said))
            .execute(arguments.toArray(String[]::new));
        assertEquals(CommandLine.ExitCode.USAGE, exitCode, said.toString());
        return new Instance(dir).settings().ports();
    }

    @Test
    void shouldTakeFreePortsWhenOneOfItsOwnIsTaken() throws IOException
    {
        final PortLayout first = up("--free-ports");
        assertEquals(first, up("--free-ports"), "they are free");
        try (ServerSocket other = new ServerSocket(first.gateway(), 1, InetAddress.getLoopbackAddress()))
        {
            assertEquals(first, up(), "no option, no change");
            assertNotEquals(first, up("--free-ports"), "taken: " + other);
        }
    }

    @Test
    void shouldChangeOnlyThePortThatIsNamed()
    {
        final PortLayout first = up("--ports-from", "21000");
        assertEquals(
            new PortLayout(21_039, first.bridge(), first.kafka(), first.kafkaController(), first.cql(),
                first.cqlStorage(), first.nodes()),
            up("--gateway-port", "21039"));
    }

    @Test
    void shouldBeForTestingOnlyFromTheOptionUntilItIsTakenBack()
    {
        final Instance instance = new Instance(dir);
        up();
        assertEquals(false, instance.isForTesting());
        up("--testing");
        up("--market");
        assertEquals(true, instance.isForTesting());
        up("--testing=false");
        assertEquals(false, instance.isForTesting());
    }

    @Test
    void shouldChangeTheDefaultsOnlyWhereNoReleaseHasServedFix() throws IOException
    {
        final Instance instance = new Instance(dir);
        up("--free-ports", "--fix");
        assertEquals("fix.logon.shared=false\nfix.replace.keeps.order.id=true\n", instance.fixSettings());

        Files.writeString(dir.resolve("fix"), "");
        up("--fix");
        assertEquals("", instance.fixSettings());
    }

    @Test
    void shouldServeFixFromTheOptionUntilItIsTakenBack()
    {
        final Instance instance = new Instance(dir);
        up("--free-ports");
        assertEquals(false, instance.hasFix());
        up("--fix");
        up("--market");
        assertEquals(true, instance.hasFix());
        up("--fix=false");
        assertEquals(false, instance.hasFix());
    }

    @Test
    @Timeout(20)
    void shouldLeaveTheGatewayRunningWhenAStandbyIsAddedOrRemoved() throws IOException
    {
        up("--free-ports");
        final Process gateway = new ProcessBuilder("cat").start();
        try
        {
            final Supervisor supervisor = new Supervisor(new Instance(dir).pids(), new Progress(System.out));
            supervisor.pidFile(Instance.GATEWAY).write(gateway.pid());
            up("--standby");
            up("--standby=false");
            assertEquals(OptionalLong.of(gateway.pid()), supervisor.livePid(Instance.GATEWAY));
        }
        finally
        {
            gateway.destroy();
        }
    }

    static Stream<Arguments> addedPorts()
    {
        return Stream.of(
            added("--fix", (ports) -> ports.fixDropCopy(1)),
            added("--fix --gateways=2", (ports) -> ports.fixOrderEntry(2)),
            added("--gateways=3", (ports) -> ports.gateway(3)),
            added("--feed", (ports) -> ports.feedHttp(1)),
            added("--standby", PortLayout::standbyHttp),
            added("--market", PortLayout::market));
    }

    private static Arguments added(final String options, final ToIntFunction<PortLayout> port)
    {
        return Arguments.of(options, port);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("addedPorts")
    void shouldTakeFreePortsWhenThePortOfAnAddedPartIsTaken(
        final String options, final ToIntFunction<PortLayout> port) throws IOException
    {
        final PortLayout first = up("--free-ports");
        try (ServerSocket other = new ServerSocket(port.applyAsInt(first), 1, InetAddress.getLoopbackAddress()))
        {
            assertEquals(first, up("--free-ports"), "the part is off");
            assertNotEquals(first, up(("--free-ports " + options).split(" ")), "taken: " + other);
        }
    }

    @Test
    void shouldGoOnWithTheMarketThatThereIs()
    {
        up("--market-seed", "7");
        up("--market");
        assertEquals(OptionalLong.of(7), new Instance(dir).settings().marketSeed());
    }

    @Test
    void shouldKeepTheMarketsDepthUntilAnotherWithinTheLimitsIsGiven()
    {
        final Instance instance = new Instance(dir);
        up("--market-depth", "2000");
        assertEquals(OptionalLong.of(UpCommand.DEFAULT_SEED), instance.settings().marketSeed());
        up("--market");
        up("--market-depth", "2001");
        up("--market-depth", "19");
        assertEquals("book.levels=2000\n", instance.marketDepthSetting());
        up("--market-depth", "20");
        assertEquals("", instance.marketDepthSetting());
    }
}
