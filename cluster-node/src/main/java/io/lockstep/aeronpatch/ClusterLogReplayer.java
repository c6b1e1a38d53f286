package io.lockstep.aeronpatch;

import io.aeron.ControlledFragmentAssembler;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClientSessionDecoder;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Stands in for Aeron's consensus module and service container outside a cluster. It loads their snapshots, feeds a
 * recorded log to a service, and writes the snapshot records that they would have written. Single-threaded.
 */
public final class ClusterLogReplayer
{
    private static final int FRAGMENT_LIMIT = 256;

    private final ConsensusModuleState consensus = new ConsensusModuleState();
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder sessionMessage = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timerEvent = new TimerEventDecoder();
    private final SnapshotMarkerDecoder snapshotMarker = new SnapshotMarkerDecoder();
    private final FragmentAssembler entries = new FragmentAssembler(this::onEntry);
    private final IdleStrategy idleStrategy;
    private final ReplayedCluster cluster;
    private final ClusteredService service;
    private int appVersion;

    /** @param errorHandler receives the error that stops the service. */
    public ClusterLogReplayer(
        final ClusteredService service, final IdleStrategy idleStrategy, final ErrorHandler errorHandler)
    {
        this.service = service;
        this.idleStrategy = idleStrategy;
        cluster = new ReplayedCluster(consensus, idleStrategy, errorHandler);
    }

    /** Loads the consensus module's previous snapshot. */
    public void loadConsensus(final Image image)
    {
        load(image, this::onConsensusRecord);
    }

    /** Starts the service from its previous snapshot, or from the start of the log if the image is null. */
    public void start(final Image image)
    {
        if (null != image)
        {
            load(image, this::onSession);
        }
        service.onStart(cluster, image);
    }

    private interface RecordHandler
    {
        void onRecord(DirectBuffer buffer, int offset);
    }

    /** Reads Aeron's own records of a snapshot, up to their end marker. */
    private void load(final Image image, final RecordHandler handler)
    {
        final boolean[] hasEnded = {false};
        final ControlledFragmentAssembler records = new ControlledFragmentAssembler((buffer, offset, length, header) ->
        {
            wrapHeader("snapshot", buffer, offset);
            if (SnapshotMarkerDecoder.TEMPLATE_ID != messageHeader.templateId())
            {
                handler.onRecord(buffer, offset);
                return Action.CONTINUE;
            }
            snapshotMarker.wrapAndApplyHeader(buffer, offset, messageHeader);
            appVersion = snapshotMarker.appVersion();
            hasEnded[0] = SnapshotMark.END == snapshotMarker.mark();
            return hasEnded[0] ? Action.BREAK : Action.CONTINUE;
        });
        while (!hasEnded[0])
        {
            final int fragments = image.controlledPoll(records, FRAGMENT_LIMIT);
            if (0 == fragments && (image.isClosed() || image.isEndOfStream()))
            {
                throw new IllegalStateException("the previous snapshot is truncated before Aeron's end marker");
            }
            idleStrategy.idle(fragments);
        }
    }

    void onSession(final DirectBuffer buffer, final int offset)
    {
        wrapHeader("service snapshot", buffer, offset);
        if (ClientSessionDecoder.TEMPLATE_ID != messageHeader.templateId())
        {
            throw unknownRecord("service snapshot", messageHeader);
        }
        final ClientSessionDecoder session =
            new ClientSessionDecoder().wrapAndApplyHeader(buffer, offset, messageHeader);
        final String responseChannel = session.responseChannel();
        final byte[] encodedPrincipal = new byte[session.encodedPrincipalLength()];
        session.getEncodedPrincipal(encodedPrincipal, 0, encodedPrincipal.length);
        cluster.open(new ReplayedSession(
            session.clusterSessionId(), session.responseStreamId(), responseChannel, encodedPrincipal));
    }

    void onConsensusRecord(final DirectBuffer buffer, final int offset)
    {
        wrapHeader("consensus module snapshot", buffer, offset);
        consensus.onRecord(messageHeader, buffer, offset);
    }

    private void wrapHeader(final String source, final DirectBuffer buffer, final int offset)
    {
        if (MessageHeaderDecoder.SCHEMA_ID != messageHeader.wrap(buffer, offset).schemaId())
        {
            throw unknownRecord(source, messageHeader);
        }
    }

    /**
     * Creates the error for an unknown record, which a later Aeron version may add. Skipping the record would leave its
     * state out of every later snapshot.
     */
    static IllegalStateException unknownRecord(final String source, final MessageHeaderDecoder header)
    {
        return new IllegalStateException("unknown record in the " + source + ": schemaId=" + header.schemaId() +
            " templateId=" + header.templateId());
    }

