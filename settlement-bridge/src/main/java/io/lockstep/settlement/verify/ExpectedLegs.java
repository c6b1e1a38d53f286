package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;
import io.lockstep.settlement.kafka.KafkaTopics;
import org.agrona.collections.LongArrayList;
import org.apache.kafka.common.utils.Utils;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The expected balance legs of one range of events, in order per partition of balance.events. A leg shares its packed
 * bytes with its balance_ledger row. Single-threaded.
 */
final class ExpectedLegs
{
    /** Sentinel id of an invalid leg. */
    static final long NONE = -1;

    private static final long LEGS_PER_EVENT = 8;

    private final List<LongArrayList> ids = new ArrayList<>();
    private final List<List<byte[]>> rows = new ArrayList<>();
    private final long[] deletedByKafka = new long[KafkaTopics.BALANCE_PARTITIONS];

    /** A leg's partition, and its index in that partition's list. */
    record Place(int partition, int index)
    {
    }

    ExpectedLegs()
    {
        clear();
    }

    /** Returns a leg's id. Ids ascend in stream order. */
    static long id(final long eventSeq, final long leg)
    {
        return eventSeq < 1 || eventSeq > Long.MAX_VALUE / LEGS_PER_EVENT || leg < 0 || leg >= LEGS_PER_EVENT ?
            NONE : eventSeq * LEGS_PER_EVENT + leg;
    }

    static long eventSeq(final long id)
    {
        return id / LEGS_PER_EVENT;
    }

    static String name(final long id)
    {
        return "event " + eventSeq(id) + " leg " + id % LEGS_PER_EVENT;
    }

    /** Returns the partition that Kafka's default partitioner chooses for an account. */
    static int partition(final long accountId)
    {
        final byte[] key = Long.toString(accountId).getBytes(StandardCharsets.US_ASCII);
        return Utils.toPositive(Utils.murmur2(key)) % KafkaTopics.BALANCE_PARTITIONS;
    }

    void add(final ExpectedRow leg, final byte[] packed)
    {
        final int partition = partition(leg.number("user_id"));
        ids.get(partition).addLong(id(leg.number("event_seq"), leg.number("leg")));
        rows.get(partition).add(packed);
    }

    /** Returns null if the range has no such leg. */
    Place find(final long id)
    {
        for (int partition = 0; partition < ids.size(); partition++)
        {
            final int index = java.util.Collections.binarySearch(ids.get(partition), id);
            if (index >= 0)
            {
                return new Place(partition, index);
            }
        }
        return null;
    }

    ExpectedRow row(final Place place)
    {
        return new ExpectedRow(Table.BALANCE_LEDGER, rows.get(place.partition).get(place.index));
    }

    LongArrayList ids(final int partition)
    {
        return ids.get(partition);
    }

    /**
     * Returns, per partition, the count of legs before its first retained record. The caller updates it across ranges.
     */
    long[] deletedByKafka()
    {
        return deletedByKafka;
    }

    void clear()
    {
        ids.clear();
        rows.clear();
        for (int partition = 0; partition < KafkaTopics.BALANCE_PARTITIONS; partition++)
        {
            ids.add(new LongArrayList());
            rows.add(new ArrayList<>());
        }
    }
}
