package io.lockstep.service.egress;

import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.lockstep.sbe.batch.BatchFormat;
import io.lockstep.sbe.batch.BatchWriter;
import io.lockstep.sbe.client.ReplyBatchEncoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.status.ServiceStatus;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sends replies to client sessions without blocking. Replies to a back-pressured session are queued and sent between
 * commands. A session whose backlog exceeds {@code ReplyBacklog.MAX_BYTES} is closed through the log.
 * <p>
 * A session that has sent a batch gets the replies of one log entry as a batch, at {@link #flush()}.
 * <p>
 * Replicated state never depends on whether a reply was sent, because followers send none.
 */
public class Egress
{
    private static final int MAX_ATTEMPTS = 3;
    /** The sessions share a few buffers, which stay in the cache. When all are in use, they are flushed early. */
    private static final int MAX_GATHERING = 8;

    private final List<ConnectedSession> behind = new ArrayList<>();
    private final List<ConnectedSession> gathering = new ArrayList<>(MAX_GATHERING);
    private final BatchWriter[] batches = new BatchWriter[MAX_GATHERING];
    private final ServiceStatus status;
    private Cluster cluster;

    public Egress(final ServiceStatus status)
    {
        this.status = status;
        Arrays.setAll(batches, (i) -> new BatchWriter(ReplyBatchEncoder.TEMPLATE_ID));
    }

    public void start(final Cluster cluster)
    {
        this.cluster = cluster;
    }

    /** Whether this node sends replies. Only the leader does. */
    public boolean isSending()
    {
        return Cluster.Role.LEADER == cluster.role();
    }

    /** Whether a session's backlog is near the limit at which the session is closed. */
    public boolean isNearlyFull(final ConnectedSession session)
    {
        return session.isBehind() && session.backlog().isNearlyFull();
    }

    public void send(final ConnectedSession session, final DirectBuffer buffer, final int length)
    {
        if (null == session.packing())
        {
            sendNow(session, buffer, length);
            return;
        }
        final BatchWriter batch = null == session.replies() ? lendBatch(session) : session.replies();
        if (!batch.add(buffer, 0, length))
        {
            sendGathered(session);
            if (!batch.add(buffer, 0, length))
            {
                sendNow(session, buffer, length);
            }
        }
    }

    /** Sends a message outside of any batch. The replies of the log entry must have been flushed. */
    public void sendAlone(final ConnectedSession session, final DirectBuffer buffer, final int length)
    {
        sendNow(session, buffer, length);
    }

    private BatchWriter lendBatch(final ConnectedSession session)
    {
        if (MAX_GATHERING == gathering.size())
        {
            flush();
        }
        final BatchWriter batch = batches[gathering.size()];
        batch.begin(session.packing(), BatchFormat.MAX_LENGTH);
        gathering.add(session);
        session.replies(batch);
        return batch;
    }

    /** Answers an empty batch, with which a client asks whether the cluster reads batches. */
    void sendEmptyBatch(final ConnectedSession session)
    {
        if (isSending())
        {
            final BatchWriter batch = lendBatch(session);
            sendNow(session, batch.buffer(), batch.length());
        }
    }

    /** Sends the gathered replies. Call this at the end of each log entry, while Aeron still allows it. */
    void flush()
    {
        for (int i = gathering.size() - 1; i >= 0; i--)
        {
            final ConnectedSession session = gathering.remove(i);
            sendGathered(session);
            session.replies(null);
        }
    }

    private void sendGathered(final ConnectedSession session)
    {
        final BatchWriter batch = session.replies();
        if (batch.count() > 0)
        {
            sendNow(session, batch.buffer(), batch.length());
            batch.clear();
        }
    }

    /** Sends one message, which may be a batch. */
    protected void sendNow(final ConnectedSession session, final DirectBuffer buffer, final int length)
    {
        final ClientSession clientSession = session.clientSession();
        if (clientSession.isClosing())
        {
            status.onReplyDropped();
        }
        else if (session.isBehind() || !offer(clientSession, buffer, length))
        {
            sendLater(session, buffer, length);
        }
    }

    private static boolean offer(final ClientSession session, final DirectBuffer buffer, final int length)
    {
        long result = Publication.ADMIN_ACTION;
        for (int i = 0; i < MAX_ATTEMPTS && Publication.ADMIN_ACTION == result; i++)
        {
            result = session.offer(buffer, 0, length);
        }
        return result > 0;
    }

    private void sendLater(final ConnectedSession session, final DirectBuffer buffer, final int length)
    {
        if (!session.isBehind())
        {
            behind.add(session);
        }
        if (!session.backlog().add(buffer, length))
        {
            status.onReplyDropped();
            session.clientSession().close();
        }
    }

    public boolean hasWaiting()
    {
        return !behind.isEmpty();
    }

    /** Sends queued replies without blocking. Called between commands. Returns the number of bytes sent. */
    public int sendWaiting(final long leadershipTermId, final long nowNs)
    {
        int sent = 0;
        for (int i = behind.size() - 1; i >= 0; i--)
        {
            final ConnectedSession session = behind.get(i);
            if (session.clientSession().isClosing())
            {
                forget(session);
            }
            else
            {
                sent += session.backlog().send(cluster, leadershipTermId, nowNs);
                if (!session.isBehind())
                {
                    behind.remove(i);
                }
            }
        }
        return sent;
    }

    /** Drops a session's backlog when the session closes or the leader changes. */
    public void forget(final ConnectedSession session)
    {
        behind.remove(session);
        session.closeBacklog(cluster.aeron());
    }
}
