package io.lockstep.deploy.demo;

import io.lockstep.deploy.parts.StoreConnector;
import io.lockstep.deploy.parts.TopicReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import io.lockstep.json.Json;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Demo steps that request deposits and withdrawals through the topic {@code balance.operations}, as a payment system
 * would. Single-threaded.
 */
final class KafkaSteps
{
    /** The number of deposits that {@link #payInAndOut()} applies. */
    static final int DEPOSITS = 1;

    private final DemoContext world;
    private final CheckReporter checks;
    private final StoreConnector stores;

    KafkaSteps(final DemoContext world)
    {
        this.world = world;
        this.checks = world.checks();
        this.stores = new StoreConnector(world.instance());
    }

    /** Leaves the balance of account 1001 unchanged. */
    void payInAndOut() throws Exception
    {
        final long before = world.market().balance(DemoClient.SELLER, DemoClient.BTC)[0];
        final String deposit = operation("TransferIn", "kafka-1", "300000000");
        ask(deposit, deposit, operation("TransferOut", "kafka-2", "30000000000000000"), "{\"type\":\"TransferIn\"",
            operation("TransferOut", "kafka-3", "300000000"));
        final List<String> expected = List.of(
            "NONE", "NONE", "INSUFFICIENT_BALANCE", "MALFORMED_MESSAGE", "NONE");
        checks.eventually("deposit, duplicate, overdraft, malformed record, withdrawal: " + expected, () ->
        {
            final List<String> codes = codes();
            return codes.equals(expected) ? "" : codes.toString();
        });
        world.balance(DemoClient.SELLER, DemoClient.BTC, before, 0);
    }

    private static String operation(final String type, final String requestId, final String amount)
    {
        return "{\"type\":\"" + type + "\",\"data\":{\"request_id\":\"" + requestId + "\",\"user_id\":" +
            DemoClient.SELLER + ",\"asset_id\":" + DemoClient.BTC + ",\"amount\":" + amount + "}}";
    }

    private void ask(final String... operations) throws Exception
    {
        try (KafkaProducer<String, String> producer =
            new KafkaProducer<>(stores.kafkaSettings(), new StringSerializer(), new StringSerializer()))
        {
            for (final String operation : operations)
            {
                producer.send(new ProducerRecord<>(
                    stores.topic("balance.operations"), Long.toString(DemoClient.SELLER), operation)).get();
            }
        }
    }

    /** Returns the result codes, ordered by the offset of their request. */
    private List<String> codes()
    {
        final Map<Long, String> codes = new TreeMap<>();
        try (TopicReader reader = new TopicReader(stores.kafkaSettings()))
        {
            reader.read(stores.topic("balance.operations.results"), 0, Integer.MAX_VALUE, (record) ->
            {
                final Map<String, Object> answer =
                    Json.asObject(Json.parse(new String(record.value(), StandardCharsets.UTF_8)));
                codes.put(((Number)answer.get("offset")).longValue(), String.valueOf(answer.get("code")));
            });
        }
        return new ArrayList<>(codes.values());
    }
}
