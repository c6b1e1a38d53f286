package io.lockstep.settlement.cql;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Packs rows into requests. For the store, an extra request costs more than an extra row, and an extra partition more
 * than an extra row in the same partition. So a partition's rows stay together, and partitions with the same replicas
 * share a request, which the driver sends to one of those replicas. Immutable.
 */
final class RowPacker
{
    /** Below Cassandra's default batch size limit of 50 KiB, as estimated by {@link Row#sizeBytes()}. */
    static final int SAFE_REQUEST_BYTES = 40_000;

    private final int maxPartitions;
    private final int maxSharedBytes;
    private final int maxRequestBytes;
    private final ReplicaLocator locator;

    interface Target
    {
        /** The list is valid during the call. */
        void send(List<Row> request) throws InterruptedException;
    }

    private static final class Request
    {
        private final List<Row> rows = new ArrayList<>();
        private int bytes;
        private int partitions;

        private void end(final Target target) throws InterruptedException
        {
            if (!rows.isEmpty())
            {
                target.send(rows);
            }
            rows.clear();
            bytes = 0;
            partitions = 0;
        }
    }

    /**
     * @param maxSharedBytes limits a request that spans several partitions. Stores log size warnings only for such
     *     requests.
     */
    RowPacker(final int maxPartitions, final int maxSharedBytes, final ReplicaLocator locator)
    {
        this.maxPartitions = maxPartitions;
        this.maxSharedBytes = maxSharedBytes;
        this.maxRequestBytes = Math.max(maxSharedBytes, SAFE_REQUEST_BYTES);
        this.locator = locator;
    }

    /** Each request goes out as soon as it is full, so that the store works while the next is built. */
    void pack(final Collection<Row> rows, final Target target) throws InterruptedException
    {
        final Map<Set<?>, Request> byReplicas = new LinkedHashMap<>();
        for (final List<Row> partition : partitions(rows))
        {
            add(partition, byReplicas.computeIfAbsent(locator.replicasOf(partition.get(0)), (key) -> new Request()),
                target);
        }
        for (final Request request : byReplicas.values())
        {
            request.end(target);
        }
    }

    /** Ordered by table, because Cassandra has a shorter path for a batch of one table. */
    private static List<List<Row>> partitions(final Collection<Row> rows)
    {
        final Map<List<Object>, List<Row>> byPartition = new LinkedHashMap<>(2 * rows.size());
        for (final Row row : rows)
        {
            byPartition.computeIfAbsent(row.partition(), (key) -> new ArrayList<>()).add(row);
        }
        final List<List<Row>> partitions = new ArrayList<>(byPartition.values());
        partitions.sort(Comparator.comparing((partition) -> partition.get(0).table()));
        return partitions;
    }

    private void add(final List<Row> partition, final Request request, final Target target) throws InterruptedException
    {
        long partitionBytes = 0;
        for (final Row row : partition)
        {
            partitionBytes += row.sizeBytes();
        }
        if (request.bytes + partitionBytes > maxSharedBytes)
        {
            request.end(target);
        }
        if (partitionBytes > maxRequestBytes)
        {
            split(partition, request, target);
        }
        else
        {
            request.rows.addAll(partition);
            request.bytes += (int)partitionBytes;
        }
        if (++request.partitions >= maxPartitions)
        {
            request.end(target);
        }
    }

    private void split(final List<Row> partition, final Request request, final Target target)
        throws InterruptedException
    {
        for (final Row row : partition)
        {
            final int rowBytes = row.sizeBytes();
            if (request.bytes + rowBytes > maxRequestBytes)
            {
                request.end(target);
            }
            request.rows.add(row);
            request.bytes += rowBytes;
        }
    }
}
