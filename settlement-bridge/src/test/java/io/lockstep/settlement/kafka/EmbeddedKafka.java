package io.lockstep.settlement.kafka;

import io.lockstep.settlement.OwnServers;
import io.lockstep.settlement.TestCertificate;
import io.lockstep.testing.TestPorts;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static java.util.stream.Collectors.toSet;
import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.resource.PatternType.LITERAL;
import static org.apache.kafka.common.resource.PatternType.PREFIXED;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.awaitility.Awaitility.await;

/**
 * One real broker in this JVM.
 */
public final class EmbeddedKafka implements AutoCloseable
{
    private static final String CLUSTER_ID = Uuid.randomUuid().toString();
    private static final int NO_PORT = 0;

    private final Properties properties = new Properties();
    private final int port;
    private final ShiftedTime clock = new ShiftedTime();
    private KafkaRaftServer server;

    private static final class ShiftedTime implements Time
    {
        private volatile long aheadMs;

        @Override
        public long milliseconds()
        {
            return System.currentTimeMillis() + aheadMs;
        }

        @Override
        public long nanoseconds()
        {
            return System.nanoTime();
        }

        @Override
        public void sleep(final long ms)
        {
            Time.SYSTEM.sleep(ms);
        }

        @Override
        public void waitObject(final Object monitor, final Supplier<Boolean> condition, final long deadlineMs)
            throws InterruptedException
        {
            Time.SYSTEM.waitObject(monitor, condition, deadlineMs - aheadMs);
        }
    }

    /**
     * @param directory for its files.
     * @throws Exception when it cannot start.
     */
    public EmbeddedKafka(final Path directory) throws Exception
    {
        this(directory, Map.of(), List.of());
    }

    /** Stands for the brokers of {@link OwnServers}. */
    private EmbeddedKafka()
    {
        port = NO_PORT;
    }

    /** For a test that neither stops nor reconfigures the broker: those of {@link OwnServers}, if there are any. */
    public static EmbeddedKafka orUsers(final Path directory) throws Exception
    {
        return null == OwnServers.KAFKA ? new EmbeddedKafka(directory) : new EmbeddedKafka();
    }

