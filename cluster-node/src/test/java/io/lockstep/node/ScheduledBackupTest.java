package io.lockstep.node;

import io.lockstep.metrics.testing.Scraped;
import io.lockstep.node.backup.FolderStore;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("system")
@Timeout(120)
class ScheduledBackupTest
{
    @TempDir
    private Path folder;

    private Set<String> names() throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            return files.map((file) -> file.getFileName().toString()).collect(Collectors.toSet());
        }
    }

    @Test
    void shouldKeepTheNewestAndTellItsAge() throws Exception
    {
        Files.writeString(folder.resolve("notes.part"), "of the operator");
        Files.createDirectories(folder.resolve("2026-01-01T00-00-00Z.part"));
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            new TestTrading(client).setUp();
            final Path metrics = folder.resolve("backup.prom");
            final ScheduledBackup backup =
                new ScheduledBackup(cluster.node(0).configuration(), new FolderStore(folder, false, true), 2, metrics);
            backup.run(Instant.parse("2026-03-01T10:20:30.5Z"), null, false);
            // A wrong clock has named these.
            Files.createDirectories(folder.resolve("2036-03-01T10-20-30Z"));
            Files.createDirectories(folder.resolve("2036-03-02T10-20-30Z"));
            assertFsyncsAll(() -> Path.of(backup.run(Instant.parse("2026-03-03T10:20:30.5Z"), null, false)));
            assertEquals(
                Set.of("notes.part", "backup.prom", "2036-03-02T10-20-30Z", "2026-03-03T10-20-30Z"), names());
            assertTrue(Files.isDirectory(folder.resolve("2026-03-03T10-20-30Z/archive")));
            final String text = Files.readString(metrics);
            final long timeS = Instant.parse("2026-03-03T10:20:30Z").getEpochSecond();
            assertTrue(text.contains("\nlockstep_backup_time_seconds " + timeS + "\n"), text);
        }
    }

    private void assertFsyncsAll(final Callable<Path> run) throws Exception
    {
        final Path events = Files.createTempFile("fsyncs", ".jfr");
        try (Recording recording = new Recording())
        {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            final Path backup = run.call();
            recording.dump(events);
            final List<String> synced = RecordingFile.readAllEvents(events).stream()
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map((event) -> String.valueOf(event.getString("path")).replace("Z.part", "Z")).toList();
            try (Stream<Path> files = Files.walk(backup))
            {
                assertEquals(List.of(), files.filter((file) -> !synced.contains(file.toString())).toList());
            }
            assertTrue(synced.lastIndexOf(folder.toString()) > synced.lastIndexOf(backup.toString()), "the rename");
        }
        finally
        {
            Files.delete(events);
        }
    }

    @Test
    void shouldRefuseAnEmptyMountPoint() throws IOException
    {
        final FolderStore store = new FolderStore(folder, true, true);
        final String message = assertThrows(IOException.class, () -> store.begin("2026-03-01T10-20-30Z")).getMessage();
        assertTrue(message.contains("lacks the file lockstep-backups"), message);
        assertEquals(Set.of(), names());
        Files.createFile(folder.resolve("lockstep-backups"));
        assertTrue(Files.isDirectory(store.begin("2026-03-01T10-20-30Z")));
    }

    @Test
    void shouldNameWhatIsWrong()
    {
        assertRefused("--keep: must be 1 or more, not 0", "--keep", "0", "node.properties", "x");
        assertRefused("--keep=N", "--kept", "1", "node.properties", "x");
        assertRefused("FOLDER", "node.properties");
        assertRefused("-node.properties: cannot be read", "--keep", "1", "--keep", "2", "-node.properties", "x");
    }

    private static void assertRefused(final String words, final String... args)
    {
        final StringWriter err = new StringWriter();
        assertEquals(2, ScheduledBackup.commandLine().setErr(new PrintWriter(err, true)).execute(args));
        assertTrue(err.toString().contains(words), err::toString);
    }

    @Test
    void shouldBeOnThePageOfMetrics() throws IOException
    {
        Scraped.assertOnPage("backup", ScheduledBackup.LIST);
    }
}
