package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import org.apache.kafka.common.config.TopicConfig;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The names, partitions and settings of the topics.
 */
public final class KafkaTopics
{
    /** Every event, in SBE. The last record is the sink's position. */
    public static final String ENGINE_OUTPUTS = "engine.outputs";
    /** Every balance leg, in JSON. */
    public static final String BALANCE_EVENTS = "balance.events";
    /** Incoming deposit and withdrawal requests. */
    public static final String BALANCE_OPERATIONS = "balance.operations";
    /** One result per record of balance.operations. */
    public static final String BALANCE_RESULTS = "balance.operations.results";
    /** Assets, instruments, their status and fees, in SBE; compacted. A restarted sink needs it to format amounts. */
    public static final String REFERENCE_DATA = "reference.data";
    /** The writer lease. */
    public static final String WRITER = "settlement.writer";
    /** The topics that can be rebuilt from the event stream. */
    static final List<String> MADE_FROM_EVENTS = List.of(ENGINE_OUTPUTS, BALANCE_EVENTS, REFERENCE_DATA);
    /** Partition count with which the bridge creates the balance topics. */
    public static final int BALANCE_PARTITIONS = 4;

    /** Topics that work with any partition count. */
    static final Set<String> ANY_PARTITIONS = Set.of(BALANCE_OPERATIONS, BALANCE_RESULTS);
    static final List<String> ALL =
        List.of(ENGINE_OUTPUTS, BALANCE_EVENTS, REFERENCE_DATA, WRITER, BALANCE_OPERATIONS, BALANCE_RESULTS);

    private static final String WRITER_RETENTION_MS = "3600000";

    private KafkaTopics()
    {
    }

    /** Returns the advice on how to rebuild a topic that is derived from events. */
    static String rebuildAdvice(final String topic)
    {
        return "rebuild it: settlement rebuild-topic " + topic;
    }

    static int partitions(final String topic)
    {
        return BALANCE_EVENTS.equals(topic) || ANY_PARTITIONS.contains(topic) ? BALANCE_PARTITIONS : 1;
    }

    static Map<String, String> settings(final String topic, final SettlementConfiguration configuration)
    {
        final Map<String, String> settings = new HashMap<>();
        // With the brokers' defaults for these two, losing one replica could lose acknowledged records.
        settings.put(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false");
        settings.put(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
            Integer.toString((configuration.kafkaReplication() + 1) / 2));
        if (WRITER.equals(topic))
        {
            settings.put(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "LogAppendTime");
            settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
            settings.put(TopicConfig.RETENTION_MS_CONFIG, WRITER_RETENTION_MS);
            settings.put(TopicConfig.SEGMENT_MS_CONFIG, WRITER_RETENTION_MS);
            return settings;
        }
        if (BALANCE_OPERATIONS.equals(topic))
        {
            // Stored uncompressed, a batch must fit the broker's size limit after decompression. Otherwise a compressed
            // batch of 30 KB could expand beyond a consumer's heap.
            settings.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "uncompressed");
        }
        else
        {
            settings.put(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "CreateTime");
            settings.put(
                TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(BrokerClock.REJECTED_AFTER_MS));
        }
        switch (topic)
        {
            case REFERENCE_DATA ->
                settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
            // The last record is the sink's position, so the brokers' default retention must not apply.
            case ENGINE_OUTPUTS ->
            {
                settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
                settings.put(TopicConfig.RETENTION_MS_CONFIG, Long.toString(configuration.kafkaRetentionOutputsMs()));
                settings.put(
                    TopicConfig.RETENTION_BYTES_CONFIG, Long.toString(configuration.kafkaRetentionOutputsBytes()));
            }
            default -> settings.put(
                TopicConfig.RETENTION_MS_CONFIG, Long.toString(configuration.kafkaRetentionBalancesMs()));
        }
        return settings;
    }
}
