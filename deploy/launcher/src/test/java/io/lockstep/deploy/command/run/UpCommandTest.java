package io.lockstep.deploy.command.run;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.PortLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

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
    void shouldTakeFreePortsWhenAFixPortIsTaken() throws IOException
    {
        final PortLayout first = up("--free-ports");
        try (ServerSocket other = new ServerSocket(first.fixDropCopy(1), 1, InetAddress.getLoopbackAddress()))
        {
            assertEquals(first, up("--free-ports"), "FIX is off");
            assertNotEquals(first, up("--free-ports", "--fix"), "taken: " + other);
        }
    }

    @Test
    void shouldGoOnWithTheMarketThatThereIs()
    {
        up("--market-seed", "7");
        up("--market");
        assertEquals(OptionalLong.of(7), new Instance(dir).settings().marketSeed());
    }
}
