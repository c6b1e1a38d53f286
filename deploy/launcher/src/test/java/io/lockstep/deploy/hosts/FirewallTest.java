package io.lockstep.deploy.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.lockstep.deploy.hosts.TestClusters.full;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class FirewallTest
{
    private static final String NODES = "192.0.2.10, 192.0.2.11, 192.0.2.12";

    private static ClusterDescription describe(final DescriptionBuilder options)
    {
        return options.build("1", new ClusterDescription(Map.of()));
    }

    private static List<String> rules(final DescriptionBuilder options, final String host, final String port)
    {
        return Firewall.rules(describe(options), host).lines().map(String::strip)
            .filter((line) -> line.contains("dport " + port + " ")).toList();
    }

    @Test
    void shouldHaveTheManualsTable() throws IOException
    {
        final String manual = Files.readString(Path.of("../../docs/operating/install.md"));
        assertTrue(manual.contains("\n\n" + PortTable.markdown() + "\n"), "install.md needs:\n" + PortTable.markdown());
    }

    @Test
    void shouldAdmitOnlyTheListedHostsAndDropTheRest()
    {
        assertEquals(List.of(
            "udp dport 20004-20005 ip saddr { " + NODES + " } accept",
            "udp dport 20004-20005 counter drop"), rules(full(), "n0", "20004-20005"));
        assertEquals(List.of(
            "udp dport 20400-20463 ip saddr { " + NODES + " } accept",
            "udp dport 20400-20463 counter drop"), rules(full(), "b", "20400-20463"));
        assertTrue(rules(full(), "n0", "20002").get(0).contains("198.51.100.2"));
        assertFalse(rules(full(), "n0", "20001").get(0).contains("198.51.100.2"));
        assertEquals(List.of("udp dport 32768-60999 counter drop"), rules(full(), "f", "32768-60999"));
        assertEquals(List.of(), rules(full(), "g1", "9000-9002"));
        assertEquals(2, rules(full().fix(true), "g1", "9000-9002").size());
    }

    @Test
    void shouldAdmitAConsumerOnlyToTheArchive()
    {
        final DescriptionBuilder options = full().admit(Audience.CONSUMER, List.of("198.51.100.9"));

        assertTrue(rules(options, "n0", "20001").get(0).contains("198.51.100.9"));
        assertFalse(rules(options, "n0", "20002").get(0).contains("198.51.100.9"));
    }

    @Test
    void shouldGuardTheGatewaysPortsWhereTheOperatorPutsThem()
    {
        final DescriptionBuilder moved =
            full().fix(true).set("gateway.http.port=8080").set("gateway.fix.drop.copy.port=9443");

        assertEquals(rules(full(), "g1", "3001").stream().map((rule) -> rule.replace("3001", "{ 8080 }")).toList(),
            rules(moved, "g1", "{ 8080 }"));
        assertEquals(2, rules(moved, "g1", "{ 9000, 9443, 9002 }").size());
        assertEquals(List.of(), rules(moved, "g1", "3001"));
    }

    @Test
    void shouldAdmitDatagramsOnlyThroughTheTunnelIfThereIsOne()
    {
        assertEquals(List.of(
            "iifname \"lockstep\" udp dport 20004-20005 ip saddr { 10.213.87.1, 10.213.87.2, 10.213.87.3 } accept",
            "udp dport 20004-20005 counter drop"), rules(full().wireGuard(true), "n0", "20004-20005"));
    }

    /** Checking needs the right to administer a network, which a namespace of its own gives. */
    @Test
    void shouldBeAcceptedByNft(@TempDir final Path dir) throws IOException
    {
        assumeTrue(HostSystem.LOCAL.run("unshare", "-rn", "nft", "list", "tables").isSuccess(), "needs nft");
        final ClusterDescription cluster = describe(full().fix(true).wireGuard(true).spareUdp(List.of("50000-60999"))
            .set("gateway.fix.drop.copy.port=9443")
            .hosts(Role.GATEWAY, List.of("n0")).hosts(Role.BRIDGE, List.of("n0")).hosts(Role.FEED, List.of("n0"))
            .hosts(Role.STANDBY, List.of("n0")));
        final Path file = Files.writeString(dir.resolve("firewall.nft"), Firewall.rules(cluster, "n0"));

        assertEquals(
            new HostSystem.Result(true, ""), HostSystem.LOCAL.run("unshare", "-rn", "nft", "-c", "-f", "" + file));
    }
}
