package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Creates the topics, and compares existing ones with the configuration. Settings are read back, because a broker may
 * accept one that it does not implement. Producers never create a topic. Single-threaded.
 */
public final class TopicProvisioner
{
    static final String VERSIONS = "the bridge needs Kafka 3.6, Redpanda 25.3 or later";

    private static final Logger LOG = LoggerFactory.getLogger(TopicProvisioner.class);
    private static final long VISIBLE_WITHIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long VISIBLE_POLL_MS = 20;
    /** Without these settings a broker would append a late request of a former writer. */
    private static final List<String> FENCE_SETTINGS =
        List.of(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG);

    private final Admin admin;
    private final SettlementConfiguration configuration;
    private final String prefix;

    public TopicProvisioner(final Admin admin, final SettlementConfiguration configuration)
    {
        this(admin, configuration, configuration.kafkaTopic(""));
    }

    /** The prefix is prepended to each topic name, in requests and in messages. */
    TopicProvisioner(final Admin admin, final SettlementConfiguration configuration, final String prefix)
    {
        this.admin = admin;
        this.configuration = configuration;
        this.prefix = prefix;
    }

    /**
     * Creates missing topics, corrects their settings, and checks their layout.
     *
     * @throws SinkHaltedException when a topic is unusable and cannot be corrected.
     */
    public void ensure() throws Exception
    {
        createMissing();
        final Map<String, TopicDescription> topics = describe(KafkaTopics.ALL);
        requireLayout(topics);
        correctSettings(topics);
        requireFence(KafkaTopics.ALL);
    }

    void createMissing() throws Exception
    {
        createMissing(KafkaTopics.ALL);
    }

    void createMissing(final List<String> topics) throws Exception
    {
        final Set<String> existing = KafkaClients.topicNames(admin, configuration);
        final List<NewTopic> missing = topics.stream().filter((topic) -> !existing.contains(prefix + topic))
            .map(this::newTopic).toList();
        if (missing.isEmpty())
        {
            return;
        }
        for (final Map.Entry<String, KafkaFuture<Void>> topic : admin.createTopics(missing).values().entrySet())
        {
            try
            {
                topic.getValue().get();
                LOG.info("topic created: {}", topic.getKey());
            }
            catch (final ExecutionException ex)
            {
                // Halt only for this exact class. Its subclasses, such as the errors for too few brokers or a missing
                // permission, may be transient: the runner halts only if they last.
                if (InvalidConfigurationException.class == ex.getCause().getClass())
                {
                    throw new SinkHaltedException("Kafka rejects the settings of " + topic.getKey() + ": " +
                        ex.getCause().getMessage() + "; " + VERSIONS);
                }
                if (!(ex.getCause() instanceof TopicExistsException))
                {
                    throw ex;
                }
            }
        }
    }

    private NewTopic newTopic(final String topic)
    {
        return new NewTopic(prefix + topic, KafkaTopics.partitions(topic), configuration.kafkaReplication())
            .configs(KafkaTopics.settings(topic, configuration));
    }

    /** Returns the descriptions by topic name, without the prefix. */
    Map<String, TopicDescription> describe(final Collection<String> topics) throws Exception
    {
        final Map<String, TopicDescription> described = new TreeMap<>();
        whenVisible(() -> admin.describeTopics(topics.stream().map(prefix::concat).toList()).allTopicNames())
            .forEach((name, topic) -> described.put(name.substring(prefix.length()), topic));
        return described;
    }

