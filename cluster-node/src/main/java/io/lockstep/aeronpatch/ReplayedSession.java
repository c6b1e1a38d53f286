package io.lockstep.aeronpatch;

import io.aeron.DirectBufferVector;
import io.aeron.cluster.service.ClientSession;
import io.aeron.logbuffer.BufferClaim;
import org.agrona.DirectBuffer;

/** A client session reconstructed from the log during an offline replay. It discards all replies. */
record ReplayedSession(long id, int responseStreamId, String responseChannel, byte[] encodedPrincipal)
    implements ClientSession
{
    @Override
    public void close()
    {
        // The log already contains any resulting close event.
    }

    @Override
    public boolean isClosing()
    {
        return false;
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        return MOCKED_OFFER;
    }

    @Override
    public long offer(final DirectBufferVector[] vectors)
    {
        return MOCKED_OFFER;
    }

    @Override
    public long tryClaim(final int length, final BufferClaim bufferClaim)
    {
        throw new UnsupportedOperationException("a replayed session takes no replies");
    }
}
