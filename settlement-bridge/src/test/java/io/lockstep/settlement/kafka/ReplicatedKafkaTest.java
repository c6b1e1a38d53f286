package io.lockstep.settlement.kafka;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import static io.lockstep.settlement.kafka.KafkaTopics.BALANCE_EVENTS;
import static io.lockstep.settlement.kafka.KafkaTopics.ENGINE_OUTPUTS;
import static io.lockstep.settlement.kafka.KafkaTopics.REFERENCE_DATA;
import static io.lockstep.settlement.kafka.KafkaTopics.WRITER;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three real brokers. Broker 1 leads the topic that a test disturbs, and broker 2 leads the others. */
@Tag("system")
@Timeout(180)
class ReplicatedKafkaTest
{
    private static final int UNDISTURBED = 500;
    private static final TopicPartition OUTPUTS = new TopicPartition(ENGINE_OUTPUTS, 0);

    @TempDir
    private static Path directory;
    private static ThreeBrokers kafka;

    private final List<SettlementEvent> events = EventStreamFixture.random(3, 1_000).events();
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final SinkStatus status = new SinkStatus();
    @TempDir
    private Path journalDir;

    @BeforeAll
    static void startBrokers() throws Exception
    {
        kafka = new ThreeBrokers(directory);
    }

    @AfterAll
    static void stopBrokers()
    {
        kafka.close();
    }

    @AfterEach
    void reset() throws Exception
    {
        executor.shutdownNow();
        assertTrue(executor.awaitTermination(30, TimeUnit.SECONDS));
        kafka.reset();
    }

