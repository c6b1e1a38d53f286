package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Notices that a topic is deleted, recreated or given more partitions during one session of the sink, which an idle
 * producer would not. Polling does not wait for the brokers. Single-threaded.
 */
final class TopicWatcher implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final SettlementConfiguration configuration;
    private final Admin admin;
    private Map<String, TopicState> known;
    private CompletableFuture<Map<String, TopicState>> reading;
    private long readNs;
    private boolean wasMissing;

    TopicWatcher(final SettlementConfiguration configuration)
    {
        this.configuration = configuration;
        admin = KafkaClients.admin(configuration);
    }

    Admin admin()
    {
        return admin;
    }

    /** Reads the topics, and takes them as those of this session. It blocks. */
    Map<String, TopicState> begin() throws Exception
    {
        reading = null;
        known = TopicProvisioner.whenVisible(() -> TopicState.readAll(admin, configuration.kafkaTopic("")));
        readNs = System.nanoTime();
        return known;
    }

    /**
     * Returns the topics if they have been read again, and otherwise null.
     *
     * @throws KafkaException if a topic has changed, so that the sink must be reopened.
     */
    Map<String, TopicState> poll() throws InterruptedException
    {
        if (null == reading && System.nanoTime() - readNs > INTERVAL_NS)
        {
            reading = TopicState.readAll(admin, configuration.kafkaTopic(""));
        }
        final Map<String, TopicState> topics = null == reading || !reading.isDone() ? null : take();
        if (null != topics)
        {
            topics.forEach(this::requireSame);
        }
        return topics;
    }

    private Map<String, TopicState> take() throws InterruptedException
    {
        final CompletableFuture<Map<String, TopicState>> done = reading;
        reading = null;
        readNs = System.nanoTime();
        try
        {
            final Map<String, TopicState> topics = done.get();
            wasMissing = false;
            return topics;
        }
        catch (final ExecutionException ex)
        {
            // A starting broker may report a topic as unknown, so require two such answers in a row. Other failures are
            // outages, which the lease reports.
            final boolean isMissing = ex.getCause() instanceof UnknownTopicOrPartitionException;
            if (isMissing && wasMissing)
            {
                throw new KafkaException("a topic was deleted");
            }
            wasMissing = isMissing;
            return null;
        }
    }

    private void requireSame(final String topic, final TopicState state)
    {
        final String name = configuration.kafkaTopic(topic);
        if (!state.id().equals(known.get(topic).id()))
        {
            throw new KafkaException(name + " was recreated");
        }
        if (state.ends().size() != known.get(topic).ends().size() && !KafkaTopics.ANY_PARTITIONS.contains(topic))
        {
            throw new KafkaException(name + " now has " + state.ends().size() + " partitions");
        }
    }

    @Override
    public void close()
    {
        admin.close(Duration.ZERO);
    }
}
