package io.lockstep.aeronpatch;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.codecs.ClientSessionEncoder;
import io.aeron.cluster.codecs.ClusterSessionEncoder;
import io.aeron.cluster.codecs.ConsensusModuleEncoder;
import io.aeron.cluster.codecs.PendingMessageTrackerEncoder;
import io.aeron.cluster.codecs.TimerEncoder;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.SnapshotTaker;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/**
 * Writes Aeron's own snapshot records, byte for byte as the consensus module and the service container do. A test
 * compares the output with Aeron's.
 */
final class ClusterSnapshotTaker extends SnapshotTaker
{
    private static final long CONSENSUS_MODULE = 1;
    private static final long SERVICE = 2;

    private final long logPosition;
    private final long leadershipTermId;
    private final int appVersion;

    ClusterSnapshotTaker(
        final ExclusivePublication publication,
        final IdleStrategy idleStrategy,
        final long logPosition,
        final long leadershipTermId,
        final int appVersion)
    {
        super(publication, idleStrategy, null);
        this.logPosition = logPosition;
        this.leadershipTermId = leadershipTermId;
        this.appVersion = appVersion;
    }

    void take(final ConsensusModuleState state)
    {
        markBegin(CONSENSUS_MODULE, logPosition, leadershipTermId, 0, TimeUnit.NANOSECONDS, appVersion);
        final ExpandableArrayBuffer module = new ExpandableArrayBuffer();
        offer(module, 0, messageHeaderEncoder.encodedLength() + new ConsensusModuleEncoder()
            .wrapAndApplyHeader(module, 0, messageHeaderEncoder)
            .nextSessionId(state.nextSessionId())
            .nextServiceSessionId(state.nextServiceSessionId())
            .logServiceSessionId(state.logServiceSessionId())
            .pendingMessageCapacity(0).encodedLength());
        state.sessions().forEach(this::take);
        state.deadlines().forEach(this::takeTimer);
        final ExpandableArrayBuffer tracker = new ExpandableArrayBuffer();
        offer(tracker, 0, messageHeaderEncoder.encodedLength() + new PendingMessageTrackerEncoder()
            .wrapAndApplyHeader(tracker, 0, messageHeaderEncoder)
            .nextServiceSessionId(state.nextServiceSessionId())
            .logServiceSessionId(state.logServiceSessionId())
            .pendingMessageCapacity(0)
            .serviceId(0).encodedLength());
        markEnd(CONSENSUS_MODULE, logPosition, leadershipTermId, 0, TimeUnit.NANOSECONDS, appVersion);
    }

    private void take(final ConsensusModuleState.Session session)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ClusterSessionEncoder encoder = new ClusterSessionEncoder()
            .wrapAndApplyHeader(buffer, 0, messageHeaderEncoder)
            .clusterSessionId(session.id())
            .correlationId(session.correlationId())
            .openedLogPosition(session.openedPosition())
            .timeOfLastActivity(Aeron.NULL_VALUE)
            .closeReason(session.closeReason())
            .responseStreamId(session.responseStreamId())
            .responseChannel(session.responseChannel());
        offer(buffer, 0, messageHeaderEncoder.encodedLength() + encoder.encodedLength());
    }

    private void takeTimer(final long correlationId, final long deadline)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        offer(buffer, 0, messageHeaderEncoder.encodedLength() + new TimerEncoder()
            .wrapAndApplyHeader(buffer, 0, messageHeaderEncoder)
            .correlationId(correlationId).deadline(deadline).encodedLength());
    }

    /** Writes the client sessions, which the service container puts before the service's own records. */
    void takeSessions(final Iterable<ClientSession> sessions)
    {
        markBegin(SERVICE, logPosition, leadershipTermId, 0, TimeUnit.NANOSECONDS, appVersion);
        for (final ClientSession session : sessions)
        {
            final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
            final ClientSessionEncoder encoder = new ClientSessionEncoder()
                .wrapAndApplyHeader(buffer, 0, messageHeaderEncoder)
                .clusterSessionId(session.id())
                .responseStreamId(session.responseStreamId())
                .responseChannel(session.responseChannel())
                .putEncodedPrincipal(session.encodedPrincipal(), 0, session.encodedPrincipal().length);
            offer(buffer, 0, messageHeaderEncoder.encodedLength() + encoder.encodedLength());
        }
        markEnd(SERVICE, logPosition, leadershipTermId, 0, TimeUnit.NANOSECONDS, appVersion);
    }
}
