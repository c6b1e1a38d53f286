package io.lockstep.settlement.operations;

import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.EmbeddedKafka;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.TopicProvisioner;
import io.lockstep.settlement.operations.BalanceOperationsConsumer.FailPoint;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.KafkaCheck;
import io.lockstep.settlement.verify.KafkaReader;
import io.lockstep.settlement.verify.StreamCheck;
import io.lockstep.testing.Await;
import io.lockstep.testing.TestPrincipals;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Tests exactly-once answers under duplicates and crashes, with a real broker and a real node. The bridge has only the
 * documented permissions, its clock is a minute slow, and answers are read with Kafka's default isolation.
 */
@Tag("system")
@Timeout(300)
class BalanceOperationsConsumerTest
{
    private static final long LAST_USER = (1L << 53) - 1;
    private static final long FIRST_USER = 100;
    private static final int PARTITIONS = 2;
    private static final String TOPIC = "balance.operations";
    private static final String RESULTS = "balance.operations.results";

    @TempDir
    private static Path directory;
    private static EmbeddedKafka kafka;
    private static Exchange exchange;
    private static SettlementConfiguration configuration;
    private static KafkaProducer<String, String> producer;

    private final OperationCounts counts = new OperationCounts();
    private final Map<String, String> answers = new TreeMap<>();
    private KafkaConsumer<String, String> results;
    private BalanceOperationsConsumer operations;
    private Exception failure;
    private int largestAnswerBytes;
    private FailPoint failAt;
    private int failCountdown;

    @BeforeAll
    static void start() throws Exception
    {
        final TestCertificate certificate = TestCertificate.create(directory, "broker");
        kafka = EmbeddedKafka.secured(directory, certificate, "bridge", "secret");
        kafka.setClockAhead(60_000);
        exchange = new Exchange();
        configuration = TestConfiguration.with(
            "kafka.bootstrap", kafka.bootstrap(),
            "kafka.key.file", Files.writeString(directory.resolve("kafka.key"), "bridge:secret").toString(),
            "kafka.tls", "on",
            "kafka.tls.ca.file", certificate.pemFile().toString(),
            "journal.dir", Files.createDirectory(directory.resolve("journal")).toString(),
            "cluster.ingress", exchange.cluster().ingressEndpoints(),
            "aeron.dir", exchange.cluster().clientAeronDirectoryName(),
            "operations.key.file", exchange.cluster().keyFile(TestPrincipals.CASHIER).toString());
        producer = new KafkaProducer<>(KafkaClients.settings(configuration, "linger.ms", 0),
            new StringSerializer(), new StringSerializer());
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.quietCloseAll(producer, exchange, kafka);
    }

    @BeforeEach
    void open() throws Exception
    {
        try (Admin admin = Admin.create(KafkaClients.settings(configuration)))
        {
            admin.createTopics(List.of(
                new NewTopic("balance.operations", PARTITIONS, (short)1),
                new NewTopic("balance.operations.results", 1, (short)1))).all().get();
            new TopicProvisioner(admin, configuration).ensure();
        }
        results = new KafkaConsumer<>(KafkaClients.settings(configuration),
            new StringDeserializer(), new StringDeserializer());
        final TopicPartition partition = new TopicPartition("balance.operations.results", 0);
        results.assign(List.of(partition));
        results.seekToBeginning(List.of(partition));
        // Logs on now. Later each step of the handshake would wait for one poll of the bridge.
        results.position(partition);
    }

    @AfterEach
    void close() throws Exception
    {
        CloseHelper.quietCloseAll(operations, results);
        Files.deleteIfExists(haltFile(TOPIC));
        Files.deleteIfExists(haltFile(RESULTS));
        try (Admin admin = Admin.create(KafkaClients.settings(configuration)))
        {
            admin.deleteTopics(List.of("balance.operations", "balance.operations.results")).all().get();
            admin.deleteConsumerGroups(List.of("lockstep-balance-operations")).all().get();
            Await.until("the topics are gone", () ->
            {
                try
                {
                    return admin.listTopics().names().get().stream().noneMatch((name) -> name.startsWith(TOPIC));
                }
                catch (final Exception ex)
                {
                    return false;
                }
            });
        }
    }

