package io.lockstep.settlement.kafka;

import io.lockstep.settlement.SettlementConfiguration;
import io.lockstep.settlement.SinkHaltedException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The topics: names, partitions and retention. Made at start by an administrator's request, never by a producer.
 * Stateless.
 */
public final class KafkaTopics
{
    /** Every event, SBE; its tail is the position. */
    public static final String ENGINE_OUTPUTS = "engine.outputs";
    /** Every balance leg, JSON. */
    public static final String BALANCE_EVENTS = "balance.events";
    /** Deposits and withdrawals in. */
    public static final String BALANCE_OPERATIONS = "balance.operations";
    /** What became of them. */
    public static final String BALANCE_RESULTS = "balance.operations.results";
    /** Assets, instruments, their states and fees, SBE, compacted: what a restarted sink needs to write amounts. */
    public static final String REFERENCE_DATA = "reference.data";
    /** Which bridge writes; a lease that it renews. */
    public static final String WRITER = "settlement.writer";
    /** What can be filled again. */
    static final List<String> MADE_FROM_EVENTS = List.of(ENGINE_OUTPUTS, BALANCE_EVENTS, REFERENCE_DATA);
    /** Partitions of the topics about balances, as the bridge makes them. */
    public static final int BALANCE_PARTITIONS = 4;

    private static final long VISIBLE_WITHIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long VISIBLE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final String FOR_EVER = "-1";
    private static final String WRITER_RETENTION_MS = "3600000";
    private static final Logger LOG = LoggerFactory.getLogger(KafkaTopics.class);
    private static final Map<String, Integer> PARTITIONS = Map.of(
        ENGINE_OUTPUTS, 1,
        REFERENCE_DATA, 1,
        WRITER, 1,
        BALANCE_EVENTS, BALANCE_PARTITIONS,
        BALANCE_OPERATIONS, BALANCE_PARTITIONS,
        BALANCE_RESULTS, BALANCE_PARTITIONS);
    /** Nothing depends on how many partitions these have. */
    private static final Set<String> ANY_PARTITIONS = Set.of(BALANCE_OPERATIONS, BALANCE_RESULTS);

    private KafkaTopics()
    {
    }

    /**
     * Check the topics, and make those that are missing.
     *
     * @param admin         connected.
     * @param configuration with replicas and retention.
     * @throws Exception when the broker cannot be reached.
     */
    static void ensure(final Admin admin, final SettlementConfiguration configuration)
        throws Exception
    {
        final Set<String> existing = admin.listTopics().names().get();
        final List<NewTopic> missing = new ArrayList<>();
        for (final Map.Entry<String, Integer> topic : PARTITIONS.entrySet())
        {
            if (!existing.contains(topic.getKey()))
            {
                missing.add(new NewTopic(topic.getKey(), topic.getValue(), configuration.kafkaReplication())
                    .configs(settings(topic.getKey(), configuration)));
            }
        }
        if (!missing.isEmpty())
        {
            create(admin, missing);
        }
        final Map<String, TopicDescription> topics = describe(admin);
        for (final TopicDescription topic : topics.values())
        {
            final int expected = PARTITIONS.get(topic.name());
            if (topic.partitions().size() != expected && !ANY_PARTITIONS.contains(topic.name()))
            {
                throw new SinkHaltedException("topic " + topic.name() + " has " + topic.partitions().size() +
                    " partitions instead of " + expected);
            }
        }
        if (missing.size() < PARTITIONS.size())
        {
            correct(admin, configuration, topics);
        }
    }

