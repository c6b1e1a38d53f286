package io.lockstep.node.standby;

import io.aeron.cluster.client.AeronCluster;
import io.lockstep.aeronpatch.DriverConnector;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.SetPayoutFenceEncoder;
import io.lockstep.sbe.client.StandbyAckEncoder;
import io.lockstep.sbe.client.StandbyAckRequestDecoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ClosureReason;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofSigner;
import io.lockstep.service.egress.PayoutFence;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;

/** A standby's session with the cluster's leader. Single-threaded. */
final class LeaderSession implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSession.class);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    private final MutableDirectBuffer command = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ProofSigner signer = new ProofSigner();
    private final AeronCluster cluster;
    private long keptAliveNs = System.nanoTime();
    private long correlationId;
    private long requestedPosition;
    private long requestedNs;
    private RejectCode result;

    LeaderSession(
        final StandbyConfiguration configuration,
        final String aeronDirectoryName,
        final ChallengeResponse credentials,
        final int leaderId)
    {
        cluster = DriverConnector.connect(new AeronCluster.Context()
            .aeronDirectoryName(aeronDirectoryName)
            .ingressChannel("aeron:udp?term-length=128k")
            .ingressEndpoints(leaderId + "=" + configuration.nodes().get(leaderId).ingressEndpoint())
            .egressChannel("aeron:udp?term-length=128k|endpoint=" + configuration.self().host() + ":0")
            .credentialsSupplier(credentials.withProof(signer))
            .errorHandler((ex) -> LOG.warn("{}", ex.toString()))
            .egressListener((sessionId, timestamp, buffer, offset, length, frame) -> onMessage(buffer, offset))
            .messageTimeoutNs(TIMEOUT_NS));
    }

    private void onMessage(final DirectBuffer buffer, final int offset)
    {
        final MessageHeaderDecoder message = new MessageHeaderDecoder().wrap(buffer, offset);
        if (CommandResultDecoder.TEMPLATE_ID == message.templateId())
        {
            result = new CommandResultDecoder().wrapAndApplyHeader(buffer, offset, message).code();
        }
        else if (StandbyAckRequestDecoder.TEMPLATE_ID == message.templateId())
        {
            requestedNs = System.nanoTime();
            requestedPosition =
                new StandbyAckRequestDecoder().wrapAndApplyHeader(buffer, offset, message).logPosition();
        }
    }

    RejectCode closeAsSuperseded()
    {
        return call(new CloseExchangeEncoder()
            .wrapAndApplyHeader(command, attribute("another site was promoted"), header)
            .correlationId(correlationId).idFloor(0).reason(ClosureReason.SUPERSEDED).limit());
    }

    RejectCode setPayoutFence()
    {
        return call(new SetPayoutFenceEncoder().wrapAndApplyHeader(command, attribute("a new standby follows"), header)
            .correlationId(correlationId).fenced(Bool.TRUE).limit());
    }

    /** Returns false if it is back pressured. */
    boolean acknowledge(final long logPosition)
    {
        return offer(new StandbyAckEncoder().wrapAndApplyHeader(command, 0, header)
            .correlationId(++correlationId).logPosition(logPosition).limit());
    }

    /**
     * Returns the log position for whose acknowledgement a result may be waiting, or 0.
     *
     * @throws IllegalStateException if the session has ended.
     */
    long poll()
    {
        cluster.pollEgress();
        if (cluster.isClosed() || !cluster.ingressPublication().isConnected() ||
            !cluster.egressSubscription().isConnected())
        {
            throw new IllegalStateException("the session has ended");
        }
        if (System.nanoTime() - keptAliveNs > KEEP_ALIVE_NS && cluster.sendKeepAlive())
        {
            keptAliveNs = System.nanoTime();
        }
        return System.nanoTime() - requestedNs < PayoutFence.TIMEOUT_NS ? requestedPosition : 0;
    }

    private int attribute(final String reason)
    {
        return new AttributedCommandEncoder().wrapAndApplyHeader(command, 0, header)
            .correlationId(++correlationId).requestedBy("standby").reason(reason).limit();
    }

    private boolean offer(final int length)
    {
        final DirectBuffer message =
            signer.hasKey() ? signer.sign(cluster.clusterSessionId(), command, 0, length) : command;
        return cluster.offer(message, 0, (signer.hasKey() ? ProofEnvelope.LENGTH : 0) + length) > 0;
    }

    private RejectCode call(final int length)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        final IdleStrategy idleStrategy = new SleepingMillisIdleStrategy(1);
        result = null;
        for (boolean isSent = false; null == result; idleStrategy.idle(cluster.pollEgress()))
        {
            isSent = isSent || offer(length);
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException("no reply from node " + cluster.leaderMemberId());
            }
        }
        return result;
    }

    @Override
    public void close()
    {
        cluster.close();
    }
}
