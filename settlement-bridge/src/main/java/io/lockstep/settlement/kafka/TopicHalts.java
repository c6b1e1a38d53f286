package io.lockstep.settlement.kafka;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The reasons for which the Kafka sink halts until an operator intervenes, one for each topic that has lost records.
 * Each is a file in the journal directory, so a restart does not end the halt, and another thread's instance can add
 * one. Without that directory, as when no bridge runs here, they are kept on the heap.
 */
public final class TopicHalts
{
    private final Path directory;
    private final Map<String, String> unsaved = new HashMap<>();

    public TopicHalts(final Path directory)
    {
        this.directory = directory;
    }

    /** Returns the advice for a topic that cannot be refilled, because only its users know what it held. */
    public static String resendAdvice()
    {
        return "send each request that has no result again, then: settlement resume kafka";
    }

    private Path file(final String topic)
    {
        return directory.resolve("kafka-halt-" + topic);
    }

    /** @param topic without its prefix. */
    public void add(final String topic, final String reason)
    {
        if (Files.isDirectory(directory))
        {
            DurableFiles.write(file(topic), reason);
        }
        else
        {
            unsaved.put(topic, reason);
        }
    }

    /** Returns one of the reasons, or null if there is none. */
    String first()
    {
        for (final String topic : KafkaTopics.ALL)
        {
            if (file(topic).toFile().exists())
            {
                return UncheckedIo.get(() -> Files.readString(file(topic)));
            }
        }
        return unsaved.values().stream().findFirst().orElse(null);
    }

    void remove(final Collection<String> topics)
    {
        unsaved.keySet().removeAll(topics);
        topics.forEach((topic) -> UncheckedIo.run(() -> Files.deleteIfExists(file(topic))));
    }
}
