package io.lockstep.settlement.cql;

import io.lockstep.settlement.EventStreamFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingInt;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RowPackerTest
{
    private static final int REPLICA_SETS = 3;
    private static final ReplicaLocator RING =
        (row) -> Set.of(Math.floorMod(row.values()[0].hashCode(), REPLICA_SETS));

    private final List<Row> rows = new RowMapper().map(EventStreamFixture.random(1, 3_000).events());

    private List<List<Row>> pack(final int maxPartitions, final int maxBytes) throws InterruptedException
    {
        final List<List<Row>> requests = new ArrayList<>();
        new RowPacker(maxPartitions, maxBytes, RING).pack(rows, (request) -> requests.add(List.copyOf(request)));
        return requests;
    }

    private static long distinct(final List<Row> request, final Function<Row, Object> property)
    {
        return request.stream().map(property).distinct().count();
    }

    @ParameterizedTest
    @CsvSource({"1, 40000", "10, 4500", "8, 40000", "1000, 200000"})
    void shouldSendEachRowOnceToItsReplicasAndWithinTheLimits(final int maxPartitions, final int maxBytes)
        throws InterruptedException
    {
        final List<List<Row>> requests = pack(maxPartitions, maxBytes);
        final List<Row> sent = requests.stream().flatMap(List::stream).toList();
        assertEquals(rows.size(), sent.size());
        assertEquals(new HashSet<>(rows), new HashSet<>(sent));
        final int maxRequestBytes = Math.max(maxBytes, RowPacker.SAFE_REQUEST_BYTES);
        final Map<List<Object>, Integer> sizes =
            rows.stream().collect(groupingBy(Row::partition, summingInt(Row::sizeBytes)));
        final Set<List<Object>> seen = new HashSet<>();
        for (final List<Row> request : requests)
        {
            final long partitions = distinct(request, Row::partition);
            assertEquals(1, distinct(request, RING::replicasOf));
            assertTrue(partitions <= maxPartitions);
            assertTrue(request.stream().mapToInt(Row::sizeBytes).sum() <=
                (1 == partitions ? maxRequestBytes : maxBytes));
            request.stream().map(Row::partition).distinct().forEach((partition) -> assertTrue(
                seen.add(partition) || sizes.get(partition) > maxRequestBytes, partition + " was split"));
        }
    }

    @Test
    void shouldNeedOneRequestForEachSetOfReplicas() throws InterruptedException
    {
        assertEquals(REPLICA_SETS, pack(Integer.MAX_VALUE, Integer.MAX_VALUE).size());
    }
}
