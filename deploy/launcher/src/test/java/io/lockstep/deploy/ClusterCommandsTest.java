package io.lockstep.deploy;

import io.lockstep.deploy.hosts.TestClusters;
import io.lockstep.deploy.instance.DirectoryTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What an operator sees of the commands for a cluster. Nothing is sent to another address than loopback. */
class ClusterCommandsTest
{
    private static final String INIT = "cluster init --node n0=192.0.2.10 --node n1=192.0.2.11 --node n2=192.0.2.12 " +
        "--gateway n0 --bridge n1 ";
    private static final String VALID = INIT + "--dir DIR/x --kafka kafka:9092 --cql scylla:9042 ";
    private static final String AGAIN = "cluster init --dir DIR/x ";
    private static final String TLS = "--set gateway.http.tls.certificate.file=/etc/lockstep/chain.pem " +
        "--set gateway.http.tls.key.file=/etc/lockstep/key.pem";
    private static final String LATEST = "--defaults 0.8 --event-archive /mnt/events --backup-to s3://venue/daily ";
    private static final String FILE = "x/cluster.properties";

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        VALID + "--replication 0 | --replication: must be from 1",
        VALID + "--operator nobody | --operator: must be an IPv4",
        VALID + "--feed f=127.0.0.1 | cannot reach",
        VALID + "--defaults 0.8 | --event-archive, --backup-to: required with --defaults 0.8",
        VALID + "--defaults 0.8 --event-archive none | --backup-to: required",
        VALID + "--event-archive s3://venue/events | --event-archive: must be none, or an absolute folder",
        VALID + "--backup-to backups | --backup-to: must be none, s3://BUCKET/PREFIX, or",
        VALID + "--backup-to /home/backups | --backup-to: must be outside /home",
        VALID + "--set node=1 | --set: must be",
        VALID + "--package DIR/text.deb | is not a complete Debian package",
        VALID + "--package DIR/nosuch.deb | there is no such file",
        INIT + "--dir DIR/text.deb --kafka kafka:9092 --cql scylla:9042 | --dir: must be a directory",
        "cluster init --dir DIR/x --gateway g=192.0.2.20 | --node, --bridge, --kafka, --cql: required",
        "cluster apply --dir DIR/x | --dir: must be the directory",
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
    void shouldKeepWhatARepeatedRunOmits() throws IOException
    {
        run(0, VALID + TLS + " " + LATEST + "--fix --wireguard --replication 2 --feed f=192.0.2.40 " +
            "--monitor 192.0.2.7");
        final String before = description();

        final String output = run(0, VALID + "--client 192.0.2.8");

        assertEquals(before, description().replace("admit.client=192.0.2.8\n", ""));
        assertTrue(output.contains("admit.client: (none) -> 192.0.2.8\n"), output);
        assertTrue(output.contains("--remove set.gateway.http.tls.key.file"), output);
    }

