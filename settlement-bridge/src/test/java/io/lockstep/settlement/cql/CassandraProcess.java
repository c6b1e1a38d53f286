package io.lockstep.settlement.cql;

import io.lockstep.settlement.OwnServers;
import io.lockstep.settlement.TestCertificate;
import io.lockstep.testing.Java17Locator;
import io.lockstep.testing.TestPorts;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;

/**
 * One real Apache Cassandra as a child process. It needs the class path that the deploy module writes, and Java 17.
 * With LOCKSTEP_SCYLLA it runs that program instead.
 */
public final class CassandraProcess implements AutoCloseable
{
    private static final Path CLASSPATH = Path.of("..", "deploy", "cassandra", "target", "classpath.txt");
    private static final String EXPORTS = "java.base/jdk.internal.misc java.base/java.lang.ref " +
        "java.management.rmi/com.sun.jmx.remote.internal.rmi java.rmi/sun.rmi.registry java.rmi/sun.rmi.server " +
        "java.sql/java.sql jdk.unsupported/sun.misc jdk.attach/sun.tools.attach";
    private static final String OPENS = "java.base/java.lang.module java.base/jdk.internal.loader " +
        "java.base/jdk.internal.ref java.base/jdk.internal.reflect java.base/jdk.internal.math " +
        "java.base/jdk.internal.module java.base/jdk.internal.util.jar java.base/sun.nio.ch java.base/java.io " +
        "java.base/java.nio java.base/java.lang.reflect java.base/java.lang java.base/java.util " +
        "java.base/java.util.concurrent java.base/java.util.concurrent.atomic " +
        "jdk.management/com.sun.management.internal";

    /** Keeps what it acknowledges in memory for a minute: a killed store has forgotten it, for certain. */
    private static final String FORGETFUL = """
        commitlog_sync_period: 60s
        commitlog_compression:
          - class_name: LZ4Compressor
        """;

    private final Path directory;
    private final int port;
    private final int tlsPort;
    private final int storagePort;
    private final boolean isRestartable;
    private TestCertificate certificate;
    private Process process;
    private boolean isUsersServer;

    /**
     * @param directory for its files.
     * @throws IOException when it cannot be prepared.
     */
    public CassandraProcess(final Path directory) throws IOException
    {
        this(directory, "commitlog_sync_period: 1000ms\n");
    }

    private CassandraProcess(final Path directory, final String commitLog) throws IOException
    {
        this.directory = directory.toAbsolutePath();
        this.isRestartable = FORGETFUL.equals(commitLog);
        this.port = TestPorts.findPort();
        this.tlsPort = ScyllaCommand.isSet() ? TestPorts.findPort() : port;
        this.storagePort = TestPorts.findPort();
        Files.createDirectories(this.directory.resolve("triggers"));
        Files.writeString(this.directory.resolve("cassandra.yaml"), """
            cluster_name: test
            num_tokens: 1
            partitioner: org.apache.cassandra.dht.Murmur3Partitioner
            endpoint_snitch: SimpleSnitch
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters:
                  - seeds: "127.0.0.1:%1$d"
            listen_address: 127.0.0.1
            storage_port: %1$d
            start_native_transport: true
            rpc_address: 127.0.0.1
            native_transport_port: %2$d
            auto_bootstrap: false
            auto_snapshot: false
            commitlog_sync: periodic
            commitlog_segment_size: 8MiB
            memtable_allocation_type: unslabbed_heap_buffers
            memtable_heap_space: 128MiB
            memtable_offheap_space: 64MiB
            networking_cache_size: 16MiB
            file_cache_enabled: false
            key_cache_size: 8MiB
            counter_cache_size: 0MiB
            row_cache_size: 0MiB
            concurrent_reads: 2
            concurrent_writes: 2
            native_transport_max_threads: 4
            concurrent_compactors: 1
            """.formatted(storagePort, port) + commitLog);
        Files.writeString(this.directory.resolve("logback.xml"),
            "<configuration><appender name='OUT' class='ch.qos.logback.core.ConsoleAppender'>" +
            "<encoder><pattern>%d %-5level %logger{0} %msg%n</pattern></encoder></appender>" +
            "<root level='WARN'><appender-ref ref='OUT'/></root></configuration>");
    }

    /** For a test that neither kills nor reconfigures the store: the one of {@link OwnServers}, if there is one. */
    public static CassandraProcess orUsers(final Path directory) throws IOException
    {
        final CassandraProcess store = new CassandraProcess(directory);
        store.isUsersServer = null != OwnServers.CQL;
        return store;
    }

    /**
     * @param directory for its files.
     * @return a store that loses all that it acknowledged within its last minute when it is killed.
     * @throws IOException when it cannot be prepared.
     */
    public static CassandraProcess forgetful(final Path directory) throws IOException
    {
        return new CassandraProcess(directory, FORGETFUL);
    }

