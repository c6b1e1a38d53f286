package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.parts.TextFile;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Installs a release that has no {@code cluster join}, by hand and behind its firewall, as its manual says. Not
 * thread-safe, but different hosts may be installed by different threads.
 */
final class ReleaseInstaller
{
    static final String FIX_IDENTITY = "/etc/lockstep/fix.pem";

    /** The keys, as every host sees them. */
    private static final String KEYS = SystemdHost.SHARE + "/exchange/keys";

    private final TestNetwork network;
    private final String kafka;
    private final String cql;

    ReleaseInstaller(final TestNetwork network, final String kafka, final String cql)
    {
        this.network = network;
        this.kafka = kafka;
        this.cql = cql;
    }

    static void installPackage(final SystemdHost host)
    {
        host.run("apt-get install -y " + SystemdHost.SHARE + "/release.deb");
    }

    static void upgradePackage(final SystemdHost host)
    {
        host.run("apt-get install -y -o Dpkg::Options::=--force-confold " + SystemdHost.SHARE + "/new.deb");
        InstalledProcess.ALL.stream().filter((process) -> process.host().equals(host.name()))
            .forEach((process) -> host.run("systemctl restart " + process.unit()));
    }

    static void createKeys(final SystemdHost host)
    {
        host.run("cd " + SystemdHost.SHARE + "; lockstep keys --create --dir exchange");
    }

    /** @param fixIdentity the gateways' certificate and private key, as the host sees them. */
    void configureAndStart(final SystemdHost host, final String fixIdentity)
    {
        final List<InstalledProcess> processes =
            InstalledProcess.ALL.stream().filter((process) -> process.host().equals(host.name())).toList();
        TextFile.write(host.file("/etc/nftables.conf"), """
            table inet release {
              chain input {
                type filter hook input priority 0; policy drop;
                ct state established,related accept
                iif lo accept
                %s
              }
            }
            """.formatted(processes.stream().map(this::rules).collect(Collectors.joining("\n"))));
        host.run("systemctl enable --now nftables");
        for (final InstalledProcess process : processes)
        {
            host.run("""
                put() { install -o lockstep -g lockstep -m 600 "$1" "${2:-/etc/lockstep}"; }
                key() { sed -i "/^$1=/d" /etc/lockstep/%s.properties; echo "$1=$2" >> /etc/lockstep/%1$s.properties; }
                cd %s
                %s
                systemctl enable --now %s""".formatted(
                process.role(), KEYS, steps(process, fixIdentity), process.unit()));
        }
    }

    private String steps(final InstalledProcess process, final String fixIdentity)
    {
        final String egress = "key cluster.egress.host " + process.host() + "; ";
        return switch (process.role())
        {
            case Instance.NODE -> "put principals.properties; key node.id " + Instance.nodeId(process.name());
            case Instance.STANDBY -> "put principals.properties";
            case Instance.FEED -> egress + "put feed.key; key feed.host " + process.host();
            case Instance.BRIDGE -> egress + """
                put bridge.key; put admin.key; key operations.key.file /etc/lockstep/admin.key
                key kafka.bootstrap %s; key kafka.replication 1; key cql.contact %s
                key cql.keyspace.replication "{'class':'NetworkTopologyStrategy','datacenter1':1}"
                """.formatted(kafka, cql);
            default -> egress + """
                put gateway.key; put api-keys.properties /var/lib/lockstep; put %s %s
                key http.host 0.0.0.0; key api.keys.import %b; key cql.contact %s
                key fix.host 0.0.0.0; key fix.order.entry.port 9000; key fix.drop.copy.port 9001
                key fix.tls.certificate.file %2$s; key fix.tls.key.file %2$s
                """.formatted(fixIdentity, FIX_IDENTITY, 1 == Instance.gatewayNumber(process.name()), cql);
        };
    }

    /** The port table of the release's manual. */
    private String rules(final InstalledProcess process)
    {
        final String nodes = Topology.NODES.stream().map((node) -> network.address(Instance.node(node)))
            .collect(Collectors.joining(", ", "ip saddr { ", " } "));
        final String status = "tcp dport " + process.statusPort() + " accept\n";
        return status + switch (process.role())
        {
            case Instance.NODE -> "udp dport { 20001, 20002 } accept\n" + nodes + "udp dport 20003-20005 accept\n" +
                "ip saddr " + network.address(Instance.STANDBY) + " udp dport 20003 accept";
            case Instance.GATEWAY -> "tcp dport 9000-9002 accept\n" + nodes + "meta l4proto udp accept";
            case Instance.FEED -> "udp dport { 20007, 20008 } accept\n" + nodes + "meta l4proto udp accept";
            default -> nodes + "meta l4proto udp accept";
        };
    }

    static void sendGenesis(final SystemdHost gateway, final long chainId)
    {
        gateway.run("lockstep admin genesis " + chainId + " --url http://127.0.0.1:3001 --key-file " + KEYS +
            "/api-admin.key");
    }

    static void runSmokeTest(final SystemdHost gateway)
    {
        gateway.run("lockstep smoke --gateway http://127.0.0.1:3001 --keys " + KEYS +
            " --processes node0:20006,node1:20006,node2:20006,bridge:3011");
    }

    /** The bundle's rules take their place. */
    static void removeFirewall(final SystemdHost host)
    {
        host.run("systemctl disable nftables; nft delete table inet release");
    }
}
