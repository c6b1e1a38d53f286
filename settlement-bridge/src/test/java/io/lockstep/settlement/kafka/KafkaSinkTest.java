package io.lockstep.settlement.kafka;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.OwnServers;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("system")
@Timeout(90)
class KafkaSinkTest
{
    private static final int BATCH = 100;
    @TempDir
    private static Path directory;
    private static EmbeddedKafka kafka;

    private List<SettlementEvent> events = EventStreamFixture.random(3, 1_000).events();
    private final SinkStatus status = new SinkStatus();

    /** What a crashed process would leave behind: nothing is awaited after it. */
    private static final class Killed extends RuntimeException
    {
        private static final long serialVersionUID = 1L;
    }

    @BeforeAll
    static void startBroker() throws Exception
    {
        kafka = EmbeddedKafka.orUsers(directory);
    }

    @AfterAll
    static void stopBroker()
    {
        kafka.close();
    }

    @AfterEach
    void deleteTopics() throws Exception
    {
        try (Admin admin = KafkaClients.admin(configuration()))
        {
            new TopicProvisioner(admin, configuration()).delete(KafkaTopics.ALL);
            await().atMost(10, TimeUnit.SECONDS).until(
                () -> admin.listTopics().names().get().stream().noneMatch((name) -> name.startsWith(named(""))));
        }
    }

