package io.lockstep.settlement.kafka;

import io.lockstep.restore.DurableFiles;
import io.lockstep.util.UncheckedIo;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The reasons for which the Kafka sink halts until an operator intervenes, one for each topic that has lost records.
 * Each is a file in the journal directory, so a restart does not end the halt, and another thread's instance can add
 * one. Without that directory, as when no bridge runs here, they are kept on the heap. So are those that a full
 * disk has no room for, until it has.
 */
public final class TopicHalts
{
    /** The reasons that could not be written, by their file. All instances share them, as they share the files. */
    private static final Map<Path, String> UNWRITTEN = new ConcurrentHashMap<>();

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
            UNWRITTEN.put(file(topic), reason);
            save();
        }
        else
        {
            unsaved.put(topic, reason);
        }
    }

    /** Returns whether every reason is in its file. */
    boolean save()
    {
        try
        {
            KafkaTopics.ALL.forEach((topic) -> UNWRITTEN.computeIfPresent(file(topic), (file, reason) ->
            {
                DurableFiles.write(file, reason);
                return null;
            }));
            return true;
        }
        catch (final UncheckedIOException ex)
        {
            return false;
        }
    }

    /** Returns one of the reasons, or null if there is none. */
    String first()
    {
        for (final String topic : KafkaTopics.ALL)
        {
            final String unwritten = UNWRITTEN.get(file(topic));
            if (null != unwritten)
            {
                return unwritten;
            }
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
        topics.forEach((topic) -> UNWRITTEN.remove(file(topic)));
        topics.forEach((topic) -> UncheckedIo.run(() -> Files.deleteIfExists(file(topic))));
    }
}