    EmbeddedKafka(final Path directory, final Map<String, String> settings, final List<String> passwords)
        throws Exception
    {
        port = TestPorts.findPort();
        final int controllerPort = TestPorts.findPort();
        final String logs = directory.resolve("kafka").toString();
        properties.putAll(Map.ofEntries(
            Map.entry("process.roles", "broker,controller"),
            Map.entry("node.id", "1"),
            Map.entry("controller.quorum.voters", "1@127.0.0.1:" + controllerPort),
            Map.entry("listeners",
            "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort),
            Map.entry("advertised.listeners", "PLAINTEXT://127.0.0.1:" + port),
            Map.entry("controller.listener.names", "CONTROLLER"),
            Map.entry("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"),
            Map.entry("log.dirs", logs),
            Map.entry("offsets.topic.replication.factor", "1"),
            Map.entry("offsets.topic.num.partitions", "1"),
            Map.entry("transaction.state.log.replication.factor", "1"),
            Map.entry("transaction.state.log.min.isr", "1"),
            Map.entry("transaction.state.log.num.partitions", "1"),
            Map.entry("group.initial.rebalance.delay.ms", "0"),
            Map.entry("auto.create.topics.enable", "false"),
            Map.entry("num.network.threads", "1"),
            Map.entry("num.io.threads", "2"),
            Map.entry("broker.session.timeout.ms", "3000"),
            Map.entry("broker.heartbeat.interval.ms", "500"),
            Map.entry("log.cleaner.dedupe.buffer.size", "2097152")));
        // Brokers and controllers talk in the clear, on a port of their own.
        settings.forEach((name, value) -> properties.setProperty(name, value
            .replace("CLIENTS", "127.0.0.1:" + port).replace("CONTROLLERS", "127.0.0.1:" + controllerPort)));
        final Formatter formatter = new Formatter();
        formatter.setNodeId(Integer.parseInt(properties.getProperty("node.id")))
            .setClusterId(CLUSTER_ID)
            .setControllerListenerName("CONTROLLER")
            .setMetadataLogDirectory(logs)
            .addDirectory(logs)
            .setScramArguments(passwords)
            .setIgnoreFormatted(true);
        formatter.run();
        start();
    }

    /**
     * @param directory   for its files.
     * @param certificate that it shows.
     * @param user        who may log on.
     * @param password    of that user.
     * @return a broker that talks TLS only, and only with that user, who has the bridge's documented rights.
     * @throws Exception when it cannot start.
     */
    public static EmbeddedKafka secured(
        final Path directory, final TestCertificate certificate, final String user, final String password)
        throws Exception
    {
        final String listeners = "SASL_SSL://CLIENTS,PLAINTEXT://127.0.0.1:" + TestPorts.findPort();
        final Map<String, String> settings = new HashMap<>(Map.of(
            "listeners", listeners + ",CONTROLLER://CONTROLLERS",
            "advertised.listeners", listeners,
            "listener.security.protocol.map", "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "inter.broker.listener.name", "PLAINTEXT",
            "sasl.enabled.mechanisms", "SCRAM-SHA-512",
            "listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required;",
            "ssl.keystore.location", certificate.keystore().toString(),
            "ssl.keystore.type", "PKCS12",
            "ssl.keystore.password", TestCertificate.PASSWORD));
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:ANONYMOUS");
        final EmbeddedKafka kafka = new EmbeddedKafka(
            directory, settings, List.of("SCRAM-SHA-512=[name=" + user + ",password=" + password + "]"));
        final List<ResourcePattern> resources = new ArrayList<>();
        KafkaTopics.ALL.forEach((topic) -> resources.add(new ResourcePattern(TOPIC, topic, LITERAL)));
        resources.add(new ResourcePattern(GROUP, "lockstep-", PREFIXED));
        kafka.setRights(user, resources);
        return kafka;
    }

    /**
     * @param user      of a secured broker.
     * @param resources on which that user has every right from now on; none on others.
     * @throws Exception when the broker does not answer.
     */
    public void setRights(final String user, final List<ResourcePattern> resources) throws Exception
    {
        final AccessControlEntry all = new AccessControlEntry("User:" + user, "*", ALL, ALLOW);
        final Set<AclBinding> rights = resources.stream().map((it) -> new AclBinding(it, all)).collect(toSet());
        final String listeners = properties.getProperty("advertised.listeners");
        try (Admin superuser = Admin.create(Map.of("bootstrap.servers", listeners.replaceAll(".*//", ""))))
        {
            superuser.deleteAcls(Set.of(AclBindingFilter.ANY)).all().get();
            superuser.createAcls(rights).all().get();
            await().atMost(30, TimeUnit.SECONDS).until(() ->
                rights.equals(Set.copyOf(superuser.describeAcls(AclBindingFilter.ANY).values().get())));
        }
    }

    /**
     * @param aheadMs by which the broker's clock is fast, which is the same as its clients' being slow.
     */
    public void setClockAhead(final long aheadMs)
    {
        clock.aheadMs = aheadMs;
    }

    /** Start after {@link #stop()}, with the files as they are. */
    public void start()
    {
        server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), clock);
        server.startup();
    }

    /** Stop; the files stay. */
    public void stop()
    {
        if (null != server)
        {
            server.shutdown();
            server.awaitShutdown();
            server = null;
        }
    }

    /**
     * @return host:port for clients.
     */
    public String bootstrap()
    {
        return NO_PORT == port ? OwnServers.KAFKA : "127.0.0.1:" + port;
    }

    /** The listener of a {@link #secured} broker that has neither TLS nor SASL. */
    String plainBootstrap()
    {
        return properties.getProperty("listeners").replaceFirst(".*PLAINTEXT://([^,]*).*", "$1");
    }

    @Override
    public void close()
    {
        if (NO_PORT == port)
        {
            OwnServers.deleteTopics();
        }
        stop();
    }
}
