package io.lockstep.settlement.kafka;

import io.lockstep.settlement.sink.SettlementConfiguration;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.RetriableException;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Finds the end of a partition beyond which no record of an earlier session can appear.
 * <p>
 * Consumers see the high watermark. Records above it are invisible, and are committed later by a slow follower or by a
 * new leader. A writer that resumed at the high watermark would write them twice. So an end is settled only when the
 * leader's log ends at the high watermark, and every replica that can be elected has the same log. Both tests need
 * only the right to read the topic. Single-threaded.
 */
public final class EndOffsetResolver
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long RETRY_MS = 50;
    private static final int REQUEST_TIMEOUT_MS = 2_000;
    /**
     * Only producers that wrote within this time are compared between replicas, because the replicas expire idle
     * producers at different times.
     */
    private static final long RECENT_MS = TimeUnit.MINUTES.toMillis(10);

    private final SettlementConfiguration configuration;
    private final TopicTailReader tails;
    private final BrokerClock clock;

    private record LastBatch(long producerId, int producerEpoch, int lastSequence)
    {
    }

    /**
     * @param tails queries the leader.
     * @param clock must be set already.
     */
    public EndOffsetResolver(
        final SettlementConfiguration configuration, final TopicTailReader tails, final BrokerClock clock)
    {
        this.configuration = configuration;
        this.tails = tails;
        this.clock = clock;
    }

    /**
     * Returns the settled end offset of each partition. Their previous writer must be fenced already.
     *
     * @throws Exception when an end does not settle within the timeout.
     */
    public Map<TopicPartition, Long> await(final Collection<TopicPartition> partitions, final WaitListener listener)
        throws Exception
    {
        // An Admin that has listed offsets caches the leaders, and then sends a query for a follower to the leader. All
        // logs would look equal, so this client is never shared.
        final Admin admin = KafkaClients.admin(configuration);
        try
        {
            return await(admin, partitions, listener);
        }
        finally
        {
            admin.close(Duration.ZERO);
        }
    }

    private Map<TopicPartition, Long> await(
        final Admin admin, final Collection<TopicPartition> partitions, final WaitListener listener) throws Exception
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final Map<TopicPartition, Long> ends = new HashMap<>();
        for (final TopicPartition partition : partitions)
        {
            String obstacle;
            while (null != (obstacle = settle(admin, partition, ends)))
            {
                final String reason = "the end of " + partition + " is not settled: " + obstacle;
                if (System.nanoTime() - deadlineNs > 0)
                {
                    throw new TimeoutException(reason);
                }
                listener.onWait(reason);
                TimeUnit.MILLISECONDS.sleep(RETRY_MS);
            }
        }
        return ends;
    }

    /** Puts the partition's end into the map and returns null, or returns the reason why it is not settled. */
    private String settle(final Admin admin, final TopicPartition partition, final Map<TopicPartition, Long> ends)
        throws Exception
    {
        try
        {
            final Map<Integer, Set<LastBatch>> logs = logs(admin, partition);
            if (new HashSet<>(logs.values()).size() > 1)
            {
                return "its logs differ among the brokers " + logs.keySet();
            }
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause() instanceof RetriableException)
            {
                return "a replica does not answer: " + ex.getCause().getMessage();
            }
            throw ex;
        }
        final long highWatermark = tails.endOffset(partition);
        if (!tails.isLogEnd(partition, highWatermark))
        {
            return "the leader has records above the high watermark " + highWatermark;
        }
        ends.put(partition, highWatermark);
        return null;
    }

    /**
     * Returns, by broker, the last batch of each recent producer. A replica derives these from its own log, uncommitted
     * records included, so equal results mean equal logs.
     */
    private Map<Integer, Set<LastBatch>> logs(final Admin admin, final TopicPartition partition) throws Exception
    {
        final Map<Integer, KafkaFuture<PartitionProducerState>> answers = new HashMap<>();
        final Set<Integer> electable = electable(admin, partition);
        for (final int broker : electable.size() > 1 ? electable : Set.<Integer>of())
        {
            answers.put(broker, admin.describeProducers(List.of(partition),
                new DescribeProducersOptions().brokerId(broker).timeoutMs(REQUEST_TIMEOUT_MS))
                .partitionResult(partition));
        }
        final long recentMs = clock.nowMs() - RECENT_MS;
        final Map<Integer, Set<LastBatch>> logs = new TreeMap<>();
        for (final Map.Entry<Integer, KafkaFuture<PartitionProducerState>> answer : answers.entrySet())
        {
            try
            {
                logs.put(answer.getKey(), answer.getValue().get().activeProducers().stream()
                    .filter((producer) -> producer.lastTimestamp() > recentMs)
                    .map((it) -> new LastBatch(it.producerId(), it.producerEpoch(), it.lastSequence()))
                    .collect(Collectors.toSet()));
            }
            catch (final ExecutionException ex)
            {
                // Redpanda's followers reject this query, and can be left out: once the leader has committed in its
                // term, Raft never elects a follower whose log ends with stale records.
                if (!(ex.getCause() instanceof NotLeaderOrFollowerException))
                {
                    throw ex;
                }
            }
        }
        return logs;
    }

    /** The ISR, and the eligible leader replicas of Kafka 4. */
    private static Set<Integer> electable(final Admin admin, final TopicPartition partition) throws Exception
    {
        final TopicPartitionInfo info = admin
            .describeTopics(List.of(partition.topic()), new DescribeTopicsOptions().timeoutMs(REQUEST_TIMEOUT_MS))
            .allTopicNames().get().get(partition.topic()).partitions().get(partition.partition());
        final Set<Integer> brokers = new TreeSet<>();
        info.isr().stream().map(Node::id).forEach(brokers::add);
        if (null != info.elr())
        {
            info.elr().stream().map(Node::id).forEach(brokers::add);
        }
        return brokers;
    }
}