    /** Release 0.7.0 removes each of these. What protects data or traffic now stays. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--operator 192.0.2.7 | false",
        "--client 192.0.2.7 | false",
        "--sbe-client 192.0.2.7 | false",
        "--consumer 192.0.2.7 | false",
        "--monitor 192.0.2.7 | false",
        "--spare-udp 50000 | false",
        "--gateway g=192.0.2.20 | false",
        "--bridge b=192.0.2.30 | false",
        "--feed f=192.0.2.40 | false",
        "--standby s=192.0.2.50 | false",
        "--fix | false",
        "--fix --set gateway.fix.order.entry.port=9100 | false",
        "--replication 1 | false",
        "--package DIR/lockstep.deb | false",
        "--wireguard | true",
        TLS + " | true",
        "--set bridge.events.archive.dir=/mnt/events | true"})
    void shouldWithdrawWhatAScriptOfTheLastReleaseOmits(final String option, final boolean stays) throws IOException
    {
        Files.createFile(Files.createDirectories(dir.resolve("x/keys")).resolve("fix-certificate.pem"));
        TestClusters.deb(dir);
        run(0, VALID);
        final String without = description();
        run(0, VALID + option);
        final String with = description();

        run(0, AGAIN + "--cql scylla:9042");
        assertEquals(with, description());

        final String output = run(0, VALID);
        assertEquals(stays ? with : without, description());
        assertTrue(output.contains(stays ? "kept: " : " -> "), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--client 192.0.2.9 | admit.client: 192.0.2.7,192.0.2.8 -> 192.0.2.7,192.0.2.8,192.0.2.9",
        "--remove admit.client=192.0.2.7/32 | admit.client: 192.0.2.7,192.0.2.8 -> 192.0.2.8",
        "--remove admit.client --client 192.0.2.9 | admit.client: 192.0.2.7,192.0.2.8 -> 192.0.2.9",
        "--gateway n2 | hosts.gateway: n0 -> n0,n2",
        "--bridge n1=192.0.2.19 | address.n1: 192.0.2.11 -> 192.0.2.19",
        "--cql other:9042 | cql: scylla:9042 -> other:9042",
        "--remove fix | fix: true -> (none)",
        "--fix=false | fix: true -> (none)",
        "--set gateway.http.port=81 | set.gateway.http.port: 80 -> 81",
        "--remove set.gateway.http.port | set.gateway.http.port: 80 -> (none)",
        "WHOLE --fix --client 192.0.2.8 | admit.client: 192.0.2.7,192.0.2.8 -> 192.0.2.8"})
    void shouldChangeAndShowOnlyTheKeyThatIsGiven(final String options, final String change) throws IOException
    {
        // Generating a certificate takes a second.
        Files.createFile(Files.createDirectories(dir.resolve("x/keys")).resolve("fix-certificate.pem"));
        run(0, VALID + "--client 192.0.2.7 --client 192.0.2.8 --fix --set gateway.http.port=80");

        final String output = run(0, options.startsWith("WHOLE ") ? options.replace("WHOLE ", VALID) : AGAIN + options);

        assertEquals(List.of(change), output.lines().filter((line) -> line.contains(" -> ")).toList());
    }

    @Test
    void shouldOnlyExtendTheListsOfAnExchangeWithTheLatestDefaults() throws IOException
    {
        run(0, VALID + LATEST + "--client 192.0.2.7");

        final String output = run(0, VALID + "--client 192.0.2.8");

        assertTrue(output.contains("--remove admit.client=192.0.2.7"), output);
        assertTrue(description().contains("admit.client=192.0.2.7,192.0.2.8\n"), description());
        assertTrue(description().contains("defaults=0.8\n"), description());
    }

    @Test
    void shouldKeepTheExecutionIdsWhenAnEditChangesTheDefaults() throws IOException
    {
        run(0, VALID + "--defaults 0.6");
        Files.writeString(dir.resolve(FILE), description().replace("defaults=0.6", "defaults=0.8"));

        final String output = run(0, AGAIN);

        assertTrue(output.contains("execution.ids stays event"), output);
        assertTrue(output.contains("fix.contradictions changes from ignore to reject"), output);
        assertFalse(run(0, AGAIN).contains("; changed"));
        assertTrue(description().contains("defaults.kept.execution.ids=event"), description());
    }

    @Test
    void shouldShowAnEditOfTheDescriptionAndKeepItsComments() throws IOException
    {
        run(0, VALID);
        Files.writeString(dir.resolve(FILE), description() + "# The proxy\nadmit.client=192.0.2.7\n");

        assertTrue(run(0, AGAIN).contains("admit.client: (none) -> 192.0.2.7\n"));

        assertTrue(description().contains("# The proxy"));
        assertFalse(run(0, AGAIN).contains(" -> "));
    }

    @Test
    void shouldNotTakeTheFirstSitesHostsToAnother() throws IOException
    {
        run(0, VALID + TLS + " --feed f=192.0.2.40 --standby s=192.0.2.50");
        DirectoryTree.delete(dir.resolve("x/bundles"));
        Files.delete(dir.resolve("x/nodes.properties"));

        run(0, VALID.replace("192.0.2.1", "192.0.2.6"));

        assertFalse(description().contains("hosts.feed") || description().contains("hosts.standby"), description());
        assertTrue(description().contains("set.gateway.http.tls.key.file"), description());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "cql= | admit.clients=192.0.2.7;cql= | admit.clients: unknown key",
        "cql= | admit.client=nobody;cql= | admit.client: must be an IPv4",
        "cql= | cql=a:1;cql= | cql: occurs twice",
        "cql= | #cql= | cql: missing",
        "cql= | defaults=0.5;cql= | defaults: must be one of 0.6, 0.7",
        "cql= | defaults=0.8;defaults.kept.ids=event;cql= | defaults.kept.ids: unknown key",
        "cql= | fix=yes;cql= | fix: must be true or false, not yes",
        "cql= | set.node.node.id=1;cql= | set.node.node.id: this key follows from the hosts",
        "cql= | set.gateway.http.prot=1;cql= | did you mean http.port",
        "cql= | tunnel.n0=10.0.0.1;cql= | tunnel.n0: must be an address of its own",
        "cql= | hosts.standby=n0,n1;cql= | hosts.standby: must be one host, not 2",
        "replication=3 | replication=three | replication: must be a whole number, not three",
        "n0,n1,n2 | n0,n1 | hosts.node: must name a host 3 times, not 2",
        "n0,n1,n2 | n1,n0,n2 | keep the order n0, n1, n2",
        "192.0.2.12 | 127.0.0.1 | address.n2: n2 has the address 127.0.0.1",
        "chain.id= | chain.id=1;# | chain.id: must stay"})
    void shouldRejectABadEditBeforeItWrites(final String old, final String edited, final String reason)
        throws IOException
    {
        run(0, VALID);
        final byte[] bundle = Files.readAllBytes(dir.resolve("x/bundles/n0.bundle"));
        Files.writeString(dir.resolve(FILE), description().replace(old, edited.replace(';', '\n')));

        final String output = run(2, AGAIN);

        assertTrue(output.contains(reason), output);
        assertArrayEquals(bundle, Files.readAllBytes(dir.resolve("x/bundles/n0.bundle")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "gateway.http.prot=1 | gateway.http.prot: ",
        "node.profile=quick | node.profile: ",
        "gateway.http.port=0 | gateway.http.port=0: ",
        "gateway.http.tls.key.file=/etc/lockstep/key.pem | gateway.http.tls."})
    void shouldSayWhereABadSettingComesFrom(final String setting, final String start) throws IOException
    {
        run(0, VALID);
        final String ofOption = run(2, AGAIN + "--set " + setting);
        Files.writeString(dir.resolve(FILE), description() + "set." + setting + "\n");
        final String ofLine = run(2, AGAIN + "--set bridge.kafka.prefix=a.");

        assertTrue(ofOption.contains("--set " + start) && !ofOption.contains(FILE), ofOption);
        assertTrue(ofLine.contains("set." + start) && ofLine.contains(dir.resolve(FILE) + ")"), ofLine);
        assertFalse(ofLine.contains("--set"), ofLine);
    }

    @Test
    void shouldNameTheLineThatSetsARoleWithoutHosts() throws IOException
    {
        assertTrue(run(0, VALID + "--set feed.http.port=1").contains("--set feed has no effect without --feed"));

        final String output = run(0, AGAIN);

        assertTrue(
            output.contains("set.feed.http.port: has no effect without hosts.feed (" + dir.resolve(FILE)), output);
    }

    @Test
    void shouldRejectTheRemovalOfWhatIsNotThere()
    {
        run(0, VALID + "--client 192.0.2.7");

        assertTrue(run(2, AGAIN + "--remove client").contains("must be one of admit.client, "));
        assertTrue(run(2, AGAIN + "--remove admit.client=192.0.2.8").contains("has 192.0.2.7, but not 192.0.2.8"));
    }

    private String description() throws IOException
    {
        return Files.readString(dir.resolve(FILE));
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
