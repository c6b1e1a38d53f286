package io.lockstep.tools.roles;

/** Where Kafka and the CQL store are, and how many replicas they keep. */
public record StoreEndpoints(String kafka, String cql, String datacenter, String replication)
{
    /** The name that Cassandra and ScyllaDB give their data centre by default. */
    public static final String DEFAULT_DATACENTER = "datacenter1";
}
