package io.lockstep.aeronpatch;

import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterSessionDecoder;
import io.aeron.cluster.codecs.ConsensusModuleDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.PendingMessageTrackerDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.TimerDecoder;
import org.agrona.DirectBuffer;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Mirrors the state that Aeron's consensus module saves in a snapshot. That state can be derived from the log and the
 * service's timers, provided that the service never appends messages to the log. Single-threaded.
 */
final class ConsensusModuleState
{
    /**
     * The consensus module's record of a session.
     *
     * @param correlationId the id of the client's connect request.
     * @param openedPosition the log position after the session's open event.
     * @param closeReason NULL_VAL unless the session is closing.
     */
    record Session(
        long id,
        long correlationId,
        long openedPosition,
        CloseReason closeReason,
        int responseStreamId,
        String responseChannel)
    {
    }

    private final TreeMap<Long, Session> sessions = new TreeMap<>();
    private final Map<Long, Long> deadlines = new LinkedHashMap<>();
    private long nextSessionId = 1;
    /** Sequence numbers with which Aeron deduplicates messages that services append to the log. */
    private long logServiceSessionId = Long.MIN_VALUE;
    private long nextServiceSessionId = logServiceSessionId + 1;

    /** Applies one record of a consensus module snapshot. */
    void onRecord(final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset)
    {
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        switch (header.templateId())
        {
            case ConsensusModuleDecoder.TEMPLATE_ID:
                nextSessionId = new ConsensusModuleDecoder()
                    .wrap(buffer, body, header.blockLength(), header.version()).nextSessionId();
                break;

            case ClusterSessionDecoder.TEMPLATE_ID:
                final ClusterSessionDecoder session =
                    new ClusterSessionDecoder().wrap(buffer, body, header.blockLength(), header.version());
                open(new Session(
                    session.clusterSessionId(), session.correlationId(), session.openedLogPosition(),
                    session.closeReason(), session.responseStreamId(), session.responseChannel()));
                break;

            case TimerDecoder.TEMPLATE_ID:
                final TimerDecoder timer =
                    new TimerDecoder().wrap(buffer, body, header.blockLength(), header.version());
                schedule(timer.correlationId(), timer.deadline());
                break;

            case PendingMessageTrackerDecoder.TEMPLATE_ID:
                final PendingMessageTrackerDecoder tracker =
                    new PendingMessageTrackerDecoder().wrap(buffer, body, header.blockLength(), header.version());
                nextServiceSessionId = tracker.nextServiceSessionId();
                logServiceSessionId = tracker.logServiceSessionId();
                break;

            case SessionMessageHeaderDecoder.TEMPLATE_ID:
                throw new IllegalStateException("unexpected pending service message in the consensus snapshot");

            default:
                throw ClusterLogReplayer.unknownRecord("consensus module snapshot", header);
        }
    }

    void open(final Session session)
    {
        sessions.put(session.id(), session);
        nextSessionId = Math.max(nextSessionId, session.id() + 1);
    }

    void close(final long clusterSessionId)
    {
        sessions.remove(clusterSessionId);
    }

    void schedule(final long correlationId, final long deadline)
    {
        deadlines.put(correlationId, deadline);
    }

    void expire(final long correlationId)
    {
        deadlines.remove(correlationId);
    }

    Collection<Session> sessions()
    {
        return Collections.unmodifiableCollection(sessions.values());
    }

    Map<Long, Long> deadlines()
    {
        return Collections.unmodifiableMap(deadlines);
    }

    long nextSessionId()
    {
        return nextSessionId;
    }

    long nextServiceSessionId()
    {
        return nextServiceSessionId;
    }

    long logServiceSessionId()
    {
        return logServiceSessionId;
    }
}
