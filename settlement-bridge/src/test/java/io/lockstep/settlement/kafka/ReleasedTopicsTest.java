package io.lockstep.settlement.kafka;

import io.lockstep.settlement.TestConfiguration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Consumers that were written against a release find its topics. The number of partitions stays too, since it decides
 * which records stay in order.
 */
@Tag("system")
@Timeout(90)
class ReleasedTopicsTest
{
    @TempDir
    private static Path directory;

    /** Lines of a name and a number of partitions. */
    private static Set<String> releasedTopics() throws IOException
    {
        final Set<String> topics = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src", "test", "resources", "released")))
        {
            for (final Path file : files.filter((path) -> path.endsWith("topics.txt")).toList())
            {
                topics.addAll(Files.readAllLines(file));
            }
        }
        return topics;
    }

    @Test
    void shouldMakeEveryReleasedTopic() throws Exception
    {
        final Set<String> missing = releasedTopics();
        assertFalse(missing.isEmpty());
        try (EmbeddedKafka kafka = new EmbeddedKafka(directory);
            Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap())))
        {
            new TopicProvisioner(admin, TestConfiguration.with("kafka.bootstrap", kafka.bootstrap())).ensure();
            final Set<String> names = admin.listTopics().names().get();
            for (final TopicDescription topic : admin.describeTopics(names).allTopicNames().get().values())
            {
                missing.remove(topic.name() + ' ' + topic.partitions().size());
            }
        }
        assertEquals(List.of(), List.copyOf(missing));
    }
}
