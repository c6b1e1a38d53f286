package io.lockstep.deploy.checker;

/** What happens to the exchange while the clients trade. */
enum Fault
{
    /** The leader takes commands, and commits none. */
    FOLLOWERS_PAUSED,
    /** Commands wait in the leader's socket. */
    LEADER_PAUSED,
    LEADER_KILLED,
    GATEWAY_KILLED,
    CONNECTIONS_CUT
}
