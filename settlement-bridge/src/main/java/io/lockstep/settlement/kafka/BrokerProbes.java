package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Tests the broker features that the bridge relies on, using the bridge's own classes on scratch topics. Each probe
 * returns a detail for the report, and throws if the feature is missing. Single-threaded.
 */
public final class BrokerProbes implements AutoCloseable
{
    /** Name prefix of scratch topics and consumer groups. */
    public static final String PREFIX = "lockstep-check-";

    private static final String CLOCKS = "clocks";
    private static final int RECORDS = 1_000;
    private static final long TIMEOUT_S = 30;
    private static final List<String> CODECS = List.of("gzip", "snappy", "lz4", "zstd");
    private static final Set<AclOperation> TOPIC_RIGHTS = EnumSet.of(AclOperation.READ, AclOperation.WRITE,
        AclOperation.DELETE, AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);
    private static final WaitListener SILENT = (reason) ->
    {
    };

    private final SettlementConfiguration configuration;
    private final Admin admin;
    private final String group;
    private final String prefix;
    private final TopicProvisioner scratch;
    private final TopicTailReader tails;
    private final KafkaProducer<byte[], byte[]> producer;
    private final BrokerClock clock = new BrokerClock();
    private boolean hasGroup;

    /**
     * @param admin closed by the caller.
     * @param runId makes the scratch names unique.
     */
    public BrokerProbes(final SettlementConfiguration configuration, final Admin admin, final String runId)
    {
        this.configuration = configuration;
        this.admin = admin;
        group = PREFIX + runId;
        prefix = group + '.';
        scratch = new TopicProvisioner(admin, configuration, prefix);
        tails = new TopicTailReader(configuration);
        producer = new KafkaProducer<>(KafkaSink.producerSettings(configuration));
    }

    private static void require(final boolean holds, final String failure)
    {
        if (!holds)
        {
            throw new KafkaException(failure);
        }
    }

    /** Returns whether a request fails with the given exception. Other failures are rethrown. */
    private static boolean failsWith(final Class<? extends Exception> failure, final Future<?> request) throws Exception
    {
        try
        {
            request.get(TIMEOUT_S, TimeUnit.SECONDS);
            return false;
        }
        catch (final ExecutionException ex)
        {
            if (failure.isInstance(ex.getCause()))
            {
                return true;
            }
            throw ex;
        }
    }

    private TopicPartition partition(final String topic, final int partition)
    {
        return new TopicPartition(prefix + topic, partition);
    }

    /** Checks permissions and layout of the bridge's real topics, without changing them. */
    public String existingTopics() throws Exception
    {
        final Map<String, TopicDescription> existing = new TreeMap<>();
        for (final Map.Entry<String, KafkaFuture<TopicDescription>> topic : new TreeMap<>(admin.describeTopics(
            KafkaTopics.ALL.stream().map(configuration::kafkaTopic).toList(),
            new DescribeTopicsOptions().includeAuthorizedOperations(true)).topicNameValues()).entrySet())
        {
            try
            {
                if (!failsWith(UnknownTopicOrPartitionException.class, topic.getValue()))
                {
                    existing.put(
                        topic.getKey().substring(configuration.kafkaTopic("").length()), topic.getValue().get());
                }
            }
            catch (final ExecutionException ex)
            {
                throw new KafkaException(topic.getKey() + ": " + ex.getCause().getMessage(), ex);
            }
        }
        existing.forEach((name, topic) ->
        {
            final Set<AclOperation> missing = EnumSet.copyOf(TOPIC_RIGHTS);
            missing.removeAll(null == topic.authorizedOperations() ? TOPIC_RIGHTS : topic.authorizedOperations());
            require(missing.isEmpty(), "the user lacks " + missing + " on " + topic.name());
        });
        new TopicProvisioner(admin, configuration).requireLayout(existing);
        return existing.size() + " of " + KafkaTopics.ALL.size() + " exist";
    }

    /**
     * Tests the permission to delete topics, by deleting one that does not exist. This runs before any scratch topic is
     * created, so that none is left that the user cannot remove.
     */
    public String scratchRights() throws Exception
    {
        try
        {
            failsWith(UnknownTopicOrPartitionException.class, admin.deleteTopics(Set.of(prefix + CLOCKS)).all());
        }
        catch (final ExecutionException ex)
        {
            require(!(ex.getCause() instanceof TopicAuthorizationException),
                "the user needs all permissions on the topics that begin with " + PREFIX);
            throw ex;
        }
        return "topics " + prefix + "*";
    }

