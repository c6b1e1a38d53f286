package io.lockstep.node;

import io.aeron.ErrorCode;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.exceptions.RegistrationException;
import io.lockstep.service.status.ServiceStatus;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeErrorHandlerTest
{
    private final ServiceStatus status = new ServiceStatus();
    private boolean isClosing;
    private boolean hasStartedEmpty;
    private final NodeErrorHandler errors = new NodeErrorHandler(status, () -> isClosing, () -> hasStartedEmpty);

    @Test
    void shouldCountFaultsOnly()
    {
        errors.onError(new ClusterEvent("a follower has left"));
        errors.onError(clash("aeron:udp?endpoint=127.0.0.1:1|alias=catchup-followerId-1"));
        assertEquals(0, status.errorCount());

        errors.onError(clash("aeron:udp?endpoint=127.0.0.1:1|alias=log"));
        errors.onError(new IllegalStateException());
        assertEquals(2, status.errorCount());

        isClosing = true;
        errors.onError(new IllegalStateException());
        assertEquals(2, status.errorCount());
    }

    @Test
    void shouldExcuseAnUnknownTermOnlyOnANodeThatStartedEmpty()
    {
        final Exception error = new IllegalStateException("unknown leadershipTermId=0");
        error.setStackTrace(new StackTraceElement[]{new StackTraceElement("Agent", "truncateLogEntry", null, 1)});

        errors.onError(error);
        assertEquals(1, status.errorCount());

        hasStartedEmpty = true;
        errors.onError(error);
        assertEquals(1, status.errorCount());
    }

    private static RegistrationException clash(final String channel)
    {
        return new RegistrationException(1, 1, ErrorCode.GENERIC_ERROR,
            "existing publication has clashing sessionId=7 for streamId=100 channel=" + channel);
    }
}
