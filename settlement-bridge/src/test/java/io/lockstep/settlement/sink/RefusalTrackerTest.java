package io.lockstep.settlement.sink;

import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Test;

import javax.net.ssl.SSLHandshakeException;
import java.util.List;
import java.util.concurrent.ExecutionException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class RefusalTrackerTest
{
    private final Exception refusal = new ExecutionException(new RecordTooLargeException("too large"));
    private final RefusalTracker tracker = new RefusalTracker();

    private void refuseFourTimes(final long progress)
    {
        for (int i = 0; i < 4; i++)
        {
            assertNull(tracker.onFailure(refusal, progress));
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
            assertNull(tracker.onFailure(outage, 0), outage.toString());
        }
        refuseFourTimes(0);
        refuseFourTimes(1);
        assertEquals("too large; raise max.message.bytes of the bridge's topics", tracker.onFailure(refusal, 1));
    }
}
