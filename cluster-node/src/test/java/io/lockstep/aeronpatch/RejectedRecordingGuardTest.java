package io.lockstep.aeronpatch;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertThrows;

class RejectedRecordingGuardTest
{
    private long nowNs = -3;
    private final RejectedRecordingGuard refused = new RejectedRecordingGuard(() -> nowNs, IllegalStateException::new);
    private final IdleStrategy idle = refused.runWith(NoOpIdleStrategy.INSTANCE);

    private void waitLong()
    {
        nowNs += TimeUnit.SECONDS.toNanos(2);
        idle.idle();
    }

    @Test
    void shouldEndAWaitThatLastsAfterARefusal()
    {
        waitLong();
        refused.onRejected();
        idle.idle();
        assertThrows(IllegalStateException.class, this::waitLong);
        // The service tells the consensus module that there is no snapshot, and may have to wait for that.
        waitLong();
    }

    @Test
    void shouldLetLaterRoundsWait()
    {
        refused.onRejected();
        idle.idle(0);
        waitLong();
    }
}
