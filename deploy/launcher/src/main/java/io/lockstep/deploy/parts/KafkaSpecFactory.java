package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.jvm.CdsArchives;
import io.lockstep.deploy.parts.jvm.JvmCommandBuilder;
import io.lockstep.deploy.parts.probe.KafkaReadinessProbe;
import io.lockstep.deploy.parts.probe.KafkaSecurity;
import io.lockstep.deploy.process.Await;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.LogTail;
import io.lockstep.deploy.process.ProcessSpec;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds the configuration and command line of a Kafka broker that is also a KRaft controller. Not thread-safe. */
public final class KafkaSpecFactory
{
    private static final String MODULE = "deploy/kafka";
    /**
     * Shorter timeouts than Kafka's defaults. A lagging follower still stays in the ISR for longer than the bridge's
     * request timeout, and leadership returns to the preferred replica soon after a fault.
     */
    private static final String REPLICATION = """
        replica.lag.time.max.ms=15000
        replica.fetch.backoff.ms=500
        replica.socket.timeout.ms=5000
        leader.imbalance.check.interval.seconds=5
        """;

    private final SourceTree sources;
    private final Instance instance;

    public KafkaSpecFactory(final SourceTree sources, final Instance instance)
    {
        this.sources = sources;
        this.instance = instance;
    }

    /** @param broker id, from 1. */
    public ProcessSpec spec(final int broker)
    {
        final InstanceSettings settings = instance.settings();
        final String name = StoreLayout.process(Instance.KAFKA, broker);
        final Path config = instance.config(name + ".properties");
        final JvmCommandBuilder java = new JvmCommandBuilder(JavaHomes.ours(), instance, name)
            // As in Kafka's own scripts, a batch that decompresses beyond the heap fails its request, not the broker.
            .options("-Xms64m", "-Xmx256m", "-XX:-ExitOnOutOfMemoryError")
            .quickCompiler()
            .classesFrom(CacheDirLocator.archives(sources, instance), Instance.KAFKA,
                CdsArchives.isWrittenBy(settings.stores(), Instance.KAFKA, broker))
            .options(logging());
        return new ProcessSpec(
            name,
            java.main(sources.serverClasspath(MODULE), "kafka.Kafka", config.toString()),
            instance.dir(),
            instance.log(name),
            Integer.toString(settings.ports().kafka()),
            new KafkaReadinessProbe(instance, settings.storeHost(broker), settings.ports().kafka()),
            0,
            () -> prepare(settings, broker, config, instance.data(name)));
    }

    private void prepare(final InstanceSettings settings, final int broker, final Path config, final Path data)
    {
        final String text = render(settings, broker, data);
        if (settings.stores().isSecured())
        {
            TextFile.writeSecretProperties(config, text + KafkaSecurity.renderBroker(instance, broker));
        }
        else
        {
            TextFile.writeProperties(config, text);
        }
        if (!Files.exists(data.resolve("meta.properties")))
        {
            format(settings, config);
        }
    }

    static String render(final InstanceSettings settings, final int broker, final Path data)
    {
        final int brokers = settings.stores().brokers();
        final int controllerPort = settings.ports().kafkaController();
        final String client = settings.storeHost(broker) + ":" + settings.ports().kafka();
        final String controller = settings.storeHost(broker) + ":" + controllerPort;
        final String voters = IntStream.rangeClosed(1, brokers)
            .mapToObj((id) -> id + "@" + settings.storeHost(id) + ":" + controllerPort)
            .collect(Collectors.joining(","));
        final String protocol = settings.stores().isSecured() ? "SASL_PLAINTEXT" : "PLAINTEXT";
        // broker.session.timeout.ms is short, because a restarted broker waits for its old session to expire.
        // metadata.max.idle.interval.ms is 0, because an idle controller would otherwise fsync a no-op record twice a
        // second.
        return """
            process.roles=broker,controller
            node.id=%4$d
            controller.quorum.voters=%5$s
            listeners=%6$s://%1$s,CONTROLLER://%2$s
            advertised.listeners=%6$s://%1$s
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=%6$s:%6$s,CONTROLLER:%6$s
            log.dirs=%3$s
            auto.create.topics.enable=false
            offsets.topic.replication.factor=%7$d
            offsets.topic.num.partitions=1
            transaction.state.log.replication.factor=%7$d
            transaction.state.log.min.isr=%8$d
            transaction.state.log.num.partitions=1
            share.coordinator.state.topic.replication.factor=%7$d
            share.coordinator.state.topic.min.isr=%8$d
            group.initial.rebalance.delay.ms=0
            num.network.threads=1
            num.io.threads=2
            log.segment.bytes=67108864
            log.retention.hours=-1
            log.cleaner.dedupe.buffer.size=2097152
            broker.session.timeout.ms=3000
            broker.heartbeat.interval.ms=500
            metadata.max.idle.interval.ms=0
            """.formatted(client, controller, data, broker, voters, protocol, brokers, brokers / 2 + 1) +
            (brokers > 1 ? REPLICATION : "");
    }

    private void format(final InstanceSettings settings, final Path config)
    {
        final Path log = instance.log("kafka-format");
        final List<String> command = new JvmCommandBuilder(JavaHomes.ours(), instance, "kafka-format")
            .options("-Xmx64m", "-XX:TieredStopAtLevel=1")
            .options(logging())
            .main(sources.serverClasspath(MODULE), "kafka.tools.StorageTool",
                "format", "-t", settings.kafkaClusterId(), "-c", config.toString());
        try
        {
            Files.createDirectories(log.getParent());
        }
        catch (final IOException ex)
        {
            throw new CommandFailure("cannot format the storage of Kafka: " + ex.getMessage(), ex);
        }
        final ProcessBuilder format = new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.to(log.toFile()))
            .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        if (0 != Foreground.run("Kafka's storage tool", format, Await.TIMEOUT_MS))
        {
            throw new CommandFailure("cannot format the storage of Kafka; " + log + " says:\n    " +
                String.join("\n    ", LogTail.lastLines(log, 10)));
        }
    }

    private static List<String> logging()
    {
        final String prefix = "-Dorg.slf4j.simpleLogger.";
        return List.of(
            prefix + "defaultLogLevel=warn",
            prefix + "showDateTime=true",
            prefix + "dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSXXX",
            prefix + "log.kafka.server.KafkaRaftServer=info");
    }
}
