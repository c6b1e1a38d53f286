package io.lockstep.deploy.command.run;

import io.lockstep.deploy.instance.DefaultsChanger;
import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.PortLayout;
import io.lockstep.deploy.instance.Ports;
import io.lockstep.deploy.instance.SetUpDefaults;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.Supervisor;
import io.lockstep.settings.Defaults;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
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
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** How the options of {@code up} set an instance's settings. An unknown process name keeps it from starting. */
class UpCommandTest
{
    private static final String GATEWAY_OF_07 = "api.keys.strict.staff=true\nexecution.ids=report\n";
    private static final String FIX_OF_07 = "fix.logon.shared=false\nfix.replace.keeps.order.id=true\n";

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
    void shouldGiveANewInstanceTheSettingsThatRelease07Gave()
    {
        up("--free-ports", "--fix", "--standby");
        assertEquals(GATEWAY_OF_07 + FIX_OF_07 + "fence.payouts=true\n", defaultSettings());
    }

    @Test
    void shouldKeepTheDefaultsOfRelease06WhenItsPartsAreSwitchedOffAndOn() throws IOException
    {
        saveAsRelease(Map.of("fix", "", "standby", ""));
        up("--fix=false", "--standby=false");
        up("--free-ports", "--fix", "--standby");
        assertEquals("", defaultSettings());
    }

    @Test
    void shouldKeepTheDefaultsOfPartsThatDifferentReleasesAdded() throws IOException
    {
        saveAsRelease(Map.of("fix", FIX_OF_07, "standby", ""));
        assertEquals(FIX_OF_07, defaultSettings());
        up("--fix=false", "--standby=false");
        up("--free-ports", "--fix", "--standby");
        assertEquals(FIX_OF_07, defaultSettings());
        assertEquals(FIX_OF_07, Files.readString(dir.resolve("fix")), "release 0.7.0 reads it after a rollback");
    }

    @ParameterizedTest
    @CsvSource({"0.6, false", "0.8, true"})
    void shouldKeepTheNamedDefaultsThroughOtherChanges(final String release, final boolean hasStrictKeys)
        throws IOException
    {
        up("--free-ports", "--defaults", release, "--fix", "--standby");
        up("--fix=false", "--standby=false", "--market", "--ports-from", "21000");
        assertEquals(("defaults=" + release + "\n").repeat(2), defaultSettings());
        assertEquals(hasStrictKeys, Files.readString(new Instance(dir).apiKeysFile()).contains("RouteSignature=true"));
    }

    @Test
    void shouldKeepTheExecutionIdsAndNameSingleKeysWhenAnExchangeWithDataChangesItsDefaults() throws IOException
    {
        saveAsRelease(Map.of("fix", ""));
        Files.createDirectories(new Instance(dir).data("node0"));
        for (int run = 0; run < 2; run++)
        {
            up("--defaults", "0.8");
            assertEquals("api.keys.strict.staff=true\nfix.contradictions=reject\n" + FIX_OF_07 +
                "history.backfill=day\nready.while.lagging=true\nfence.payouts=true\n" +
                "seed.history.in.background=true\n", defaultSettings());
        }

        final List<String> said = new ArrayList<>();
        new DefaultsChanger(new Instance(dir), Defaults.V0_7).apply(said::add);
        assertEquals("fix.contradictions changes from reject to ignore", said.get(0));
        assertTrue(said.contains("ready.while.lagging changes from true to false"), said.toString());
        assertTrue(said.contains("kafka.compression changes from lz4 to gzip"), said.toString());
        assertTrue(said.toString().contains("journal.max.bytes changes from 8589934592 to "), said.toString());
        assertTrue(said.contains("start.creates.cluster changes from false to true"), said.toString());
        assertTrue(said.get(said.size() - 2).startsWith("execution.ids stays event, because"), said.toString());
    }

    @Test
    @Timeout(20)
    void shouldChangeNothingWhenOtherDefaultsAreNamedForARunningExchange() throws IOException
    {
        final PortLayout ports = up("--free-ports");
        final Process gateway = new ProcessBuilder("cat").start();
        try
        {
            new Supervisor(new Instance(dir).pids(), new Progress(System.out))
                .pidFile(Instance.GATEWAY).write(gateway.pid());
            assertEquals(ports, up("--defaults", "0.7"));
            final StringWriter said = new StringWriter();
            new CommandLine(new UpCommand()).setErr(new PrintWriter(said))
                .execute("--dir", dir.toString(), "--only", "nothing", "--defaults", "0.8", "--market");

            assertTrue(said.toString().contains("is running with other defaults"), said.toString());
            assertEquals(SetUpDefaults.IMPLIED, new Instance(dir).defaults());
            assertEquals(OptionalLong.empty(), new Instance(dir).settings().marketSeed());
        }
        finally
        {
            gateway.destroy();
        }
    }

    private void saveAsRelease(final Map<String, String> markers) throws IOException
    {
        new Instance(dir).save(InstanceSettings.create(Ports.pickFree(), InstanceSettings.Profile.FAST));
        for (final Map.Entry<String, String> marker : markers.entrySet())
        {
            Files.writeString(dir.resolve(marker.getKey()), marker.getValue());
        }
    }

    private String defaultSettings()
    {
        final StringBuilder lines = new StringBuilder();
        for (final String kind : List.of(Instance.GATEWAY, Instance.STANDBY))
        {
            new Instance(dir).defaults().settingsOf(kind).entrySet().forEach((entry) -> lines.append(entry + "\n"));
        }
        return lines.toString();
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