    private static void assertVerifyAcceptsTheAnswers()
    {
        final KafkaCheck topics = new KafkaCheck(new StreamCheck("no events"), new EventModel());
        try (KafkaReader reader = new KafkaReader(configuration))
        {
            reader.read(topics);
        }
        final List<String> lines = topics.finish().stream().map(Check::line).toList();
        assertEquals(2, lines.stream().filter((line) -> line.startsWith("ok    kafka " + TOPIC)).count(),
            lines::toString);
    }

    private static String send(final int partition, final String value) throws Exception
    {
        return send(new ProducerRecord<>(TOPIC, partition, null, value));
    }

    private static String send(final ProducerRecord<String, String> source) throws Exception
    {
        return source.partition() + "@" + producer.send(source).get().offset();
    }

    private static String operation(
        final String type, final Object requestId, final long userId, final int assetId, final long amount)
    {
        return "{\"type\":\"" + type + "\",\"data\":{\"request_id\":\"" + requestId + "\",\"user_id\":" + userId +
            ",\"asset_id\":" + assetId + ",\"amount\":" + amount + ",\"timestamp\":" + System.currentTimeMillis() +
            "}}";
    }

    /** Work until so many records are answered, and no more come. */
    private void awaitAnswers(final int count)
    {
        Await.until(() -> count + " answers, there are " + answers.size() + "; " + failure, () ->
        {
            work();
            return answers.size() >= count;
        });
    }

    /** As the bridge does it: whatever goes wrong, open again. */
    private void work()
    {
        try
        {
            if (null == operations)
            {
                operations = new BalanceOperationsConsumer(configuration, () -> false, (why) -> {}, this::onFailPoint);
            }
            operations.poll(counts);
        }
        catch (final Exception ex)
        {
            CloseHelper.quietClose(operations);
            operations = null;
            failure = ex;
        }
        for (final ConsumerRecord<String, String> answer : results.poll(Duration.ZERO))
        {
            largestAnswerBytes =
                Math.max(largestAnswerBytes, answer.serializedKeySize() + answer.serializedValueSize());
            final String place = field(answer.value(), "partition") + "@" + field(answer.value(), "offset");
            assertEquals(null, answers.put(place, answer.value()), "answered twice: " + place);
        }
    }

    private void onFailPoint(final FailPoint point)
    {
        if (point == failAt && 0 == --failCountdown)
        {
            throw new IllegalStateException("killed at " + point);
        }
    }

    /** Work until the point is reached for the count-th time, and fail there. */
    private void crashAt(final FailPoint point, final int count)
    {
        failAt = point;
        failCountdown = count;
        Await.until(() -> "the crash; " + failure, () ->
        {
            work();
            return 0 == failCountdown;
        });
        failAt = null;
    }

    private static String field(final String json, final String name)
    {
        return json.replaceAll(".*\"" + name + "\":\"?(.*?)\"?[,}].*", "$1");
    }

    private String message(final String place)
    {
        return field(answers.get(place), "code") + " " + answers.get(place).replaceAll(
            ".*\"message\":\"(.*?)\",\"code\".*", "$1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"50 | $0", "51 | ''", "52 | ,\"timestamp\":0"})
    void shouldGiveARepeatedRecordItsFirstAnswer(final long userId, final String timestamp) throws Exception
    {
        exchange.createAccount(userId);
        final String withdrawal =
            operation("TransferOut", "w", userId, 1, 50).replaceFirst(",\"timestamp\":[0-9]+", timestamp);
        final String first = send(0, withdrawal);
        send(0, operation("TransferIn", "d", userId, 1, 100));
        final long laterMs = System.currentTimeMillis() + 1_000;
        final String copy = send(new ProducerRecord<>(TOPIC, 0, laterMs, null, withdrawal));
        final String anew = send(0, operation("TransferOut", "w", userId, 1, 50)
            .replaceFirst("\"timestamp\":[0-9]+", "\"timestamp\":" + (laterMs + 1)));
        awaitAnswers(4);

        assertEquals("INSUFFICIENT_BALANCE amount: must be at most what the user has free, 0, not 50", message(first));
        assertEquals(message(first), message(copy));
        assertEquals("true", field(answers.get(copy), "duplicate"));
        assertEquals("NONE ok", message(anew));
        assertEquals("50", field(answers.get(anew), "avail_raw"));
    }

