package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.client.event.LedgerLeg;
import io.lockstep.client.event.LedgerLegs;
import io.lockstep.client.event.ReferenceData;
import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.BalanceEventEncoder;
import io.lockstep.settlement.kafka.KafkaTopics;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.source.SettlementEvent;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import tools.jackson.databind.ObjectMapper;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Two nodes, Kafka and a store that agree, for a test to break. */
final class VerifiedSystem
{
    static final int EVENTS = 1_000;

    private static final ObjectMapper JSON = new ObjectMapper();

    List<SettlementEvent> events;
    List<SettlementEvent> otherNode;
    List<SettlementEvent> outputs;
    List<Map<String, Object>> legs;
    MemoryTables tables;
    SettlementConfiguration configuration = TestConfiguration.with();
    long nowMs = System.currentTimeMillis();
    /** The verifier stops after this many events, as if the others were recorded while it ran. */
    int verifiedEvents;
    /** Balance events that Kafka has deleted, by partition. */
    private long[] expired;
    private final List<String> findings = new ArrayList<>();

    void use(final List<SettlementEvent> stream)
    {
        events = new ArrayList<>(stream);
        otherNode = new ArrayList<>(stream);
        outputs = new ArrayList<>(stream);
        legs = new ArrayList<>();
        expired = new long[KafkaTopics.BALANCE_PARTITIONS];
        final EventView view = new EventView();
        stream.forEach((event) ->
            LedgerLegs.forEach(view.wrap(event.buffer(), 0), (leg) -> legs.add(json(leg))));
        tables = new MemoryTables(stream);
        verifiedEvents = stream.size();
    }

    private static Map<String, Object> json(final LedgerLeg leg)
    {
        final String code = EventStreamFixture.BTC == leg.assetId() ? "BTC" : "USDT";
        return JSON.readerForMapOf(Object.class)
            .readValue(new BalanceEventEncoder().encode(leg, new ReferenceData.Asset(leg.assetId(), 8, code), 0));
    }

    private static int partition(final Map<String, Object> leg)
    {
        return BuiltInPartitioner.partitionForKey(
            leg.get("user_id").toString().getBytes(StandardCharsets.US_ASCII), KafkaTopics.BALANCE_PARTITIONS);
    }

    /** The balance events of a partition, in their order. */
    List<Map<String, Object>> partition(final int partition)
    {
        return legs.stream().filter((leg) -> partition(leg) == partition).toList();
    }

    /** Kafka deletes the oldest balance events of a partition, as its retention says. */
    void expire(final int partition, final int count)
    {
        legs.removeAll(partition(partition).subList(0, count));
        expired[partition] += count;
    }

