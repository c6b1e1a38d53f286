package io.lockstep.settlement.kafka;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.FailureDiagnoser;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.sink.StoreUnfitException;
import io.lockstep.settlement.source.SettlementEvent;
import io.lockstep.testing.TestPorts;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Uses a real broker that requires SASL authentication over TLS. */
@Tag("system")
@Tag("slow")
@Timeout(120)
class SecuredKafkaTest
{
    private static final String PASSWORD = "ein \\\"Geheimnis\\\\";

    @TempDir
    private static Path directory;
    private static TestCertificate certificate;
    private static EmbeddedKafka kafka;

    @BeforeAll
    static void start() throws Exception
    {
        certificate = TestCertificate.create(directory, "broker");
        kafka = EmbeddedKafka.secured(directory, certificate, "bridge", PASSWORD);
    }

    @AfterAll
    static void stop()
    {
        kafka.close();
    }

    private static SettlementConfiguration configuration(
        final String password, final TestCertificate trusted, final String... keysAndValues) throws Exception
    {
        final Path keyFile = Files.writeString(directory.resolve("kafka.key"), "bridge:" + password + "\n");
        return TestConfiguration.with(Stream.concat(Stream.of(keysAndValues), Stream.of(
            "kafka.bootstrap", kafka.bootstrap(), "kafka.key.file", keyFile.toString(),
            "kafka.tls", "on", "kafka.tls.ca.file", trusted.pemFile().toString())).toArray(String[]::new));
    }

    private static SinkPosition open(final SettlementConfiguration configuration) throws Exception
    {
        try (KafkaSink sink = new KafkaSink(configuration, new SinkStatus(), "test"))
        {
            return sink.open();
        }
    }

    @Test
    void shouldWriteWithThePasswordAndSayWhatIsWrongWithout() throws Exception
    {
        final List<SettlementEvent> events = EventStreamFixture.random(3, 100).events();
        final SettlementConfiguration good = configuration(PASSWORD, certificate);
        try (KafkaSink sink = new KafkaSink(good, new SinkStatus(), "test"))
        {
            sink.open();
            sink.write(events);
        }
        assertEquals(SinkPosition.after(events.getLast()), open(good));

        assertCure("correct kafka.key.file", configuration("guess", certificate));
        assertCure("correct the kafka.tls keys",
            configuration(PASSWORD, TestCertificate.create(directory, "stranger")));
        assertCure("kafka.sasl.mechanism", configuration(PASSWORD, certificate, "kafka.sasl.mechanism", "plain"));
        assertCure("all operations on the bridge's topics", configuration(PASSWORD, certificate, "kafka.prefix", "a."));

        kafka.setRights("bridge", List.of(new ResourcePattern(ResourceType.TOPIC, "b.", PatternType.PREFIXED)));
        assertCure("lower kafka.replication",
            configuration(PASSWORD, certificate, "kafka.prefix", "b.", "kafka.replication", "3"));
        final SettlementConfiguration shared = configuration(PASSWORD, certificate, "kafka.prefix", "b.");
        open(shared);
        try (KafkaProducer<byte[], byte[]> other = new KafkaProducer<>(KafkaSink.producerSettings(shared)))
        {
            other.send(new ProducerRecord<>("b.engine.outputs", new byte[1])).get();
        }
        assertCure("another program writes this topic", shared);
    }

    @Test
    void shouldTellAnotherSecurityProtocolFromAnOutage() throws Exception
    {
        final String trusted = certificate.pemFile().toString();
        assertCure("expects TLS; set kafka.tls=on", TestConfiguration.with("kafka.bootstrap", kafka.bootstrap()));
        assertMismatch("set kafka.key.file", TestConfiguration.with(
            "kafka.bootstrap", kafka.bootstrap(), "kafka.tls", "on", "kafka.tls.ca.file", trusted));
        assertMismatch("has no TLS", TestConfiguration.with(
            "kafka.bootstrap", kafka.plainBootstrap(), "kafka.tls", "on", "kafka.tls.ca.file", trusted));

        for (final SettlementConfiguration sound : List.of(configuration(PASSWORD, certificate),
            TestConfiguration.with("kafka.bootstrap", kafka.plainBootstrap()),
            TestConfiguration.with("kafka.bootstrap", "127.0.0.1:" + TestPorts.findPort())))
        {
            assertDoesNotThrow(() -> BrokerListenerChecker.requireSameProtocol(sound));
        }
    }

    /** Saves the client's timeout, which opening a sink would wait for. */
    private static void assertMismatch(final String cure, final SettlementConfiguration configuration)
    {
        final String reason = assertThrows(
            StoreUnfitException.class, () -> BrokerListenerChecker.requireSameProtocol(configuration)).getMessage();
        assertTrue(reason.contains(cure), reason);
    }

    private static void assertCure(final String cure, final SettlementConfiguration configuration)
    {
        final Exception failure = assertThrows(Exception.class, () -> open(configuration));
        final String diagnosis = FailureDiagnoser.diagnose(failure);
        assertTrue(null != diagnosis && diagnosis.contains(cure), failure + " is diagnosed as " + diagnosis);
    }
}
