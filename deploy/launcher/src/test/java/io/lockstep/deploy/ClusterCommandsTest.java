package io.lockstep.deploy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What an operator sees of the commands for a cluster. Nothing is sent to another address than loopback. */
class ClusterCommandsTest
{
    private static final String INIT = "cluster init --node n0=192.0.2.10 --node n1=192.0.2.11 --node n2=192.0.2.12 " +
        "--gateway n0 --bridge n1 ";
    private static final String VALID = INIT + "--dir DIR/x --kafka kafka:9092 --cql scylla:9042 ";

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        VALID + "--replication 0 | --replication: must be from 1",
        VALID + "--operator nobody | --operator: must be an IPv4",
        VALID + "--feed f=127.0.0.1 | cannot reach",
        VALID + "--set node=1 | --set: must be",
        VALID + "--package DIR/text.deb | is not a complete Debian package",
        VALID + "--package DIR/nosuch.deb | there is no such file",
        INIT + "--dir DIR/text.deb --kafka kafka:9092 --cql scylla:9042 | --dir: must be a directory",
        "cluster join DIR/nosuch | there is no such file",
        "cluster replace --dir DIR --node n0 | --dir: must be the directory",
        "preflight nosuch | ROLE: must be",
        "node move-leader --config DIR/nosuch | there is no such file",
        "node move-leader --dir DIR/nosuch | --dir: must be"})
    void shouldExitWith2ForABadValue(final String command, final String reason) throws IOException
    {
        Files.writeString(dir.resolve("text.deb"), "<html>not found</html>");

        final String output = run(2, command);

        assertTrue(output.contains(reason), output);
        assertFalse(output.contains("Exception"), output);
        assertFalse(Files.exists(dir.resolve("x")));
    }

    @Test
    void shouldNameAFileThatCannotBeWrittenWithoutAClassName() throws IOException
    {
        Files.createFile(dir.resolve("file"));

        final String output = run(1, VALID.replace("DIR/x", "DIR/file/x"));

        assertFalse(output.contains("Exception"), output);
    }

    @Test
    void shouldChangeNothingWhenAReplacementIsRejected()
    {
        run(0, VALID);

        run(2, "cluster replace --dir DIR/x --node n2 --with n3=192.0.2");

        assertTrue(Files.exists(dir.resolve("x/genesis.properties")));
    }

    @Test
    void shouldWarnAboutAStoreOnLoopback()
    {
        assertFalse(run(0, VALID).contains("warning"));

        final String output = run(0, INIT + "--dir DIR/x --kafka kafka:9092,localhost:9092 --cql 127.0.0.1:9042");

        assertTrue(output.contains("warning: --kafka: localhost:9092"), output);
        assertTrue(output.contains("warning: --cql: 127.0.0.1:9042"), output);
    }

    @Test
    void shouldNotWaitForAClusterOfWhichNothingAnswers() throws IOException
    {
        run(0, VALID);
        final Path description = dir.resolve("x/cluster.properties");
        // A socket that is bound but does not listen refuses every connection.
        try (Socket closed = new Socket())
        {
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            Files.writeString(description, Files.readString(description).replaceAll("192.0.2.\\d+", "127.0.0.1") +
                "set.node.http.port=%1$d\nset.gateway.http.port=%1$d\nset.bridge.http.port=%1$d\n"
                .formatted(closed.getLocalPort()));

            final String output = run(1, "smoke --dir DIR/x");

            assertTrue(output.contains("no process of the cluster answers"), output);
        }
    }

    private String run(final int exitCode, final String command)
    {
        final StringWriter output = new StringWriter();
        final PrintWriter writer = new PrintWriter(output, true);
        final int code = Lockstep.commandLine(command.split(" ")[0]).setOut(writer).setErr(writer).execute(
            Arrays.stream(command.split(" ")).map((word) -> word.replace("DIR", "" + dir)).toArray(String[]::new));
        assertEquals(exitCode, code, output.toString());
        return output.toString();
    }
}
