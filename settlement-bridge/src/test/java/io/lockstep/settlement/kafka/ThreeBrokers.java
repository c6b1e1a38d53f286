package io.lockstep.settlement.kafka;

import io.lockstep.testing.TestPorts;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;

/** Three real brokers in this JVM, with the ids 1 to 3. Each is behind a proxy that can delay requests to it. */
public final class ThreeBrokers implements AutoCloseable
{
    private final List<EmbeddedKafka> brokers = new ArrayList<>();
    private final List<HoldingProxy> proxies = new ArrayList<>();
    private final Admin admin;

    /**
     * @param directory for their files.
     * @throws Exception when they cannot start.
     */
    public ThreeBrokers(final Path directory) throws Exception
    {
        final String voters = "1@127.0.0.1:" + TestPorts.findPort();
        for (int id = 1; id <= 3; id++)
        {
            final int port = TestPorts.findPort();
            final HoldingProxy proxy = new HoldingProxy(port);
            proxies.add(proxy);
            brokers.add(new EmbeddedKafka(directory.resolve("broker-" + id), Map.of(
                "node.id", Integer.toString(id),
                "process.roles", 1 == id ? "broker,controller" : "broker",
                "controller.quorum.voters", voters,
                "listeners", "PLAINTEXT://127.0.0.1:" + port + (1 == id ? ",CONTROLLER://" + voters.substring(2) : ""),
                "advertised.listeners", "PLAINTEXT://127.0.0.1:" + proxy.port(),
                // A delayed follower stays in the ISR until the test releases it.
                "replica.lag.time.max.ms", "300000",
                "broker.session.timeout.ms", "30000",
                "auto.leader.rebalance.enable", "false"), List.of()));
        }
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        await().atMost(30, TimeUnit.SECONDS).until(() -> 3 == admin.describeCluster().nodes().get().size());
    }

    /**
     * @return host:port for clients.
     */
    public String bootstrap()
    {
        return "127.0.0.1:" + proxies.get(1).port();
    }

    /**
     * @return a client that is closed with the brokers.
     */
    public Admin admin()
    {
        return admin;
    }

    /**
     * @param topic      to create.
     * @param partitions that it has.
     * @param replicas   of each partition, its leader first.
     * @throws Exception when it exists.
     */
    public void create(final String topic, final int partitions, final Integer... replicas) throws Exception
    {
        final Map<Integer, List<Integer>> assignment = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++)
        {
            assignment.put(partition, List.of(replicas));
        }
        admin.createTopics(Set.of(new NewTopic(topic, assignment))).all().get();
        await().atMost(30, TimeUnit.SECONDS).pollDelay(0, TimeUnit.SECONDS).ignoreExceptions()
            .until(() -> replicas[0] == describe(new TopicPartition(topic, 0)).leader().id());
    }

    /**
     * Stop a follower's replication from a leader, until {@link #release()}.
     *
     * @param follower id of the broker that falls behind.
     * @param leader   id of the broker that it fetches from.
     */
    public void holdFollower(final int follower, final int leader)
    {
        proxy(leader).hold("broker-" + follower + "-fetcher");
    }

    /**
     * @param broker id.
     * @return whether a request to it is delayed.
     */
    public boolean hasDelayedRequest(final int broker)
    {
        return proxy(broker).hasDelayedRequest();
    }

    /**
     * Delay the requests that existing producers send to a broker, until {@link #release()}.
     *
     * @param broker id.
     */
    public void holdProducers(final int broker)
    {
        proxy(broker).holdOpenConnections("producer-");
    }

    /** Deliver all delayed requests. */
    public void release()
    {
        proxies.forEach(HoldingProxy::release);
    }

    void setClockAhead(final int broker, final long aheadMs)
    {
        brokers.get(broker - 1).setClockAhead(aheadMs);
    }

    private HoldingProxy proxy(final int broker)
    {
        return proxies.get(broker - 1);
    }

    /** The first of the replicas becomes the leader. */
    void moveLeader(final TopicPartition partition, final Integer... replicas) throws Exception
    {
        admin.alterPartitionReassignments(
            Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(replicas))))).all().get();
        admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all().get();
        await().atMost(30, TimeUnit.SECONDS).until(() -> replicas[0] == describe(partition).leader().id());
    }

    private TopicPartitionInfo describe(final TopicPartition partition) throws Exception
    {
        return admin.describeTopics(Set.of(partition.topic())).allTopicNames().get().get(partition.topic())
            .partitions().get(partition.partition());
    }

    /** The size of one replica's log, with the records above the high watermark. */
    long sizeBytes(final TopicPartition partition, final int broker) throws Exception
    {
        return admin.describeLogDirs(Set.of(broker)).allDescriptions().get().get(broker).values().iterator().next()
            .replicaInfos().get(partition).size();
    }

    /**
     * Release all requests and delete all topics.
     *
     * @throws Exception when the brokers do not answer.
     */
    public void reset() throws Exception
    {
        release();
        admin.deleteTopics(admin.listTopics().names().get()).all().get();
        await().atMost(30, TimeUnit.SECONDS).until(() -> admin.listTopics().names().get().isEmpty());
    }

    @Override
    public void close()
    {
        release();
        admin.close();
        // The controller is on the first, and the others need it to stop.
        CloseHelper.quietCloseAll(brokers.get(2), brokers.get(1), brokers.get(0));
        CloseHelper.quietCloseAll(proxies);
    }
}
