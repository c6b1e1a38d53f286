package io.lockstep.client;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import io.lockstep.sbe.client.ProofOfferReportDecoder;
import io.lockstep.sbe.client.RevocationReportDecoder;
import io.lockstep.sbe.client.TermReportDecoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofSigner;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.concurrent.TimeUnit;

/**
 * An Aeron Cluster session. It connects without blocking, sends keep-alives, follows the leader, and reconnects with
 * backoff when the session is lost. Not thread-safe; driven by {@link #poll(long)}.
 * <p>
 * A session that began below feature level 7 has no proof of sender. When the leader offers it later, a successor is
 * opened beside that session, and takes over once no command is in flight.
 */
final class ClusterSession implements ClusterTransport, EgressListener
{
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /**
     * How long to wait for a moment with no command in flight. After this timeout the successor session takes over
     * anyway, and pending commands are resent as after a reconnect.
     */
    private static final long HAND_OVER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int EGRESS_POLLS = 16;
    private static final int OFFER_ATTEMPTS = 3;

    private final ExchangeClient.Context context;
    private final PrincipalKey key;
    private final AeronConnection connection;
    private final Receiver receiver;
    /** Null if any leader is trusted. */
    private final LeaderGuard guard;
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final TermReportDecoder termReport = new TermReportDecoder();
    private AeronCluster.AsyncConnect asyncConnect;
    private AeronCluster cluster;
    private AeronCluster successor;
    private ProofSigner signer;
    /** The signer of the session that is being opened. */
    private ProofSigner nextSigner;
    private boolean isProofOffered;
    private long handOverAtNs;
    private Exception lastFailure;
    private long backoffNs = MIN_BACKOFF_NS;
    private long retryAtNs;
    private long keepAliveAtNs;
    private SessionEndReason endReason = SessionEndReason.CONNECTION_LOST;
    private boolean isRevocationAnnounced;
    private boolean isClosed;

    ClusterSession(final ExchangeClient.Context context, final PrincipalKey key, final Receiver receiver)
    {
        this.context = context;
        this.key = key;
        this.receiver = receiver;
        this.guard = context.leaderGuard();
        this.connection = new AeronConnection(
            context.aeron(), context.aeronDirectoryName(), "lockstep-client", context.errorHandler());
        this.retryAtNs = context.nanoClock().nanoTime();
    }

    public int poll(final long nowNs)
    {
        connection.onPoll();
        if (isClosed || SessionEndReason.KEY_REVOKED == endReason)
        {
            return 0;
        }
        if (null != cluster)
        {
            final int workCount = pollSession(nowNs) + pollGuard(nowNs);
            return isProofOffered && null != cluster ? workCount + pollSuccessor(nowNs) : workCount;
        }
        if (null != asyncConnect)
        {
            return pollConnect(nowNs);
        }
        return nowNs - retryAtNs >= 0 ? beginConnect(nowNs) : 0;
    }

    public long offer(final DirectBuffer buffer, final int offset, final int length)
    {
        if (null == cluster)
        {
            return ExchangeClient.NOT_CONNECTED;
        }
        if (null != guard && guard.isHolding())
        {
            return null == guard.refusal() ? ExchangeClient.BACK_PRESSURED : ExchangeClient.NOT_CONNECTED;
        }
        final boolean isSigned = signer.hasKey();
        final DirectBuffer message =
            isSigned ? signer.sign(cluster.clusterSessionId(), buffer, offset, length) : buffer;
        int attempts = OFFER_ATTEMPTS;
        long result;
        do
        {
            result = cluster.offer(message, isSigned ? 0 : offset, isSigned ? ProofEnvelope.LENGTH + length : length);
        }
        while (Publication.ADMIN_ACTION == result && --attempts > 0);

        if (result > 0)
        {
            connection.onOffered();
            return OFFERED;
        }
        return Publication.BACK_PRESSURED == result || Publication.ADMIN_ACTION == result ?
            ExchangeClient.BACK_PRESSURED : ExchangeClient.NOT_CONNECTED;
    }

    public boolean isConnected()
    {
        return null != cluster && cluster.ingressPublication().isConnected();
    }

    public long sessionId()
    {
        return null == cluster ? 0 : cluster.clusterSessionId();
    }

    public boolean hasProof()
    {
        return null != cluster && signer.hasKey();
    }

    public int maxMessageLength()
    {
        return null == cluster ? 0 :
            cluster.ingressPublication().maxPayloadLength() - AeronCluster.SESSION_HEADER_LENGTH - ProofEnvelope.LENGTH;
    }

