package io.lockstep.deploy.chaos;

import java.util.Locale;

/** What can happen to settlement and cluster. */
enum Fault
{
    /** The bridge dies at a named point of its work. */
    BRIDGE_DEAD_AT_POINT,
    /** The bridge is killed at any moment, also while it starts. */
    BRIDGE_KILLED,
    /** The bridge is killed and its journal deleted. */
    JOURNAL_WIPED,
    /** The broker is killed and comes back. */
    KAFKA_KILLED,
    /** The broker does not answer for a while. */
    KAFKA_ASLEEP,
    /** The database is killed and comes back. */
    DATABASE_KILLED,
    /** The database does not answer for a while. */
    DATABASE_ASLEEP,
    /** One of several brokers is killed and comes back. */
    BROKER_KILLED,
    /** One of several brokers does not run for a while. */
    BROKER_PAUSED,
    /** One broker's replication as a follower is held back. */
    BROKER_SLOW,
    /** Every partition gets another leader. */
    LEADERSHIP_MOVED,
    /** A rolling restart of all brokers. */
    BROKERS_RESTARTED,
    /** One of several CQL nodes is killed and comes back. */
    CQL_NODE_KILLED,
    /** One of several CQL nodes does not run for a while. */
    CQL_NODE_PAUSED,
    /** One of several CQL nodes answers late. */
    CQL_NODE_SLOW,
    /** A rolling restart of all CQL nodes. */
    CQL_NODES_RESTARTED,
    /** The leader is killed and comes back. */
    LEADER_KILLED,
    /** A follower is killed and comes back. */
    FOLLOWER_KILLED,
    /** Two nodes are killed at once, so nobody can lead. */
    TWO_NODES_KILLED,
    /** All nodes are killed at once. */
    ALL_NODES_KILLED,
    /** The leader is told to end, and ends in its own order. */
    LEADER_STOPPED,
    /** The leader does not run for a while, and does not know it. */
    LEADER_ASLEEP,
    /** A follower does not run for a while, and does not know it. */
    FOLLOWER_ASLEEP,
    /** Leader and followers do not hear each other; clients are heard by all. */
    LEADER_CUT_OFF,
    /** A follower and the others do not hear each other. */
    FOLLOWER_CUT_OFF,
    /** The followers do not hear the leader, but it hears them. */
    LEADER_UNHEARD,
    /** The leader does not hear the followers, but they hear it. */
    LEADER_DEAF,
    /** A part of all datagrams between nodes is lost. */
    DATAGRAMS_LOST,
    /** A node has no room on its disk for a while. */
    DISK_FULL,
    /** A node dies while all take a snapshot. */
    SNAPSHOT_KILLED,
    /** The clock of a node jumps by up to an hour, and back. */
    CLOCK_SET,
    /** A file of a node is damaged while the node does not run. */
    FILE_DAMAGED,
    /** All nodes lose power at once, with what was not forced to their disks. */
    POWER_CUT,
    /** The topics are deleted and filled again. */
    TOPICS_WIPED,
    /** The keyspace is dropped and filled again. */
    KEYSPACE_WIPED;

    String words()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
