package io.lockstep.deploy.hosts;

import io.lockstep.deploy.process.UsageFailure;
import io.lockstep.net.ReplyPorts;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.lockstep.deploy.hosts.HostFiles.DATA;
import static io.lockstep.deploy.hosts.HostFiles.ETC;

/** The content of ROLE.properties on one host. Not thread-safe. */
final class RoleSettings
{
    static final String FIX_CERTIFICATE = ETC + "fix-certificate.pem";
    static final String FIX_KEY = ETC + "fix-key.pem";

    /** The firewall decides who reaches a TCP port. */
    private static final String EVERY_INTERFACE = "0.0.0.0";

    private final Map<String, String> values = new LinkedHashMap<>();
    private final ClusterDescription cluster;
    private final String host;

    private RoleSettings(final ClusterDescription cluster, final String host)
    {
        this.cluster = cluster;
        this.host = host;
    }

    static Map<String, String> of(final ClusterDescription cluster, final String host, final Role role)
    {
        final Map<String, String> settings = standard(cluster, host, role);
        settings.putAll(cluster.overrides(role));
        return settings;
    }

    /** @throws UsageFailure if a setting puts a listener where the firewall or the other hosts do not expect it. */
    static void requireReachable(final ClusterDescription cluster, final Role role)
    {
        final Map<String, String> standard = standard(cluster, cluster.hosts(role).get(0), role);
        cluster.overrides(role).forEach((key, value) ->
        {
            final String expected = standard.get(key);
            if (key.matches("http\\.host|.*\\.ports?") && !value.equals(expected))
            {
                final String option = "--set " + role.word() + "." + key + "=" + value + ": ";
                if (null == expected)
                {
                    throw new UsageFailure(option + "the firewall would not guard this port; add --fix");
                }
                if (!PortTable.isMovable(role, key))
                {
                    throw new UsageFailure(option + "must be " + expected + ", because the firewall and the other " +
                        "hosts rely on it; leave it out");
                }
                if (!value.matches("[1-9]\\d*"))
                {
                    throw new UsageFailure(option + "must be a fixed port, so that the firewall can guard it");
                }
            }
        });
    }

    private static Map<String, String> standard(final ClusterDescription cluster, final String host, final Role role)
    {
        final RoleSettings settings = new RoleSettings(cluster, host);
        switch (role)
        {
            case NODE -> settings.node();
            case GATEWAY -> settings.gateway();
            case BRIDGE -> settings.bridge();
            case FEED -> settings.feed();
            default -> settings.standby();
        }
        settings.values.putAll(cluster.defaults().settingsOf(role.word()));
        settings.values.put("aeron.dir", "/dev/shm/lockstep-" + role.word());
        settings.values.put("reply.ports", ReplyPorts.STANDARD.toString());
        settings.values.put("http.host", EVERY_INTERFACE);
        settings.values.put("http.port", Integer.toString(role.httpPort));
        if (!cluster.tunnels().isEmpty())
        {
            settings.values.put("datagram.bytes", WireGuard.DATAGRAM_BYTES);
        }
        return settings.values;
    }

    private void node()
    {
        values.put("node.id", Integer.toString(cluster.hosts(Role.NODE).indexOf(host)));
        member(Role.NODE);
        values.put("profile", "durable");
        values.put("start.requires.peers", "2");
    }

    private void standby()
    {
        member(Role.STANDBY);
        values.put("standby.host", cluster.clusterAddress(host));
        values.put("standby.port", Integer.toString(PortTable.STANDBY_BASE));
    }

    private void member(final Role role)
    {
        values.put("cluster.members", endpoints(Role.NODE, PortTable.NODE_BASE));
        values.put("data.dir", DATA + role.word());
        values.put("principals.file", HostFiles.PRINCIPALS);
    }