    public Exception lastFailure()
    {
        return lastFailure;
    }

    public void idle(final int workCount)
    {
        connection.idle(workCount);
    }

    public void close()
    {
        isClosed = true;
        stopGuard();
        abandonConnect();
        CloseHelper.quietCloseAll(cluster, connection);
        cluster = null;
    }

    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        // A batch uses as much of the receiver window as several messages, so count it by its length.
        connection.onReceived(length / AeronConnection.MESSAGE_BYTES);
        if (!signer.hasKey() && isTemplate(ProofOfferReportDecoder.TEMPLATE_ID, buffer, offset, length))
        {
            isProofOffered = context.proofOfSender();
        }
        else if (isTemplate(RevocationReportDecoder.TEMPLATE_ID, buffer, offset, length))
        {
            isRevocationAnnounced = true;
        }
        else if (null != guard && isTemplate(TermReportDecoder.TEMPLATE_ID, buffer, offset, length))
        {
            termReport.wrapAndApplyHeader(buffer, offset, messageHeader);
            guard.onTermReport(new LeaderGuard.TermStart(
                termReport.leadershipTermId(), termReport.previousTermId(), termReport.eventSeq(),
                termReport.chainHash()));
        }
        else
        {
            receiver.onMessage(buffer, offset, length);
        }
    }

    private boolean isTemplate(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= MessageHeaderDecoder.ENCODED_LENGTH &&
            templateId == messageHeader.wrap(buffer, offset).templateId() &&
            ProofOfferReportDecoder.SCHEMA_ID == messageHeader.schemaId();
    }

    public void onSessionEvent(
        final long correlationId,
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final EventCode code,
        final String detail)
    {
        if (EventCode.CLOSED == code && null != cluster && clusterSessionId == cluster.clusterSessionId())
        {
            endReason = CloseReason.TIMEOUT.name().equals(detail) ?
                SessionEndReason.TIMEOUT : SessionEndReason.CLOSED_BY_EXCHANGE;
        }
    }

    public void onNewLeader(
        final long clusterSessionId, final long leadershipTermId, final int leaderMemberId, final String endpoints)
    {
        // AeronCluster treats the new leader as connected only after a successful send, so send a keep-alive now.
        keepAliveAtNs = context.nanoClock().nanoTime();
        if (null != guard)
        {
            guard.onNextLeader(leaderMemberId, leadershipTermId, keepAliveAtNs);
        }
        receiver.onConnected(leaderMemberId);
    }

    /**
     * Notifies the guard before the receiver, because the receiver starts resending commands that the guard must check.
     */
    private void onLeader(final int leaderMemberId)
    {
        if (null != guard)
        {
            guard.onLeader(leaderMemberId, cluster.leadershipTermId(), context.nanoClock().nanoTime());
        }
        receiver.onConnected(leaderMemberId);
    }

    private int pollGuard(final long nowNs)
    {
        if (null == guard || null == cluster)
        {
            return 0;
        }
        if (guard.isStale())
        {
            onLeader(cluster.leaderMemberId());
        }
        return guard.poll(connection, nowNs);
    }

    private void stopGuard()
    {
        if (null != guard)
        {
            guard.stop();
        }
    }

    private int beginConnect(final long nowNs)
    {
        try
        {
            asyncConnect = newConnect();
        }
        catch (final Exception ex)
        {
            onFailure(nowNs, ex);
        }
        return 1;
    }

    private AeronCluster.AsyncConnect newConnect()
    {
        nextSigner = new ProofSigner();
        final Aeron aeron = connection.aeron();
        final AeronCluster.Context clusterContext = new AeronCluster.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .ingressChannel(context.ingressChannel())
            .ingressEndpoints(context.ingressEndpoints())
            .egressChannel(context.egressChannel())
            .credentialsSupplier(context.proofOfSender() ? key.withProof(nextSigner) : key)
            .messageTimeoutNs(context.sessionTimeoutNs())
            .errorHandler(context.errorHandler())
            .egressListener(this);
        if (context.newLeaderTimeoutNs() > 0)
        {
            clusterContext.newLeaderTimeoutNs(context.newLeaderTimeoutNs());
        }
        return AeronCluster.asyncConnect(clusterContext);
    }

    private int pollConnect(final long nowNs)
    {
        connection.onHandshake();
        try
        {
            final int step = asyncConnect.step();
            cluster = asyncConnect.poll();
            if (null == cluster)
            {
                return asyncConnect.step() - step;
            }
        }
        catch (final Exception ex)
        {
            onFailure(nowNs, ex);
            return 1;
        }

        asyncConnect = null;
        signer = nextSigner;
        lastFailure = null;
        endReason = SessionEndReason.CONNECTION_LOST;
        isRevocationAnnounced = false;
        backoffNs = MIN_BACKOFF_NS;
        keepAliveAtNs = nowNs + context.keepAliveIntervalNs();
        onLeader(cluster.leaderMemberId());
        return 1;
    }

    private int pollSession(final long nowNs)
    {
        int workCount = 0;
        try
        {
            for (int i = 0; i < EGRESS_POLLS; i++)
            {
                final int work = cluster.pollEgress();
                workCount += work;
                connection.onReceived(work);
                if (0 == work || isClosed || cluster.isClosed())
                {
                    break;
                }
            }
            if (isClosed)
            {
                return workCount;
            }
            if (cluster.isClosed() || connection.isClosed())
            {
                onFailure(nowNs, new SessionLostException(endReason));
                return workCount + 1;
            }
            if (nowNs - keepAliveAtNs >= 0)
            {
                keepAliveAtNs = nowNs +
                    (cluster.sendKeepAlive() ? context.keepAliveIntervalNs() : KEEP_ALIVE_RETRY_NS);
                connection.onOffered();
                workCount++;
            }
        }
        catch (final Exception ex)
        {
            onFailure(nowNs, ex);
            workCount++;
        }
        return workCount;
    }

    /**
     * Advances the opening of the successor session. A failure does not affect the current session, and is retried
     * after a backoff unless the key was rejected.
     */
    private int pollSuccessor(final long nowNs)
    {
        try
        {
            if (null != successor)
            {
                return 0 == receiver.inFlight() || nowNs - handOverAtNs >= 0 ? handOver(nowNs) : 0;
            }
            if (null != asyncConnect)
            {
                connection.onHandshake();
                successor = asyncConnect.poll();
                asyncConnect = null == successor ? asyncConnect : null;
                handOverAtNs = nowNs + HAND_OVER_TIMEOUT_NS;
                return null == successor ? 0 : 1;
            }
            if (nowNs - retryAtNs < 0)
            {
                return 0;
            }
            asyncConnect = newConnect();
        }
        catch (final AuthenticationException ex)
        {
            abandonConnect();
            isProofOffered = false;
            context.errorHandler().onError(ex);
        }
        catch (final Exception ex)
        {
            abandonConnect();
            backOff(nowNs);
        }
        return 1;
    }

    private int handOver(final long nowNs)
    {
        isProofOffered = false;
        if (!nextSigner.hasKey())
        {
            abandonConnect();
            return 1;
        }
        CloseHelper.quietClose(cluster);
        cluster = successor;
        successor = null;
        signer = nextSigner;
        keepAliveAtNs = nowNs;
        if (0 != receiver.inFlight())
        {
            onLeader(cluster.leaderMemberId());
        }
        else
        {
            receiver.onHandOver();
        }
        return 1;
    }

    private void abandonConnect()
    {
        CloseHelper.quietCloseAll(asyncConnect, successor);
        asyncConnect = null;
        successor = null;
    }

    private void backOff(final long nowNs)
    {
        retryAtNs = nowNs + backoffNs;
        backoffNs = Math.min(2 * backoffNs, MAX_BACKOFF_NS);
    }

    private void onFailure(final long nowNs, final Exception ex)
    {
        final boolean wasOpen = null != cluster;
        stopGuard();
        abandonConnect();
        CloseHelper.quietClose(cluster);
        cluster = null;
        isProofOffered = false;
        lastFailure = ex;
        backOff(nowNs);
        context.errorHandler().onError(ex);
        if (wasOpen)
        {
            receiver.onDisconnected();
            receiver.onSessionEnded(endReason);
        }
        else if (ex instanceof AuthenticationException && SessionEndReason.LOGON_REJECTED != endReason)
        {
            // The key counts as revoked only if a revocation was announced and a logon was then rejected. A rejected
            // logon alone may be a temporary lockout, and an announcement alone may be a change of rights.
            endReason = isRevocationAnnounced ? SessionEndReason.KEY_REVOKED : SessionEndReason.LOGON_REJECTED;
            receiver.onSessionEnded(endReason);
        }
    }
}