    /**
     * A topic may be older than the bridge, with the broker's defaults: then Kafka would in time delete what must stay.
     */
    private static void correct(
        final Admin admin, final SettlementConfiguration configuration, final Map<String, TopicDescription> topics)
        throws Exception
    {
        final List<ConfigResource> resources =
            topics.keySet().stream().map((name) -> new ConfigResource(ConfigResource.Type.TOPIC, name)).toList();
        final Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (final Map.Entry<ConfigResource, Config> topic : admin.describeConfigs(resources).all().get().entrySet())
        {
            final String name = topic.getKey().name();
            settings(name, configuration).forEach((setting, wanted) ->
            {
                final ConfigEntry found = topic.getValue().get(setting);
                if (null != found && !isGoodEnough(setting, wanted, found, topics.get(name)))
                {
                    LOG.warn("topic {} has {}={}, corrected to {}", name, setting, found.value(), wanted);
                    changes.computeIfAbsent(topic.getKey(), (key) -> new ArrayList<>())
                        .add(new AlterConfigOp(new ConfigEntry(setting, wanted), AlterConfigOp.OpType.SET));
                }
            });
        }
        try
        {
            admin.incrementalAlterConfigs(changes).all().get();
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof RetriableException)
            {
                throw ex;
            }
            throw new SinkHaltedException("Kafka refuses these settings, which the topics need: " +
                changes.entrySet().stream().map((change) -> change.getKey().name() + " " + change.getValue().stream()
                .map((op) -> op.configEntry().name() + "=" + op.configEntry().value()).toList()).sorted().toList() +
                ": " + ex.getCause().getMessage());
        }
    }

    private static boolean isGoodEnough(
        final String setting, final String wanted, final ConfigEntry found, final TopicDescription topic)
    {
        return switch (setting)
        {
            case TopicConfig.RETENTION_MS_CONFIG -> isKeptLongEnough(Long.parseLong(wanted), found.value());
            case TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG -> Integer.parseInt(found.value()) >= Math.min(
                Integer.parseInt(wanted), topic.partitions().get(0).replicas().size() - 1);
            default -> wanted.equals(found.value());
        };
    }

    /**
     * How long records are kept is the operator's choice, here or in Kafka. The longer time counts, because what is
     * deleted does not come back. A default is nobody's choice.
     */
    private static boolean isKeptLongEnough(final long wantedMs, final String found)
    {
        return FOR_EVER.equals(found) || SettlementConfiguration.KAFKA_RETENTION_DEFAULT_MS == wantedMs ||
            wantedMs >= 0 && Long.parseLong(found) >= wantedMs;
    }

    /**
     * Delete topics and what they hold; those that do not exist are no matter.
     *
     * @param admin connected.
     * @param names of the topics.
     * @throws Exception when the broker cannot be reached, or refuses.
     */
    static void delete(final Admin admin, final Collection<String> names) throws Exception
    {
        final Set<String> existing = new HashSet<>(admin.listTopics().names().get());
        existing.retainAll(names);
        admin.deleteTopics(existing).all().get();
        LOG.warn("topics deleted, to be filled again: {}", existing);
    }

    /** A topic that was just made may be unknown for a moment to the broker that is asked. */
    private static Map<String, TopicDescription> describe(final Admin admin) throws Exception
    {
        final long deadlineNs = System.nanoTime() + VISIBLE_WITHIN_NS;
        while (true)
        {
            try
            {
                return admin.describeTopics(PARTITIONS.keySet()).allTopicNames().get();
            }
            catch (final ExecutionException ex)
            {
                if (!(ex.getCause() instanceof UnknownTopicOrPartitionException) ||
                    System.nanoTime() - deadlineNs >= 0)
                {
                    throw ex;
                }
                LockSupport.parkNanos(VISIBLE_POLL_NS);
            }
        }
    }

    private static void create(final Admin admin, final List<NewTopic> missing) throws Exception
    {
        try
        {
            admin.createTopics(missing).all().get();
            LOG.info("topics created: {}", missing.stream().map(NewTopic::name).sorted().toList());
        }
        catch (final ExecutionException ex)
        {
            if (!(ex.getCause() instanceof TopicExistsException))
            {
                throw ex;
            }
        }
    }

    static Map<String, String> settings(final String topic, final SettlementConfiguration configuration)
    {
        final Map<String, String> settings = new HashMap<>();
        // A broker's own value may do nothing, and what one replica acknowledged would be lost with it.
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
            // The broker's size limit then applies to the expanded batch. Compressed, 30 KB can exceed a reader's heap.
            settings.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "uncompressed");
        }
        else
        {
            settings.put(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "CreateTime");
            settings.put(
                TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(WriterLease.REFUSED_AFTER_MS));
        }
        switch (topic)
        {
            case REFERENCE_DATA ->
                settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT);
            // Its end is the sink's position, so it is never deleted, whatever the broker does by default.
            case ENGINE_OUTPUTS ->
            {
                settings.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
                settings.put(TopicConfig.RETENTION_MS_CONFIG, FOR_EVER);
                settings.put(TopicConfig.RETENTION_BYTES_CONFIG, FOR_EVER);
            }
            default -> settings.put(
                TopicConfig.RETENTION_MS_CONFIG, Long.toString(configuration.kafkaRetentionBalancesMs()));
        }
        return settings;
    }
}
