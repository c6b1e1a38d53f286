package io.lockstep.settlement.kafka;

import io.lockstep.client.Checkpoint;
import io.lockstep.restore.DurableFiles;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkPosition;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Remembers the topics that the bridge writes in a file of the journal directory. It thus detects topics that were
 * recreated or have lost their first records, even while the bridge was down. Without the file, the topics count as
 * complete. Single-threaded.
 * <p>
 * Retention deletes records too. So the tracker samples each topic's end offsets four times per retention period. A
 * record written after the second-latest sample is too young to have expired.
 */
final class TopicTracker
{
    private static final Logger LOG = LoggerFactory.getLogger(TopicTracker.class);
    private static final String FILE_NAME = "kafka-topics.properties";
    private static final List<String> TOPICS = List.of(KafkaTopics.ENGINE_OUTPUTS, KafkaTopics.BALANCE_EVENTS,
        KafkaTopics.REFERENCE_DATA, KafkaTopics.BALANCE_RESULTS);
    private static final int SAMPLES_PER_RETENTION = 4;
    private static final String REFILLED_SEQ = "refilled.event.seq";
    private static final String ID = ".id";
    private static final String USED = ".used";
    /** The offsets from which each partition must have its records, and when they were sampled. */
    private static final String KEPT = ".kept";
    private static final String KEPT_MS = ".kept.ms";
    /** The newer sample, which will replace the kept offsets next. */
    private static final String NEXT = ".next";
    private static final String NEXT_MS = ".next.ms";
    /** The configured retention of engine.outputs, under which its samples were taken. */
    private static final String RETENTION = ".retention";
    private static final String UNLIMITED = "-1 -1";
    /**
     * An end offset of engine.outputs, the sink position in the record before that offset, and where the topic began.
     */
    private static final String LAST = ".last";

    private final SettlementConfiguration configuration;
    private final TopicHalts halts;
    private final Path file;
    private final Map<String, String> values = new TreeMap<>();
    private Map<String, String> saved = Map.of();
    private boolean isUnwritable;

    TopicTracker(final SettlementConfiguration configuration, final TopicHalts halts)
    {
        this.configuration = configuration;
        this.halts = halts;
        file = configuration.journalDir().resolve(FILE_NAME);
        if (Files.exists(file))
        {
            try (Reader reader = Files.newBufferedReader(file))
            {
                final Properties stored = new Properties();
                stored.load(reader);
                stored.forEach((key, value) -> values.put((String)key, (String)value));
            }
            catch (final IOException | IllegalArgumentException ex)
            {
                LOG.warn("ignoring the unreadable {}: {}", file, ex.toString());
            }
        }
    }

    /** Returns the event up to which an unfinished refill has come, or {@link Long#MAX_VALUE} if there is none. */
    long refilledSeq()
    {
        return Long.parseLong(values.getOrDefault(REFILLED_SEQ, Long.toString(Long.MAX_VALUE)));
    }

    /** Notes how far all topics are complete, and the event of engine.outputs with which a refill ends. */
    void onComplete(final long eventSeq, final long newestSeq)
    {
        values.compute(REFILLED_SEQ, (key, old) -> eventSeq < newestSeq ? Long.toString(eventSeq) : null);
        save();
    }

    /**
     * Compares the topics with what they were, and adds a halt for each loss that a refill does not repair.
     *
     * @param isWriter false on standby, because another bridge then refills a new topic.
     */
    void update(final Map<String, TopicState> topics, final Admin admin, final boolean isWriter) throws Exception
    {
        for (final String topic : TOPICS)
        {
            final TopicState state = topics.get(topic);
            final String name = configuration.kafkaTopic(topic);
            final String id = values.get(name + ID);
            final boolean hasNewRetention = KafkaTopics.ENGINE_OUTPUTS.equals(topic) && noteRetention(name);
            if (state.id().equals(id))
            {
                if (hasNewRetention)
                {
                    accept(topic, state);
                }
                findDeletion(topic, state, admin);
            }
            else
            {
                if (null != id)
                {
                    onRecreated(topic, isWriter);
                }
                values.put(name + ID, state.id());
                values.remove(name + USED);
                values.remove(name + LAST);
                accept(topic, state);
            }
            if (state.hadRecords())
            {
                values.put(name + USED, "true");
            }
            sample(topic, state);
        }
        save();
    }

    /** Returns whether the retention has changed. */
    private boolean noteRetention(final String name)
    {
        final String retention =
            configuration.kafkaRetentionOutputsMs() + " " + configuration.kafkaRetentionOutputsBytes();

        return !retention.equals(Objects.requireNonNullElse(values.put(name + RETENTION, retention), UNLIMITED));
    }

