package io.lockstep.settlement.kafka;

import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import static io.lockstep.settlement.kafka.KafkaTopics.BALANCE_EVENTS;
import static org.junit.jupiter.api.Assertions.assertEquals;

class TopicProvisionerTest
{
    private final SettlementConfiguration configuration = TestConfiguration.with();

    /** Each request goes to any broker, so one may report the old setting after another has reported the new one. */
    @Test
    void shouldNotHaltForABrokerWhoseMetadataIsStale() throws Exception
    {
        final Map<String, String> current = KafkaTopics.settings(BALANCE_EVENTS, configuration);
        final Map<String, String> stale = new HashMap<>(current);
        stale.put(TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG, Long.toString(Long.MAX_VALUE));
        final Queue<Map<String, String>> answers = new ArrayDeque<>(List.of(stale, stale, current));
        final Admin admin = (Admin)Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[]{Admin.class}, (self, method, args) -> result(answers.remove()));

        new TopicProvisioner(admin, configuration).requireFence(List.of(BALANCE_EVENTS));

        assertEquals(List.of(), List.copyOf(answers), "answers that were not awaited");
    }

    private static DescribeConfigsResult result(final Map<String, String> settings)
    {
        final Config config =
            new Config(settings.entrySet().stream().map((it) -> new ConfigEntry(it.getKey(), it.getValue())).toList());
        return new DescribeConfigsResult(Map.of(
            new ConfigResource(ConfigResource.Type.TOPIC, BALANCE_EVENTS), KafkaFuture.completedFuture(config)))
        {
        };
    }
}
