package io.lockstep.idle;

import java.util.concurrent.TimeUnit;

/** A paused socket wakes no thread, so the driver must end each pause by itself. */
class CoalescingWakeupGroupTest extends WakeupGroupTest
{
    @Override
    long coalescingNs()
    {
        return TimeUnit.MILLISECONDS.toNanos(2);
    }
}
