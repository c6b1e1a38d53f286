package io.lockstep.node;

import io.aeron.ErrorCode;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.exceptions.RegistrationException;
import io.lockstep.service.NodeStatus;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class NodeErrorHandlerTest
{
    private final NodeStatus status = new NodeStatus();
    private boolean isClosing;
    private final NodeErrorHandler errors = new NodeErrorHandler(status, () -> isClosing);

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

    private static RegistrationException clash(final String channel)
    {
        return new RegistrationException(1, 1, ErrorCode.GENERIC_ERROR,
            "existing publication has clashing sessionId=7 for streamId=100 channel=" + channel);
    }
}
