package io.lockstep.settlement.kafka;

import io.lockstep.client.Checkpoint;
import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Determines, when a session starts, which records each topic already holds. A topic may be ahead of engine.outputs,
 * because it is written first; those records are not written again. It may be behind, if it was deleted or a broker
 * lost its tail; the sink then starts early enough to refill it. Single-threaded.
 */
final class TopicResumeState
{
    private static final Logger LOG = LoggerFactory.getLogger(TopicResumeState.class);
    private static final long NO_LEG = -1;
    private static final int LEGS_PER_EVENT = 16;
    /** Number of trailing events of engine.outputs whose legs are compared with balance.events. */
    private static final int EVENTS_COMPARED = 1_024;
    /** Upper bound of batch.max.events. A partition with a lost tail is refilled from one full batch earlier. */
    private static final int MAX_BATCH = 10_000;

    private final TopicTailReader tails;
    private final TopicPartition outputs;
    private final long outputsEnd;
    /** The event after which engine.outputs and balance.events begin. */
    private final Checkpoint base;
    private final SinkPosition newest;
    private final long lastReferenceSeq;
    private final long[] lastLeg = new long[KafkaTopics.BALANCE_PARTITIONS];
    /**
     * The eventSeq of each partition's record at offset 0. It is read only for a refill from event 1, and is otherwise
     * 0.
     */
    private final long[] firstLegSeq = new long[KafkaTopics.BALANCE_PARTITIONS];
    private final long firstReferenceSeq;
    private final SettlementConfiguration configuration;
    private final SinkPosition start;
    private long chainId;

