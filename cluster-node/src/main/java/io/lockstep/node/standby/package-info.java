package io.lockstep.node.standby;

/**
 * The standby process of another site. It keeps a replica of the cluster's log, snapshots and events, from which a new
 * cluster can start. Once promoted, it closes the old cluster whenever that one runs.
 */
