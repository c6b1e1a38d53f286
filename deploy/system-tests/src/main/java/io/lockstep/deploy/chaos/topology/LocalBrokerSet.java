package io.lockstep.deploy.chaos.topology;

import io.lockstep.deploy.instance.Instance;
import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.instance.StoreUser;
import io.lockstep.deploy.parts.probe.KafkaSecurity;
import io.lockstep.deploy.process.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;

/** Controls a local instance's brokers through Kafka's admin client, as the operator user. */
public final class LocalBrokerSet implements BrokerSet, AutoCloseable
{
    private static final TopicPartition LEASE = new TopicPartition(KafkaPermissions.LEASE_TOPIC, 0);

    private final List<String> processes;
    private final Admin admin;

    public LocalBrokerSet(final Instance instance)
    {
        processes = instance.settings().stores().processes(Instance.KAFKA);
        admin = KafkaSecurity.admin(instance, KafkaPermissions.bootstrap(instance.settings()), StoreUser.OPERATOR);
    }

    @Override
    public List<String> processes()
    {
        return processes;
    }

    @Override
    public boolean isInSync()
    {
        try
        {
            final Map<TopicPartition, TopicPartitionInfo> partitions = partitions();
            return partitions.containsKey(LEASE) && partitions.values().stream()
                .allMatch((partition) -> null != partition.leader() && partition.isr().size() == processes.size());
        }
        catch (final ExecutionException ex)
        {
            return false;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", ex);
        }
    }

    private Map<TopicPartition, TopicPartitionInfo> partitions() throws ExecutionException, InterruptedException
    {
        final Map<TopicPartition, TopicPartitionInfo> partitions = new HashMap<>();
        admin.describeTopics(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
            .allTopicNames().get().forEach((name, topic) -> topic.partitions().forEach((partition) ->
                partitions.put(new TopicPartition(name, partition.partition()), partition)));
        return partitions;
    }

    private static int leader(final TopicPartitionInfo partition)
    {
        if (null == partition.leader() || partition.leader().isEmpty())
        {
            throw new IllegalStateException("a partition has no leader: " + partition);
        }
        return partition.leader().id();
    }

    @Override
    public String leaseLeader()
    {
        return StoreLayout.process(
            Instance.KAFKA, StoreRetrier.retried("find the lease's leader", () -> leader(partitions().get(LEASE))));
    }

    @Override
    public void holdBack(final String process)
    {
        StoreRetrier.retried("hold back " + process, () -> admin.createAcls(List.of(noFetch(process))).all().get());
    }

    @Override
    public void release(final String process)
    {
        StoreRetrier.retried("release " + process, () ->
            admin.deleteAcls(List.of(noFetch(process).toFilter())).all().get());
    }

    /**
     * A deny ACL makes the partition leaders reject the follower's fetches, and the follower keeps retrying. Kafka's
     * replication throttle would not work, because it exempts replicas in the ISR. The broker's heartbeats use another
     * principal and continue.
     */
    private static AclBinding noFetch(final String process)
    {
        return new AclBinding(KafkaPermissions.CLUSTER, new AccessControlEntry(
            "User:" + KafkaSecurity.brokerLogin(StoreLayout.replicaOf(process)), "*", AclOperation.CLUSTER_ACTION,
            AclPermissionType.DENY));
    }

    @Override
    public void moveLeadership()
    {
        final Map<TopicPartition, Optional<NewPartitionReassignment>> orders =
            StoreRetrier.retried("find the leaders", this::rotatedReplicas);
        StoreRetrier.retried("reassign partitions", () -> admin.alterPartitionReassignments(orders).all().get());
        StoreRetrier.retried("move leadership", () ->
        {
            admin.electLeaders(ElectionType.PREFERRED, orders.keySet()).partitions().get();
            final Map<TopicPartition, TopicPartitionInfo> partitions = partitions();
            orders.forEach((partition, order) ->
            {
                if (leader(partitions.get(partition)) != order.orElseThrow().targetReplicas().get(0))
                {
                    throw new IllegalStateException(partition + " is not led by its preferred replica");
                }
            });
            return partitions;
        });
    }

    /** Returns reassignments that make the next replica after each partition's current leader its preferred leader. */
    private Map<TopicPartition, Optional<NewPartitionReassignment>> rotatedReplicas()
        throws ExecutionException, InterruptedException
    {
        final Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        partitions().forEach((partition, info) ->
        {
            final List<Integer> replicas = new ArrayList<>(info.replicas().stream().map(Node::id).toList());
            Collections.rotate(replicas, -1 - replicas.indexOf(leader(info)));
            orders.put(partition, Optional.of(new NewPartitionReassignment(replicas)));
        });
        return orders;
    }

    @Override
    public void close()
    {
        admin.close(Duration.ZERO);
    }
}
