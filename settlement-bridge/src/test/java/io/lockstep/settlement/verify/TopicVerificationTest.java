package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.json.JsonNodes;
import io.lockstep.sbe.common.BalanceLegDecoder;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.EmbeddedKafka;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.MemoryTopics.Message;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Fills a real broker with the real sink, then corrupts each part of a record in a copy of the topics. */
@Tag("system")
@Timeout(90)
class TopicVerificationTest
{
    private static final long ALICE = 1001;
    private static final int PARTITION = ExpectedLegs.partition(ALICE);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> FROM_EVENTS =
        List.of(KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.REFERENCE_DATA, KafkaTopics.BALANCE_EVENTS);
    private static final String RESULTS = KafkaTopics.BALANCE_RESULTS;
    private static final List<SettlementEvent> EVENTS = EventStreamFixture.random(8, 200)
        .transfer(ALICE, EventStreamFixture.BTC, 500, "op-1").events();

    @TempDir
    private static Path directory;
    private static EmbeddedKafka kafka;
    private static SettlementConfiguration configuration;
    private static MemoryTopics written;

    private final VerifiedStream verified = VerifiedStream.of(EVENTS);
    private MemoryTopics topics;

    @BeforeAll
    static void fillBroker() throws Exception
    {
        kafka = new EmbeddedKafka(directory);
        configuration = TestConfiguration.with("kafka.bootstrap", kafka.bootstrap());
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            sink.open();
            sink.write(EVENTS);
        }
        try (KafkaReader reader = new KafkaReader(configuration); Admin admin = admin())
        {
            final Set<String> names = admin.listTopics().names().get();
            written = MemoryTopics.of(reader, names);
            final KafkaCheck check = new KafkaCheck(new StreamCheck("none"), new EventModel());
            assertEquals(names.stream().map((name) -> "kafka " + name).collect(Collectors.toSet()),
                check.finish().stream().map(Check::name).collect(Collectors.toSet()), "every topic has a check");
        }
    }

    private static Admin admin()
    {
        return Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()));
    }

    @AfterAll
    static void stopBroker()
    {
        CloseHelper.close(kafka);
    }

    /** With an applied, a rejected and an unreadable operation. */
    @BeforeEach
    void copy()
    {
        final List<String> names = new ArrayList<>(FROM_EVENTS);
        names.add(KafkaTopics.WRITER);
        topics = MemoryTopics.of(written, names);
        final BalanceLegDecoder after = new EventView().wrap(EVENTS.getLast().buffer(), 0).balance()
            .balance();
        operation("{'type':'deposit','data':{'request_id':'op-1','user_id':'1001','asset_id':1,'amount':500}}",
            "{'request_id':'op-1','success':true,'message':'ok','code':'NONE','type':'TransferIn','user_id':1001," +
            "'asset_id':1,'amount_raw':'500','avail_raw':'" + after.available() + "','frozen_raw':'" + after.held() +
            "','duplicate':false,'event_seq':" + EVENTS.size());
        operation("{'type':'TransferOut','data':{'request_id':17,'user_id':1001,'asset_id':9,'amount':'07'}}",
            "{'request_id':'17','success':false,'message':'no such asset','code':'UNKNOWN_ASSET'," +
            "'type':'TransferOut','user_id':1001,'asset_id':9,'amount_raw':'7','event_seq':" + EVENTS.size());
        operation("{", "{'success':false,'message':'no JSON','code':'MALFORMED_MESSAGE'");
    }

    private void operation(final String request, final String answer)
    {
        final long offset = topics.answered.merge(0, 1L, Long::sum) - 1;
        topics.messages(KafkaTopics.BALANCE_OPERATIONS).add(new Message(0, null, json(request), Map.of()));
        topics.messages(RESULTS).add(
            new Message(PARTITION, ALICE, json(answer + ",'partition':0,'offset':" + offset + "}"), Map.of()));
    }

    private static byte[] json(final String text)
    {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private List<String> findings()
    {
        return VerifiedStream.lines(verified.failedTopics(topics));
    }

    private void assertOnly(final String topic, final String finding)
    {
        final List<String> lines = findings();
        assertTrue(1 == lines.size() && lines.get(0).startsWith("FAIL  kafka " + topic + ":") &&
            lines.get(0).contains(finding), topic + " " + finding + ": " + lines);
    }

    /** Returns the failed check of the topic. */
    private Check damage(final String topic, final int index, final String part, final Consumer<Message> change)
    {
        final Message intact = topics.messages(topic).get(index);
        final Message damaged = intact.copy();
        change.accept(damaged);
        topics.messages(topic).set(index, damaged);
        final Check check = verified.failedTopics(topics).get("kafka " + topic);
        assertNotNull(check, topic + " " + part);
        topics.messages(topic).set(index, intact);
        return check;
    }

    private void assertNamed(final String topic, final int index, final String part, final Consumer<Message> change)
    {
        final Check check = damage(topic, index, part, change);
        assertTrue(check.wrongFields().contains(part), part + ": " + check.line());
    }

    private static ObjectNode parse(final Message message)
    {
        return (ObjectNode)JSON.readTree(message.value);
    }

    private static Consumer<Message> editing(final Consumer<ObjectNode> edit)
    {
        return (message) ->
        {
            final ObjectNode json = parse(message);
            edit.accept(json);
            message.value = json.toString().getBytes(StandardCharsets.UTF_8);
        };
    }

    private static Consumer<Message> changing(final String field)
    {
        return editing((json) -> json.set(field, JSON.valueToTree(
            json.get(field).isNumber() ? (Object)(json.get(field).asLong() + 1) :
            json.get(field).isBoolean() ? (Object)!json.get(field).asBoolean() :
            JsonNodes.text(json.get(field)) + "1")));
    }

    @Test
    void shouldNameEveryPartOfARecord()
    {
        assertEquals(List.of(), findings());
        final List<String> names = new ArrayList<>(FROM_EVENTS);
        names.addAll(List.of(RESULTS, KafkaTopics.WRITER));
        for (final String topic : names)
        {
            assertNamed(topic, 0, "key", (message) -> message.key = json("7"));
            assertNamed(topic, 0, "partition", (message) -> message.partition ^= 1);
            assertNamed(topic, 0, "value", (message) -> message.value = null);
            assertNamed(topic, 0, "value", (message) -> message.value[0] = 'x');
            assertNamed(topic, 0, "header other", (message) -> message.headers.put("other", "1"));
            for (final String header : topics.messages(topic).get(0).headers.keySet())
            {
                final String part = "header " + header;
                assertNamed(topic, 0, part, (message) -> message.headers.merge(header, "1", String::concat));
                assertNamed(topic, 0, part, (message) -> message.headers.remove(header));
            }
        }
    }

    @Test
    void shouldNameEveryFieldOfABalanceEvent()
    {
        final String topic = KafkaTopics.BALANCE_EVENTS;
        final Map<String, Integer> examples = new TreeMap<>();
        IntStream.range(0, topics.messages(topic).size()).forEach((index) ->
            parse(topics.messages(topic).get(index)).propertyNames().forEach((f) -> examples.put(f, index)));
        assertTrue(examples.keySet().containsAll(Set.of("note", "counterparty_user_id")), examples.toString());

        examples.forEach((field, index) ->
        {
            assertNamed(topic, index, "field " + field, changing(field));
            assertNamed(topic, index, "field " + field, editing((json) -> json.remove(field)));
        });
        assertNamed(topic, 0, "field other", editing((json) -> json.put("other", 1)));
        assertNamed(topic, 0, "field version", editing((json) -> json.put("version", json.get("version").asString())));
    }

    @Test
    void shouldFindEveryChangedFieldOfAnAnswer()
    {
        parse(topics.messages(RESULTS).get(0)).propertyNames().forEach((field) ->
        {
            damage(RESULTS, 0, field, editing((json) -> json.remove(field)));
            // A duplicate has no event of its own to contradict it.
            if (!"duplicate".equals(field))
            {
                damage(RESULTS, 0, field, changing(field).andThen(editing((json) ->
                    json.put("event_seq", json.get("event_seq").asLong() - ("event_seq".equals(field) ? 2 : 0)))));
            }
        });
        topics.messages(RESULTS).get(1).headers.put("source", "0@1");
        assertEquals(List.of(), findings());
        assertNamed(RESULTS, 1, "header source", (message) -> message.headers.put("source", "0@2"));
        assertNamed(RESULTS, 1, "field code", changing("code"));

        changing("amount_raw").accept(topics.messages(RESULTS).get(1));
        assertOnly(KafkaTopics.BALANCE_OPERATIONS, "offset 1 differs from the operation");
    }

    @Test
    void shouldFindALostARepeatedAndAReorderedRecord()
    {
        for (final String topic : FROM_EVENTS)
        {
            final List<Message> messages = topics.messages(topic);
            final Message second = messages.remove(1);
            assertOnly(topic, "1 missing");
            messages.add(second);
            assertOnly(topic, "wrong (order)");
            messages.add(1, second);
            assertOnly(topic, "1 repeats");
            copy();
        }
    }

    @Test
    void shouldFindALostAndARepeatedAnswerButLetAnOperationWait()
    {
        final Message last = topics.messages(RESULTS).remove(2);
        assertOnly(RESULTS, "the answer to partition 0 offset 2 is missing");
        topics.answered.put(0, 2L);
        assertEquals(List.of(), findings());
        topics.messages(RESULTS).addAll(List.of(last, last));
        assertOnly(RESULTS, "1 repeats");
    }

    @Test
    void shouldRequireOnlyTheAnswersThatKafkaRetains()
    {
        operation("{", "{'success':false,'message':'no JSON','code':'MALFORMED_MESSAGE'");
        final List<Message> answers = topics.messages(RESULTS);
        answers.forEach((answer) -> answer.timeMs = answers.indexOf(answer));
        answers.remove(0);
        topics.deleted(RESULTS)[PARTITION] = 1;
        assertEquals(List.of(), findings());

        answers.remove(2);
        assertOnly(RESULTS, "offset 3 is missing");
    }

    @Test
    void shouldAcceptCompactedReferenceData()
    {
        final List<Message> messages = topics.messages(KafkaTopics.REFERENCE_DATA);
        final Map<String, Message> latest = new HashMap<>();
        messages.forEach((message) -> latest.put(TopicRecord.text(message.key), message));
        assertTrue(messages.retainAll(latest.values()));
        assertEquals(List.of(), findings());
    }

    @Test
    void shouldCheckWhatTheBrokerStillHolds() throws Exception
    {
        try (Admin admin = admin())
        {
            final ConfigResource outputs = new ConfigResource(ConfigResource.Type.TOPIC, KafkaTopics.ENGINE_OUTPUTS);
            final Config config = admin.describeConfigs(List.of(outputs)).all().get().get(outputs);
            assertEquals("-1", config.get(TopicConfig.RETENTION_MS_CONFIG).value());
            assertEquals("-1", config.get(TopicConfig.RETENTION_BYTES_CONFIG).value());
            assertEquals(TopicConfig.CLEANUP_POLICY_DELETE, config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value());
            assertTrue(balances().endsWith(" checked, 0 repeats, from event 1 on"));

            admin.deleteRecords(Map.of(new TopicPartition(KafkaTopics.BALANCE_EVENTS, PARTITION),
                RecordsToDelete.beforeOffset(20))).all().get();
        }
        final String line = balances();
        assertTrue(line.matches("ok .*deleted by Kafka.*partition " + PARTITION + " from event [1-9]\\d+ on.*"), line);

        assertEquals(List.of(), findingsWhileDeleting(RecordsToDelete.beforeOffset(30)));
        assertEquals(List.of(), findingsWhileDeleting(RecordsToDelete.beforeOffset(-1)));
    }

    /** Retention strikes after the check has learnt where the partition begins. */
    private List<String> findingsWhileDeleting(final RecordsToDelete deletion) throws Exception
    {
        final TopicPartition partition = new TopicPartition(KafkaTopics.BALANCE_EVENTS, PARTITION);
        final VerifiedStream fresh = VerifiedStream.of(EVENTS);
        try (Admin admin = admin(); KafkaReader reader = new KafkaReader(configuration))
        {
            return reader.withoutGaps(() ->
            {
                reader.beginOffsets(partition.topic());
                admin.deleteRecords(Map.of(partition, deletion)).all().toCompletionStage().toCompletableFuture().join();
                final KafkaCheck check = new KafkaCheck(fresh.stream(), fresh.model());
                reader.read(check);
                return check;
            }).finish().stream().filter((check) -> !check.isOk()).map(Check::line).toList();
        }
    }

    private String balances()
    {
        final VerifyResult result = new VerifyResult();
        new StoreVerifier(configuration, result).verifyKafka(verified.stream(), verified.model(), RangeMode.LAST);
        assertEquals(0, result.exitCode(), result.lines().toString());
        return result.lines().stream().filter((line) -> line.contains("balance.events")).findFirst().orElseThrow();
    }
}