    @Test
    void shouldAnswerEveryRecordAndNeverStopAtOne() throws Exception
    {
        exchange.createAccount(7);
        exchange.createAccount(LAST_USER);
        final Map<String, String> expected = new TreeMap<>();
        expected.put(send(0, operation("TransferIn", "a", 7, 1, 500)), "NONE ok");
        expected.put(send(0, "rubbish"), "MALFORMED_MESSAGE the record: must be JSON; at byte 0: Unrecognized token " +
            "'rubbish': was expecting (JSON String, Number, Array, Object or token 'null', 'true' or 'false')");
        expected.put(send(0, null), "MALFORMED_MESSAGE the record: must be a JSON object, not empty");
        expected.put(send(0, operation("TransferOut", "b", 7, 1, 501)),
            "INSUFFICIENT_BALANCE amount: must be at most what the user has free, 500, not 501");
        expected.put(send(0, operation("TransferOut", "a", 7, 1, 100)),
            "DUPLICATE_TRANSFER_ID request_id: a was used for another movement of this user's money");
        expected.put(send(0, operation("TransferOut", "c", 7, 1, 500)), "NONE ok");
        expected.put(send(0, operation("TransferOut", "d", 7, 4096, 1)),
            "INSUFFICIENT_BALANCE amount: must be at most what the user has free, 0, not 1");
        expected.put(send(0, operation("TransferIn", "a", 8, 1, 500)),
            "UNKNOWN_ACCOUNT user_id: no account has the id 8");
        expected.put(send(0, operation("TransferIn", "e", 7, 2, 500)),
            "UNKNOWN_ASSET asset_id: no asset has the id 2");
        expected.put(send(1, operation("TransferIn", "a", LAST_USER, 4096, Long.MAX_VALUE)), "NONE ok");
        expected.put(send(1, operation("TransferIn", "f", LAST_USER, 4096, 1)), "AMOUNT_OVERFLOW amount: with 1 " +
            "more, all accounts together would have more than 9223372036854775807");
        final String old = send(1, operation("TransferIn", "g", 7, 1, 5)
            .replaceFirst("\"timestamp\":.*?}", "\"timestamp\":1700000000000}"));
        awaitAnswers(expected.size() + 1);

        assertTrue(message(old).matches("STALE_REQUEST timestamp: must be within the seven days, less a minute, " +
            "before .* not 2023-11-14T22:13:20Z; an operation this old may have been applied when it was new"),
            message(old));
        expected.forEach((place, message) -> assertEquals(message, message(place)));
        assertEquals(0, exchange.available(7, 1));
        assertEquals(Long.MAX_VALUE, exchange.available(LAST_USER, 4096));
        assertEquals(3, counts.applied());
        assertEquals(expected.size() - 2, counts.rejected());
        assertVerifyAcceptsTheAnswers();
    }

