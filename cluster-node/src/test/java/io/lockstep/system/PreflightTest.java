package io.lockstep.system;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Real processes on two hosts, with a stateful firewall between them. The steps are in {@code two-hosts.sh}. */
@Tag("system")
@Tag("slow")
class PreflightTest
{
    private static final List<String> UNSHARE =
        List.of("unshare", "--map-root-user", "--net", "--mount", "--pid", "--kill-child", "--mount-proc");

    @TempDir
    private static Path dir;

    @BeforeAll
    static void runHosts() throws IOException, InterruptedException
    {
        assumeTrue(0 == new ProcessBuilder("sh", "-c", String.join(" ", UNSHARE) +
            " sh -c 'ip link add type veth && nft add table inet f'").start().waitFor(), "no namespaces, ip or nft");
        writePrincipals("principals", "A");
        writePrincipals("wrong-principals", "B");
        try (InputStream script = PreflightTest.class.getResourceAsStream("two-hosts.sh"))
        {
            Files.copy(script, dir.resolve("two-hosts.sh"));
        }
        final List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(List.of("bash", "two-hosts.sh", System.getProperty("java.home") + "/bin/java", "-Xmx1g",
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Djava.net.preferIPv4Stack=true",
            "-cp", System.getProperty("java.class.path")));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter((option) -> option.startsWith("--add-")).forEach(command::add);
        final Process hosts = new ProcessBuilder(command).directory(dir.toFile()).redirectErrorStream(true)
            .redirectOutput(dir.resolve("script").toFile()).start();
        try
        {
            assertTrue(hosts.waitFor(3, TimeUnit.MINUTES), "the script has ended");
            assertEquals(0, hosts.exitValue(), Files.readString(dir.resolve("script")));
        }
        finally
        {
            hosts.destroyForcibly();
        }
    }

    private static void writePrincipals(final String name, final String adminSecret) throws IOException
    {
        Files.setPosixFilePermissions(Files.writeString(dir.resolve(name),
            "principal.node.roles=NODE\nprincipal.node.secret=" + "N".repeat(42) + "A=\n" +
            "principal.admin.roles=ADMIN\nprincipal.admin.secret=" + adminSecret.repeat(42) + "A=\n"),
            PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void shouldPassBehindTheDocumentedFirewallThoughPeersAreDown() throws IOException
    {
        assertShows("open", "ok: udp: the archive port node0:20001 answers",
            "ok: udp: the ingress port node0:20002 answers", "ok: udp: the consensus port node0:20003 answers",
            "ok: udp: replies from node0:20001 arrive on UDP 20400-20463", "ok: mtu:", "ok: clock:",
            "ok: keys: node0:20001 accepts the key of admin", "not checked: udp: down (10.9.0.3)",
            "not checked: names: unknown does not resolve", "exit 0");
    }

    @Test
    void shouldBackUpBehindTheDocumentedFirewall() throws IOException
    {
        assertShows("backup", "exit 0");
    }

    @Test
    void shouldGetRepliesWithAReleasedConfigurationBehindTheReleasedFirewall() throws IOException
    {
        assertShows("released", "ok: udp: replies from node0:20001 arrive on the ephemeral UDP ports", "exit 0");
    }

    @Test
    void shouldNameWhatTheFirewallDrops() throws IOException
    {
        assertShows("closed", "FAILED: udp: the consensus port node0:20003 does not answer",
            "FAILED: udp: replies from node0:20001 do not arrive on all of UDP 20400-20463",
            "FAILED: mtu: datagrams of 1408 bytes to node0:20001 are lost", "exit 2");
    }

    @Test
    void shouldNameAWrongSecretOnBothSidesAndASmallMtu() throws IOException
    {
        assertShows("wrong", "accepts the key of node", "FAILED: keys: node0:20001 rejects the key of admin",
            "fragmented, because the path's MTU is 1420; set datagram.bytes=1376", "exit 2");
        assertShows("node.log", "rejected a logon to the archive as 'admin': its secret is not");
    }

    @Test
    void shouldNameAnAddressThatThePeersCannotUse() throws IOException
    {
        assertShows("debian", "node2 resolves to 127.0.1.1 here, which the other nodes cannot reach; remove", "exit 2");
        assertShows("stranger", "FAILED: names: down resolves to 10.9.0.3 here, which is not an address", "exit 2");
    }

    private static void assertShows(final String step, final String... parts) throws IOException
    {
        final String output = Files.readString(dir.resolve(step));
        List.of(parts).forEach((part) -> assertTrue(output.contains(part), "no \"" + part + "\" in:\n" + output));
    }
}
