package io.lockstep.deploy.chaos;

/** The brokers of a replicated Kafka. Used from one thread. */
interface BrokerSet extends ReplicaSet
{
    /** The process that leads the partition of the writer's lease. */
    String leaseLeader();

    /** Stop a broker's replication as a follower. It stays registered and goes on leading its own partitions. */
    void holdBack(String process);

    void release(String process);

    /** Give every partition another leader. */
    void moveLeadership();
}