    @Test
    void shouldTakeTheNextRecordWhateverTheKeyValueHeadersOrTimeOfOne() throws Exception
    {
        exchange.createAccount(9);
        final String huge = "k".repeat(1_048_400);
        final String untimed = operation("TransferIn", "t", 9, 1, 1).replaceFirst(",\"timestamp\":\\d+", "");
        final Map<String, String> codes = new TreeMap<>();
        codes.put(send(new ProducerRecord<>(TOPIC, 0, huge, "x")), "MALFORMED_MESSAGE");
        codes.put(send(new ProducerRecord<>(TOPIC, 0, huge, null)), "MALFORMED_MESSAGE");
        codes.put(send(0, huge), "MALFORMED_MESSAGE");
        codes.put(send(0, "[".repeat(1_000_000)), "MALFORMED_MESSAGE");
        codes.put(send(0, "{\"a\":" + "[".repeat(1_000_000)), "MALFORMED_MESSAGE");
        codes.put(send(0, operation("TransferIn", "\\u0001".repeat(170_000), 9, 1, 1)), "INVALID_REQUEST_ID");
        codes.put(send(new ProducerRecord<>(TOPIC, 0, 1L, "9", untimed)), "STALE_REQUEST");
        codes.put(send(0, untimed.replace("}}", ",\"timestamp\":9223372036854}}")), "STALE_REQUEST");
        codes.put(send(new ProducerRecord<>(TOPIC, 0, "9", "x", List.of(new RecordHeader(huge, null)))),
            "MALFORMED_MESSAGE");
        codes.put(send(new ProducerRecord<>(TOPIC, 0, huge.substring(200), operation("TransferIn", "u", 9, 1, 5))),
            "NONE");
        awaitAnswers(codes.size());

        codes.forEach((place, code) -> assertEquals(code, field(answers.get(place), "code"), answers.get(place)));
        assertEquals(5, exchange.available(9, 1));
        assertTrue(largestAnswerBytes < 2_048, "an answer of " + largestAnswerBytes + " bytes");
        assertVerifyAcceptsTheAnswers();
    }

    /** The broker forgets a deleted topic's offsets, but a member that is slow to notice commits them again. */
    @ParameterizedTest
    @CsvSource({"60, true", "61, false"})
    void shouldAnswerEveryRecordOfARecreatedTopic(final long userId, final boolean isRunning) throws Exception
    {
        exchange.createAccount(userId);
        deposit(userId, "old", 10);
        awaitAnswers(10);
        final Map<TopicPartition, OffsetAndMetadata> offsets =
            ask((admin) -> admin.listConsumerGroupOffsets(configuration.kafkaGroup()).partitionsToOffsetAndMetadata());
        if (!isRunning)
        {
            stopConsumer();
        }

        recreate(TOPIC, PARTITIONS);
        if (!isRunning)
        {
            ask((admin) -> admin.alterConsumerGroupOffsets(configuration.kafkaGroup(), offsets).all());
        }
        answers.clear();
        deposit(userId, "new", 30);

        awaitAnswers(30);
        assertEquals(40, exchange.available(userId, 1));
        assertFalse(Files.exists(haltFile(TOPIC)));
    }

    @Test
    void shouldResumeAtAReleasedOffsetAndReadFurtherPartitions() throws Exception
    {
        send(0, "answered by the release");
        ask((admin) -> admin.alterConsumerGroupOffsets(
            configuration.kafkaGroup(), Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(1))).all());
        send(0, "rubbish");
        awaitAnswers(1);

        ask((admin) -> admin.createPartitions(Map.of(TOPIC, NewPartitions.increaseTo(PARTITIONS + 1))).all());
        send(PARTITIONS, "rubbish");

