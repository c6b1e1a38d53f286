package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.InstanceSettings;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.parts.jvm.CdsArchives;
import io.lockstep.deploy.parts.jvm.JvmCommandBuilder;
import io.lockstep.deploy.parts.probe.CqlReadinessProbe;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.JavaHomes;
import io.lockstep.deploy.process.ProcessSpec;
import io.lockstep.deploy.process.Programs;
import io.lockstep.util.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static java.util.stream.Collectors.joining;

/**
 * Builds the configuration and command line of an Apache Cassandra node, which stands in for ScyllaDB and needs Java
 * 17. Not thread-safe.
 */
public final class CassandraSpecFactory
{
    private static final String MODULE = "deploy/cassandra";

    /** With {@link #OPENS}, the module options that Cassandra's own start script passes on Java 17. */
    private static final List<String> EXPORTS = List.of(
        "java.base/jdk.internal.misc", "java.base/java.lang.ref", "java.management.rmi/com.sun.jmx.remote.internal.rmi",
        "java.rmi/sun.rmi.registry", "java.rmi/sun.rmi.server", "java.sql/java.sql", "jdk.unsupported/sun.misc",
        "jdk.attach/sun.tools.attach");
    private static final List<String> OPENS = List.of(
        "java.base/java.lang.module", "java.base/jdk.internal.loader", "java.base/jdk.internal.ref",
        "java.base/jdk.internal.reflect", "java.base/jdk.internal.math", "java.base/jdk.internal.module",
        "java.base/jdk.internal.util.jar", "java.base/sun.nio.ch", "java.base/java.io", "java.base/java.nio",
        "java.base/java.lang.reflect", "java.base/java.lang", "java.base/java.util", "java.base/java.util.concurrent",
        "java.base/java.util.concurrent.atomic", "jdk.management/com.sun.management.internal");

    /** Cassandra does not start with fewer read or write threads. */
    private static final int LEAST_THREADS = 2;
    private static final int TIMER_SLACK_NS = 500_000;
    private static final int COMPACTION_MIB_PER_S = 16;
    /**
     * Each MiB/s of compaction costs about 15 % of a core, which the writes then lack. 1,000 orders/s flush 0.4 MiB/s.
     */
    private static final int SMALL_COMPACTION_MIB_PER_S = 1;

    private final SourceTree sources;
    private final Instance instance;
    private final Map<String, String> environment;

    /** @param environment variables from which Cassandra's Java home is resolved. */
    public CassandraSpecFactory(
        final SourceTree sources, final Instance instance, final Map<String, String> environment)
    {
        this.sources = sources;
        this.instance = instance;
        this.environment = environment;
    }

    /** @param node replica number, from 1. */
    public ProcessSpec spec(final int node)
    {
        final InstanceSettings settings = instance.settings();
        final String name = StoreLayout.process(Instance.CASSANDRA, node);
        final Path yaml = instance.config(name + ".yaml");
        final Path logback = instance.config(name + "-logback.xml");
        final Path data = instance.data(name);
        final List<Path> classpath = sources.serverClasspath(MODULE);
        final Path jamm = classpath.stream()
            .filter((jar) -> jar.getFileName().toString().startsWith("jamm-"))
            .findFirst()
            .orElseThrow(() -> new CommandFailure("the jamm agent is missing from Cassandra's class path"));
        final JvmCommandBuilder java = new JvmCommandBuilder(JavaHomes.cassandra(environment), instance, name)
            .classesFrom(CacheDirLocator.archives(sources, instance), Instance.CASSANDRA,
                CdsArchives.isWrittenBy(settings.stores(), Instance.CASSANDRA, node))
            .frugalCompiler()
            // A heap that starts smaller grows by full collections.
            .options("-Xms2g", "-Xmx2g", "-Xmn768m", "-Xss512k", "-XX:MaxDirectMemorySize=512m")
            // Surviving objects are memtable rows, which live until the flush, so promote them early.
            .options("-XX:MaxTenuringThreshold=1")
            .options(
                "-javaagent:" + jamm,
                "-Djdk.attach.allowAttachSelf=true",
                "-Dio.netty.tryReflectionSetAccessible=true",
                "-Dcassandra.config=" + yaml.toUri(),
                "-Dcassandra.storagedir=" + data,
                "-Dcassandra.triggers_dir=" + data.resolve("triggers"),
                "-Dlogback.configurationFile=" + logback.toUri(),
                "-Dcassandra-foreground=yes",
                // JMX is off, and registering each table's metrics would slow down the start.
                "-Dorg.apache.cassandra.disable_mbean_registration=true",
                // Cassandra's coarse timeout clock. By default a thread wakes every 2 ms to advance it.
                "-Dcassandra.approximate_time_precision_ms=50",
                // Otherwise each step through a memtable's trie is checked.
                "-Dagrona.disable.bounds.checks=true",
                "-Dcassandra.ring_delay_ms=0",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "-Dcassandra.superuser_setup_delay_ms=0")
            .options(CassandraRingSettings.options(settings.stores()));
        EXPORTS.forEach((module) -> java.options("--add-exports", module + "=ALL-UNNAMED"));
        OPENS.forEach((module) -> java.options("--add-opens", module + "=ALL-UNNAMED"));
        final List<String> command = new ArrayList<>(shellPrefix());
        command.addAll(java.main(classpath, "org.apache.cassandra.service.CassandraDaemon"));
        return new ProcessSpec(
            name,
            command,
            instance.dir(),
            instance.log(name),
            Integer.toString(settings.ports().cql()),
            new CqlReadinessProbe(settings.storeHost(node), settings.ports().cql()),
            0,
            () -> prepare(renderYaml(settings, node), yaml, logback, data));
    }