    /**
     * @param directory   for its files.
     * @param certificate that it shows.
     * @return a store with permissions and optional TLS. Its superuser is {@code cassandra}, with that password.
     * @throws IOException when it cannot be prepared.
     */
    public static CassandraProcess secured(final Path directory, final TestCertificate certificate) throws IOException
    {
        final CassandraProcess store = new CassandraProcess(directory, """
            commitlog_sync_period: 1000ms
            authenticator: PasswordAuthenticator
            authorizer: CassandraAuthorizer
            client_encryption_options:
              enabled: true
              optional: true
              keystore: %s
              keystore_password: %s
            """.formatted(certificate.keystore(), TestCertificate.PASSWORD));
        store.certificate = certificate;
        return store;
    }

    /**
     * @return why it cannot run here, or null when it can.
     */
    public static String unavailable()
    {
        if (!Files.isReadable(CLASSPATH))
        {
            return "no " + CLASSPATH + ": build deploy/cassandra first";
        }
        return null == Java17Locator.home() ? "Cassandra needs a Java 17 (CASSANDRA_JAVA_HOME)" : null;
    }

    /**
     * Start, with the files as they are, and wait until it takes connections.
     *
     * @throws IOException when it cannot be started.
     */
    public void start() throws IOException
    {
        if (isUsersServer)
        {
            return;
        }
        start(ScyllaCommand.isSet() ?
            ScyllaCommand.of(directory, port, tlsPort, storagePort, isRestartable, certificate) : cassandraCommand());
    }

    private List<String> cassandraCommand() throws IOException
    {
        final String classpath = Files.readString(CLASSPATH).strip();
        final String jamm = Stream.of(classpath.split(":"))
            .filter((jar) -> jar.contains("/jamm-")).findFirst().orElseThrow();
        final List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -l 64; exec \"$@\"", "sh"));
        if ("root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/setpriv")))
        {
            // Where it may, Cassandra locks its whole heap into memory.
            command.addAll(List.of("setpriv", "--bounding-set=-ipc_lock", "--inh-caps=-ipc_lock"));
        }
        command.addAll(List.of(Java17Locator.home().resolve("bin/java").toString(),
            "-Xms512m", "-Xmx1g", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1", "-Xss512k", "-XX:MaxDirectMemorySize=128m", "-javaagent:" + jamm,
            "-XX:+UseTransparentHugePages", "-XX:ReservedCodeCacheSize=240m",
            "-Djdk.attach.allowAttachSelf=true", "-Dio.netty.tryReflectionSetAccessible=true",
            "-Dcassandra.config=" + directory.resolve("cassandra.yaml").toUri(),
            "-Dcassandra.storagedir=" + directory,
            "-Dcassandra.triggers_dir=" + directory.resolve("triggers"),
            "-Dlogback.configurationFile=" + directory.resolve("logback.xml").toUri(),
            "-Dcassandra-foreground=yes", "-Dcassandra.ring_delay_ms=0",
            "-Dcassandra.skip_wait_for_gossip_to_settle=0", "-Dcassandra.superuser_setup_delay_ms=0"));
        // Tests create hundreds of tables. For each, Cassandra would register MBeans, and flush and fsync its schema.
        command.addAll(List.of("-Dorg.apache.cassandra.disable_mbean_registration=true", "-Dcassandra.skip_sync=true",
            "-Dcassandra.test.flush_local_schema_changes=" + isRestartable,
            "-Dcassandra.unsafesystem=" + !isRestartable, "-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4"));
        for (final String name : EXPORTS.split(" "))
        {
            command.addAll(List.of("--add-exports", name + "=ALL-UNNAMED"));
        }
        for (final String name : OPENS.split(" "))
        {
            command.addAll(List.of("--add-opens", name + "=ALL-UNNAMED"));
        }
        command.addAll(List.of("-cp", classpath, "org.apache.cassandra.service.CassandraDaemon"));
        return command;
    }

    private void start(final List<String> command) throws IOException
    {
        process = new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.resolve("cassandra.log").toFile()))
            .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        await().atMost(180, TimeUnit.SECONDS).until(() -> isListening() || !process.isAlive());
        if (!process.isAlive())
        {
            throw new IOException("Cassandra ended: " + Files.readString(directory.resolve("cassandra.log")));
        }
    }

    private boolean isListening()
    {
        try (Socket socket = new Socket())
        {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 200);
            return true;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    /**
     * @return processor time used so far, ms.
     */
    public long cpuMs()
    {
        return isUsersServer ? 0 : process.info().totalCpuDuration().orElse(java.time.Duration.ZERO).toMillis();
    }

    /** End it at once, as a crash would. */
    public void kill()
    {
        if (null != process)
        {
            process.destroyForcibly();
            try
            {
                process.waitFor(10, TimeUnit.SECONDS);
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * @return host:port for clients.
     */
    public String contact()
    {
        return isUsersServer ? OwnServers.CQL : "127.0.0.1:" + port;
    }

    String tlsContact()
    {
        return "127.0.0.1:" + tlsPort;
    }

    @Override
    public void close()
    {
        if (isUsersServer)
        {
            OwnServers.dropKeyspaces();
        }
        kill();
    }
}