        awaitAnswers(2);
        assertEquals(Set.of("0@1", PARTITIONS + "@0"), answers.keySet());
    }

    @Test
    void shouldHaveTheSinkHaltForDeletedRequestsAndResults() throws Exception
    {
        send(0, "rubbish");
        awaitAnswers(1);
        stopConsumer();
        send(0, "never read");
        ask((admin) -> admin.deleteRecords(
            Map.of(new TopicPartition(TOPIC, 0), RecordsToDelete.beforeOffset(2))).all());
        assertTrue(awaitHalt(TOPIC).contains("records 1 to 1 before they were read"));

        recreate(RESULTS, 1);
        assertTrue(awaitHalt(RESULTS).endsWith("settlement resume kafka"));
    }

    private static Path haltFile(final String topic)
    {
        return configuration.journalDir().resolve("kafka-halt-" + topic);
    }

    private String awaitHalt(final String topic) throws Exception
    {
        Await.until(() -> "a halt for " + topic + "; " + failure, () ->
        {
            work();
            return Files.exists(haltFile(topic));
        });
        return Files.readString(haltFile(topic));
    }

    private void stopConsumer()
    {
        operations.close();
        operations = null;
    }

    private static void deposit(final long userId, final String prefix, final int count) throws Exception
    {
        for (int i = 0; i < count; i++)
        {
            send(0, operation("TransferIn", prefix + i, userId, 1, 1));
        }
    }

    private static void recreate(final String topic, final int partitions) throws Exception
    {
        ask((admin) -> admin.deleteTopics(List.of(topic)).all());
        try (Admin admin = KafkaClients.admin(configuration))
        {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short)1))).all().get();
            new TopicProvisioner(admin, configuration).ensure();
        }
    }

    private static <T> T ask(final Function<Admin, Future<T>> request) throws Exception
    {
        try (Admin admin = KafkaClients.admin(configuration))
        {
            return request.apply(admin).get();
        }
    }

    @Test
    @Tag("slow")
    void shouldNotClaimToWorkWhileEveryAnswerFails() throws Exception
    {
        limitAnswerBytes(100);
        send(0, "rubbish");
        Await.until("the answer fails", () ->
        {
            work();
            assertFalse(null != operations && operations.isWorking());
            return null != failure;
        });
        assertInstanceOf(RecordTooLargeException.class, failure.getCause());
        assertEquals(1, counts.waiting());

        limitAnswerBytes(1 << 20);
        awaitAnswers(1);
        Await.until("it works", () ->
        {
            work();
            return null != operations && operations.isWorking();
        });
    }

    /** A poll can end between the assignment and the first fetch. A lag of 0 would then count as working. */
    @Test
    void shouldNotTakeTheStartOfAPartitionForItsEnd() throws Exception
    {
        send(0, "rubbish");
        final TopicPartition partition = new TopicPartition(TOPIC, 0);
        try (Admin admin = KafkaClients.admin(configuration);
            KafkaConsumer<byte[], byte[]> member =
                new KafkaConsumer<>(KafkaClients.groupSettings(configuration, configuration.kafkaGroup()));
            AnswerWriter writer = new AnswerWriter(configuration, member, (reason) -> {}, this::onFailPoint))
        {
            member.assign(List.of(partition));
            new OffsetGuard(configuration, admin, member, writer).onAssigned(List.of(partition));

            assertEquals(1, member.currentLag(partition).orElse(1));
        }
    }

    private static void limitAnswerBytes(final int bytes) throws Exception
    {
        try (Admin admin = Admin.create(KafkaClients.settings(configuration)))
        {
            admin.incrementalAlterConfigs(Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, "balance.operations.results"),
                List.of(new AlterConfigOp(
                new ConfigEntry("max.message.bytes", Integer.toString(bytes)), AlterConfigOp.OpType.SET)))).all().get();
        }
    }

    /** Two sessions in a row are killed between two answers. */
    @Test
    @Tag("slow")
    void shouldWriteOnlyTheMissingAnswersOfABatchThatWasCutShort() throws Exception
    {
        final List<String> places = new ArrayList<>();
        for (int i = 0; i < 20; i++)
        {
            places.add(send(0, "rubbish"));
        }
        crashAt(FailPoint.ANSWER_SENT, 7);
        crashAt(FailPoint.ANSWER_SENT, 5);
        places.add(send(0, "rubbish"));
        awaitAnswers(places.size());

        assertEquals(Set.copyOf(places), answers.keySet());
    }

    @Test
    void shouldRememberAnswersBeyondAShorterBatchOfTheNextSession() throws Exception
    {
        final TopicPartition source = new TopicPartition(TOPIC, 1);
        final List<ConsumerRecord<byte[], byte[]>> records = IntStream.range(0, 10)
            .mapToObj((offset) -> new ConsumerRecord<>(TOPIC, 1, offset, new byte[1], new byte[1])).toList();
        try (KafkaConsumer<byte[], byte[]> group =
            new KafkaConsumer<>(KafkaClients.groupSettings(configuration, "lockstep-balance-operations")))
        {
            failAt = FailPoint.ANSWERS_DURABLE;
            failCountdown = 1;
            assertThrows(IllegalStateException.class, () -> answerInANewSession(group, source, records));
            assertEquals(0, answerInANewSession(group, source, records.subList(0, 4)));
            assertEquals(0, answerInANewSession(group, source, records.subList(4, 10)));
            assertEquals(new OffsetAndMetadata(10), group.committed(Set.of(source)).get(source));
        }
    }

    /** Returns the number of answers that it wrote. */
    private int answerInANewSession(
        final KafkaConsumer<byte[], byte[]> group,
        final TopicPartition source,
        final List<ConsumerRecord<byte[], byte[]>> records) throws Exception
    {
        try (AnswerWriter writer = new AnswerWriter(configuration, group, System.out::println, this::onFailPoint))
        {
            writer.onAssigned(source, group.committed(Set.of(source)).get(source));
            final List<AnswerWriter.Answer> missing = new ArrayList<>();
            for (final ConsumerRecord<byte[], byte[]> record : records)
            {
                if (!writer.isAnswered(source, record.offset()))
                {
                    missing.add(new AnswerWriter.Answer(record, record.key(), record.value()));
                }
            }
            final OffsetAndMetadata next = new OffsetAndMetadata(records.getLast().offset() + 1);
            writer.write(new ConsumerRecords<>(Map.of(source, records), Map.of(source, next)), missing);
            return missing.size();
        }
    }

    /** Operations are applied and not answered, or answered and not committed. The money is what the answers say. */
    @Test
    void shouldApplyAndAnswerOnceWhateverIsRepeatedAndWhateverDies() throws Exception
    {
        final long seed = Long.getLong("lockstep.seed", 1);
        System.out.println("lockstep.seed=" + seed);
        final Random random = new Random(seed);
        final int users = 12;
        for (int user = 0; user < users; user++)
        {
            exchange.createAccount(FIRST_USER + user);
        }
        final Map<String, String> sent = new LinkedHashMap<>();
        for (int i = 0; i < 1_500; i++)
        {
            final boolean isRepeat = !sent.isEmpty() && random.nextInt(5) == 0;
            final String value = isRepeat ?
                List.copyOf(sent.values()).get(random.nextInt(sent.size())) : operation(
                random.nextBoolean() ? "TransferIn" : "TransferOut", "r" + i, FIRST_USER + random.nextInt(users), 1,
                1 + random.nextInt(1_000));
            sent.put(send((int)(Long.parseLong(field(value, "user_id")) % PARTITIONS), value), value);
            if (random.nextInt(200) == 0 || 700 == i)
            {
                crashAt(random.nextBoolean() ? FailPoint.OPERATIONS_APPLIED : FailPoint.ANSWERS_DURABLE, 1);
            }
        }
        awaitAnswers(sent.size());
        final Map<String, Long> moved = moved(sent);
        for (int user = 0; user < users; user++)
        {
            final String prefix = FIRST_USER + user + "/";
            assertEquals(
                moved.entrySet().stream().filter((it) -> it.getKey().startsWith(prefix)).mapToLong(Map.Entry::getValue)
                .sum(), exchange.available(FIRST_USER + user, 1), "user " + (FIRST_USER + user));
        }
        assertTrue(moved.size() > sent.size() / 3, moved.size() + " applied");
    }

    /** What each request moved by its answers. One that was applied is never refused when it comes again. */
    private Map<String, Long> moved(final Map<String, String> sent)
    {
        final Map<String, Long> moved = new HashMap<>();
        sent.forEach((place, value) ->
        {
            final String request = field(value, "user_id") + "/" + field(value, "request_id");
            final long amount = Long.parseLong(field(value, "amount"));
            if ("true".equals(field(answers.get(place), "success")))
            {
                moved.put(request, value.contains("TransferIn") ? amount : -amount);
            }
            assertEquals(moved.containsKey(request), "true".equals(field(answers.get(place), "success")), place);
        });
        return moved;
    }
}
