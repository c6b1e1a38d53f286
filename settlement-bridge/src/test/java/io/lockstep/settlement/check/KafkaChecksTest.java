package io.lockstep.settlement.check;

import io.lockstep.settlement.TestCertificate;
import io.lockstep.settlement.TestConfiguration;
import io.lockstep.settlement.kafka.BrokerProbes;
import io.lockstep.settlement.kafka.EmbeddedKafka;
import io.lockstep.settlement.kafka.KafkaClients;
import io.lockstep.settlement.kafka.TopicProvisioner;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A real broker with TLS, SASL and ACLs. */
@Tag("system")
@Tag("slow")
@Timeout(120)
class KafkaChecksTest
{
    private static final String USER = "bridge";
    private static final String LIMIT = "message.timestamp.before.max.ms";
    private static final ResourcePattern GROUPS =
        new ResourcePattern(ResourceType.GROUP, "lockstep-", PatternType.PREFIXED);
    private static final ResourcePattern SCRATCH =
        new ResourcePattern(ResourceType.TOPIC, BrokerProbes.PREFIX, PatternType.PREFIXED);
    private static final List<ResourcePattern> TOPICS = Stream.of("engine.outputs", "balance.events", "reference.data",
        "settlement.writer", "balance.operations", "balance.operations.results")
        .map((topic) -> new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL)).toList();

    @TempDir
    private static Path directory;
    private static TestCertificate certificate;
    private static EmbeddedKafka kafka;

    private final List<String> lines = new ArrayList<>();
    private final CheckReport report = new CheckReport((line) ->
    {
        System.out.println(line);
        lines.add(line);
    });

    /** Makes the broker look like one that accepts a topic setting, ignores it, and does not report it. */
    private static final class IgnoringAdmin extends ForwardingAdmin
    {
        private final String ignored;

        private IgnoringAdmin(final SettlementConfiguration configuration, final String ignored)
        {
            super(KafkaClients.settings(configuration));
            this.ignored = ignored;
        }

        @Override
        public CreateTopicsResult createTopics(final Collection<NewTopic> topics, final CreateTopicsOptions options)
        {
            topics.forEach((topic) -> topic.configs().remove(ignored));
            return super.createTopics(topics, options);
        }

        @Override
        public DescribeConfigsResult describeConfigs(
            final Collection<ConfigResource> resources, final DescribeConfigsOptions options)
        {
            final Map<ConfigResource, KafkaFuture<Config>> configs =
                new HashMap<>(super.describeConfigs(resources, options).values());
            configs.replaceAll((resource, future) -> future.thenApply((config) ->
                new Config(config.entries().stream().filter((entry) -> !ignored.equals(entry.name())).toList())));
            return new DescribeConfigsResult(configs)
            {
            };
        }
    }

    @BeforeAll
    static void start() throws Exception
    {
        certificate = TestCertificate.create(directory, "broker");
        kafka = EmbeddedKafka.secured(directory, certificate, USER, "secret");
    }

    @AfterAll
    static void stop()
    {
        kafka.close();
    }

    @AfterEach
    void expectNoScratchLeft() throws Exception
    {
        grant(SCRATCH, GROUPS);
        try (Admin admin = KafkaClients.admin(configuration("secret", 1)))
        {
            final Predicate<String> isScratch = (name) -> name.startsWith(BrokerProbes.PREFIX);
            await().until(() -> admin.listTopics().names().get().stream().noneMatch(isScratch));
            assertEquals(List.of(), List.copyOf(admin.listGroups().all().get()));
            admin.deleteTopics(admin.listTopics().names().get()).all().get();
            await().until(() -> admin.listTopics().names().get().isEmpty());
        }
    }

    /** Besides the rights on the bridge's topics. */
    private static void grant(final ResourcePattern... resources) throws Exception
    {
        kafka.setRights(USER, Stream.concat(TOPICS.stream(), Stream.of(resources)).toList());
    }

    private static SettlementConfiguration configuration(final String password, final int replicas) throws Exception
    {
        final Path keyFile = Files.writeString(directory.resolve(password + ".key"), USER + ':' + password);
        return TestConfiguration.with("kafka.bootstrap", kafka.bootstrap(), "kafka.key.file", keyFile.toString(),
            "kafka.tls", "on", "kafka.tls.ca.file", certificate.pemFile().toString(),
            "kafka.replication", Integer.toString(replicas));
    }

    private int check(final SettlementConfiguration configuration, final Function<SettlementConfiguration, Admin> admin)
    {
        new KafkaChecks(configuration, UUID.randomUUID().toString().substring(0, 8), report).run(admin);
        return report.finish();
    }

    private void assertPrinted(final String part)
    {
        assertTrue(lines.stream().anyMatch((line) -> line.contains(part)), part + " in " + lines);
    }

    @Test
    void shouldPassWithTheDocumentedRights() throws Exception
    {
        grant(SCRATCH, GROUPS);
        assertEquals(0, check(configuration("secret", 1), KafkaClients::admin), lines::toString);
        assertPrinted("all: 12 passed, 0 skipped");
    }

    @Test
    void shouldReportAWrongPasswordAsNotChecked() throws Exception
    {
        assertEquals(CheckReport.EXIT_NOT_CHECKED, check(configuration("guess", 1), KafkaClients::admin));
        assertPrinted("ERROR kafka connection: Authentication failed");
    }

    @Test
    void shouldCreateNothingThatItCouldNotDelete() throws Exception
    {
        kafka.setRights(USER, TOPICS.subList(1, TOPICS.size()));
        check(configuration("secret", 1), KafkaClients::admin);
        assertEquals(List.of("kafka existing topics", "kafka scratch rights"), report.failed());
        assertPrinted("kafka existing topics: engine.outputs: ");
    }

    @Test
    void shouldNameMissingReplicas() throws Exception
    {
        grant(SCRATCH, GROUPS);
        try (Admin admin = KafkaClients.admin(configuration("secret", 1)))
        {
            new TopicProvisioner(admin, configuration("secret", 1)).ensure();
        }
        check(configuration("secret", 3), KafkaClients::admin);
        assertEquals(List.of("kafka existing topics", "kafka topic creation"), report.failed());
        assertPrinted("kafka.replication is 3, but balance.events has 1");
    }

    /** As Redpanda before 25.3 does. The user also lacks the right on groups. */
    @Test
    void shouldNameATimestampLimitThatTheBrokerIgnores() throws Exception
    {
        grant(SCRATCH);
        check(configuration("secret", 1), (configuration) -> new IgnoringAdmin(configuration, LIMIT));
        assertEquals(List.of("kafka topic settings", "kafka timestamp limit", "kafka consumer group"), report.failed());
    }

    @Test
    void shouldNameAnAppendTimeThatTheBrokerIgnores() throws Exception
    {
        grant(SCRATCH, GROUPS);
        final SettlementConfiguration configuration = configuration("secret", 1);
        try (Admin admin = new IgnoringAdmin(configuration, "message.timestamp.type");
            BrokerProbes probes = new BrokerProbes(configuration, admin, "append"))
        {
            report.check("clocks", probes::brokerClocks);
            probes.removeScratch();
        }
        assertPrinted("FAIL  clocks: message.timestamp.type=LogAppendTime has no effect");
    }

    @Test
    void shouldHaltTheSinkAtABrokerThatIgnoresTheTimestampLimit() throws Exception
    {
        grant();
        final SettlementConfiguration configuration = configuration("secret", 1);
        try (Admin admin = new IgnoringAdmin(configuration, LIMIT))
        {
            assertEquals("topic balance.events must have " + LIMIT + "=10000, or records could be written twice; the " +
                "broker ignores that setting: the bridge needs Kafka 3.6, Redpanda 25.3 or later",
                assertThrows(SinkHaltedException.class, new TopicProvisioner(admin, configuration)::ensure)
                .getMessage());
        }
    }
}