    /**
     * Withdraws the right to lock memory, because Cassandra would mlock its whole heap. Also raises the timer slack:
     * idle workers poll with 10 µs sleeps, and the slack halves their context switches.
     */
    private static List<String> shellPrefix()
    {
        final String slack = JvmCommandBuilder.hasFewCores() ?
            "{ echo " + TIMER_SLACK_NS + " > /proc/self/timerslack_ns; } 2> /dev/null; " : "";
        final List<String> prefix = new ArrayList<>(List.of("sh", "-c", slack + "ulimit -l 64; exec \"$@\"", "sh"));
        if (Programs.has("setpriv") && "root".equals(System.getProperty("user.name")))
        {
            prefix.addAll(List.of("setpriv", "--bounding-set=-ipc_lock", "--inh-caps=-ipc_lock"));
        }
        return prefix;
    }

    private static void prepare(final String yamlText, final Path yaml, final Path logback, final Path data)
    {
        TextFile.write(yaml, yamlText);
        TextFile.write(logback, renderLogback());
        UncheckedIo.run(() -> Files.createDirectories(data.resolve("triggers")));
    }

    /**
     * Uses few threads, because idle workers spin: on two cores, eight per pool halved the write throughput. A
     * compaction waits for twelve SSTables, not four, so that each row is rewritten less often.
     */
    static String renderYaml(final InstanceSettings settings, final int node)
    {
        final int threads = settings.stores().isReplicated(Instance.CASSANDRA) ? CassandraRingSettings.THREADS :
            Math.max(LEAST_THREADS, Runtime.getRuntime().availableProcessors() / 2);
        return """
            cluster_name: lockstep
            num_tokens: 1
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            endpoint_snitch: SimpleSnitch
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters:
                  - seeds: "%5$s"
            listen_address: %4$s
            storage_port: %1$d
            start_native_transport: true
            rpc_address: %4$s
            native_transport_port: %2$d
            auto_bootstrap: false
            auto_snapshot: false
            commitlog_sync: periodic
            commitlog_sync_period: 1000ms
            commitlog_segment_size: 8MiB
            default_compaction:
              class_name: SizeTieredCompactionStrategy
              parameters:
                min_threshold: 12
                max_threshold: 32
            memtable:
              configurations:
                default:
                  class_name: TrieMemtable
            memtable_allocation_type: offheap_objects
            memtable_heap_space: 512MiB
            memtable_offheap_space: 384MiB
            networking_cache_size: 16MiB
            file_cache_enabled: false
            key_cache_size: 8MiB
            counter_cache_size: 0MiB
            row_cache_size: 0MiB
            concurrent_reads: %3$d
            concurrent_writes: %3$d
            native_transport_max_threads: %3$d
            concurrent_compactors: 1
            compaction_throughput: %6$dMiB/s
            batch_size_warn_threshold: 512KiB
            batch_size_fail_threshold: 1MiB
            unlogged_batch_across_partitions_warn_threshold: 1000
            """.formatted(settings.ports().cqlStorage(), settings.ports().cql(), threads, settings.storeHost(node),
            IntStream.rangeClosed(1, settings.stores().cqlNodes()).mapToObj(
                (seed) -> settings.storeHost(seed) + ":" + settings.ports().cqlStorage()).collect(joining(",")),
            JvmCommandBuilder.hasFewCores() ? SMALL_COMPACTION_MIB_PER_S : COMPACTION_MIB_PER_S) +
            CassandraRingSettings.renderYaml(settings.stores(), node);
    }

    private static String renderLogback()
    {
        return """
            <configuration>
              <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %msg%n</pattern></encoder>
              </appender>
              <root level="WARN"><appender-ref ref="OUT"/></root>
              <logger name="org.apache.cassandra.transport.Server" level="INFO"/>
              <!-- Advice for a machine that does nothing else. -->
              <logger name="org.apache.cassandra.service.StartupChecks" level="ERROR"/>
              <logger name="org.apache.cassandra.utils.NativeLibrary" level="ERROR"/>
            </configuration>
            """;
    }
}