    public String createTopics() throws Exception
    {
        scratch.createMissing();
        scratch.requireLayout(scratch.describe(KafkaTopics.ALL));
        return KafkaTopics.ALL.size() + " topics, replication " + configuration.kafkaReplication();
    }

    /** Checks that a wrong topic setting can be corrected, and that the brokers report the fencing settings. */
    public String topicSettings() throws Exception
    {
        admin.incrementalAlterConfigs(Map.of(
            new ConfigResource(ConfigResource.Type.TOPIC, prefix + KafkaTopics.ENGINE_OUTPUTS),
            List.of(new AlterConfigOp(new ConfigEntry(TopicConfig.RETENTION_MS_CONFIG, "86400000"),
            AlterConfigOp.OpType.SET)))).all().get();
        scratch.ensure();
        return "altered and read back";
    }

    /** Tests the lease, and sets the clock for the records of later probes. */
    public String writerLease() throws Exception
    {
        final TopicPartition partition = partition(KafkaTopics.WRITER, 0);
        final WriterLease first = new WriterLease(partition, "first", new InFlightMarker());
        final WriterLease second = new WriterLease(partition, "second", new InFlightMarker());
        require(null == first.take(tails, producer), "a free lease could not be taken");
        require("first".equals(second.take(tails, producer)), "a second writer took a held lease");
        first.release();
        require(null == second.take(tails, producer), "a released lease could not be taken");
        clock.set(second.clock().nowMs(), System.nanoTime());
        return "taken, defended and handed over";
    }

    /** Writes to a partition of each broker, and compares the append times. */
    public String brokerClocks() throws Exception
    {
        final int brokers = admin.describeCluster().nodes().get().size();
        admin.createTopics(Set.of(new NewTopic(prefix + CLOCKS, 2 * brokers, configuration.kafkaReplication())
            .configs(KafkaTopics.settings(KafkaTopics.WRITER, configuration)))).all().get();
        final Map<Integer, Long> leastAheadMs = new TreeMap<>();
        final Map<Integer, Long> mostAheadMs = new TreeMap<>();
        for (final TopicPartitionInfo info : scratch.describe(Set.of(CLOCKS)).get(CLOCKS).partitions())
        {
            final TopicPartition partition = partition(CLOCKS, info.partition());
            final long beforeMs = System.currentTimeMillis();
            // The record's create time is 1. Reading 1 back shows that the broker ignores LogAppendTime.
            final long offset = producer.send(new ProducerRecord<>(partition.topic(), info.partition(), 1L, null,
                new byte[1])).get(TIMEOUT_S, TimeUnit.SECONDS).offset();
            final long afterMs = System.currentTimeMillis();
            final long brokerMs = tails.last(partition, offset + 1).timestamp();
            require(1 != brokerMs, "message.timestamp.type=LogAppendTime has no effect");
            final int leader = null == info.leader() ? -1 : info.leader().id();
            leastAheadMs.merge(leader, brokerMs - afterMs, Math::max);
            mostAheadMs.merge(leader, brokerMs - beforeMs, Math::min);
        }
        final long skewMs = Collections.max(leastAheadMs.values()) - Collections.min(mostAheadMs.values());
        require(skewMs <= BrokerClock.SKEW_MS, "they differ by " + skewMs + " ms, the limit is " + BrokerClock.SKEW_MS +
            "; ms ahead of this machine, by broker: " + leastAheadMs);
        return "ms ahead of this machine, by broker: " + leastAheadMs;
    }

    /** Checks that the brokers reject an expired record. Otherwise a former writer is not fenced. */
    public String timestampLimit() throws Exception
    {
        final long ageMs = BrokerClock.REJECTED_AFTER_MS + BrokerClock.SKEW_MS;
        // If the record is accepted, it does no harm: no later probe depends on this topic's offsets.
        final ProducerRecord<byte[], byte[]> late = new ProducerRecord<>(
            prefix + KafkaTopics.BALANCE_RESULTS, 0, clock.nowMs() - ageMs, null, new byte[1]);
        require(failsWith(InvalidTimestampException.class, producer.send(late)), "a record that is " + ageMs +
            " ms old was accepted despite message.timestamp.before.max.ms; " + TopicProvisioner.VERSIONS);
        return "a record that is " + ageMs + " ms old is rejected";
    }

