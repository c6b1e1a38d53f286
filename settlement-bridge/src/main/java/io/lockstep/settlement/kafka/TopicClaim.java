package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkHaltedException;
import io.lockstep.settlement.sink.StoreClaim;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** An exchange's topics and its consumer group. Single-threaded. */
public final class TopicClaim implements StoreClaim
{
    /** A killed bridge stays a member of its group until its session times out. */
    private static final long GROUP_EMPTY_WITHIN_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long GROUP_POLL_MS = 500;

    private final SettlementConfiguration configuration;
    private final long chainId;
    private final Admin admin;
    private final TopicTailReader tails;
    private final TopicProvisioner topics;

    public TopicClaim(final SettlementConfiguration configuration, final long chainId)
    {
        this.configuration = configuration;
        this.chainId = chainId;
        admin = KafkaClients.admin(configuration);
        tails = new TopicTailReader(configuration);
        topics = new TopicProvisioner(admin, configuration);
    }

    private String entry(final String topic)
    {
        return "topic " + configuration.kafkaTopic(topic) + " at " + configuration.kafkaBootstrap();
    }

    private String idEntry(final String topic) throws Exception
    {
        return "id " + topics.describe(List.of(topic)).get(topic).topicId() + " of " + entry(topic);
    }

    private List<String> existing() throws Exception
    {
        final Set<String> names = KafkaClients.topicNames(admin, configuration);
        return KafkaTopics.ALL.stream().filter((topic) -> names.contains(configuration.kafkaTopic(topic))).toList();
    }

    /** Returns 0 if no event is stored. */
    private long storedChainId(final List<String> existing) throws Exception
    {
        final TopicPartition outputs = new TopicPartition(configuration.kafkaTopic(KafkaTopics.ENGINE_OUTPUTS), 0);
        final var last = existing.contains(KafkaTopics.ENGINE_OUTPUTS) ?
            tails.last(outputs, tails.endOffset(outputs)) : null;
        return null == last ? 0 : RecordHeaders.get(last, RecordHeaders.CHAIN_ID);
    }

    private boolean hasRecords(final String topic) throws Exception
    {
        return topics.describe(List.of(topic)).get(topic).partitions().stream().anyMatch(
            (info) -> tails.endOffset(new TopicPartition(configuration.kafkaTopic(topic), info.partition())) > 0);
    }

    @Override
    public void requireUnclaimed(final Set<String> made) throws Exception
    {
        final List<String> existing = existing();
        final long stored = storedChainId(existing);
        if (0 != stored && chainId != stored)
        {
            throw taken(KafkaTopics.ENGINE_OUTPUTS, "another exchange's events");
        }
        for (final String topic : existing)
        {
            if (0 == stored && !made.contains(entry(topic)) && !made.contains(usedEntry(topic)) && hasRecords(topic))
            {
                throw taken(topic, "records that this exchange has not written");
            }
        }
    }

    /** An administrator's topic that this exchange found empty. It may write it, but not delete it. */
    private String usedEntry(final String topic)
    {
        return "records in " + entry(topic);
    }

    private SinkHaltedException taken(final String topic, final String content)
    {
        return new SinkHaltedException(
            "topic " + configuration.kafkaTopic(topic) + " holds " + content + ": set another kafka.prefix");
    }

    @Override
    public void create(final Set<String> made) throws Exception
    {
        final List<String> existing = existing();
        for (final String topic : KafkaTopics.ALL)
        {
            if (!existing.contains(topic))
            {
                topics.createMissing(List.of(topic));
                made.add(entry(topic));
                made.add(idEntry(topic));
            }
            else if (!made.contains(entry(topic)))
            {
                made.add(usedEntry(topic));
            }
        }
    }

    @Override
    public List<String> remove(final Set<String> made) throws Exception
    {
        final List<String> existing = existing();
        final long stored = storedChainId(existing);
        final List<String> own = new ArrayList<>();
        for (final String topic : existing)
        {
            // A rebuild gives a topic a new id, so if events are stored, their chain id decides who owns the topic.
            if (made.contains(entry(topic)) && (0 == stored ? made.contains(idEntry(topic)) : chainId == stored))
            {
                own.add(topic);
            }
        }
        if (own.contains(KafkaTopics.BALANCE_OPERATIONS))
        {
            deleteGroup();
        }
        topics.delete(own);
        final List<String> lines = new ArrayList<>();
        existing.forEach((topic) -> lines.add(own.contains(topic) ?
            "deleted " + entry(topic) : "kept " + entry(topic) + ", which is not this instance's"));
        return lines;
    }

    private void deleteGroup() throws Exception
    {
        final long deadlineNs = System.nanoTime() + GROUP_EMPTY_WITHIN_NS;
        while (true)
        {
            try
            {
                admin.deleteConsumerGroups(List.of(configuration.kafkaGroup())).all().get();
                return;
            }
            catch (final ExecutionException ex)
            {
                if (ex.getCause() instanceof GroupIdNotFoundException)
                {
                    return;
                }
                if (!(ex.getCause() instanceof GroupNotEmptyException) || System.nanoTime() - deadlineNs > 0)
                {
                    throw ex;
                }
                TimeUnit.MILLISECONDS.sleep(GROUP_POLL_MS);
            }
        }
    }

    @Override
    public void close()
    {
        admin.close(Duration.ZERO);
        tails.close();
    }
}
