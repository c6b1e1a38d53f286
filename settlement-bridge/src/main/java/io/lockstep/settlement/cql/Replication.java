package io.lockstep.settlement.cql;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A keyspace's replication map.
 *
 * @param options such as {@code class}, {@code replication_factor} and the names of data centres.
 */
record Replication(Map<String, String> options)
{
    private static final String CLASS = "class";
    private static final String FACTOR = "replication_factor";
    private static final Pattern ENTRY = Pattern.compile("'([^']*)'\\s*:\\s*(?:'([^']*)'|(\\[[^]]*]|\\d+))");

    static Replication parse(final String cqlMap)
    {
        final Map<String, String> options = new HashMap<>();
        for (final Matcher entry = ENTRY.matcher(cqlMap); entry.find();)
        {
            options.put(entry.group(1), null == entry.group(2) ? entry.group(3) : entry.group(2));
        }
        return new Replication(options);
    }

    boolean isSimple()
    {
        return options.getOrDefault(CLASS, "").endsWith("SimpleStrategy");
    }

    int replicasIn(final String datacenter)
    {
        final String value = options.getOrDefault(datacenter, options.getOrDefault(FACTOR, "0")).strip();
        if (value.startsWith("["))
        {
            // ScyllaDB lists racks, with one replica in each.
            return value.matches("\\[\\s*]") ? 0 : value.split(",").length;
        }
        // Cassandra writes 3/1 for three replicas of which one is transient and keeps no data.
        final String[] counts = value.split("/");
        return value.matches("\\d{1,9}(/\\d{1,9})?") ?
            Integer.parseInt(counts[0]) - (counts.length > 1 ? Integer.parseInt(counts[1]) : 0) : 0;
    }

    /** The local data centre always needs at least one replica, because all queries use LOCAL_QUORUM. */
    Map<String, Integer> replicasByDatacenter(final String localDatacenter)
    {
        final Map<String, Integer> replicas = new TreeMap<>();
        options.keySet().stream().filter((key) -> !CLASS.equals(key) && !FACTOR.equals(key))
            .forEach((datacenter) -> replicas.put(datacenter, replicasIn(datacenter)));
        replicas.put(localDatacenter, Math.max(1, replicasIn(localDatacenter)));
        return replicas;
    }
}
