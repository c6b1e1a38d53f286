package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Facility;

import java.util.EnumSet;
import java.util.Locale;

/** Every fault of the harness. */
public enum ChaosFault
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
    LEADER_CUT_OFF(Facility.NETWORK),
    /** A network partition separates one follower from the other nodes. */
    FOLLOWER_CUT_OFF(Facility.NETWORK),
    /** One-way partition: the leader's datagrams to the followers are dropped. */
    LEADER_UNHEARD(Facility.NETWORK),
    /** One-way partition: the followers' datagrams to the leader are dropped. */
    LEADER_DEAF(Facility.NETWORK),
    /** A percentage of the datagrams between nodes is dropped. */
    DATAGRAMS_LOST(Facility.NETWORK),
    /** A node's disk is full for a while. */
    DISK_FULL(Facility.DISKS),
    /** A node is killed, and starts again with an empty disk. */
    DISK_EMPTIED,
    /** A node is killed while the nodes take a snapshot. */
    SNAPSHOT_KILLED,
    /** The wall clock of the leader or of all nodes jumps by up to an hour, and then back. */
    CLOCK_SET(Facility.CLOCKS),
    /** A node starts with its clock up to a year ahead, is offered the leadership, and is killed. */
    CLOCK_AHEAD(Facility.CLOCKS),
    /** A node starts with its clock up to a year behind. The clock is corrected, and the node then leads. */
    CLOCK_CORRECTED(Facility.CLOCKS),
    /** A stopped node gets a random damage, while both others are current. */
    FILE_DAMAGED,
    /** A stopped node gets a random damage, while a peer that was cut off lacks acknowledged commands. */
    DAMAGE_PEER_LAGS(Facility.NETWORK),
    /** The same with a peer that was down. The intact node starts last. */
    DAMAGE_PEER_ABSENT,
    /** All nodes are stopped, and damaged at different places. */
    DAMAGE_ON_ALL_NODES,
    /** The running leader is damaged, and a follower or a reader then catches up from it. */
    DAMAGE_WHILE_RUNNING,
    /** A withdrawal in the leader's log turns into padding, and a follower that catches up from it then leads. */
    LOG_TYPE_FLIPPED,
    /** A follower's log seems to end before a withdrawal, and it starts beside a peer that lacks it too. */
    LOG_LENGTH_FLIPPED,
    /** An event before the snapshot is damaged on one node, and then a different one on each. */
    OLD_EVENT_FLIPPED,
    /** Two nodes start empty beside one that lacks a withdrawal. */
    TWO_DISKS_EMPTIED(Facility.NETWORK),
    /** All nodes lose power at once, and with it all writes that were not fsynced. */
    POWER_CUT(Facility.POWER),
    /** The leader's machine loses power, and returns once the others serve. */
    LEADER_HOST_LOST(Facility.POWER),
    FOLLOWER_HOST_LOST(Facility.POWER),
    /** A follower misses a second of commands, and then the leader's machine is lost. */
    FOLLOWER_LAGS(Facility.POWER),
    /** The leader appends commands to its log but cannot commit them. */
    FOLLOWERS_PAUSED(Facility.LONG_LEADER_TIMEOUT),
    /** Commands queue in the leader's socket buffer, and there is no election. */
    LEADER_PAUSED(Facility.LONG_LEADER_TIMEOUT),
    /** Two busy loops run for a minute. Any election is needless. */
    CPU_STARVED,
    /** One SBE client sends far more orders than the exchange can take. */
    OVERLOAD,
    GATEWAY_KILLED,
    SECOND_GATEWAY_KILLED,
    /** The clients close connections with requests in flight. */
    CONNECTIONS_CUT,
    /** One feed is killed, and the readers continue with the other. */
    FEED_KILLED,
    /** The readers miss packets, and need a snapshot. */
    BOTH_FEEDS_KILLED,
    /** An operator runs {@code node move-leader}. */
    LEADER_MOVED(Facility.PACKAGE),
    /** An operator runs {@code cluster replace} on a node's host. */
    NODE_REPLACED(Facility.PACKAGE),
    /** An operator upgrades all hosts from a release, one at a time. */
    UPGRADED(Facility.PACKAGE),
    /** An operator edits a setting of the nodes, and runs {@code cluster apply}. */
    SETTING_CHANGED(Facility.PACKAGE),
    /** An operator admits a customer's network, and runs {@code cluster apply}. */
    CUSTOMER_ADMITTED(Facility.PACKAGE),
    /** An operator renews the gateways' certificate, and runs {@code cluster apply}. */
    CERTIFICATE_RENEWED(Facility.PACKAGE),
    /** An operator runs {@code cluster rotate} for all secrets, and {@code cluster apply}. */
    SECRETS_ROTATED(Facility.PACKAGE),
    /** An operator tries to change the nodes while one is down. */
    CHANGE_REJECTED(Facility.PACKAGE),
    /** An operator upgrades from a release with {@code cluster apply}, goes back, and upgrades again. */
    ROLLED_BACK(Facility.PACKAGE),
    /** A command stops all nodes, and an operator follows the runbook. */
    FATAL_COMMAND(Facility.PACKAGE),
    /** All nodes and their data are destroyed, and an operator promotes the standby. */
    SITE_LOST,
    /** The standby is cut off and promoted, while the old site runs on. */
    SITES_PARTITIONED,
    /** All nodes are killed, and an operator restores a backup. */
    SITE_RESTORED,
    /** The topics are deleted and rebuilt. */
    TOPICS_WIPED,
    /** The keyspace is dropped and rebuilt. */
    KEYSPACE_WIPED;

    private final Facility facility;

    ChaosFault()
    {
        this(Facility.PROCESSES);
    }

    ChaosFault(final Facility facility)
    {
        this.facility = facility;
    }

    public Facility facility()
    {
        return facility;
    }

    /** Whether it runs {@code cluster apply}. */
    public boolean needsSsh()
    {
        return EnumSet.range(SETTING_CHANGED, ROLLED_BACK).contains(this);
    }

    public String words()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
