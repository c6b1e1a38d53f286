package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** The connection and security settings shared by all Kafka clients of the bridge and its tools. */
public final class KafkaClients
{
    /** Timeout of one API call, including its retries. */
    static final int API_TIMEOUT_MS = 15_000;

    private static final int REQUEST_TIMEOUT_MS = 10_000;
    private static final int GROUP_TIMEOUT_MS = 10_000;

    private KafkaClients()
    {
    }

    /** Returns the common client settings plus the given ones, which alternate between name and value. */
    public static Map<String, Object> settings(final SettlementConfiguration configuration, final Object... settings)
    {
        final Map<String, Object> all = new HashMap<>();
        all.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, configuration.kafkaBootstrap());
        all.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_TIMEOUT_MS);
        // Disable JMX: registering the clients' unused metrics takes a tenth of the bridge's start-up time.
        all.put(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        for (int i = 0; i < settings.length; i += 2)
        {
            all.put((String)settings[i], settings[i + 1]);
        }
        all.putAll(configuration.kafkaAccess().kafkaSettings(configuration.kafkaSaslMechanism()));
        return all;
    }

    public static Admin admin(final SettlementConfiguration configuration)
    {
        return Admin.create(settings(configuration, CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, API_TIMEOUT_MS));
    }

    /** Lists the topics. On a timeout it probes the brokers, because a wrong security protocol looks the same. */
    static Set<String> topicNames(final Admin admin, final SettlementConfiguration configuration)
        throws ExecutionException, InterruptedException
    {
        try
        {
            return admin.listTopics().names().get();
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof TimeoutException)
            {
                BrokerListenerChecker.requireSameProtocol(configuration);
            }
            throw ex;
        }
    }

    /** Returns the settings of the consumer of balance.operations. */
    public static Map<String, Object> groupSettings(final SettlementConfiguration configuration, final String group)
    {
        return settings(configuration,
            ConsumerConfig.GROUP_ID_CONFIG, group,
            ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false,
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
            ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
            ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
            // The partitions of a dead process stay unread for this long.
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, GROUP_TIMEOUT_MS,
            ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, GROUP_TIMEOUT_MS,
            ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class,
            ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    }
}
