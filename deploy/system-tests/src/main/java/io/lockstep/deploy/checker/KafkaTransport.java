package io.lockstep.deploy.checker;

import io.lockstep.deploy.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import io.lockstep.json.Json;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Produces requests to {@code balance.operations}, and correlates each result by the request's partition and offset.
 */
final class KafkaTransport implements Transport, AutoCloseable
{
    private record Place(long partition, long offset)
    {
    }

    private static final String OPERATIONS = "balance.operations";
    private static final String RESULTS = OPERATIONS + ".results";

    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final Map<Place, CompletableFuture<String>> answers = new ConcurrentHashMap<>();
    private final ClientHistory history;
    private final Thread thread;
    private volatile boolean isClosed;

    KafkaTransport(final String broker, final ClientHistory history)
    {
        this.history = history;
        producer = new KafkaProducer<>(
            Map.of("bootstrap.servers", broker), new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", broker, "isolation.level", "read_committed"),
            new StringDeserializer(), new StringDeserializer());
        final List<TopicPartition> partitions = consumer.partitionsFor(RESULTS).stream()
            .map((info) -> new TopicPartition(RESULTS, info.partition())).toList();
        consumer.assign(partitions);
        consumer.endOffsets(partitions).forEach(consumer::seek);
        thread = new Thread(history.guarded(this::readAnswers), "kafka-client");
        thread.start();
    }

    @Override
    public void send(final Request request, final AnswerHandler handler)
    {
        final Action.Money money = (Action.Money)request.actions().get(0);
        final String value = "{\"type\":\"" + (RequestKind.DEPOSIT == request.kind() ? "TransferIn" : "TransferOut") +
            "\",\"data\":" + GatewayCall.json(new TreeMap<>(Map.of(
                "request_id", money.transferId(), "user_id", money.accountId(), "asset_id", money.assetId(),
                "amount", money.amount(), "timestamp", request.timestampMs()))) + '}';
        producer.send(new ProducerRecord<>(OPERATIONS, Long.toString(money.accountId()), value), (written, error) ->
        {
            if (null != error)
            {
                handler.onAnswer(
                    ActionResult.onAll(request, ActionResult.Outcome.UNKNOWN, "not written"), error.toString());
                return;
            }
            answer(new Place(written.partition(), written.offset())).thenAccept((text) -> history.read(
                request, text, () -> List.of(verdict(money, Json.asObject(Json.parse(text)))), handler));
        });
    }

    private CompletableFuture<String> answer(final Place place)
    {
        return answers.computeIfAbsent(place, (key) -> new CompletableFuture<>());
    }

    private static ActionResult verdict(final Action.Money money, final Map<String, Object> json)
    {
        if (!Boolean.TRUE.equals(json.get("success")))
        {
            return ActionResult.rejected(json.get("code").toString());
        }
        return new ActionResult(ActionResult.Outcome.SUCCESS, "", Boolean.TRUE.equals(json.get("duplicate")), 0,
            Json.number(json.get("event_seq")), 0, 0, List.of(), null, List.of(
            new Balance(money.assetId(), Json.number(json.get("avail_raw")), Json.number(json.get("frozen_raw")))));
    }

    private void readAnswers()
    {
        while (!isClosed)
        {
            for (final ConsumerRecord<String, String> result : consumer.poll(Duration.ofMillis(100)))
            {
                final Map<String, Object> json = Json.asObject(Json.parse(result.value()));
                if (!answer(new Place(Json.number(json.get("partition")), Json.number(json.get("offset"))))
                    .complete(result.value()))
                {
                    history.fail("a record of " + OPERATIONS + " has a second result: " + result.value());
                }
            }
        }
    }

    @Override
    public void close()
    {
        isClosed = true;
        Await.until(TIMEOUT_MS, () -> !thread.isAlive());
        consumer.close();
        producer.close(Duration.ZERO);
    }
}