    private void client(final Role role)
    {
        final List<String> nodes = cluster.hosts(Role.NODE);
        values.put("cluster.ingress", IntStream.range(0, nodes.size())
            .mapToObj((id) -> id + "=" + cluster.clusterAddress(nodes.get(id)) + ":" + PortTable.INGRESS)
            .collect(Collectors.joining(",")));
        values.put("cluster.archives", endpoints(Role.NODE, PortTable.ARCHIVE));
        values.put("cluster.egress.host", cluster.clusterAddress(host));
        values.put("cluster.key.file", ETC + role.word() + ".key");
    }

    private void gateway()
    {
        client(Role.GATEWAY);
        values.put("operations.processes", Stream.of(Role.NODE, Role.BRIDGE, Role.STANDBY)
            .filter((role) -> !cluster.hosts(role).isEmpty())
            .map((role) -> endpoints(role, role.httpPort)).collect(Collectors.joining(",")));
        values.put("api.keys.file", HostFiles.API_KEYS);
        values.put("api.keys.import", Boolean.toString(0 == cluster.hosts(Role.GATEWAY).indexOf(host)));
        if (Boolean.parseBoolean(
            cluster.overrides(Role.GATEWAY).getOrDefault("api.keys.import", values.get("api.keys.import"))))
        {
            values.put("api.keys.source.file", ETC + "api-keys.properties");
        }
        values.put("cql.contact", cluster.get(ClusterDescription.CQL));
        // The gateway reads what the bridge writes.
        cluster.overrides(Role.BRIDGE).forEach((key, value) ->
        {
            if ("cql.datacenter".equals(key) || "cql.keyspace".equals(key))
            {
                values.put(key, value);
            }
        });
        if (!cluster.hosts(Role.FEED).isEmpty())
        {
            values.put("feed.status", endpoints(Role.FEED, Role.FEED.httpPort));
            values.put("feed.key.file", ETC + "feed.key");
        }
        if (cluster.hasFix())
        {
            values.put("fix.order.entry.port", Integer.toString(PortTable.FIX_BASE));
            values.put("fix.drop.copy.port", Integer.toString(PortTable.FIX_BASE + 1));
            values.put("fix.market.data.port", Integer.toString(PortTable.FIX_BASE + 2));
            values.put("fix.host", EVERY_INTERFACE);
            if (!cluster.overrides(Role.GATEWAY).containsKey("http.tls.certificate.file"))
            {
                values.put("fix.tls.certificate.file", FIX_CERTIFICATE);
                values.put("fix.tls.key.file", FIX_KEY);
            }
        }
    }

    private void bridge()
    {
        final String replication = cluster.get(ClusterDescription.REPLICATION);
        final String datacenter = cluster.overrides(Role.BRIDGE).getOrDefault("cql.datacenter", "datacenter1");
        client(Role.BRIDGE);
        values.put("journal.dir", DATA + "journal");
        values.put("kafka.bootstrap", cluster.get(ClusterDescription.KAFKA));
        values.put("kafka.replication", replication);
        values.put("cql.contact", cluster.get(ClusterDescription.CQL));
        values.put("cql.keyspace.replication",
            "{'class':'NetworkTopologyStrategy','" + datacenter + "':" + replication + "}");
        // Before ScyllaDB 2025.4 tablets have no lightweight transactions. Other stores reject the option, harmlessly.
        values.put("cql.keyspace.options", "AND tablets={'enabled':false}");
        // Below the sizes of which Cassandra warns.
        values.put("cql.batch.partitions", "10");
        values.put("cql.batch.bytes", "4500");
    }

    private void feed()
    {
        client(Role.FEED);
        values.put("feed.host", cluster.clusterAddress(host));
        values.put("feed.port", Integer.toString(PortTable.FEED_BASE));
        values.put("websocket.host", EVERY_INTERFACE);
        values.put("data.dir", DATA + "feed");
    }

    private String endpoints(final Role role, final int port)
    {
        return cluster.hosts(role).stream().map((name) -> cluster.clusterAddress(name) + ":" + port)
            .collect(Collectors.joining(","));
    }
}
