package io.lockstep.deploy;

import io.lockstep.deploy.command.bots.PlayCommand;
import io.lockstep.deploy.command.operate.NodeCommand;
import io.lockstep.deploy.command.run.UpCommand;
import io.lockstep.deploy.instance.Instance;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Every command that starts nodes rejects data that needs a recovery. A taken port ends the other starts. */
class GuardedStartTest
{
    @TempDir
    private Path dir;
    private Instance instance;

    @BeforeEach
    void setUp()
    {
        instance = new Instance(dir.resolve("run"));
        run("up --free-ports --standby --market --only=nothing", CommandLine.ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        standby/replica                       | up --no-stores                 | lockstep promote
        standby/replica                       | up --no-stores --standby=false | lockstep promote
        standby/replica                       | play FILE                      | lockstep promote
        standby/replica                       | node start 0                   | lockstep promote
        standby/replica node0                 | up --only=node0                | lockstep promote
        standby/replica promoted-1/replica    | up --no-stores                 | lockstep promote
        promoted-1/replica promoted-2/replica | up --no-stores                 | promoted-2/replica
        promoted-1/replica node2/archive      | up --no-stores                 | is taken
        standby/replica node2/archive         | up --no-stores                 | is taken
        standby/replica node2/archive         | node start 0                   | is taken
        standby/seed                          | up --no-stores                 | is taken
        standby/replica                       | up --only=gateway              | is taken
        """)
    void shouldNotStartANewHistoryBesideTheStandbysCopy(final String folders, final String line, final String error)
        throws IOException
    {
        for (final String folder : folders.split(" "))
        {
            Files.createDirectories(instance.data(folder));
        }
        assertFails(line, error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --no-stores --standby=false", "up --only=gateway", "play FILE", "node start 0"})
    void shouldStartNothingDuringARestore(final String line) throws IOException
    {
        Files.createDirectories(instance.restoreMark().getParent());
        Files.writeString(instance.restoreMark(), "/backup");
        assertFails(line, "restore /backup");
    }

    private void assertFails(final String line, final String error) throws IOException
    {
        Files.writeString(dir.resolve("BTCUSDT.csv"), "time,price,qty\n1738314000,42000.5,0.25\n");
        final int port = instance.settings().ports().byProcess()
            .get(line.endsWith(Instance.GATEWAY) ? Instance.GATEWAY : Instance.node(0)).get(0);
        try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress()))
        {
            final String said = run(line, 1);
            assertTrue(said.contains(error), other + ": " + said);
        }
        assertTrue(instance.hasStandby());
    }

    private String run(final String line, final int exitCode)
    {
        final StringWriter said = new StringWriter();
        final PrintWriter writer = new PrintWriter(said, true);
        final String[] words = Stream.concat(Stream.of(line.split(" ")), Stream.of("--dir", instance.dir().toString()))
            .map((word) -> "FILE".equals(word) ? dir.resolve("BTCUSDT.csv").toString() : word).toArray(String[]::new);
        assertEquals(exitCode, new CommandLine(CommandLine.Model.CommandSpec.create())
            .addSubcommand(new UpCommand()).addSubcommand(new PlayCommand()).addSubcommand(new NodeCommand())
            .setOut(writer).setErr(writer).execute(words), said::toString);
        return said.toString();
    }
}
