package io.lockstep.deploy.chaos;

import java.util.Locale;

/** The faults that settlement and cluster chaos runs inject. */
enum Fault
{
    /** The bridge halts at a named fail point. */
    BRIDGE_DEAD_AT_POINT,
    /** The bridge is killed at a random time, possibly during start-up. */
    BRIDGE_KILLED,
    /** The bridge is killed and its journal deleted. */
    JOURNAL_WIPED,
    /** The only broker is killed and restarted. */
    KAFKA_KILLED,
    /** The only broker is paused with SIGSTOP. */
    KAFKA_ASLEEP,
    /** The only CQL node is killed and restarted. */
    DATABASE_KILLED,
    /** The only CQL node is paused with SIGSTOP. */
    DATABASE_ASLEEP,
    /** One of several brokers is killed and restarted. */
    BROKER_KILLED,
    /** One of several brokers is paused with SIGSTOP. */
    BROKER_PAUSED,
    /** One broker's replication as a follower is blocked. */
    BROKER_SLOW,
    /** Every partition gets another leader. */
    LEADERSHIP_MOVED,
    /** A rolling restart of all brokers. */
    BROKERS_RESTARTED,
    /** One of several CQL nodes is killed and restarted. */
    CQL_NODE_KILLED,
    /** One of several CQL nodes is paused with SIGSTOP. */
    CQL_NODE_PAUSED,
    /** One of several CQL nodes responds late. */
    CQL_NODE_SLOW,
    /** A rolling restart of all CQL nodes. */
    CQL_NODES_RESTARTED,
    /** The leader is killed and restarted. */
    LEADER_KILLED,
    /** A follower is killed and restarted. */
    FOLLOWER_KILLED,
    /** Two nodes are killed at once, so the cluster loses its quorum. */
    TWO_NODES_KILLED,
    /** All nodes are killed at once. */
    ALL_NODES_KILLED,
    /** The leader gets SIGTERM and shuts down cleanly. */
    LEADER_STOPPED,
    /** The leader is paused with SIGSTOP. */
    LEADER_ASLEEP,
    /** A follower is paused with SIGSTOP. */
    FOLLOWER_ASLEEP,
    /** A network partition separates the leader from the followers; clients still reach all nodes. */
    LEADER_CUT_OFF,
    /** A network partition separates one follower from the other nodes. */
    FOLLOWER_CUT_OFF,
    /** One-way partition: the leader's datagrams to the followers are dropped. */
    LEADER_UNHEARD,
    /** One-way partition: the followers' datagrams to the leader are dropped. */
    LEADER_DEAF,
    /** A percentage of the datagrams between nodes is dropped. */
    DATAGRAMS_LOST,
    /** A node's disk is full for a while. */
    DISK_FULL,
    /** A node is killed while the nodes take a snapshot. */
    SNAPSHOT_KILLED,
    /** The wall clock of the leader or of all nodes jumps by up to an hour, and then back. */
    CLOCK_SET,
    /** A file of a stopped node is corrupted. */
    FILE_DAMAGED,
    /** All nodes lose power at once, and with it all writes that were not fsynced. */
    POWER_CUT,
    /** The topics are deleted and rebuilt. */
    TOPICS_WIPED,
    /** The keyspace is dropped and rebuilt. */
    KEYSPACE_WIPED;

    String words()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