    private KafkaSink sink(final String owner)
    {
        final SettlementConfiguration configuration = TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(),
            "kafka.replication", "3", "journal.dir", journalDir.toString());
        return new KafkaSink(configuration, status, owner);
    }

    /** Returns a sink that has written the first events. */
    private KafkaSink beginWith(final String disturbed) throws Exception
    {
        for (final String topic : List.of(ENGINE_OUTPUTS, BALANCE_EVENTS, REFERENCE_DATA, WRITER))
        {
            kafka.create(topic, BALANCE_EVENTS.equals(topic) ? KafkaTopics.BALANCE_PARTITIONS : 1,
                topic.equals(disturbed) ? new Integer[]{1, 2, 3} : new Integer[]{2, 1, 3});
        }
        final KafkaSink sink = sink("first");
        sink.open();
        sink.write(events.subList(0, UNDISTURBED));
        return sink;
    }

    /** The sink sends the other events, and is closed without their acknowledgements once the condition holds. */
    private void abandonWhen(final KafkaSink sink, final Callable<Boolean> condition) throws Exception
    {
        final Future<?> write = executor.submit(() ->
        {
            sink.write(events.subList(UNDISTURBED, events.size()));
            return null;
        });
        await().atMost(30, TimeUnit.SECONDS).until(condition);
        write.cancel(true);
        sink.close();
    }

    /** Reopens the sink after each failure, as its runner does, until it has written all events. */
    private Future<?> resume(final KafkaSink sink)
    {
        status.running();
        return executor.submit(() ->
        {
            while (true)
            {
                try (sink)
                {
                    long eventSeq = sink.open().eventSeq();
                    while (null != sink.otherWriter())
                    {
                        eventSeq = sink.tryAcquireLease().eventSeq();
                    }
                    if (eventSeq < events.size())
                    {
                        sink.write(events.subList((int)eventSeq, events.size()));
                    }
                    return null;
                }
                catch (final InterruptedException | SinkHaltedException ex)
                {
                    throw ex;
                }
                catch (final Exception ex)
                {
                    System.out.println("reopens after " + ex);
                }
            }
        });
    }

    /** Either message shows that the resumed sink has looked at the end of the disturbed partition. */
    private void awaitStall(final Future<?> resumed)
    {
        await().atMost(90, TimeUnit.SECONDS).until(() -> resumed.isDone() ||
            status.error().contains("not settled") || status.error().contains("no acknowledgement"));
    }

    private void releaseAndExpectEachRecordOnce(final Future<?> resumed) throws Exception
    {
        kafka.release();
        resumed.get(90, TimeUnit.SECONDS);
        TopicAssertions.assertExactlyOnce(kafka.bootstrap(), events);
    }

    @Test
    @Tag("slow")
    void shouldNotRepeatBalancesThatASlowFollowerKeepsAboveTheHighWatermark() throws Exception
    {
        shouldNotRepeatRecordsAboveTheHighWatermark(BALANCE_EVENTS, "first");
    }

    @ParameterizedTest
    @CsvSource({"engine.outputs, first", "engine.outputs, second", "balance.events, second"})
    @Tag("slow")
    void shouldNotRepeatRecordsAboveTheHighWatermark(final String topic, final String nextOwner) throws Exception
    {
        final KafkaSink sink = beginWith(topic);
        kafka.holdFollower(3, 1);
        await().until(() -> kafka.hasDelayedRequest(1));
        abandonWhen(sink, () -> status.error().contains("no acknowledgement"));

        final Future<?> resumed = resume(sink(nextOwner));
        awaitStall(resumed);
        releaseAndExpectEachRecordOnce(resumed);
    }

    /** The new leader lacks the records, so its end looks settled. Then the follower that has them is elected. */
    @Test
    void shouldNotRepeatRecordsThatOnlyAFollowerHas() throws Exception
    {
        final KafkaSink sink = beginWith(ENGINE_OUTPUTS);
        kafka.holdFollower(2, 1);
        await().until(() -> kafka.hasDelayedRequest(1));
        abandonWhen(sink, () -> kafka.sizeBytes(OUTPUTS, 3) > kafka.sizeBytes(OUTPUTS, 2));
        // Broker 2 must lead nothing else, or its lease would stall with broker 3.
        for (final String topic : List.of(WRITER, REFERENCE_DATA, BALANCE_EVENTS))
        {
            for (int i = 0; i < (BALANCE_EVENTS.equals(topic) ? KafkaTopics.BALANCE_PARTITIONS : 1); i++)
            {
                kafka.moveLeader(new TopicPartition(topic, i), 3, 2, 1);
            }
        }
        kafka.holdFollower(3, 2);
        kafka.moveLeader(OUTPUTS, 2, 3, 1);

        final Future<?> resumed = resume(sink("first"));
        awaitStall(resumed);
        assertTrue(kafka.sizeBytes(OUTPUTS, 3) > kafka.sizeBytes(OUTPUTS, 2), "broker 3 has not truncated its log");
        kafka.moveLeader(OUTPUTS, 3, 2, 1);
        releaseAndExpectEachRecordOnce(resumed);
    }

    /** The leader has the records and no follower has. They are truncated, and must be written again. */
    @Test
    @Tag("slow")
    void shouldWriteAgainTheRecordsThatANewLeaderTruncates() throws Exception
    {
        final KafkaSink sink = beginWith(ENGINE_OUTPUTS);
        kafka.holdFollower(2, 1);
        await().until(() -> kafka.hasDelayedRequest(1));
        abandonWhen(sink, () -> kafka.sizeBytes(OUTPUTS, 1) > kafka.sizeBytes(OUTPUTS, 2));

        final Future<?> resumed = resume(sink("first"));
        awaitStall(resumed);
        kafka.moveLeader(OUTPUTS, 2, 3, 1);
        releaseAndExpectEachRecordOnce(resumed);
    }

    /** A request of the closed session is still in the network when the same bridge starts again. */
    @Test
    @Tag("slow")
    void shouldNotRepeatRecordsThatArriveAfterARestart() throws Exception
    {
        final KafkaSink sink = beginWith(ENGINE_OUTPUTS);
        kafka.holdProducers(1);
        abandonWhen(sink, () -> kafka.hasDelayedRequest(1));

        final Future<?> resumed = resume(sink("first"));
        resumed.get(90, TimeUnit.SECONDS);
        kafka.release();
        await().until(() -> !kafka.hasDelayedRequest(1));
        releaseAndExpectEachRecordOnce(resumed);
    }

    @Test
    @Tag("slow")
    void shouldHaltAtTopicsWithFewerReplicasThanConfigured() throws Exception
    {
        kafka.create(BALANCE_EVENTS, KafkaTopics.BALANCE_PARTITIONS, 1, 2);
        kafka.create(WRITER, 1, 1);
        try (KafkaSink sink = sink("first"))
        {
            assertEquals("kafka.replication is 3, but balance.events has 2 replicas and settlement.writer has 1; " +
                "add replicas by a partition reassignment, then: settlement resume kafka",
                assertThrows(SinkHaltedException.class, sink::open).getMessage());
        }
    }

    @Test
    @Tag("slow")
    void shouldCorrectSettingsUnderWhichAnAcknowledgedRecordIsLost() throws Exception
    {
        kafka.create(ENGINE_OUTPUTS, 1, 1, 2, 3);
        final ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, ENGINE_OUTPUTS);
        kafka.admin().incrementalAlterConfigs(Map.of(topic, List.of(new AlterConfigOp(
            new ConfigEntry("unclean.leader.election.enable", "true"), AlterConfigOp.OpType.SET)))).all().get();
        await().until(() -> "true".equals(setting(topic, "unclean.leader.election.enable")));
        assertEquals("1", setting(topic, "min.insync.replicas"));
        try (KafkaSink sink = sink("first"))
        {
            sink.open();
        }
        await().until(() -> "false".equals(setting(topic, "unclean.leader.election.enable")) &&
            "2".equals(setting(topic, "min.insync.replicas")));
    }

    @Test
    @Tag("slow")
    void shouldFindABrokerWhoseClockIsOff() throws Exception
    {
        final SettlementConfiguration configuration = TestConfiguration.with("kafka.bootstrap", kafka.bootstrap());
        kafka.setClockAhead(3, 5_000);
        try (BrokerProbes probes = new BrokerProbes(configuration, kafka.admin(), "clocks"))
        {
            final String reason = assertThrows(KafkaException.class, probes::brokerClocks).getMessage();
            assertTrue(reason.startsWith("they differ by "), reason);
        }
        finally
        {
            kafka.setClockAhead(3, 0);
        }
    }

    private static String setting(final ConfigResource topic, final String name) throws Exception
    {
        return kafka.admin().describeConfigs(Set.of(topic)).all().get().get(topic).get(name).value();
    }
}
