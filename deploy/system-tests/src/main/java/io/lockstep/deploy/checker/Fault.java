package io.lockstep.deploy.checker;

/** The faults that are injected while the clients trade. */
enum Fault
{
    /** The leader appends commands to its log but cannot commit them. */
    FOLLOWERS_PAUSED,
    /** Commands queue in the leader's socket buffer. */
    LEADER_PAUSED,
    LEADER_KILLED,
    GATEWAY_KILLED,
    SECOND_GATEWAY_KILLED,
    CONNECTIONS_CUT,
    /** The readers follow its twin. */
    FEED_KILLED,
    /** The readers miss packets, and need a snapshot. */
    BOTH_FEEDS_KILLED
}
