package io.lockstep.settlement.verify;

import io.lockstep.sbe.common.BalanceReason;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.kafka.RecordHeaders;
import org.agrona.collections.LongArrayList;
import org.apache.kafka.clients.consumer.ConsumerRecord;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares balance.events with the balance legs of one range of events.
 * <p>
 * Retention deletes the oldest records of each partition, but every leg after the first retained record must be
 * present. Offsets count every record ever written, so a lost leg cannot be mistaken for an expired one.
 * Single-threaded.
 */
final class BalanceTopicCheck
{
    private static final List<String> AMOUNTS = List.of("delta_avail", "delta_frozen", "avail", "frozen");
    private static final List<String> AS_IN_LEDGER = List.of(
        "event_seq", "leg", "user_id", "asset_id", "version", "event_type", "ref_id", "counterparty_user_id", "note");
    private static final Set<String> MONEY_TYPES =
        Stream.of(BalanceReason.values()).map(MoneyMovementModel::word).collect(Collectors.toSet());
    private static final long NONE_RETAINED = Long.MAX_VALUE;

    private final Check check = new Check("kafka " + KafkaTopics.BALANCE_EVENTS);
    private final Map<Integer, Partition> partitions = new TreeMap<>();
    private final StreamCheck stream;
    private final EventModel model;
    private final ExpectedLegs legs;
    private long newestSeq;
    private long baseSeq;

    private static final class Partition
    {
        private final BitSet seen = new BitSet();
        private long deleted;
        private long firstId = NONE_RETAINED;
        private long previousId;
        private boolean isResumed;
    }

    BalanceTopicCheck(final StreamCheck stream, final EventModel model)
    {
        this.stream = stream;
        this.model = model;
        legs = model.tables().legs();
        check.tally(Check.REPEATS, 0);
    }

    private Partition partition(final int number)
    {
        return partitions.computeIfAbsent(number, (any) -> new Partition());
    }

    /** After a restore the topic may begin at the fork. */
    void beginAfter(final long eventSeq)
    {
        baseSeq = eventSeq;
    }

    void onPartition(final int number, final long beginOffset, final boolean isResumed)
    {
        partition(number).deleted = beginOffset;
        partition(number).isResumed = isResumed;
        partition(number).firstId = isResumed ? 0 : NONE_RETAINED;
    }

    void onRecord(final ConsumerRecord<byte[], byte[]> stored)
    {
        final TopicRecord record = new TopicRecord(stored, check);
        final Partition partition = partition(stored.partition());
        final long id = identify(record);
        final boolean isInOrder = id > partition.previousId;
        partition.previousId = id;
        newestSeq = Math.max(newestSeq, ExpectedLegs.eventSeq(id));
        if (NONE_RETAINED == partition.firstId)
        {
            partition.firstId = id;
            partition.deleted = stored.offset();
        }
        if (ExpectedLegs.NONE != id && !stream.isInRange(ExpectedLegs.eventSeq(id)))
        {
            if (ExpectedLegs.eventSeq(id) < stream.firstSeq())
            {
                check.failRepeated(() -> ExpectedLegs.name(id) + ", which follows later ones,");
            }
            return;
        }

        check.countItem();
        final ExpectedLegs.Place place = legs.find(id);
        if (null == place)
        {
            record.fail("value", "matches no balance leg");
            return;
        }
        final BitSet seen = partition(place.partition()).seen;
        if (seen.get(place.index()))
        {
            check.failRepeated(() -> ExpectedLegs.name(id));
        }
        else if (!isInOrder)
        {
            record.fail("order", "has " + ExpectedLegs.name(id) + " after a later one");
        }
        seen.set(place.index());
        record.expectPartition(place.partition());
        compare(record, legs.row(place));
    }

