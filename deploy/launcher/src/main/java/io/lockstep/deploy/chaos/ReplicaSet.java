package io.lockstep.deploy.chaos;

import java.util.List;

/** The servers of a replicated store. Used from one thread. */
interface ReplicaSet
{
    List<String> processes();

    /** Whether all replicas serve and count for a quorum, so that the store can lose any one of them. */
    boolean isInSync();
}
