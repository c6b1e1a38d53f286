package io.lockstep.tools.roles;

import java.util.LinkedHashMap;
import java.util.Map;

import static io.lockstep.tools.roles.ProcessRole.FEED;
import static io.lockstep.tools.roles.ProcessRole.NODE;
import static io.lockstep.tools.roles.ProcessRole.STANDBY;

/**
 * The settings of each role, wherever it runs. They have three parts: those that follow from the placement, those of
 * the stores, and the tuning. Every method returns a new, mutable map in the order of a properties file.
 */
public final class RoleDescription
{
    private final Map<String, String> values = new LinkedHashMap<>();

    private RoleDescription()
    {
    }

    /** All three parts, for the process of a role with this index. */
    public static Map<String, String> settings(final Placement placement, final ProcessRole role, final int index)
    {
        final Map<String, String> settings = placed(placement, role, index);
        settings.putAll(stores(placement.stores(), role));
        settings.putAll(tuning(role));
        return settings;
    }

    /** What a role sets in place of its process's defaults. It is safe on any network, and on default stores. */
    public static Map<String, String> tuning(final ProcessRole role)
    {
        final RoleDescription tuning = new RoleDescription();
        switch (role)
        {
            case NODE -> tuning.put("profile", "durable").put("start.requires.peers", 2);
            case GATEWAY -> tuning.put("http.max.connections", 4_096).put("websocket.max.connections", 2_048);
            // Cassandra rejects a batch above 50 KiB. The limit in flight keeps a slow replica from timing out.
            case BRIDGE -> tuning.put("cql.batch.partitions", 500).put("cql.batch.bytes", 40_000)
                .put("cql.max.in.flight", 16).put("batch.max.events", 3_000);
            default -> tuning.values.clear();
        }
        return tuning.values;
    }

    /** @param stores null if the exchange has none. */
    public static Map<String, String> stores(final StoreEndpoints stores, final ProcessRole role)
    {
        final RoleDescription settings = new RoleDescription();
        if (null != stores && ProcessRole.GATEWAY == role)
        {
            settings.put("cql.contact", stores.cql());
        }
        if (null != stores && ProcessRole.BRIDGE == role)
        {
            settings.put("kafka.bootstrap", stores.kafka())
                .put("kafka.replication", stores.replication())
                .put("cql.contact", stores.cql())
                .put("cql.datacenter", stores.datacenter())
                .put("cql.keyspace.replication",
                    "{'class':'NetworkTopologyStrategy','" + stores.datacenter() + "':" + stores.replication() + "}")
                // Disable tablets, which lack lightweight transactions before ScyllaDB 2025.4. Other stores reject this
                // option, which is harmless.
                .put("cql.keyspace.options", "AND tablets={'enabled':false}")
                .put("cql.sync.ms", 10_000);
        }
        return settings.values;
    }

    public static Map<String, String> placed(final Placement placement, final ProcessRole role, final int index)
    {
        final RoleDescription settings = new RoleDescription();
        settings.put("node.id", NODE == role ? index : null)
            .put("http.host", placement.httpHost(role, index))
            .put("http.port", placement.httpPort(role, index));
        if (NODE == role || STANDBY == role)
        {
            settings.put("cluster.members", placement.nodes().members())
                .put("principals.file", placement.principalsFile());
        }
        else
        {
            settings.put("cluster.ingress", placement.nodes().ingress())
                .put("cluster.archives", placement.nodes().archives())
                .put("cluster.egress.host", placement.clusterHost(role, index))
                .put("cluster.key.file", placement.keyFile(role.word()));
        }
        settings.put("aeron.dir", placement.aeronDir(role, index))
            .put("events.archive.dir", STANDBY == role ? null : placement.eventArchiveDir());
        switch (role)
        {
            case GATEWAY -> settings.gateway(placement, index);
            case BRIDGE -> settings.put("journal.dir", placement.dataDir(role, index))
                .put("operations.key.file", placement.operationsKeyFile());
            case FEED -> settings.put("data.dir", placement.dataDir(role, index))
                .put("feed.host", placement.feedHost(index))
                .put("feed.port", placement.basePort(role, index));
            case STANDBY -> settings.put("data.dir", placement.dataDir(role, index))
                .put("standby.host", placement.clusterHost(role, index))
                .put("standby.port", placement.basePort(role, index));
            default -> settings.put("data.dir", placement.dataDir(role, index));
        }
        return settings.values;
    }

    private void gateway(final Placement placement, final int index)
    {
        final String others = placement.otherStatusPages();
        put("api.keys.file", placement.apiKeysFile());
        // Only the first gateway imports the key file. Another gateway's copy may still hold keys that were revoked at
        // the first.
        put("api.keys.import", 0 == index ? null : false);
        put("model.file", placement.modelFile(index));
        put("operations.processes", placement.nodes().statusPages() + (null == others ? "" : "," + others));
        if (null != placement.feedStatusPages())
        {
            put("feed.status", placement.feedStatusPages()).put("feed.key.file", placement.keyFile(FEED.word()));
        }
        final Integer fixPort = placement.fixPort(index);
        if (null != fixPort)
        {
            put("fix.order.entry.port", fixPort)
                .put("fix.drop.copy.port", fixPort + 1)
                .put("fix.market.data.port", fixPort + 2)
                .put("fix.tls.certificate.file", placement.fixCertificateFile())
                .put("fix.tls.key.file", placement.fixKeyFile());
        }
    }

    private RoleDescription put(final String key, final Object value)
    {
        if (null != value)
        {
            values.put(key, value.toString());
        }
        return this;
    }
}