    /** Keeps the sink's position for the time when the last record of engine.outputs has expired. */
    void onIdle(final SinkPosition position, final long endOffset, final Checkpoint base)
    {
        if (configuration.kafkaRetentionOutputsMs() >= 0)
        {
            final Checkpoint last = position.checkpoint();
            values.put(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS) + LAST,
                text(List.of(endOffset, position.chainId(), last.eventSeq(), last.position(), last.chainHash(),
                base.eventSeq(), base.position(), base.chainHash())));
            save();
        }
    }

    /** Returns the position that was kept for this end of engine.outputs, or null. */
    SinkPosition positionAt(final long endOffset)
    {
        final long[] last =
            numbers(values.getOrDefault(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS) + LAST, "-1"));

        return endOffset == last[0] ? new SinkPosition(last[1], new Checkpoint(last[2], last[3], last[4])) : null;
    }

    /** Returns the event after which the topic of the kept position began. */
    Checkpoint keptBase()
    {
        final long[] last = numbers(values.get(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS) + LAST));

        return new Checkpoint(last[5], last[6], last[7]);
    }

    private static long[] numbers(final String text)
    {
        return Arrays.stream(text.split(" ")).mapToLong(Long::parseLong).toArray();
    }

    private void onRecreated(final String topic, final boolean isWriter)
    {
        final String name = configuration.kafkaTopic(topic);
        if (KafkaTopics.MADE_FROM_EVENTS.contains(topic))
        {
            halts.remove(List.of(topic));
            if (isWriter)
            {
                values.put(REFILLED_SEQ, "0");
            }
        }
        else if (values.containsKey(name + USED))
        {
            halts.add(topic, name + " was deleted with its results; " + TopicHalts.resendAdvice());
        }
    }

    private void findDeletion(final String topic, final TopicState state, final Admin admin) throws Exception
    {
        final String name = configuration.kafkaTopic(topic);
        final long[] kept = numbers(values.get(name + KEPT));
        for (int partition = 0; partition < Math.min(kept.length, state.begins().size()); partition++)
        {
            final long begin = state.begins().get(partition);
            if (begin > kept[partition])
            {
                if (!mayHaveExpired(topic, admin))
                {
                    halts.add(topic, name + " has lost the records of partition " + partition + " before offset " +
                        begin + ", which had not expired; " + (KafkaTopics.MADE_FROM_EVENTS.contains(topic) ?
                        KafkaTopics.rebuildAdvice(topic) : TopicHalts.resendAdvice()));
                }
                accept(topic, state);
                return;
            }
        }
    }

    /**
     * Whether retention may explain missing records. It reads the topic's own retention, which the operator may have
     * set. A quarter of that period is allowed for the brokers' clock skew.
     */
    private boolean mayHaveExpired(final String topic, final Admin admin) throws Exception
    {
        if (KafkaTopics.REFERENCE_DATA.equals(topic))
        {
            return false;
        }
        final String name = configuration.kafkaTopic(topic);
        final ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        final Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
        final long retentionMs = number(config.get(TopicConfig.RETENTION_MS_CONFIG));
        final long ageMs = System.currentTimeMillis() - Long.parseLong(values.get(name + KEPT_MS));
        return number(config.get(TopicConfig.RETENTION_BYTES_CONFIG)) >= 0 ||
            retentionMs >= 0 && ageMs > retentionMs - retentionMs / SAMPLES_PER_RETENTION;
    }

    private static long number(final ConfigEntry entry)
    {
        return null == entry || null == entry.value() ? -1 : Long.parseLong(entry.value());
    }

    private long retentionMs(final String topic)
    {
        return Long.parseLong(
            KafkaTopics.settings(topic, configuration).getOrDefault(TopicConfig.RETENTION_MS_CONFIG, "-1"));
    }

    /**
     * Accepts the topic's current state as the baseline. The age of its records is unknown, so any of them may expire.
     */
    private void accept(final String topic, final TopicState state)
    {
        final String name = configuration.kafkaTopic(topic);
        final boolean isForEver = KafkaTopics.REFERENCE_DATA.equals(topic) ||
            KafkaTopics.ENGINE_OUTPUTS.equals(topic) && retentionMs(topic) < 0;
        for (final String sample : List.of(KEPT, NEXT))
        {
            values.put(name + sample, text(isForEver ? state.begins() : state.ends()));
        }
        values.put(name + KEPT_MS, Long.toString(System.currentTimeMillis()));
        values.put(name + NEXT_MS, values.get(name + KEPT_MS));
    }

    private void sample(final String topic, final TopicState state)
    {
        final String name = configuration.kafkaTopic(topic);
        final long nowMs = System.currentTimeMillis();
        final long retentionMs = retentionMs(topic);
        if (retentionMs >= 0 &&
            nowMs - Long.parseLong(values.get(name + NEXT_MS)) > retentionMs / SAMPLES_PER_RETENTION)
        {
            values.put(name + KEPT, values.put(name + NEXT, text(state.ends())));
            values.put(name + KEPT_MS, values.put(name + NEXT_MS, Long.toString(nowMs)));
        }
    }

    private static String text(final List<Long> offsets)
    {
        return offsets.stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    private void save()
    {
        // Save the halts first. Otherwise a restart could find the new topic state without the halt that it caused.
        if (halts.save() && !values.equals(saved) && Files.isDirectory(configuration.journalDir()))
        {
            try
            {
                DurableFiles.write(file, values.entrySet().stream()
                    .map((entry) -> entry.getKey() + "=" + entry.getValue() + "\n").collect(Collectors.joining()));
                saved = Map.copyOf(values);
                isUnwritable = false;
            }
            catch (final UncheckedIOException ex)
            {
                // This is safe: with the older file, a restart detects the same changes again.
                if (!isUnwritable)
                {
                    LOG.warn("cannot write {} yet: {}", file, ex.getMessage());
                }
                isUnwritable = true;
            }
        }
    }
}
