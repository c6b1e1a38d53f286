package io.lockstep.deploy.parts;

import io.lockstep.deploy.instance.Instance;

/**
 * Sends the genesis command, which seeds an empty cluster's hash chain. It is called at every start once a leader is
 * elected, so implementations must be idempotent.
 */
@FunctionalInterface
public interface GenesisSender
{
    /**
     * @param instance whose nodes are ready.
     * @return a progress message, or an empty string if the cluster already had its chain id.
     */
    String ensure(Instance instance);
}
