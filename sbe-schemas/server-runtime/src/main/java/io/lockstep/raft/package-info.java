/** Finds the leader from the status pages of the nodes. */
package io.lockstep.raft;
