package io.lockstep.deploy.hosts;

import io.lockstep.deploy.hosts.ClusterRestorer.Request;
import io.lockstep.deploy.hosts.ClusterRestorer.Result;
import io.lockstep.deploy.hosts.RestoreProcedure.Goal;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.restore.LogPoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Each host is a folder, in which a shell script stands in for ssh and the launcher. */
@Timeout(60)
class ClusterRestorerTest
{
    private static final String HOST = """
        cd "$0"
        [ ! -e down ] || exit 255
        case $1 in
            sh) exec sh -c "$3" ".$4";;
            tar) exec tar -C ".$3" "$4" "$5";;
        esac
        shift 2
        echo "$*" >> commands
        case "$1 $2" in
            "- "*) mkdir -p received; tar -C received -xf -; echo lockstep-prepared ID /received;;
            *PREPARED) cp -r ".$1" prepared; echo lockstep-prepared ID /prepared;;
            *) [ ! -e code ] || exit $(cat code); [ ! -e waits ] || { cat; touch ended; exit 1; };;
        esac
        """;
    private static final List<ClusterProcess> PROCESSES = List.of(
        new ClusterProcess(Role.NODE, 0, "n0", null), new ClusterProcess(Role.NODE, 1, "n1", null),
        new ClusterProcess(Role.NODE, 2, "n2", null), new ClusterProcess(Role.GATEWAY, 0, "g", null),
        new ClusterProcess(Role.BRIDGE, 0, "b", null), new ClusterProcess(Role.BRIDGE, 1, "g", null));
    private static final Request REQUEST = new Request(Path.of("/backup"), null, null, List.of());

    @TempDir
    private Path dir;

    @BeforeEach
    void createHosts() throws IOException
    {
        for (final ClusterProcess process : PROCESSES)
        {
            Files.createDirectories(dir.resolve(process.host()));
        }
        write("n1/backup/log", "data");
    }

    @Test
    void shouldPrepareOnceAndGiveEachHostWhatItNeeds() throws IOException
    {
        write("b/code", "3");

        assertEquals(new Result("ID", 3), restorer().restore(
            new Request(Path.of("/backup"), null, LogPoint.parse("64:0:0"), List.of(Path.of("/old"))), Goal.SERVING));

        assertEquals("/backup --until=PREPARED --before=64:0:0\n/prepared --until=SERVING\n", read("n1/commands"));
        assertEquals("- --until=PREPARED\n/received --until=SERVING\n", read("n0/commands"));
        assertEquals("- --until=PREPARED --old-data=/old\n/received --until=SERVING --old-data=/old\n",
            read("b/commands"));
        assertEquals("--id=ID --until=SERVING\n", read("g/commands"));
        assertEquals("data", read("n2/received/log"));
    }

    @Test
    void shouldLeaveTheFirstBridgeAloneAfterTheOpening() throws IOException
    {
        // With a correction still open, an open exchange rejects the first bridge's step.
        write("b/code", "1");

        assertEquals(new Result("ID", 0), restorer().resume("ID", Goal.DONE));

        assertEquals("--id=ID --until=DONE\n", read("g/commands"));
    }

    @Test
    void shouldEndTheWaitingHostsWhenOneFails() throws IOException
    {
        write("n0/code", "1");
        write("g/waits", "");

        assertFails(CommandFailure.class, "failed on n0", () -> restorer().restore(REQUEST, Goal.SERVING));

        assertTrue(Files.exists(dir.resolve("g/ended")));
    }

    @Test
    void shouldChangeNothingUntilAHostThatIsDownIsLeftOut() throws IOException
    {
        write("n2/down", "");

        assertFails(CommandFailure.class, "--without-host n2", () -> restorer().restore(REQUEST, Goal.SERVING));
        assertFalse(Files.exists(dir.resolve("n1/commands")));
        assertFails(UsageFailure.class, "a majority", () -> restorer("n0", "n2"));
        assertFails(UsageFailure.class, "the first bridge", () -> restorer("b"));

        assertEquals(0, restorer("n2").restore(REQUEST, Goal.SERVING).exitCode());
    }

    @Test
    void shouldNotChooseAmongFoldersOfOneName() throws IOException
    {
        write("n0/backup/log", "older");

        assertFails(UsageFailure.class, "/backup is on n0, n1", () -> restorer().restore(REQUEST, Goal.SERVING));
        assertFails(UsageFailure.class, "not a directory on g", () -> restoreFrom("g"));

        restoreFrom("n1");
        assertEquals("data", read("n0/received/log"));
    }

    @Test
    void shouldAskWhichHostFetchesFromS3()
    {
        final Path location = Path.of("s3://backups/venue");
        assertFails(UsageFailure.class, "--host: is missing; name the host that has the keys",
            () -> restorer().restore(new Request(location, null, null, List.of()), Goal.SERVING));
    }

    private void restoreFrom(final String host)
    {
        restorer().restore(new Request(REQUEST.folder(), host, null, List.of()), Goal.SERVING);
    }

    private ClusterRestorer restorer(final String... leftOut)
    {
        return new ClusterRestorer(PROCESSES, List.of(leftOut), (process, command) -> Stream.concat(
            Stream.of("sh", "-ec", HOST, dir.resolve(process.host()).toString()), command.stream()).toList(),
            new Progress(System.out));
    }

    private static void assertFails(final Class<? extends Exception> type, final String text, final Executable action)
    {
        final String message = assertThrows(type, action).getMessage();
        assertTrue(message.contains(text), message);
    }

    private void write(final String file, final String text) throws IOException
    {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.writeString(dir.resolve(file), text);
    }

    private String read(final String file) throws IOException
    {
        return Files.readString(dir.resolve(file));
    }
}
