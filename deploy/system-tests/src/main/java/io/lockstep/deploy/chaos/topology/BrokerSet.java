package io.lockstep.deploy.chaos.topology;

/** Fault controls for the brokers of a replicated Kafka. Not thread-safe. */
public interface BrokerSet extends ReplicaSet
{
    /** The process name of the broker that leads the writer lease's partition. */
    String leaseLeader();

    /** Blocks a broker's replication as a follower. It stays registered and keeps leading its own partitions. */
    void holdBack(String process);

    void release(String process);

    /** Moves the leadership of every partition to another broker. */
    void moveLeadership();
}