    void requireLayout(final Map<String, TopicDescription> topics)
    {
        final List<String> underReplicated = new ArrayList<>();
        topics.forEach((name, topic) ->
        {
            if (topic.partitions().size() != KafkaTopics.partitions(name) && !KafkaTopics.ANY_PARTITIONS.contains(name))
            {
                throw new SinkHaltedException("topic " + topic.name() + " has " + topic.partitions().size() +
                    " partitions instead of " + KafkaTopics.partitions(name) + "; delete it, then: settlement resume " +
                    "kafka; or set kafka.prefix if the topic is not the bridge's");
            }
            if (replicas(topic) < configuration.kafkaReplication())
            {
                underReplicated.add(
                    topic.name() + " has " + replicas(topic) + (underReplicated.isEmpty() ? " replicas" : ""));
            }
        });
        if (!underReplicated.isEmpty())
        {
            throw new SinkHaltedException("kafka.replication is " + configuration.kafkaReplication() + ", but " +
                String.join(" and ", underReplicated) +
                "; add replicas by a partition reassignment, then: settlement resume kafka");
        }
    }

    /** Returns the lowest replica count among the topic's partitions. */
    private static int replicas(final TopicDescription topic)
    {
        return topic.partitions().stream().mapToInt((partition) -> partition.replicas().size()).min().orElseThrow();
    }