    /**
     * Checks that idempotent writes get consecutive offsets, and that a lookup by timestamp reads them all back, up to
     * the end offset that {@link EndOffsetResolver} finds.
     */
    public String writeAndResume() throws Exception
    {
        final List<TopicPartition> partitions = TopicResumeState.partitions(prefix);
        final AckTrackingProducer sends = new AckTrackingProducer(producer, new SinkStatus());
        final long firstMs = clock.nowMs();
        for (final TopicPartition partition : partitions)
        {
            final long timestampMs = clock.nowMs();
            sends.expect(partition, 0);
            sends.send(LongStream.range(0, RECORDS).mapToObj((seq) -> numbered(partition, timestampMs, seq)).toList());
        }
        sends.await();
        final Map<TopicPartition, Long> ends =
            new EndOffsetResolver(configuration, tails, clock).await(partitions, SILENT);
        for (final TopicPartition partition : partitions)
        {
            final List<Long> found = new ArrayList<>();
            tails.readSince(partition, firstMs, ends.get(partition),
                (record) -> found.add(RecordHeaders.get(record, RecordHeaders.EVENT_SEQ)));
            require(LongStream.range(0, RECORDS).boxed().toList().equals(found), partition + " ends at offset " +
                ends.get(partition) + " and returns " + found.size() + " records, not the " + RECORDS + " in order");
        }
        require(!tails.isLogEnd(partitions.get(0), RECORDS - 1), "a fetch at the log end offset is out of range");
        return RECORDS + " records in each of " + partitions.size() + " partitions";
    }

    private static ProducerRecord<byte[], byte[]> numbered(
        final TopicPartition partition, final long timestampMs, final long seq)
    {
        final byte[] text = RecordHeaders.text(seq);
        final ProducerRecord<byte[], byte[]> record =
            new ProducerRecord<>(partition.topic(), partition.partition(), timestampMs, text, new byte[500]);
        record.headers().add(RecordHeaders.EVENT_SEQ, text);
        return record;
    }

    /** Checks that balance.operations is readable with every compression codec that a producer may use. */
    public String compression() throws Exception
    {
        final TopicPartition partition = partition(KafkaTopics.BALANCE_OPERATIONS, 0);
        for (final String codec : CODECS)
        {
            final Map<String, Object> settings = new HashMap<>(KafkaSink.producerSettings(configuration));
            settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, codec);
            final byte[] value = RecordHeaders.text(codec.hashCode());
            final KafkaProducer<byte[], byte[]> compressing = new KafkaProducer<>(settings);
            try
            {
                final long offset = compressing.send(new ProducerRecord<>(partition.topic(), 0, clock.nowMs(), null,
                    value)).get(TIMEOUT_S, TimeUnit.SECONDS).offset();
                final ConsumerRecord<byte[], byte[]> stored = tails.last(partition, offset + 1);
                require(Arrays.equals(value, stored.value()), "a " + codec + " record came back changed");
            }
            finally
            {
                compressing.close(Duration.ZERO);
            }
        }
        return String.join(", ", CODECS);
    }

    /** Checks that a committed offset keeps its metadata, and that a non-member cannot commit. */
    public String consumerGroup() throws Exception
    {
        final TopicPartition partition = partition(KafkaTopics.BALANCE_OPERATIONS, 0);
        final Map<String, Object> settings = KafkaClients.groupSettings(configuration, group);
        try (KafkaConsumer<byte[], byte[]> owner = new KafkaConsumer<>(settings);
            KafkaConsumer<byte[], byte[]> stranger = new KafkaConsumer<>(settings))
        {
            owner.subscribe(Set.of(partition.topic()));
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
            while (owner.assignment().isEmpty())
            {
                require(System.nanoTime() - deadlineNs < 0, "the group has assigned nothing in " + TIMEOUT_S +
                    " s; does __consumer_offsets ask for more replicas than there are brokers?");
                owner.poll(Duration.ofMillis(100));
            }
            hasGroup = true;
            owner.commitSync(Map.of(partition, new OffsetAndMetadata(0, group)));
            final OffsetAndMetadata committed = stranger.committed(Set.of(partition)).get(partition);
            require(null != committed && group.equals(committed.metadata()), "the commit came back as " + committed);
            try
            {
                stranger.commitSync(Map.of(partition, new OffsetAndMetadata(1)));
            }
            catch (final CommitFailedException ex)
            {
                return "joined, committed with metadata, and fenced a non-member";
            }
            throw new KafkaException("a consumer outside the group could commit an offset");
        }
    }

    public String removeScratch() throws Exception
    {
        final List<String> topics = new ArrayList<>(KafkaTopics.ALL);
        topics.add(CLOCKS);
        try
        {
            if (hasGroup)
            {
                failsWith(GroupIdNotFoundException.class, admin.deleteConsumerGroups(Set.of(group)).all());
            }
        }
        finally
        {
            scratch.delete(topics);
        }
        return "topics and group deleted";
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(() -> producer.close(Duration.ZERO), tails);
    }
}
