package io.lockstep.deploy.chaos.topology;

import java.util.List;

/** The servers of a replicated store. Not thread-safe. */
public interface ReplicaSet
{
    List<String> processes();

    /** Whether all replicas are up and count towards the quorum, so that the store tolerates the loss of any one. */
    boolean isInSync();
}