    /** Returns the leg's id. If headers and value disagree, the value wins when it matches an expected leg. */
    private long identify(final TopicRecord record)
    {
        final long byHeaders =
            ExpectedLegs.id(record.header(RecordHeaders.EVENT_SEQ), record.header(RecordHeaders.LEG));
        final long byValue = ExpectedLegs.id(record.number("event_seq"), record.number("leg"));
        final ExpectedLegs.Place place = byHeaders == byValue ? null : legs.find(byValue);
        return ExpectedLegs.NONE == byHeaders || null != place && Stream.of("user_id", "asset_id", "version")
            .allMatch((field) -> legs.row(place).number(field) == record.number(field)) ? byValue : byHeaders;
    }

    private void compare(final TopicRecord record, final ExpectedRow leg)
    {
        record.expectKey(leg.text("user_id"));
        record.expectHeaders(Map.of(RecordHeaders.EVENT_SEQ, leg.text("event_seq"), RecordHeaders.LEG, leg.text("leg"),
            RecordHeaders.CHAIN_ID, Long.toUnsignedString(stream.chainId())));
        if (record.json().isMissingNode())
        {
            record.fail("value", "is not a JSON object");
            return;
        }

        final Map<String, Object> fields = new HashMap<>();
        AS_IN_LEDGER.forEach((field) -> fields.put(field, leg.get(field)));
        final int scale = model.reference().assetScale(leg.number("asset_id"));
        for (final String amount : AMOUNTS)
        {
            fields.put(amount, BigDecimal.valueOf(leg.number(amount), scale).toPlainString());
            fields.put(amount + "_raw", leg.text(amount));
        }
        fields.put("asset", model.reference().assetCode(leg.number("asset_id")));
        fields.put("time_ns", Long.toString(model.timeNs(leg.number("event_seq"))));
        fields.put("site_epoch",
            MONEY_TYPES.contains(leg.text("event_type")) ? model.site().fieldAt(leg.number("event_seq")) : null);
        fields.forEach(record::expectField);
        record.expectNoFieldsBut(fields.keySet());
    }

    Check finish()
    {
        final List<String> scopes = new ArrayList<>();
        for (int number = 0; number < KafkaTopics.BALANCE_PARTITIONS; number++)
        {
            final Partition partition = partition(number);
            requireRetained(number, partition);
            scopes.add("partition " + number + retained(partition));
        }
        check.note(partitions.values().stream().allMatch((partition) -> 0 == partition.deleted) ?
            "from event " + (baseSeq + 1) + " on" : "older ones deleted by Kafka: " + String.join(", ", scopes));
        return check;
    }

    private static String retained(final Partition partition)
    {
        if (0 == partition.deleted)
        {
            return " from event 1 on";
        }
        if (partition.isResumed)
        {
            return " from offset " + partition.deleted + " on";
        }
        return NONE_RETAINED == partition.firstId ?
            " has none left" : " from event " + ExpectedLegs.eventSeq(partition.firstId) + " on";
    }

    private void requireRetained(final int number, final Partition partition)
    {
        final LongArrayList ids = legs.ids(number);
        final long[] deletedLegs = legs.deletedByKafka();
        final long deletedBefore = deletedLegs[number];
        for (int i = partition.seen.nextClearBit(0); i < ids.size(); i = partition.seen.nextClearBit(i + 1))
        {
            final long id = ids.getLong(i);
            if (ExpectedLegs.eventSeq(id) <= baseSeq)
            {
                check.tally("before the topic's start at a fork", 1);
            }
            else if (partition.deleted > 0 && id < partition.firstId)
            {
                deletedLegs[number]++;
            }
            else
            {
                check.failMissing(() -> ExpectedLegs.name(id));
            }
        }
        if (deletedLegs[number] > Math.max(deletedBefore, partition.deleted))
        {
            check.fail("partition " + number + " lacks " + deletedLegs[number] +
                " legs before its first record, but only " + partition.deleted + " were deleted");
        }
    }

    long newestSeq()
    {
        return newestSeq;
    }
}