    /**
     * @param ends the settled end offsets of all {@link #partitions}.
     * @param referenceData reloaded from reference.data.
     * @param tracker knows how far an unfinished refill has come, and the position if its record has expired.
     * @param seed null unless engine.outputs is empty, and is to begin at a fork.
     */
    TopicResumeState(
        final SettlementConfiguration configuration, final TopicTailReader tails, final Map<TopicPartition, Long> ends,
        final ReferenceData referenceData, final TopicTracker tracker,
        final TopicSeed seed) throws Exception
    {
        this.configuration = configuration;
        this.tails = tails;
        outputs = new TopicPartition(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS), 0);
        final TopicPartition reference = new TopicPartition(configuration.kafkaTopic(KafkaTopics.REFERENCE_DATA), 0);
        outputsEnd = ends.get(outputs);
        newest = null == seed ? lastOutput(tails, tracker, outputs, outputsEnd) : seed.start();
        base = null == seed ? base(tails, tracker, outputs, outputsEnd) : seed.start().checkpoint();
        if (base.eventSeq() + outputsEnd < newest.eventSeq())
        {
            throw new SinkHaltedException(outputs.topic() + " ends with event " + newest.eventSeq() +
                ", but only " + outputsEnd + " records were ever written to it: it lacks the first events; " +
                KafkaTopics.rebuildAdvice(KafkaTopics.ENGINE_OUTPUTS));
        }
        chainId = newest.chainId();
        referenceData.clear();
        lastReferenceSeq = tails.referenceData(reference, ends.get(reference), referenceData);
        boolean hadLegs = false;
        for (int partition = 0; partition < lastLeg.length; partition++)
        {
            final TopicPartition balances =
                new TopicPartition(configuration.kafkaTopic(KafkaTopics.BALANCE_EVENTS), partition);
            hadLegs |= ends.get(balances) > 0;
            lastLeg[partition] = lastLeg(balances, ends.get(balances));
        }
        final boolean hadReference = ends.get(reference) > 0;
        final long complete = null == seed ? completeSeq(hadReference, hadLegs, tracker) : base.eventSeq();
        firstReferenceSeq = 0 == complete ? firstEventSeq(reference, ends) : 0;
        for (int partition = 0; 0 == complete && partition < lastLeg.length; partition++)
        {
            firstLegSeq[partition] = firstEventSeq(
                new TopicPartition(configuration.kafkaTopic(KafkaTopics.BALANCE_EVENTS), partition), ends);
        }
        // With new topics, the first batch's legs may be stored while engine.outputs is still empty. So use the chain
        // id that was read from the legs, too.
        start = complete == newest.eventSeq() ? new SinkPosition(chainId, newest.checkpoint()) :
            positionAfter(complete);
        if (start.eventSeq() < newest.eventSeq())
        {
            LOG.warn("a topic is behind engine.outputs; rewriting its missing records after event {}",
                start.eventSeq());
        }
    }

    /**
     * Returns the event up to which all topics are complete. Before the base, only reference.data needs to have events.
     */
    private long completeSeq(final boolean hadReference, final boolean hadLegs, final TopicTracker tracker)
        throws Exception
    {
        if (!hadReference || tracker.refilledSeq() < base.eventSeq())
        {
            return 0;
        }

        return Math.max(base.eventSeq(), hadLegs ? Math.min(tracker.refilledSeq(), completeUntil()) : 0);
    }

    private SinkPosition positionAfter(final long eventSeq) throws Exception
    {
        return 0 != eventSeq && base.eventSeq() == eventSeq ?
            new SinkPosition(chainId, base) : tails.positionAfter(outputs, outputsEnd, newest, eventSeq);
    }

    /** Returns the event after which engine.outputs begins. Call it only if {@link #lastOutput} succeeds. */
    static Checkpoint base(
        final TopicTailReader tails, final TopicTracker tracker, final TopicPartition outputs, final long end)
        throws Exception
    {
        final ConsumerRecord<byte[], byte[]> last = tails.last(outputs, end);
        if (null == last)
        {
            return 0 == end ? Checkpoint.START : tracker.keptBase();
        }

        return RecordHeaders.startsAfter(last);
    }

    Checkpoint base()
    {
        return base;
    }

    /** Returns the position after the last event that engine.outputs has or had. */
    static SinkPosition lastOutput(
        final TopicTailReader tails, final TopicTracker tracker, final TopicPartition outputs, final long end)
        throws Exception
    {
        final SinkPosition kept = tracker.positionAt(end);

        return null != kept && tails.hasExpired(outputs, end) ? kept : tails.position(outputs, end);
    }

    /** Returns all partitions that the sink writes events to. */
    static List<TopicPartition> partitions(final String topicPrefix)
    {
        return KafkaTopics.MADE_FROM_EVENTS.stream()
            .flatMap((topic) -> IntStream.range(0, KafkaTopics.partitions(topic))
            .mapToObj((partition) -> new TopicPartition(topicPrefix + topic, partition))).toList();
    }

    private long firstEventSeq(final TopicPartition partition, final Map<TopicPartition, Long> ends) throws Exception
    {
        final ConsumerRecord<byte[], byte[]> first = tails.first(partition, ends.get(partition));
        return null == first ? 0 : RecordHeaders.get(first, RecordHeaders.EVENT_SEQ);
    }

    private long lastLeg(final TopicPartition balances, final long end) throws Exception
    {
        final ConsumerRecord<byte[], byte[]> last = tails.last(balances, end);
        if (null == last)
        {
            // If the end offset is above 0, retention has deleted the partition's records. They count as written, and
            // are not written again.
            return 0 == end ? NO_LEG : legKey(newest.eventSeq(), LEGS_PER_EVENT - 1);
        }
        final long itsChainId = RecordHeaders.get(last, RecordHeaders.CHAIN_ID);
        if (0 != chainId && itsChainId != chainId)
        {
            throw new SinkHaltedException(balances + " holds chain " + Long.toUnsignedString(itsChainId) +
                ", other topics " + Long.toUnsignedString(chainId) + "; " + SinkHaltedException.FOREIGN_CURE);
        }
        chainId = itsChainId;
        return legKey(
            RecordHeaders.get(last, RecordHeaders.EVENT_SEQ), (int)RecordHeaders.get(last, RecordHeaders.LEG));
    }

    private long completeUntil() throws Exception
    {
        final long[] expected = new long[lastLeg.length];
        Arrays.fill(expected, NO_LEG);
        final EventView view = new EventView();
        tails.read(outputs, EVENTS_COMPARED, outputsEnd, (record) ->
        {
            if (view.wrap(new UnsafeBuffer(record.value()), 0).isKnown() &&
                null == record.headers().lastHeader(RecordHeaders.SKIPPED))
            {
                LedgerLegs.forEach(view, (leg) ->
                    expected[partition(KafkaSink.key(leg.accountId()))] = legKey(leg.eventSeq(), leg.leg()));
            }
        });
        long complete = newest.eventSeq();
        for (int partition = 0; partition < lastLeg.length; partition++)
        {
            if (expected[partition] > lastLeg[partition])
            {
                complete = Math.min(complete, Math.max(0, lastLeg[partition] / LEGS_PER_EVENT - MAX_BATCH));
            }
        }
        return complete;
    }

    /** Matches Kafka's default partitioner. Deduplication needs the partition before the record is sent. */
    static int partition(final byte[] key)
    {
        return Utils.toPositive(Utils.murmur2(key)) % KafkaTopics.BALANCE_PARTITIONS;
    }

    private static long legKey(final long eventSeq, final int leg)
    {
        return eventSeq * LEGS_PER_EVENT + leg;
    }

    /** Returns the position up to which every topic is complete. */
    SinkPosition start()
    {
        return start;
    }

    /** Returns the last event of engine.outputs. */
    SinkPosition newest()
    {
        return newest;
    }

    long outputsEnd()
    {
        return outputsEnd;
    }

    boolean hasOutput(final long eventSeq)
    {
        return eventSeq <= newest.eventSeq();
    }

    boolean hasReference(final long eventSeq)
    {
        requireNotBefore(firstReferenceSeq, eventSeq, KafkaTopics.REFERENCE_DATA);
        return eventSeq <= lastReferenceSeq;
    }

    boolean hasLeg(final int partition, final long eventSeq, final int leg)
    {
        if (eventSeq <= base.eventSeq())
        {
            return true;
        }
        requireNotBefore(firstLegSeq[partition], eventSeq, KafkaTopics.BALANCE_EVENTS);
        return legKey(eventSeq, leg) <= lastLeg[partition];
    }

    /**
     * Halts if a topic begins after an event that it should have. A recreated topic that already has a record cannot be
     * refilled, because Kafka cannot insert records before it.
     */
    private void requireNotBefore(final long firstSeq, final long eventSeq, final String topic)
    {
        if (eventSeq < firstSeq)
        {
            throw new SinkHaltedException(configuration.kafkaTopic(topic) + " begins with event " + firstSeq +
                ", and lacks event " + eventSeq + "; " + KafkaTopics.rebuildAdvice(topic));
        }
    }
}
