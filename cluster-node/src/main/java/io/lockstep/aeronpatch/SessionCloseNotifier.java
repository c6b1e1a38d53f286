package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionEventEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.RegistrationException;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Notifies clients that a new leader has closed their sessions, so that they reconnect at once. A freshly started
 * leader closes all earlier sessions, but Aeron Cluster 1.51 has no egress publication for them and sends no event. The
 * clients would wait seconds for their leader timeout.
 * <p>
 * A client that Aeron has notified, or that has a new session, ignores the event.
 */
public final class SessionCloseNotifier
{
    /** A client that is unreachable for this long is given up. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final List<CloseEvent> waiting = new ArrayList<>();
    private long termStartNs;

    public void onNewTerm(final long timestampNs)
    {
        termStartNs = timestampNs;
    }

    /** Queues the close event. Sessions that time out later in the term are skipped, because their clients are gone. */
    public void onTimeout(
        final Cluster cluster, final ClientSession session, final long timestampNs, final long leadershipTermId)
    {
        if (timestampNs - termStartNs > TIMEOUT_NS)
        {
            return;
        }
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final SessionEventEncoder event = new SessionEventEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .clusterSessionId(session.id())
            .correlationId(Aeron.NULL_VALUE)
            .leadershipTermId(leadershipTermId)
            .leaderMemberId(cluster.memberId())
            .code(EventCode.CLOSED)
            .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .leaderHeartbeatTimeoutNs(SessionEventEncoder.leaderHeartbeatTimeoutNsNullValue())
            .detail(CloseReason.TIMEOUT.name());
        try
        {
            waiting.add(new CloseEvent(
                cluster.aeron().asyncAddPublication(session.responseChannel(), session.responseStreamId()),
                new UnsafeBuffer(buffer, 0, event.limit())));
        }
        catch (final AeronException ex)
        {
            // The media driver is back pressured. The client will detect the close by its own timeout.
            cluster.context().countedErrorHandler().onError(ex);
        }
    }

    /** Sends queued events without blocking. Called between commands. Returns the number sent or given up. */
    public int send(final Cluster cluster, final long nowNs)
    {
        int done = 0;
        for (int i = waiting.size() - 1; i >= 0; i--)
        {
            final CloseEvent pending = waiting.get(i);
            if (pending.isSent(cluster.aeron()) || pending.isLate(nowNs))
            {
                cluster.aeron().asyncRemovePublication(pending.registrationId);
                waiting.remove(i);
                done++;
            }
        }
        return done;
    }

    private static final class CloseEvent
    {
        private final long registrationId;
        private final DirectBuffer event;
        private long firstTryNs;
        private boolean isTried;

        CloseEvent(final long registrationId, final DirectBuffer event)
        {
            this.registrationId = registrationId;
            this.event = event;
        }

        boolean isLate(final long nowNs)
        {
            firstTryNs = isTried ? firstTryNs : nowNs;
            isTried = true;
            return nowNs - firstTryNs > TIMEOUT_NS;
        }

        boolean isSent(final Aeron aeron)
        {
            try
            {
                final Publication publication = aeron.getPublication(registrationId);
                return null != publication && publication.offer(event) > 0;
            }
            catch (final RegistrationException ex)
            {
                // The client's response channel is invalid, so give up.
                return true;
            }
        }
    }
}