    /** Applies the log up to a position. The image must start at the previous snapshot's log position. */
    public void apply(final Image image, final long logPosition)
    {
        while (image.position() < logPosition)
        {
            final int fragments = image.poll(entries, FRAGMENT_LIMIT);
            if (0 == fragments && image.isClosed() && image.position() < logPosition)
            {
                throw new IllegalStateException(
                    "the log ends at " + image.position() + ", before " + logPosition);
            }
            idleStrategy.idle(fragments);
        }
    }

    void onEntry(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        final long position = header.position();
        wrapHeader("log", buffer, offset);
        switch (messageHeader.templateId())
        {
            case SessionMessageHeaderDecoder.TEMPLATE_ID:
                sessionMessage.wrapAndApplyHeader(buffer, offset, messageHeader);
                cluster.moveTo(position, sessionMessage.timestamp());
                service.onSessionMessage(
                    cluster.getClientSession(sessionMessage.clusterSessionId()), sessionMessage.timestamp(), buffer,
                    offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH, header);
                break;

            case TimerEventDecoder.TEMPLATE_ID:
                timerEvent.wrapAndApplyHeader(buffer, offset, messageHeader);
                cluster.moveTo(position, timerEvent.timestamp());
                consensus.expire(timerEvent.correlationId());
                service.onTimerEvent(timerEvent.correlationId(), timerEvent.timestamp());
                break;

            case SessionOpenEventDecoder.TEMPLATE_ID:
                onOpen(new SessionOpenEventDecoder().wrapAndApplyHeader(buffer, offset, messageHeader), position);
                break;

            case SessionCloseEventDecoder.TEMPLATE_ID:
                onClose(new SessionCloseEventDecoder().wrapAndApplyHeader(buffer, offset, messageHeader), position);
                break;

            case ClusterActionRequestDecoder.TEMPLATE_ID:
                final ClusterActionRequestDecoder action =
                    new ClusterActionRequestDecoder().wrapAndApplyHeader(buffer, offset, messageHeader);
                cluster.moveTo(action.logPosition(), action.timestamp());
                break;

            case NewLeadershipTermEventDecoder.TEMPLATE_ID:
                onTerm(new NewLeadershipTermEventDecoder().wrapAndApplyHeader(buffer, offset, messageHeader));
                break;

            default:
                throw unknownRecord("log", messageHeader);
        }
    }

    private void onOpen(final SessionOpenEventDecoder event, final long position)
    {
        final long id = event.clusterSessionId();
        final String responseChannel = event.responseChannel();
        final byte[] encodedPrincipal = new byte[event.encodedPrincipalLength()];
        event.getEncodedPrincipal(encodedPrincipal, 0, encodedPrincipal.length);
        final ClientSession session =
            new ReplayedSession(id, event.responseStreamId(), responseChannel, encodedPrincipal);
        cluster.moveTo(position, event.timestamp());
        cluster.open(session);
        consensus.open(new ConsensusModuleState.Session(
            id, event.correlationId(), position, CloseReason.NULL_VAL, event.responseStreamId(), responseChannel));
        service.onSessionOpen(session, event.timestamp());
    }

    private void onClose(final SessionCloseEventDecoder event, final long position)
    {
        cluster.moveTo(position, event.timestamp());
        consensus.close(event.clusterSessionId());
        final ClientSession session = cluster.close(event.clusterSessionId());
        if (null != session)
        {
            service.onSessionClose(session, event.timestamp(), event.closeReason());
        }
    }

    private void onTerm(final NewLeadershipTermEventDecoder event)
    {
        appVersion = event.appVersion();
        cluster.moveTo(event.logPosition(), event.timestamp());
        service.onNewLeadershipTermEvent(
            event.leadershipTermId(), event.logPosition(), event.timestamp(), event.termBaseLogPosition(),
            event.leaderMemberId(), event.logSessionId(), TimeUnit.NANOSECONDS, event.appVersion());
    }

    /** Writes the consensus module's snapshot, as of the last applied entry. */
    public void writeConsensus(final ExclusivePublication publication, final long leadershipTermId)
    {
        newTaker(publication, leadershipTermId).take(consensus);
    }

    /** Writes the service container's part of the service's snapshot. The service's own records must follow. */
    public void writeSessions(final ExclusivePublication publication, final long leadershipTermId)
    {
        newTaker(publication, leadershipTermId).takeSessions(cluster.clientSessions());
    }

    private ClusterSnapshotTaker newTaker(final ExclusivePublication publication, final long leadershipTermId)
    {
        return new ClusterSnapshotTaker(publication, idleStrategy, cluster.logPosition(), leadershipTermId, appVersion);
    }
}
