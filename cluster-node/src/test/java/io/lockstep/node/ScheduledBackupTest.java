package io.lockstep.node;

import io.lockstep.metrics.testing.Scraped;
import io.lockstep.testing.TestClient;
import io.lockstep.testing.TestCluster;
import io.lockstep.testing.TestPrincipals;
import io.lockstep.testing.TestTrading;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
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
    void shouldKeepTheNewestAndTellItsAge() throws IOException
    {
        Files.writeString(folder.resolve("notes.part"), "of the operator");
        Files.createDirectories(folder.resolve("2026-01-01T00-00-00Z.part"));
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final TestClient client = cluster.connect(TestPrincipals.GATEWAY);
            new TestTrading(client).setUp();
            final Path metrics = folder.resolve("backup.prom");
            final ScheduledBackup backup =
                new ScheduledBackup(cluster.node(0).configuration(), folder, 2, metrics);
            for (int day = 1; day <= 3; day++)
            {
                backup.run(Instant.parse("2026-03-0" + day + "T10:20:30.5Z"));
            }
            assertEquals(
                Set.of("notes.part", "backup.prom", "2026-03-02T10-20-30Z", "2026-03-03T10-20-30Z"), names());
            assertTrue(Files.isDirectory(folder.resolve("2026-03-03T10-20-30Z/archive")));
            final String text = Files.readString(metrics);
            final long timeS = Instant.parse("2026-03-03T10:20:30Z").getEpochSecond();
            assertTrue(text.contains("\nlockstep_backup_time_seconds " + timeS + "\n"), text);
        }
    }

    @Test
    void shouldNameWhatIsWrong()
    {
        assertRefused("--keep: must be 1 or more, not 0", "--keep", "0", "node.properties", "x");
        assertRefused("no such option: --kept", "--kept", "1", "node.properties", "x");
        assertRefused("Usage", "node.properties");
    }

    private static void assertRefused(final String words, final String... args)
    {
        final String message =
            assertThrows(ConfigurationException.class, () -> ScheduledBackup.of(args)).getMessage();
        assertTrue(message.startsWith(words), message);
    }

    @Test
    void shouldBeOnThePageOfMetrics() throws IOException
    {
        Scraped.assertOnPage("backup", ScheduledBackup.LIST);
    }
}
