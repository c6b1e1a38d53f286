package io.lockstep.deploy.command.operate;

import io.lockstep.deploy.command.BaseCommand;
import io.lockstep.deploy.command.DefaultsOption;
import io.lockstep.deploy.hosts.Audience;
import io.lockstep.deploy.hosts.ClusterDescription;
import io.lockstep.deploy.hosts.ClusterDirectory;
import io.lockstep.deploy.hosts.DescriptionBuilder;
import io.lockstep.deploy.hosts.Role;
import io.lockstep.deploy.instance.Instance;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code cluster init} command: describes a cluster, and writes its keys and bundles. */
@Command(
    name = "init",
    sortOptions = false,
    abbreviateSynopsis = true,
    description = "Describe a cluster, and write one bundle for each host. The first run needs --node, " +
        "--gateway, --bridge, --kafka and --cql. A later run takes only the options that change, keeps all others, " +
        "and shows each changed key. Below --defaults 0.8, a run with all five withdraws the hosts and networks that " +
        "it omits. A host may have several roles.")
final class ClusterInitCommand extends BaseCommand implements Runnable
{
    private static final String HOST = "NAME[=IP]";
    private static final String NETWORK = "CIDR";

    @Option(names = "--dir", required = true, paramLabel = "DIR",
        description = "Directory for the description, the keys and the bundles. Keep it secret, and back it up.")
    private Path dir;

    @Option(names = "--node", paramLabel = HOST,
        description = "A node's host; three times, in the order of ids. A name without an address is resolved now.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--gateway", paramLabel = HOST, description = "A gateway's host; repeatable.")
    private List<String> gateways = new ArrayList<>();

    @Option(names = "--bridge", paramLabel = HOST, description = "A bridge's host; repeatable.")
    private List<String> bridges = new ArrayList<>();

    @Option(names = "--feed", paramLabel = HOST, description = "A feed's host; repeatable.")
    private List<String> feeds = new ArrayList<>();

    @Option(names = "--standby", paramLabel = HOST, description = "The standby's host, at another site.")
    private String standby;

    @Option(names = "--kafka", paramLabel = "HOST:PORT,...", description = "Kafka's brokers.")
    private String kafka;

    @Option(names = "--cql", paramLabel = "HOST:PORT,...", description = "The CQL store's servers.")
    private String cql;

    @Option(names = "--replication", paramLabel = "N", description = "Replication factor in both stores. Default: 3")
    private Integer replication;

    @Option(names = "--event-archive", paramLabel = "FOLDER|none",
        description = "A folder that all hosts mount. The nodes copy their events there, and keep " +
            "three days of them. A first run with --defaults 0.8 needs it.")
    private String eventArchive;

    @Option(names = "--backup-to", paramLabel = "FOLDER|s3://BUCKET/PREFIX|none",
        description = "Where the first node puts a daily backup. Any value also schedules verify on the first " +
            "bridge. A first run with --defaults 0.8 needs it.")
    private String backupTo;

    @Option(names = "--operator", paramLabel = NETWORK,
        description = "Admit these addresses to ingress, archive, all status ports and the gateways; repeatable.")
    private List<String> operators = new ArrayList<>();

    @Option(names = "--client", paramLabel = NETWORK,
        description = "Admit these addresses, such as a TLS proxy's, to the gateways and the feeds' WebSocket; " +
            "repeatable.")
    private List<String> clients = new ArrayList<>();

    @Option(names = "--sbe-client", paramLabel = NETWORK,
        description = "Admit these addresses to ingress and the feeds; repeatable.")
    private List<String> sbeClients = new ArrayList<>();

    @Option(names = "--consumer", paramLabel = NETWORK,
        description = "Admit these addresses to the nodes' event stream; repeatable.")
    private List<String> consumers = new ArrayList<>();

    @Option(names = "--monitor", paramLabel = NETWORK,
        description = "Admit these addresses to all status ports; repeatable.")
    private List<String> monitors = new ArrayList<>();

    @Option(names = "--spare-udp", paramLabel = "PORT[-PORT]",
        description = "Leave these ephemeral UDP ports open for another service; repeatable.")
    private List<String> sparedUdp = new ArrayList<>();

    @Option(names = "--fix",
        description = "Serve FIX, with fix-certificate.pem and fix-key.pem of DIR/keys. Without them, certificates " +
            "are generated, and clients must trust DIR/keys/fix/ca.pem.")
    private Boolean hasFix;

    @Option(names = "--wireguard", description = "Encrypt the traffic between the hosts with WireGuard.")
    private Boolean hasWireGuard;

    @Option(names = "--package", paramLabel = "FILE.deb",
        description = "Put the package into each bundle, so that 'sh NAME.bundle' installs it and joins.")
    private Path deb;

    @Mixin
    private DefaultsOption defaults;

    @Option(names = "--set", paramLabel = "ROLE.KEY=VALUE",
        description = "Add or override a setting; repeatable. If it names /etc/lockstep/FILE, and DIR/keys has " +
            "FILE, the bundle carries that file.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--remove", paramLabel = "KEY[=ITEM]",
        description = "Remove a key of DIR/cluster.properties, or one item of its list; repeatable. Examples: " +
            "set.gateway.http.port, admit.client=192.0.2.7, hosts.feed, fix, wireguard.")
    private List<String> removals = new ArrayList<>();

    @Override
    public void run()
    {
        final DescriptionBuilder options = new DescriptionBuilder();
        if (!nodes.isEmpty())
        {
            options.hosts(Role.NODE, nodes);
        }
        Optional.ofNullable(hasFix).ifPresent(options::fix);
        Optional.ofNullable(hasWireGuard).ifPresent(options::wireGuard);
        options.hosts(Role.GATEWAY, gateways).hosts(Role.BRIDGE, bridges).hosts(Role.FEED, feeds)
            .hosts(Role.STANDBY, null == standby ? List.of() : List.of(standby))
            .admit(Audience.OPERATOR, operators).admit(Audience.CLIENT, clients).admit(Audience.CONSUMER, consumers)
            .admit(Audience.SBE_CLIENT, sbeClients).admit(Audience.MONITOR, monitors)
            .eventArchive(eventArchive).backupTo(backupTo)
            .stores(kafka, cql, replication).spareUdp(sparedUdp).debianPackage(deb).defaults(defaults.release());
        settings.forEach(options::set);
        final PrintWriter out = out();
        final ClusterDescription cluster = new ClusterDirectory(dir, out::println).change(options, removals);
        out.println("Carry it out over ssh with: " + new Instance(dir).command("cluster apply"));
        out.println("Or copy each bundle to its host, and run there as root, one host at a time: " +
            (cluster.debianPackage().isEmpty() ? "lockstep cluster join NAME.bundle" : "sh NAME.bundle"));
        out.println(cluster.networks(Audience.OPERATOR).isEmpty() ?
            "Without --operator, only the cluster's hosts reach the status ports." :
            "Then check the exchange with: " + new Instance(dir).command("smoke"));
        out.flush();
    }
}
