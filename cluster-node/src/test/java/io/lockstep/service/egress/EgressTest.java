package io.lockstep.service.egress;

import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.lockstep.aeronpatch.ReplyBacklog;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.Principal;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A client that stops reading never blocks the cluster, and is closed when its backlog overflows. */
class EgressTest
{
    private static final long TAKEN = 1;
    private static final int REPLY_BYTES = 1024 * 1024;

    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[REPLY_BYTES]);
    private final ServiceStatus status = new ServiceStatus();
    private final Egress egress = new Egress(status);
    private final ConnectedSession session = new ConnectedSession(fakeSession(), Principal.NOBODY);
    private long result = Publication.BACK_PRESSURED;
    private int offerCount;
    private int closeCount;

    private ClientSession fakeSession()
    {
        return (ClientSession)Proxy.newProxyInstance(
            ClientSession.class.getClassLoader(), new Class<?>[]{ClientSession.class}, (proxy, method, args) ->
            switch (method.getName())
            {
                case "offer" ->
                {
                    offerCount++;
                    yield result;
                }
                case "close" ->
                {
                    closeCount++;
                    yield null;
                }
                case "isClosing" -> closeCount > 0;
                case "id" -> 1L;
                default -> throw new AssertionError(method);
            });
    }

    private void send(final int offers)
    {
        offerCount = 0;
        egress.send(session, reply, reply.capacity());
        assertEquals(offers, offerCount, "offers");
    }

    @Test
    void shouldKeepWhatASessionDoesNotTakeAndCloseItWhenThereIsNoRoom()
    {
        result = TAKEN;
        send(1);
        assertFalse(session.isBehind());
        result = Publication.BACK_PRESSURED;
        send(1);
        assertTrue(session.isBehind());
        int kept = 1;
        while (0 == closeCount)
        {
            assertEquals(0, status.droppedReplyCount());
            send(0);
            kept++;
        }
        assertEquals(ReplyBacklog.MAX_BYTES / REPLY_BYTES, kept, "replies until the session was closed");
        assertEquals(1, status.droppedReplyCount());
        send(0);
        assertEquals(1, closeCount, "closed once");
    }

    @Test
    void shouldOfferAgainWhileTheStreamTurnsAPage()
    {
        result = Publication.ADMIN_ACTION;
        send(3);
        assertTrue(session.isBehind());
    }
}
