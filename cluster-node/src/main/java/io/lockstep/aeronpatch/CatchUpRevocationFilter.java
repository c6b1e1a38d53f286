package io.lockstep.aeronpatch;

import io.aeron.CommonContext;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Hides from a follower that the leader has revoked its catch-up replay, which is how the leader ends every catch-up.
 * If the live log has yet to arrive, the revocation closes the whole image at once. The service then loses the entries
 * that only the consensus module has read, and cannot join the log again.
 * <p>
 * Without the revocation, the live log continues the image. If it does not, the catch-up times out and is retried.
 */
final class CatchUpRevocationFilter
{
    private CatchUpRevocationFilter()
    {
    }

    /** Whether this is the channel on which a follower receives both the catch-up replay and the live log. */
    static boolean appliesTo(final UdpChannel channel)
    {
        return "log-cm".equals(channel.channelUri().get(CommonContext.ALIAS_PARAM_NAME));
    }

    static boolean drops(final UnsafeBuffer datagram, final int length)
    {
        return DataHeaderFlyweight.isHeartbeat(datagram, length) && DataHeaderFlyweight.isRevoked(datagram);
    }
}
