package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.exceptions.RegistrationException;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/**
 * A FIFO queue of replies for a back-pressured session. They are sent between commands.
 * <p>
 * Aeron Cluster lets a service use a {@link ClientSession} only while it processes a log entry. This class therefore
 * adds a publication with the session's channel and stream id, which shares the session's log buffer.
 */
public final class ReplyBacklog
{
    /** Large enough for the reports of one order with 100,000 fills. */
    public static final int MAX_BYTES = 32 * 1024 * 1024;

    /** The driver logs each failed attempt to add the publication. */
    static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int FIRST_BYTES = 64 * 1024;

    private final ExpandableRingBuffer queue = new ExpandableRingBuffer(FIRST_BYTES, MAX_BYTES, true);
    private final ExpandableRingBuffer.MessageConsumer sender = this::offer;
    private final UnsafeBuffer header = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
    private final SessionMessageHeaderEncoder sessionHeader = new SessionMessageHeaderEncoder();
    private final ClientSession session;
    private long registrationId = Aeron.NULL_VALUE;
    private Publication publication;
    private boolean hasFailed;
    private long failedNs;

    public ReplyBacklog(final ClientSession session)
    {
        this.session = session;
        sessionHeader.wrapAndApplyHeader(header, 0, new MessageHeaderEncoder()).clusterSessionId(session.id());
    }

    public boolean isEmpty()
    {
        return queue.isEmpty();
    }

    /**
     * Whether the queue is over three quarters full. The last quarter is reserved for replies to other commands, so
     * that one command with very many reports does not use up the queue.
     */
    public boolean isNearlyFull()
    {
        return queue.size() > MAX_BYTES - MAX_BYTES / 4;
    }

    /** Returns false if the queue is full. */
    public boolean add(final DirectBuffer buffer, final int length)
    {
        return queue.append(buffer, 0, length);
    }

    /** Sends queued replies without blocking. Returns the number of bytes dequeued. */
    public int send(final Cluster cluster, final long leadershipTermId, final long nowNs)
    {
        if (null == publication || publication.isClosed())
        {
            connect(cluster.aeron(), nowNs);
        }
        if (null == publication)
        {
            return 0;
        }
        sessionHeader.leadershipTermId(leadershipTermId).timestamp(cluster.time());
        final int sizeBefore = queue.size();
        queue.consume(sender, Integer.MAX_VALUE);
        return sizeBefore - queue.size();
    }

    private void connect(final Aeron aeron, final long nowNs)
    {
        if (hasFailed && nowNs - failedNs < RETRY_INTERVAL_NS)
        {
            return;
        }
        if (Aeron.NULL_VALUE == registrationId)
        {
            registrationId = aeron.asyncAddPublication(session.responseChannel(), session.responseStreamId());
        }
        try
        {
            publication = aeron.getPublication(registrationId);
        }
        catch (final RegistrationException ex)
        {
            // The replies stay queued until a retry succeeds or the backlog overflows.
            registrationId = Aeron.NULL_VALUE;
            hasFailed = true;
            failedNs = nowNs;
        }
        if (null != publication)
        {
            registrationId = Aeron.NULL_VALUE;
        }
    }

    private boolean offer(final MutableDirectBuffer buffer, final int offset, final int length, final int headOffset)
    {
        return publication.offer(header, 0, header.capacity(), buffer, offset, length) > 0;
    }

    /** Discards the queued replies and closes the publication. */
    public void close(final Aeron aeron)
    {
        if (Aeron.NULL_VALUE != registrationId)
        {
            aeron.asyncRemovePublication(registrationId);
            registrationId = Aeron.NULL_VALUE;
        }
        CloseHelper.quietClose(publication);
        publication = null;
        queue.reset(0);
    }
}
