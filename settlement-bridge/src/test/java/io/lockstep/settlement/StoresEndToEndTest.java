package io.lockstep.settlement;

import io.lockstep.settlement.cql.CassandraProcess;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.journal.EventJournal;
import io.lockstep.settlement.kafka.EmbeddedKafka;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.sink.EventFeed;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkCommands;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkRunner;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.settlement.verify.Check;
import io.lockstep.settlement.verify.EventModel;
import io.lockstep.settlement.verify.KafkaCheck;
import io.lockstep.settlement.verify.KafkaReader;
import io.lockstep.settlement.verify.LiveCorruptions;
import io.lockstep.settlement.verify.LiveRanges;
import io.lockstep.settlement.verify.StoreCheck;
import io.lockstep.settlement.verify.StoreReader;
import io.lockstep.settlement.verify.StreamCheck;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Writes a long stream through the journal into a real Kafka and Cassandra, with injected sink failures, and verifies
 * both stores. Prints the rate; {@code -Dbridge.events=100000} makes it a measurement.
 */
@Tag("system")
@Tag("slow")
@Timeout(300)
class StoresEndToEndTest
{
    private static final int EVENTS = Integer.getInteger("bridge.events", 4_000);
    private static final boolean FAULTS = !Boolean.getBoolean("bridge.faultless");

    @TempDir
    private Path directory;

    private final Random random = new Random(42);

    /** Fails now and then, before or after the store has taken the batch. */
    private final class FaultySink implements EventSink
    {
        private final EventSink sink;
        private int writes;

        private FaultySink(final EventSink sink)
        {
            this.sink = sink;
        }

        @Override
        public String name()
        {
            return sink.name();
        }

        @Override
        public void rereadFrom(final EventFeed feed)
        {
            sink.rereadFrom(feed);
        }

        @Override
        public boolean hasProjections()
        {
            return sink.hasProjections();
        }

        @Override
        public SinkPosition open() throws Exception
        {
            return sink.open();
        }

        @Override
        public void write(final List<SettlementEvent> batch) throws Exception
        {
            sink.write(batch);
        }

        @Override
        public void flush() throws Exception
        {
            sink.flush();
        }

        @Override
        public void append(final List<SettlementEvent> batch, final Listener listener) throws Exception
        {
            final boolean fails = FAULTS && ++writes % 7 == 3;
            if (fails && random.nextBoolean())
            {
                throw new IllegalStateException("died before the write");
            }
            sink.append(batch, listener);
            if (fails)
            {
                throw new IllegalStateException("died after the write");
            }
        }

        @Override
        public SinkPosition check() throws Exception
        {
            return sink.check();
        }

        @Override
        public void skip(final SettlementEvent event, final String reason) throws Exception
        {
            sink.skip(event, reason);
        }

        @Override
        public void wipe(final String what) throws Exception
        {
            sink.wipe(what);
        }

        @Override
        public void close()
        {
            sink.close();
        }
    }

    @Test
    void shouldHoldTheSameInStreamKafkaAndStoreWhateverDies() throws Exception
    {
        final String reason = CassandraProcess.unavailable();
        Assumptions.assumeTrue(null == reason, reason);
        final List<SettlementEvent> events = EventStreamFixture.random(12, EVENTS).events();
        try (EmbeddedKafka kafka = EmbeddedKafka.orUsers(directory);
            CassandraProcess cassandra = CassandraProcess.orUsers(directory.resolve("cassandra")))
        {
            cassandra.start();
            final SettlementConfiguration configuration = TestConfiguration.with(
                "kafka.bootstrap", kafka.bootstrap(), "cql.contact", cassandra.contact(),
                "batch.max.events", FAULTS ? "200" : "1000");
            final long storeCpuMs = cassandra.cpuMs();
            final long ownCpuMs = ownCpuMs();
            settle(configuration, events);
            System.out.println("processor time: Cassandra " + (cassandra.cpuMs() - storeCpuMs) +
                " ms, bridge and Kafka " + (ownCpuMs() - ownCpuMs) + " ms");
            verify(configuration, events);
            LiveRanges.assertRangesAndSlicesSeeEveryRow(configuration, events);
            LiveCorruptions.assertEveryColumnIsFound(configuration, events);
        }
    }

    private static long ownCpuMs()
    {
        return ProcessHandle.current().info().totalCpuDuration().orElse(java.time.Duration.ZERO).toMillis();
    }

    private void settle(final SettlementConfiguration configuration, final List<SettlementEvent> events)
    {
        final SinkStatus kafkaStatus = new SinkStatus();
        final SinkStatus cqlStatus = new SinkStatus();
        final EventJournal journal = EventJournal.open(directory.resolve("journal"));
        final JournalingAgent tail =
            new JournalingAgent(new ListedEvents(events), journal, List.of(kafkaStatus, cqlStatus));
        final int maxEvents = configuration.batchMaxEvents();
        final SinkRunner kafkaRunner = new SinkRunner(new FaultySink(new KafkaSink(configuration, kafkaStatus, "test")),
            kafkaStatus, journal, new ListedEvents(events), new SinkCommands(directory, "kafka"),
            tail::journalDamaged, maxEvents);
        final SinkRunner cqlRunner = new SinkRunner(new FaultySink(new CqlSink(configuration, cqlStatus, "test")),
            cqlStatus, journal, new ListedEvents(events), new SinkCommands(directory, "cql"),
            tail::journalDamaged, maxEvents);
        try
        {
            final long startNs = System.nanoTime();
            kafkaRunner.start();
            cqlRunner.start();
            tail.start();
            awaitEvent("kafka", kafkaStatus, events.size(), startNs);
            awaitEvent("cql", cqlStatus, events.size(), startNs);
        }
        finally
        {
            CloseHelper.quietCloseAll(kafkaRunner, cqlRunner, tail, journal);
        }
    }

    private static void awaitEvent(
        final String name, final SinkStatus status, final long eventSeq, final long startNs)
    {
        await().atMost(240, TimeUnit.SECONDS).pollInterval(20, TimeUnit.MILLISECONDS).until(() ->
            null != status.position() && status.position().eventSeq() == eventSeq);
        final long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        System.out.println(
            name + ": " + eventSeq + " events in " + elapsedMs + " ms from start to last, opening included");
    }

    private static void verify(final SettlementConfiguration configuration, final List<SettlementEvent> events)
        throws Exception
    {
        final StreamCheck stream = new StreamCheck("stream");
        final EventModel model = new EventModel();
        for (final SettlementEvent event : events)
        {
            stream.onEvent(event.buffer(), 0, event.bytes().length, event.position());
            model.onEvent(event.buffer(), 0);
        }
        final List<Check> checks = new ArrayList<>(stream.checks());
        checks.addAll(model.checks());
        try (KafkaReader kafka = new KafkaReader(configuration); StoreReader store = new StoreReader(configuration))
        {
            final KafkaCheck kafkaCheck = new KafkaCheck(stream, model);
            kafka.read(kafkaCheck);
            checks.addAll(kafkaCheck.finish());
            final StoreCheck storeCheck = new StoreCheck(stream, model);
            store.read(storeCheck);
            checks.addAll(storeCheck.finish());
        }
        final List<String> broken = checks.stream().filter((check) -> !check.isOk()).map(Check::line).toList();
        assertEquals(List.of(), broken);
        assertEquals("ok    kafka engine.outputs: " + events.size() + " checked, 0 repeats", checks.stream()
            .filter((check) -> "kafka engine.outputs".equals(check.name())).findFirst().orElseThrow().line());
    }
}
