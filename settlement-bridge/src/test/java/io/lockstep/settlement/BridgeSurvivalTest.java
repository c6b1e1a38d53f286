package io.lockstep.settlement;

import io.lockstep.testing.Await;
import io.lockstep.util.StoppableLoop;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Runs the bridge's main class in a child process. Its peers are test sockets that never respond. */
@Tag("system")
@Timeout(120)
final class BridgeSurvivalTest
{
    private static final List<String> CODECS = List.of("gzip", "snappy", "lz4", "zstd");
    private static final byte MAGIC = 2;

    @TempDir
    private Path directory;

    /** Runs the bridge. Once it has started, this uses every codec, and then lets a loop of the bridge end. */
    static final class Child extends StoppableLoop
    {
        private Child()
        {
            super("doomed");
        }

        public static void main(final String[] args)
        {
            new Child().start();
            SettlementBridge.main(args);
        }

        @Override
        public void run()
        {
            // Awaitility would replace the default handler of uncaught exceptions.
            Await.until("the bridge has started", () ->
                Thread.getAllStackTraces().keySet().stream().anyMatch((it) -> "sink-kafka".equals(it.getName())));
            for (final String codec : CODECS)
            {
                try
                {
                    System.out.println(roundTrip(Compression.of(codec).build(), codec + " works"));
                }
                catch (final IOException | RuntimeException | LinkageError ex)
                {
                    System.out.println(codec + " fails: " + ex);
                }
            }
        }

        private static String roundTrip(final Compression codec, final String text) throws IOException
        {
            final ByteBufferOutputStream compressed = new ByteBufferOutputStream(1_024);
            try (OutputStream out = codec.wrapForOutput(compressed, MAGIC))
            {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
            try (InputStream in = codec.wrapForInput(compressed.buffer().flip(), MAGIC, BufferSupplier.NO_CACHING))
            {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReadEveryCodecWithANoexecTemporaryFolderAndExitWhenAThreadDies(final boolean isDiskFull) throws Exception
    {
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket node = new DatagramSocket(0, loopback);
            ServerSocket store = new ServerSocket(0, 50, loopback))
        {
            final Path log = directory.resolve("log.txt");
            final List<String> command = command(configuration(node.getLocalPort(), store.getLocalPort()));
            if (isDiskFull)
            {
                final List<String> full = onTmpfs(Files.createDirectory(directory.resolve("journal")), "size=4k",
                    "echo full > \"$0/other\" && ");
                assumeTrue(succeeds(full), "no mount allowed");
                command.addAll(0, full);
            }
            final Process bridge = new ProcessBuilder(command)
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
            final boolean hasExited = bridge.waitFor(60, TimeUnit.SECONDS);
            bridge.destroyForcibly().waitFor();

            final String output = Files.readString(log);
            CODECS.forEach((codec) -> assertTrue(output.contains(codec + " works"), output));
            assertTrue(hasExited && output.contains("ALARM thread doomed died"), output);
            assertEquals(1, bridge.exitValue());
        }
    }

    private Path configuration(final int nodePort, final int storePort) throws IOException
    {
        final Properties properties = new Properties();
        properties.setProperty("cluster.ingress", "0=127.0.0.1:" + nodePort);
        properties.setProperty("cluster.archives", "127.0.0.1:" + nodePort);
        properties.setProperty("cluster.key.file", Files.writeString(directory.resolve("bridge.key"),
            "3:" + Base64.getEncoder().encodeToString(new byte[32])).toString());
        properties.setProperty("kafka.bootstrap", "127.0.0.1:" + storePort);
        properties.setProperty("cql.contact", "127.0.0.1:" + storePort);
        properties.setProperty("http.port", "0");
        properties.setProperty("aeron.dir", directory.resolve("aeron").toString());
        properties.setProperty("journal.dir", directory.resolve("journal").toString());
        final Path file = directory.resolve("bridge.properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            properties.store(writer, null);
        }
        return file;
    }

    private List<String> command(final Path configuration) throws Exception
    {
        final Path temporary = Files.createDirectory(directory.resolve("tmp"));
        final List<String> noexec = onTmpfs(temporary, "noexec", "");
        final boolean canMount = succeeds(noexec);
        System.out.println(canMount ? "the temporary folder is noexec" : "no mount allowed: it is unusable instead");
        final List<String> command = new ArrayList<>(canMount ? noexec : List.of());
        command.addAll(java("-Djava.io.tmpdir=" + (canMount ? temporary : configuration), Child.class.getName(),
            configuration.toString()));
        return command;
    }

    /** Returns the words before a command that sees a tmpfs of its own in the folder. */
    static List<String> onTmpfs(final Path folder, final String options, final String before)
    {
        return List.of("unshare", "--map-root-user", "--mount", "sh", "-c",
            "mount -t tmpfs -o " + options + " tmpfs \"$0\" && " + before + "exec \"$@\"", folder.toString());
    }

    static List<String> java(final String... arguments)
    {
        final List<String> command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow(),
            "-XX:TieredStopAtLevel=1", "-Xmx256m", "-cp", System.getProperty("java.class.path")));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter((argument) -> argument.startsWith("--add-") || argument.startsWith("-Dchronicle"))
            .forEach(command::add);
        command.addAll(List.of(arguments));
        return command;
    }

    static boolean succeeds(final List<String> wrapper) throws InterruptedException
    {
        final List<String> command = new ArrayList<>(wrapper);
        command.add("true");
        try
        {
            return 0 == new ProcessBuilder(command).start().waitFor();
        }
        catch (final IOException ex)
        {
            return false;
        }
    }
}
