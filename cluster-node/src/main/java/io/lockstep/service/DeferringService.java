package io.lockstep.service;

import io.aeron.cluster.service.ClusteredService;

/** A clustered service that defers output to its background work, so its thread must not sleep until that is sent. */
public interface DeferringService extends ClusteredService
{
    /** Whether output awaits {@link #doBackgroundWork}. Called on the service thread before it sleeps. */
    boolean hasUnsentOutput();
}