    private static SettlementConfiguration configuration()
    {
        // Batches of more than a chunk then use the threads, on any machine.
        return TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(), "kafka.encoding.threads", "3");
    }

    private static String named(final String topic)
    {
        return configuration().kafkaTopic(topic);
    }

    private void writeFrom(final KafkaSink sink, final SinkPosition position, final int until) throws Exception
    {
        writeFrom(sink, position, until, BATCH);
    }

    private void writeFrom(final KafkaSink sink, final SinkPosition position, final int until, final int batch)
        throws Exception
    {
        for (int from = (int)position.eventSeq(); from < until; from += batch)
        {
            sink.write(events.subList(from, Math.min(until, from + batch)));
        }
    }

    @Test
    void shouldWriteEveryEventAndEveryLegOnce() throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test"))
        {
            assertEquals(SinkPosition.EMPTY, sink.open());
            writeFrom(sink, SinkPosition.EMPTY, events.size());
        }
        assertExactlyOnce();
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test"))
        {
            assertEquals(SinkPosition.after(events.getLast()), sink.open());
        }
    }

    @Test
    void shouldCompressByDefaultAndContinueTopicsOfAnotherCodec() throws Exception
    {
        final int half = events.size() / 2;
        final long plainBytes;
        try (KafkaSink sink = new KafkaSink(
            TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(), "kafka.compression", "none"), status, "test"))
        {
            writeFrom(sink, sink.open(), half);
            plainBytes = sink.producerTotal("outgoing-byte-total");
        }
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test"))
        {
            writeFrom(sink, sink.open(), events.size(), half);
            final long bytes = sink.producerTotal("outgoing-byte-total");
            assertTrue(2 * bytes < plainBytes, bytes + " of " + plainBytes + " bytes");
        }
        assertExactlyOnce();
        assertEquals("gzip", KafkaSink.producerSettings(configuration()).get("compression.type"),
            "the only codec that needs neither a native nor an optional library");
    }

    @Test
    void shouldKeepEachPartitionInOrderWhenBatchesChangeTheirThreads() throws Exception
    {
        events = EventStreamFixture.random(3, 6_000).events();
        final SettlementConfiguration of08 = TestConfiguration.with(
            "kafka.bootstrap", kafka.bootstrap(), "defaults", "0.8", "kafka.encoding.threads", "4");
        assertEquals("lz4", KafkaSink.producerSettings(of08).get("compression.type"));
        try (KafkaSink sink = new KafkaSink(of08, status, "test"))
        {
            sink.open();
            for (int from = 0; from < events.size(); from += 1_500)
            {
                sink.write(events.subList(from, Math.min(events.size(), from + 1_490)));
                if (from + 1_490 < events.size())
                {
                    sink.write(events.subList(from + 1_490, Math.min(events.size(), from + 1_500)));
                }
            }
            assertTrue(encoderCount() > 1);
        }
        assertExactlyOnce();
        await().until(() -> 0 == encoderCount());
    }

    private static long encoderCount()
    {
        return Thread.getAllStackTraces().keySet().stream()
            .filter((thread) -> thread.getName().startsWith("sink-kafka-encoder")).count();
    }

    /** A folder in a file's place fails its write, as a full disk does. */
    @Test
    void shouldWriteAndStayHaltedWhileItsFilesCannotBeWritten(@TempDir final Path journal) throws Exception
    {
        final String topic = KafkaTopics.BALANCE_EVENTS;
        for (final String name :
            List.of("kafka-in-flight.dat", "kafka-topics.properties.part", "kafka-halt-" + topic + ".part"))
        {
            Files.createDirectories(journal.resolve(name).resolve("obstacle"));
        }
        try (KafkaSink sink = sinkWith(journal); Admin admin = KafkaClients.admin(configuration()))
        {
            writeFrom(sink, sink.open(), events.size());
            assertExactlyOnce();
            admin.deleteRecords(Map.of(new TopicPartition(named(topic), 0), RecordsToDelete.beforeOffset(1)))
                .all().get();
            assertTrue(awaitFailure(sink).endsWith("rebuild-topic " + topic));
        }

        final TopicHalts halts = new TopicHalts(journal);
        assertTrue(halts.first().endsWith("rebuild-topic " + topic));
        Files.delete(journal.resolve("kafka-halt-" + topic + ".part").resolve("obstacle"));
        assertTrue(halts.save());
        assertEquals(halts.first(), Files.readString(journal.resolve("kafka-halt-" + topic)));
    }

    @Test
    void shouldKeepTheTopicForEverWhoseEndIsItsPosition() throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test");
            Admin admin = KafkaClients.admin(configuration()))
        {
            sink.open();
            final ConfigResource topic =
                new ConfigResource(ConfigResource.Type.TOPIC, named(KafkaTopics.ENGINE_OUTPUTS));
            final Config settings = admin.describeConfigs(Set.of(topic)).all().get().get(topic);
            for (final String name : List.of(TopicConfig.RETENTION_MS_CONFIG, TopicConfig.RETENTION_BYTES_CONFIG))
            {
                assertEquals("-1", settings.get(name).value(), name);
                assertEquals(ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, settings.get(name).source(), name);
            }
        }
    }

    @Test
    void shouldCorrectTopicsThatWereThereBeforeIt() throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test");
            Admin admin = KafkaClients.admin(configuration()))
        {
            admin.createTopics(List.of(new NewTopic(named(KafkaTopics.REFERENCE_DATA), 1, (short)1),
                new NewTopic(named(KafkaTopics.ENGINE_OUTPUTS), 1, (short)1),
                new NewTopic(named(KafkaTopics.BALANCE_EVENTS), KafkaTopics.BALANCE_PARTITIONS, (short)1)
                .configs(Map.of(TopicConfig.RETENTION_MS_CONFIG, "123456789")))).all().get();
            sink.open();
            assertEquals("compact",
                setting(admin, KafkaTopics.REFERENCE_DATA, TopicConfig.CLEANUP_POLICY_CONFIG));
            assertEquals("-1", setting(admin, KafkaTopics.ENGINE_OUTPUTS, TopicConfig.RETENTION_MS_CONFIG));
            assertEquals("123456789", setting(admin, KafkaTopics.BALANCE_EVENTS, TopicConfig.RETENTION_MS_CONFIG),
                "how long these are kept is the operator's choice");
        }
    }

    @ParameterizedTest
    @CsvSource({"157766400000, 157766400000", "-1, -1", "3600000, 123456789"})
    void shouldKeepBalancesAsLongAsTheOperatorSaysLater(final String configured, final String kept) throws Exception
    {
        try (KafkaSink sink = new KafkaSink(TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(),
            "kafka.retention.balances.ms", configured), status, "test");
            Admin admin = KafkaClients.admin(configuration()))
        {
            admin.createTopics(Set.of(
                new NewTopic(named(KafkaTopics.BALANCE_EVENTS), KafkaTopics.BALANCE_PARTITIONS, (short)1)
                .configs(Map.of(TopicConfig.RETENTION_MS_CONFIG, "123456789")))).all().get();
            sink.open();
            assertEquals(kept, setting(admin, KafkaTopics.BALANCE_EVENTS, TopicConfig.RETENTION_MS_CONFIG));
        }
    }

    @Test
    void shouldHaveTheBrokerRejectAnOperationThatExpandsBeyondItsLimit() throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test");
            KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                KafkaClients.settings(configuration(), "compression.type", "gzip", "max.request.size", 8 << 20),
                new ByteArraySerializer(), new ByteArraySerializer()))
        {
            sink.open();
            assertEquals(0, producer.send(
                new ProducerRecord<>(named(KafkaTopics.BALANCE_OPERATIONS), new byte[1_000])).get().offset());
            assertInstanceOf(RecordTooLargeException.class, assertThrows(ExecutionException.class, () ->
                producer.send(new ProducerRecord<>(named(KafkaTopics.BALANCE_OPERATIONS), new byte[4 << 20])).get())
                .getCause());
        }
    }

    private static String setting(final Admin admin, final String topic, final String name) throws Exception
    {
        final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, named(topic));
        return admin.describeConfigs(Set.of(resource)).all().get().get(resource).get(name).value();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "5, 3"})
    void shouldAskForAMajorityOfReplicasOnEveryTopic(final int replicas, final String inSync)
    {
        final SettlementConfiguration replicated =
            TestConfiguration.with("kafka.replication", Integer.toString(replicas));
        for (final String topic : List.of(KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.REFERENCE_DATA,
            KafkaTopics.BALANCE_EVENTS, KafkaTopics.BALANCE_OPERATIONS, KafkaTopics.WRITER))
        {
            assertEquals(inSync,
                KafkaTopics.settings(topic, replicated).get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG), topic);
        }
    }

    @ParameterizedTest
    @EnumSource(KafkaSink.FailPoint.class)
    void shouldResumeExactlyOnceAfterBeingKilledAt(final KafkaSink.FailPoint point) throws Exception
    {
        int kills = 0;
        SinkPosition position = SinkPosition.EMPTY;
        while (position.eventSeq() < events.size())
        {
            position = killedAt(point, 3, position, BATCH);
            kills += position.eventSeq() < events.size() ? 1 : 0;
        }
        assertTrue(kills >= 3, "killed " + kills + " times");
        assertExactlyOnce();
    }

    /** Its parts follow each other before the first is acknowledged. */
    @ParameterizedTest
    @EnumSource(KafkaSink.FailPoint.class)
    void shouldResumeExactlyOnceAfterBeingKilledInALargeBatch(final KafkaSink.FailPoint point) throws Exception
    {
        // The twelfth chunk's legs are sent after the first chunks' events.
        events = EventStreamFixture.random(3, 2_500).events();
        final SinkPosition start = killedAt(point, 12, SinkPosition.EMPTY, events.size());
        assertNotEquals(events.size(), start.eventSeq(), "it was killed");
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test"))
        {
            writeFrom(sink, sink.open(), events.size(), events.size());
        }
        assertExactlyOnce();
    }

    /** How far it has come when it is killed at a point that it reaches so many times. */
    private SinkPosition killedAt(
        final KafkaSink.FailPoint point, final int times, final SinkPosition held, final int batch) throws Exception
    {
        final AtomicInteger countdown = new AtomicInteger(times);
        SinkPosition position = held;
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test", (reached) ->
        {
            if (reached == point && 0 == countdown.decrementAndGet())
            {
                throw new Killed();
            }
        }))
        {
            position = sink.open();
            writeFrom(sink, position, events.size(), batch);
            return SinkPosition.after(events.getLast());
        }
        catch (final Killed ex)
        {
            return position;
        }
    }

    @Test
    void shouldWaitForABrokerThatIsAwayAndGoOn() throws Exception
    {
        assumeTrue(null == OwnServers.KAFKA, "it would stop the brokers of LOCKSTEP_STORES");
        final AtomicReference<KafkaSink.FailPoint> reached = new AtomicReference<>();
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test", reached::set))
        {
            sink.open();
            writeFrom(sink, SinkPosition.EMPTY, 500);
            reached.set(null);
            kafka.stop();
            final CompletableFuture<Void> write = CompletableFuture.runAsync(() -> assertWrites(sink));
            await().atMost(20, TimeUnit.SECONDS).until(() -> SinkStatus.State.RETRYING == status.state());
            assertFalse(write.isDone());
            assertNotEquals(KafkaSink.FailPoint.OUTPUTS_SENT, reached.get(), "no leg was acknowledged");
            kafka.start();
            write.get(50, TimeUnit.SECONDS);
        }
        finally
        {
            kafka.stop();
            kafka.start();
        }
        assertExactlyOnce();
    }

    private void assertWrites(final KafkaSink sink)
    {
        SinkPosition position = SinkPosition.after(events.get(499));
        while (position.eventSeq() < events.size())
        {
            try
            {
                writeFrom(sink, position, events.size());
                return;
            }
            catch (final Exception ex)
            {
                position = reopen(sink, ex);
            }
        }
    }

    /** As the sink's runner does. */
    private SinkPosition reopen(final KafkaSink sink, final Exception cause)
    {
        status.retrying(cause.toString());
        sink.close();
        for (int attempt = 0; attempt < 10; attempt++)
        {
            try
            {
                return sink.open();
            }
            catch (final Exception ex)
            {
                status.retrying(ex.toString());
            }
        }
        throw new AssertionError(cause);
    }

    @Test
    void shouldKnowTheChainOfLegsThatCameBeforeAnyEvent() throws Exception
    {
        final KafkaSink sink = new KafkaSink(configuration(), status, "test", (reached) ->
        {
            if (KafkaSink.FailPoint.BALANCES_DURABLE == reached)
            {
                throw new Killed();
            }
        });
        sink.open();
        assertThrows(Killed.class, () -> writeFrom(sink, SinkPosition.EMPTY, 100));
        sink.close();
        final SinkPosition position = sink.open();
        sink.close();
        assertEquals(0, position.eventSeq());
        assertEquals(EventStreamFixture.CHAIN_ID, position.chainId());
    }

    @Test
    void shouldLetOneOfTwoBridgesWriteUntilItStops() throws Exception
    {
        final KafkaSink first = new KafkaSink(configuration(), status, "first");
        try (KafkaSink second = new KafkaSink(configuration(), status, "second"))
        {
            first.open();
            writeFrom(first, SinkPosition.EMPTY, 100);
            assertEquals(100, second.open().eventSeq(), "a bridge that waits knows how far the other is");
            assertEquals("first", second.otherWriter());
            first.close();
            final SinkPosition position = second.tryAcquireLease();
            assertNull(second.otherWriter(), "at once after a clean stop");
            first.open();
            assertEquals("second", first.otherWriter());
            first.close();
            writeFrom(second, position, events.size());
        }
        assertExactlyOnce();
    }

    /** The first falls asleep after it has asked for the lease and before it sends. It wakes when another writes. */
    @Test
    @Tag("slow")
    void shouldTakeOverFromABridgeThatFellSilentAndFenceIt() throws Exception
    {
        final AtomicReference<KafkaSink.FailPoint> reached = new AtomicReference<>();
        final KafkaSink second = new KafkaSink(configuration(), status, "second");
        try (KafkaSink first = new KafkaSink(configuration(), status, "first", reached::set))
        {
            first.open();
            writeFrom(first, SinkPosition.EMPTY, BATCH);
            second.open();
            final List<SettlementEvent> sleepsBeforeItsOutputs = new AbstractList<>()
            {
                @Override
                public SettlementEvent get(final int index)
                {
                    if (reached.compareAndSet(KafkaSink.FailPoint.BALANCES_DURABLE, null))
                    {
                        awaitTurn(second);
                        assertThrows(KafkaException.class, first::check, "the lease is gone");
                    }
                    return events.get(BATCH + index);
                }

                @Override
                public int size()
                {
                    return BATCH;
                }
            };
            assertThrows(ApiException.class, () -> first.write(sleepsBeforeItsOutputs), "the broker refuses");
        }
        // What the first wrote to the lease's topic makes the second ask for the lease again.
        second.close();
        final SinkPosition position = second.open();
        assertEquals(BATCH, position.eventSeq(), "not one record has come");
        writeFrom(second, position, events.size());
        second.close();
        assertExactlyOnce();
    }

    private static void awaitTurn(final KafkaSink sink)
    {
        final long silentNs = System.nanoTime();
        await().atMost(60, TimeUnit.SECONDS).until(() ->
        {
            sink.tryAcquireLease();
            return null == sink.otherWriter();
        });
        System.out.println("kafka: taken over after " +
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - silentNs) + " ms of silence");
    }

    @ParameterizedTest
    @ValueSource(strings = {KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.BALANCE_EVENTS, KafkaTopics.REFERENCE_DATA})
    void shouldHaveTheBrokerRefuseWhatArrivesLate(final String topic) throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test");
            KafkaProducer<byte[], byte[]> late = new KafkaProducer<>(
            KafkaClients.settings(configuration()), new ByteArraySerializer(), new ByteArraySerializer()))
        {
            sink.open();
            final long sentMs = System.currentTimeMillis() - BrokerClock.REJECTED_AFTER_MS - 1;
            final ExecutionException refusal = assertThrows(ExecutionException.class,
                () -> late.send(new ProducerRecord<>(named(topic), 0, sentMs, new byte[1], new byte[1])).get());
            assertInstanceOf(InvalidTimestampException.class, refusal.getCause());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.BALANCE_EVENTS, KafkaTopics.REFERENCE_DATA, ""})
    void shouldFillAgainWhatWasDeletedThoughItIsKilledOnTheWay(final String deleted) throws Exception
    {
        final AtomicInteger batches = new AtomicInteger();
        final KafkaSink sink = new KafkaSink(configuration(), status, "test", (reached) ->
        {
            if (KafkaSink.FailPoint.BALANCES_SENT == reached && 8 == batches.incrementAndGet())
            {
                throw new Killed();
            }
        });
        writeFrom(sink, sink.open(), 500);
        sink.close();
        sink.wipe(deleted);
        final SinkPosition position = sink.open();
        assertEquals(0, position.eventSeq(), "what is missing begins with the first event");
        assertThrows(Killed.class, () -> writeFrom(sink, position, events.size()));
        sink.close();
        writeFrom(sink, sink.open(), events.size());
        sink.close();
        assertExactlyOnce();
    }

    /** A broker that makes missing topics by itself does so at once when somebody deletes one. */
    @ParameterizedTest
    @ValueSource(strings = {KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.BALANCE_EVENTS})
    void shouldHaltWhenATopicIsMadeAnewWhileItWrites(final String topic) throws Exception
    {
        final KafkaSink sink = new KafkaSink(configuration(), status, "test");
        writeFrom(sink, sink.open(), 500);
        makeAnew(named(topic));
        assertThrows(KafkaException.class, () -> writeFrom(sink, SinkPosition.after(events.get(499)), 700));
        sink.close();
        final String reason = assertThrows(SinkHaltedException.class, sink::open).getMessage();
        assertTrue(reason.endsWith("rebuild it: settlement rebuild-topic " + topic), reason);
        sink.close();
        if (KafkaTopics.ENGINE_OUTPUTS.equals(topic))
        {
            assertThrows(SinkHaltedException.class, sink::open, "its first events are still missing");
            sink.close();
        }
        sink.wipe(topic);
        writeFrom(sink, sink.open(), events.size());
        sink.close();
        assertExactlyOnce();
    }

    /** A restart must not end the halt, although the record that revealed the loss now hides it. */
    @Test
    void shouldStayHaltedAcrossARestartWhenARecordHasReachedARecreatedTopic(@TempDir final Path journal)
        throws Exception
    {
        try (KafkaSink sink = sinkWith(journal))
        {
            writeFrom(sink, sink.open(), 500);
            makeAnew(named(KafkaTopics.BALANCE_EVENTS));
            assertThrows(KafkaException.class, () -> writeFrom(sink, SinkPosition.after(events.get(499)), 700));
        }
        try (KafkaSink sink = sinkWith(journal))
        {
            final Exception failure = assertThrows(Exception.class, () -> writeFrom(sink, sink.open(), 700));
            assertTrue(failure.getMessage().endsWith("rebuild-topic balance.events"), failure.getMessage());
        }
    }

    /** Kafka deletes no records of a compacted topic. */
    @ParameterizedTest
    @ValueSource(strings = {KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.BALANCE_EVENTS})
    void shouldHaltUntilATopicWithDeletedRecordsIsRebuilt(final String topic, @TempDir final Path journal)
        throws Exception
    {
        try (KafkaSink sink = sinkWith(journal); Admin admin = KafkaClients.admin(configuration()))
        {
            writeFrom(sink, sink.open(), events.size());
            admin.deleteRecords(Map.of(new TopicPartition(named(topic), 0), RecordsToDelete.beforeOffset(1)))
                .all().get();
            assertTrue(awaitFailure(sink).endsWith("rebuild-topic " + topic));
        }
        final KafkaSink sink = sinkWith(journal);
        assertThrows(SinkHaltedException.class, sink::open);
        sink.close();
        sink.wipe(topic);
        writeFrom(sink, sink.open(), events.size());
        sink.close();
        assertExactlyOnce();
    }

    @ParameterizedTest
    @CsvSource({"delete, reference.data", "recreate, balance.events", "recreate, settlement.writer",
        "widen, balance.events"})
    @Tag("slow")
    void shouldNoticeAChangedTopicWhileIdle(final String change, final String topic, @TempDir final Path journal)
        throws Exception
    {
        try (KafkaSink sink = sinkWith(journal); Admin admin = KafkaClients.admin(configuration()))
        {
            writeFrom(sink, sink.open(), events.size());
            switch (change)
            {
                case "delete" -> admin.deleteTopics(Set.of(named(topic))).all().get();
                case "recreate" -> makeAnew(named(topic));
                default -> admin.createPartitions(Map.of(named(topic), NewPartitions.increaseTo(5))).all().get();
            }
            awaitFailure(sink);
        }
        try (KafkaSink sink = sinkWith(journal))
        {
            if ("widen".equals(change))
            {
                assertTrue(assertThrows(SinkHaltedException.class, sink::open).getMessage().contains("resume kafka"));
                return;
            }
            writeFrom(sink, sink.open(), events.size());
        }
        assertExactlyOnce();
    }

    @Test
    void shouldFinishARefillOfTheReferenceDataAfterARestart(@TempDir final Path journal) throws Exception
    {
        final KafkaSink first = sinkWith(journal);
        writeFrom(first, first.open(), events.size());
        first.close();
        first.wipe(KafkaTopics.REFERENCE_DATA);
        writeFrom(first, first.open(), 2);
        first.close();

        try (KafkaSink second = sinkWith(journal))
        {
            final SinkPosition position = second.open();
            assertTrue(position.eventSeq() <= 2, position::toString);
            writeFrom(second, position, events.size());
        }
        assertExactlyOnce();
    }

    private KafkaSink sinkWith(final Path journal)
    {
        return new KafkaSink(
            TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(), "journal.dir", journal.toString()),
            status, "test");
    }

    private static String awaitFailure(final KafkaSink sink)
    {
        return await().atMost(25, TimeUnit.SECONDS).pollInSameThread().until(() ->
        {
            try
            {
                sink.check();
                return "";
            }
            catch (final Exception ex)
            {
                return ex.toString();
            }
        }, (failure) -> !failure.isEmpty());
    }

    /** As after an unclean election: the producer's next record takes the place of lost ones. */
    @Test
    void shouldHaltWhenAPartitionIsShorterThanItsAcknowledgedRecords() throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration(), status, "test");
            KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(KafkaSink.producerSettings(configuration())))
        {
            sink.open();
            final ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(named(KafkaTopics.BALANCE_EVENTS), 2, null, new byte[1]);
            producer.send(record).get();
            final AckTrackingProducer sends = new AckTrackingProducer(producer, status);
            sends.expect(new TopicPartition(named(KafkaTopics.BALANCE_EVENTS), 2), 5);
            final String reason =
                assertThrows(SinkHaltedException.class, () -> sends.send(List.of(record))).getMessage();
            assertTrue(reason.contains("partition 2 went back from offset 5 to 1"), reason);
        }
    }

    private static void makeAnew(final String topic) throws Exception
    {
        try (Admin admin = KafkaClients.admin(configuration()))
        {
            final int partitions =
                admin.describeTopics(Set.of(topic)).allTopicNames().get().get(topic).partitions().size();
            admin.deleteTopics(Set.of(topic)).all().get();
            await().atMost(10, TimeUnit.SECONDS).until(() -> !admin.listTopics().names().get().contains(topic));
            admin.createTopics(Set.of(new NewTopic(topic, partitions, (short)1))).all().get();
        }
    }

    @Test
    void shouldKeepASkippedEventWithItsReasonAndMakeNothingOfIt() throws Exception
    {
        final KafkaSink sink = new KafkaSink(configuration(), status, "test");
        writeFrom(sink, sink.open(), 500);
        sink.skip(events.get(500), "schön");
        sink.close();
        assertEquals(SinkPosition.after(events.get(500)), sink.open());
        sink.close();
        final List<ConsumerRecord<byte[], byte[]>> outputs =
            TopicAssertions.read(kafka.bootstrap(), KafkaTopics.ENGINE_OUTPUTS);
        assertEquals("schön", new String(
            outputs.get(500).headers().lastHeader(RecordHeaders.SKIPPED).value(), StandardCharsets.UTF_8));
    }

    private void assertExactlyOnce()
    {
        TopicAssertions.assertExactlyOnce(kafka.bootstrap(), events);
    }
}
