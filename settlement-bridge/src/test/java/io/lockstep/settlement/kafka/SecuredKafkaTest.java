package io.lockstep.settlement.kafka;

import io.lockstep.settlement.EventStreamFixture;
import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import io.lockstep.settlement.sink.SinkStatus;
import io.lockstep.settlement.source.SettlementEvent;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Uses a real broker that requires SASL authentication over TLS. */
@Tag("system")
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

    private static SettlementConfiguration configuration(final String password, final TestCertificate trusted)
        throws Exception
    {
        final Path keyFile = Files.writeString(directory.resolve("kafka.key"), "bridge:" + password + "\n");
        return TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(), "kafka.key.file", keyFile.toString(),
            "kafka.tls", "on", "kafka.tls.ca.file", trusted.pemFile().toString());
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
        assertEquals(SinkPosition.after(events.get(events.size() - 1)), open(good));

        assertInstanceOf(SaslAuthenticationException.class, assertThrows(
            ExecutionException.class, () -> open(configuration("guess", certificate))).getCause());
        assertInstanceOf(SslAuthenticationException.class, assertThrows(ExecutionException.class, () ->
            open(configuration(PASSWORD, TestCertificate.create(directory, "stranger")))).getCause());
    }
}