    private static void feed(final StreamCheck stream, final List<SettlementEvent> events, final int from, final int to)
    {
        events.subList(Math.min(from, events.size()), Math.min(to, events.size())).forEach((event) ->
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position()));
    }

    /** Run everything, a range of events at a time. */
    private Set<String> broken(final int rangeLength)
    {
        final VerifyResult result = new VerifyResult();
        final StreamCheck truth = new StreamCheck("node 0");
        final StreamCheck other = new StreamCheck("node 1");
        final Check agree = new Check("nodes agree");
        final EventModel model = new EventModel();
        final EventView view = new EventView();
        int from = 0;
        final MemoryTopics topics = topics();
        while (from < verifiedEvents)
        {
            int to = Math.min(verifiedEvents, from + rangeLength);
            while (to < events.size() && 0 == view.wrap(events.get(to - 1).buffer(), 0).header().lastOfCommand())
            {
                to++;
            }
            if (from > 0)
            {
                truth.beginRange();
                other.beginRange();
                model.beginRange();
            }
            feed(truth, events, from, to);
            feed(other, otherNode, from, to == events.size() ? otherNode.size() : to);
            truth.compare(other, agree);
            events.subList(from, to).forEach((event) -> model.onEvent(event.buffer(), 0));
            final RangeMode mode = to < verifiedEvents ? RangeMode.INNER : RangeMode.SCAN;
            final KafkaCheck kafka = new KafkaCheck(truth, model, mode);
            kafka.read(topics);
            result.add(kafka.finish());
            final StoreCheck store = new StoreCheck(truth, model,
                new RowPresencePolicy(configuration, () -> nowMs), () -> truth.size() < events.size(), mode);
            store.read(tables);
            result.add(store.finish());
            from = to;
        }
        result.add(truth.checks());
        result.add(other.checks());
        result.add(List.of(agree));
        result.add(model.checks());

        final Set<String> broken = new TreeSet<>();
        for (final Check check : result.checks())
        {
            assertEquals(check.isOk() && check.count() > 0, check.line().startsWith("ok"), check.line());
            if (!check.isOk())
            {
                broken.add(check.name());
                findings.add(check.line());
            }
        }
        return broken;
    }

    MemoryTopics topics()
    {
        final MemoryTopics topics = new MemoryTopics();
        final EventView view = new EventView();
        outputs.forEach((event) -> topics.messages(KafkaTopics.ENGINE_OUTPUTS).add(message(event.eventSeq(), event)));
        for (final SettlementEvent event : events)
        {
            final String key = ExpectedReference.recordKey(view.wrap(event.buffer(), 0));
            if (null != key)
            {
                topics.messages(KafkaTopics.REFERENCE_DATA).add(message(key, event));
            }
        }
        System.arraycopy(expired, 0, topics.deleted(KafkaTopics.BALANCE_EVENTS), 0, expired.length);
        legs.forEach((leg) -> topics.messages(KafkaTopics.BALANCE_EVENTS).add(new MemoryTopics.Message(
            partition(leg), leg.get("user_id"), JSON.valueToTree(leg).toString().getBytes(StandardCharsets.UTF_8),
            Map.of("eventSeq", leg.get("event_seq"), "leg", leg.get("leg"), "chainId", EventStreamFixture.CHAIN_ID))));
        return topics;
    }

    private static MemoryTopics.Message message(final Object key, final SettlementEvent event)
    {
        return new MemoryTopics.Message(0, key, event.bytes(), Map.of(
            "eventSeq", event.eventSeq(), "templateId", new EventView().wrap(event.buffer(), 0).templateId(),
            "chainId", event.chainId(), "chainHash", Long.toUnsignedString(event.chainHash()),
            "position", event.position()));
    }

    /** What does not hold, however the events are cut into ranges. */
    Set<String> broken()
    {
        findings.clear();
        final Set<String> broken = broken(Integer.MAX_VALUE / 2);
        assertEquals(broken, broken(events.size() / 3), () -> "in three ranges: " + findings);
        return broken;
    }

    void expectOnly(final String... names)
    {
        assertEquals(new TreeSet<>(List.of(names)), broken(), findings::toString);
    }

    int find(final int templateId)
    {
        return find(templateId, (event) -> true);
    }

    int find(final int templateId, final Predicate<EventView> filter)
    {
        final EventView view = new EventView();
        for (int i = 0; i < events.size(); i++)
        {
            final int index = (EVENTS / 2 + i) % events.size();
            if (view.wrap(events.get(index).buffer(), 0).templateId() == templateId && filter.test(view))
            {
                return index;
            }
        }
        throw new AssertionError("no event of template " + templateId);
    }

    /** A stream whose node computed something wrong, and chained it faithfully. */
    void forge(final int index, final Consumer<UnsafeBuffer> change)
    {
        final EventStreamFixture forged = new EventStreamFixture();
        for (int i = 0; i < events.size(); i++)
        {
            final byte[] bytes = events.get(i).bytes().clone();
            if (i == index)
            {
                change.accept(new UnsafeBuffer(bytes));
            }
            forged.append(bytes);
        }
        use(forged.events());
    }
}
