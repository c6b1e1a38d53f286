package io.lockstep.deploy.instance;

import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The number of servers per store. A store's replicas use the same ports on different loopback addresses: {@code kafka}
 * listens on 127.0.0.1, {@code kafka2} on 127.0.0.2. A store is named by {@link Instance#KAFKA} or {@link
 * Instance#CASSANDRA}, and replicas count from 1. Immutable.
 *
 * @param brokers Kafka brokers; also the topics' replication factor.
 * @param cqlNodes Cassandra nodes; also the keyspace's replication factor.
 */
public record StoreLayout(int brokers, int cqlNodes)
{
    /** One server per store, without authentication. */
    public static final StoreLayout SINGLE = new StoreLayout(1, 1);
    /** The smallest replica count that keeps a quorum after one failure. */
    public static final int REPLICAS = 3;

    private static final String BROKERS = "kafka.brokers";
    private static final String CQL_NODES = "cql.nodes";

    /** If either store is replicated, both enforce authentication and authorisation. */
    public boolean isSecured()
    {
        return !equals(SINGLE);
    }

    public int replicas(final String store)
    {
        return Instance.KAFKA.equals(store) ? brokers : cqlNodes;
    }

    public boolean isReplicated(final String store)
    {
        return replicas(store) > 1;
    }

    /** Process names of both stores, slowest to start first. */
    public List<String> processes()
    {
        return Instance.STORES.stream().flatMap((store) -> processes(store).stream()).toList();
    }

    public List<String> processes(final String store)
    {
        return IntStream.rangeClosed(1, replicas(store)).mapToObj((replica) -> process(store, replica)).toList();
    }

    /** All servers of a store as {@code host:port,host:port}. */
    public String addresses(final String store, final int port)
    {
        return IntStream.rangeClosed(1, replicas(store)).mapToObj((replica) -> host(replica) + ":" + port)
            .collect(Collectors.joining(","));
    }

    public static String process(final String store, final int replica)
    {
        return 1 == replica ? store : store + replica;
    }

    public static String host(final int replica)
    {
        return "127.0.0." + replica;
    }

    /** The store that a process serves, or the name itself for any other process. */
    public static String storeOf(final String process)
    {
        return Instance.STORES.stream().filter(process::startsWith).findFirst().orElse(process);
    }

    /** The replica number of a store's process, such as 2 for {@code kafka2}; 1 for any other process. */
    public static int replicaOf(final String process)
    {
        final String suffix = process.substring(storeOf(process).length());
        return suffix.isEmpty() ? 1 : Integer.parseInt(suffix);
    }

    void writeTo(final Properties properties)
    {
        if (!equals(SINGLE))
        {
            properties.setProperty(BROKERS, Integer.toString(brokers));
            properties.setProperty(CQL_NODES, Integer.toString(cqlNodes));
        }
    }

    static StoreLayout readFrom(final Properties properties)
    {
        return new StoreLayout(Integer.parseInt(properties.getProperty(BROKERS, "1")),
            Integer.parseInt(properties.getProperty(CQL_NODES, "1")));
    }
}
