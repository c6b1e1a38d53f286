package io.lockstep.node;

import io.lockstep.testing.Await;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The node as the operating system sees it: exit codes, signals, and starting again at once after being killed.
 */
@Tag("system")
@Timeout(300)
class NodeProcessTest
{
    private static final int SIGTERM_EXIT = 0;

    @TempDir
    private Path dir;
    private Process process;

    private void launch(final String... args) throws IOException
    {
        final List<String> command = new ArrayList<>(List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--add-opens", "java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens", "java.base/java.util.zip=ALL-UNNAMED",
            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m",
            "-cp", System.getProperty("java.class.path"),
            ExchangeNode.class.getName()));
        command.addAll(List.of(args));
        process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(dir.resolve("out").toFile()).start();
    }

    private Path write(final Properties properties) throws IOException
    {
        final Path file = dir.resolve("node.properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            properties.store(writer, null);
        }
        return file;
    }

    private int exitCode() throws InterruptedException
    {
        assertTrue(process.waitFor(120, TimeUnit.SECONDS), "process ends");
        return process.exitValue();
    }

    private String output() throws IOException
    {
        return Files.readString(dir.resolve("out"));
    }

    @AfterEach
    void killProcess() throws InterruptedException
    {
        if (null != process)
        {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldTellWhatIsWrongAndExitWithTwo() throws Exception
    {
        final Path file = dir.resolve("node.properties");
        Files.writeString(file, "node.id=0\ncolour=red\n");
        launch(file.toString());
        assertEquals(2, exitCode());
        assertTrue(output().startsWith("colour: unknown key"), output());
    }

    /** Whatever starts nodes again by itself does not do so after this exit code. */
    @Test
    void shouldStayAwayWhenItDifferedFromTheOthers() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final Properties properties = cluster.properties(0);
            QuarantineMarker.begin(Files.createDirectories(Path.of(properties.getProperty("data.dir"))));
            launch(write(properties).toString());
            assertEquals(2, exitCode());
            assertTrue(output().contains("events diverged from the majority"), output());
        }
    }

    /** The pause is the fault, so it takes its time. */
    @Test
    @Tag("slow")
    void shouldSurviveAPauseWithinItsLimit() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final Properties properties = cluster.properties(0);
            properties.setProperty("pause.limit.ms", "60000");
            final int httpPort = NodeConfiguration.of(properties).httpPort();
            launchAndAwaitReady(write(properties), httpPort);

            final String pause = "kill -STOP $0 && sleep 25 && kill -CONT $0";
            assertEquals(0, new ProcessBuilder("sh", "-c", pause, Long.toString(process.pid())).start().waitFor());

            new TestTrading(cluster.connect(TestPrincipals.GATEWAY)).setUp();
            process.destroy();
            assertEquals(SIGTERM_EXIT, exitCode(), output());
            assertFalse(output().contains("ERROR"), output());
        }
    }

    @Test
    void shouldHelp() throws Exception
    {
        launch("--help");
        assertEquals(0, exitCode());
        assertTrue(output().contains("principals.file"), output());
    }

    @Test
    void shouldStartAgainAtOnceAfterAKillAndEndCleanlyOnASignal() throws Exception
    {
        try (TestCluster cluster = TestCluster.prepare(1))
        {
            final Properties properties = cluster.properties(0);
            final int httpPort = cluster.freePort();
            properties.setProperty("http.port", "" + httpPort);
            final Path file = write(properties);
            launchAndAwaitReady(file, httpPort);
            process.destroyForcibly().waitFor();

            // A node that read its old mark files would wait 10 s for their heartbeats to age. These never do.
            final byte[] future = new byte[1024];
            Arrays.fill(future, Byte.MAX_VALUE);
            for (final String name : List.of("archive-mark.dat", "cluster-mark.dat", "cluster-mark-service-0.dat"))
            {
                Files.write(Path.of(properties.getProperty("aeron.dir"), name), future, StandardOpenOption.WRITE);
            }
            launchAndAwaitReady(file, httpPort);
            process.destroy();
            assertEquals(SIGTERM_EXIT, exitCode(), output());
            assertFalse(Files.exists(Path.of(properties.getProperty("aeron.dir"))), "shared memory is given back");
            assertTrue(output().lines().allMatch((line) -> line.startsWith("{")), output());
        }
    }

    private void launchAndAwaitReady(final Path file, final int httpPort) throws IOException
    {
        launch(file.toString());
        awaitReady(httpPort);
    }

    private void awaitReady(final int httpPort)
    {
        Await.until("node is ready", () ->
        {
            assertTrue(process.isAlive(), "process is alive");
            try
            {
                final HttpURLConnection connection = (HttpURLConnection)URI.create(
                    "http://127.0.0.1:" + httpPort + "/readyz").toURL().openConnection();
                return 200 == connection.getResponseCode();
            }
            catch (final IOException ex)
            {
                return false;
            }
        });
    }
}