    /** A topic that the bridge did not create has the brokers' defaults, which can lose records. */
    void correctSettings(final Map<String, TopicDescription> topics) throws Exception
    {
        final Map<String, Map<String, String>> changes = deviations(topics);
        if (changes.isEmpty())
        {
            return;
        }
        LOG.warn("topic settings are corrected to {}", changes);
        final Map<ConfigResource, Collection<AlterConfigOp>> request = new HashMap<>();
        changes.forEach((topic, settings) -> request.put(resource(topic), settings.entrySet().stream()
            .map((it) -> new AlterConfigOp(new ConfigEntry(it.getKey(), it.getValue()), AlterConfigOp.OpType.SET))
            .toList()));
        try
        {
            admin.incrementalAlterConfigs(request).all().get();
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof RetriableException)
            {
                throw ex;
            }
            throw new SinkHaltedException(
                "Kafka rejects these settings, which the topics need: " + changes + ": " + ex.getCause().getMessage() +
                "; set them as an administrator, then: settlement resume kafka");
        }
        final long deadlineNs = System.nanoTime() + VISIBLE_WITHIN_NS;
        for (Map<String, Map<String, String>> left = deviations(topics); !left.isEmpty(); left = deviations(topics))
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new TimeoutException("Kafka accepted these settings and does not report them: " + left);
            }
            TimeUnit.MILLISECONDS.sleep(VISIBLE_POLL_MS);
        }
    }

    /** Returns the settings to correct, by topic. Settings that the broker lacks are ignored: Redpanda has no ISR. */
    private Map<String, Map<String, String>> deviations(final Map<String, TopicDescription> topics) throws Exception
    {
        final Map<String, Map<String, String>> deviations = new TreeMap<>();
        readSettings(topics.keySet()).forEach((topic, config) ->
            KafkaTopics.settings(topic, configuration).forEach((setting, wanted) ->
            {
                final String found = value(config, setting);
                if (null != found && !isGoodEnough(topic, setting, wanted, found, replicas(topics.get(topic))))
                {
                    deviations.computeIfAbsent(topic, (key) -> new TreeMap<>()).put(setting, wanted);
                }
            }));
        return deviations;
    }

    private static boolean isGoodEnough(
        final String topic, final String setting, final String wanted, final String found, final int replicas)
    {
        return switch (setting)
        {
            // The bridge has always given engine.outputs unlimited retention, so that value is not an operator's choice
            // to keep.
            case TopicConfig.RETENTION_MS_CONFIG -> KafkaTopics.ENGINE_OUTPUTS.equals(topic) ? wanted.equals(found) :
                isKeptLongEnough(Long.parseLong(wanted), Long.parseLong(found));
            case TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG ->
                Integer.parseInt(found) >= Integer.parseInt(wanted) && Integer.parseInt(found) <= replicas;
            // Redpanda reports "none" for "uncompressed".
            case TopicConfig.COMPRESSION_TYPE_CONFIG -> wanted.equals(found) || "none".equals(found);
            default -> wanted.equals(found);
        };
    }

    /**
     * The operator may set retention in the bridge's configuration or on the topic. The longer one wins, because
     * deletion is irreversible. If the bridge's setting is at its default, the topic's value is always kept.
     */
    private static boolean isKeptLongEnough(final long wantedMs, final long foundMs)
    {
        return foundMs < 0 || SettlementConfiguration.KAFKA_RETENTION_DEFAULT_MS == wantedMs ||
            wantedMs >= 0 && foundMs >= wantedMs;
    }

    /**
     * Checks the fencing settings of topics before they are written. Any broker may answer, and one whose metadata lags
     * still reports the value from before a correction. So only a lasting deviation halts the sink.
     *
     * @throws SinkHaltedException when a topic would accept a late record.
     */
    public void requireFence(final Collection<String> topics) throws Exception
    {
        final long deadlineNs = System.nanoTime() + VISIBLE_WITHIN_NS;
        for (String gap = findFenceGap(topics); null != gap; gap = findFenceGap(topics))
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new SinkHaltedException(gap);
            }
            TimeUnit.MILLISECONDS.sleep(VISIBLE_POLL_MS);
        }
    }

    /** Describes the first fencing setting with a wrong value, or returns null. */
    private String findFenceGap(final Collection<String> topics) throws Exception
    {
        for (final Map.Entry<String, Config> topic : readSettings(topics).entrySet())
        {
            for (final String setting : FENCE_SETTINGS)
            {
                final String wanted = KafkaTopics.settings(topic.getKey(), configuration).get(setting);
                final String found = value(topic.getValue(), setting);
                if (null != wanted && !wanted.equals(found))
                {
                    final String rule = "topic " + prefix + topic.getKey() + " must have " + setting + "=" + wanted +
                        ", or records could be written twice; ";
                    if (null == found)
                    {
                        throw new SinkHaltedException(rule + "the broker ignores that setting: " + VERSIONS);
                    }
                    return rule + "it has " + found + "; set it, then: settlement resume kafka";
                }
            }
        }
        return null;
    }

    private static String value(final Config config, final String setting)
    {
        final ConfigEntry entry = config.get(setting);
        return null == entry ? null : entry.value();
    }

    private Map<String, Config> readSettings(final Collection<String> topics) throws Exception
    {
        final Map<String, Config> configs = new TreeMap<>();
        whenVisible(() -> admin.describeConfigs(topics.stream().map(this::resource).toList()).all())
            .forEach((resource, config) -> configs.put(resource.name().substring(prefix.length()), config));
        return configs;
    }

    private ConfigResource resource(final String topic)
    {
        return new ConfigResource(ConfigResource.Type.TOPIC, prefix + topic);
    }

    /** A new topic is unknown to some brokers for a moment. */
    static <T> T whenVisible(final Supplier<Future<T>> request) throws Exception
    {
        final long deadlineNs = System.nanoTime() + VISIBLE_WITHIN_NS;
        while (true)
        {
            try
            {
                return request.get().get();
            }
            catch (final ExecutionException ex)
            {
                if (!(ex.getCause() instanceof UnknownTopicOrPartitionException) || System.nanoTime() - deadlineNs >= 0)
                {
                    throw ex;
                }
                TimeUnit.MILLISECONDS.sleep(VISIBLE_POLL_MS);
            }
        }
    }

    /** Ignores missing topics. Waits for the broker's metadata, because createMissing skips a listed topic. */
    void delete(final Collection<String> topics) throws Exception
    {
        final Set<String> existing = new HashSet<>(admin.listTopics().names().get());
        existing.retainAll(topics.stream().map(prefix::concat).toList());
        admin.deleteTopics(existing).all().get();
        final long deadlineNs = System.nanoTime() + VISIBLE_WITHIN_NS;
        while (!Collections.disjoint(existing, admin.listTopics().names().get()) && System.nanoTime() - deadlineNs < 0)
        {
            TimeUnit.MILLISECONDS.sleep(VISIBLE_POLL_MS);
        }
    }
}
