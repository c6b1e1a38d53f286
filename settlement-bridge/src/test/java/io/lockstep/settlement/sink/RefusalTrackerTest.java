package io.lockstep.settlement.sink;

import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Test;

import javax.net.ssl.SSLHandshakeException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

class RefusalTrackerTest
{
    private final Exception refusal = new ExecutionException(new RecordTooLargeException("too large"));
    private final RefusalTracker tracker = new RefusalTracker();
    private long nowNs;

    private String fail(final Exception failure, final long progress, final long afterS)
    {
        nowNs += TimeUnit.SECONDS.toNanos(afterS);
        return tracker.onFailure(failure, progress, nowNs);
    }

    private void refuseFourTimes(final long progress)
    {
        for (int i = 0; i < 4; i++)
        {
            assertNull(fail(refusal, progress, 5));
        }
    }

    @Test
    void shouldReportOnlyTheFifthRefusalInARowWithoutProgress()
    {
        for (final Exception outage : List.of(new NotEnoughReplicasException("one is down"),
            new UnauthorizedException(null, "Unable to perform authorization of permissions"),
            new SSLHandshakeException("Remote host terminated the handshake")))
        {
            refuseFourTimes(0);
            assertNull(fail(outage, 0, 5), outage.toString());
        }
        refuseFourTimes(0);
        refuseFourTimes(1);
        assertEquals("too large; raise max.message.bytes of the bridge's topics", fail(refusal, 1, 5));
    }

    @Test
    void shouldLetQuickRefusalsPass()
    {
        for (int i = 0; i < 15; i++)
        {
            assertNull(fail(refusal, 0, 1));
        }
        assertNotNull(fail(refusal, 0, 1));
    }
}
