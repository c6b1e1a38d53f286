package io.lockstep.node;

import io.aeron.cluster.service.ClusterClock;
import io.lockstep.clock.SlewedClock;

import java.util.concurrent.TimeUnit;

/** The cluster clock of an {@link IsolatedNode}: the process's {@link SlewedClock}, in nanoseconds. */
final class SlewedClusterClock implements ClusterClock
{
    @Override
    public long time()
    {
        return SlewedClock.INSTANCE.timeNs();
    }

    @Override
    public TimeUnit timeUnit()
    {
        return TimeUnit.NANOSECONDS;
    }
}
