package io.lockstep.node;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.lockstep.aeronpatch.DriverConnector;
import io.lockstep.node.security.ChallengeResponse;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.BeginEpochEncoder;
import io.lockstep.sbe.client.CloseExchangeEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.SetCommandBarEncoder;
import io.lockstep.sbe.client.SetDiskGuardEncoder;
import io.lockstep.sbe.client.SetFeatureLevelEncoder;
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
import io.lockstep.sbe.proof.RestoreToken;
import io.lockstep.service.egress.PayoutFence;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The session in which a standby, a restore or a tool of the node sends commands to a cluster. The node does not depend
 * on the client library. A command blocks until its result, and throws {@link IllegalStateException} if none comes.
 * Single-threaded.
 */
public final class CommandSession implements AutoCloseable
{
    private static final Logger LOG = LoggerFactory.getLogger(CommandSession.class);
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String STANDBY = "standby";

    private final MutableDirectBuffer command = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ProofSigner signer;
    private final BiConsumer<String, BooleanSupplier> waiter;
    private final AeronCluster cluster;
    private long keptAliveNs = System.nanoTime();
    private long correlationId;
    private long requestedPosition;
    private long requestedNs;
    private RejectCode result;

    /**
     * @param signer receives a key when the session opens, if the session uses proof of sender.
     * @param waiter polls a condition until it holds. Its first argument says what is waited for.
     */
    private CommandSession(
        final Function<EgressListener, AeronCluster> connector,
        final ProofSigner signer,
        final BiConsumer<String, BooleanSupplier> waiter)
    {
        this.signer = signer;
        this.waiter = waiter;
        cluster = connector.apply((sessionId, timestamp, buffer, offset, length, frame) -> onMessage(buffer, offset));
    }

    /** Connects to a node in this process. A wait ends if that node fails. */
    static CommandSession connect(final IsolatedNode node)
    {
        return new CommandSession(node::connect, new ProofSigner(), node::await);
    }

    /**
     * @param egressHost the address at which the nodes reach this machine.
     * @param timeoutNs for the connection, and for each result.
     */
    public static CommandSession connect(
        final String aeronDirectoryName,
        final String ingressEndpoints,
        final String egressHost,
        final ChallengeResponse credentials,
        final long timeoutNs)
    {
        final ProofSigner signer = new ProofSigner();
        final AeronCluster.Context context = new AeronCluster.Context()
            .aeronDirectoryName(aeronDirectoryName)
            .ingressChannel("aeron:udp?term-length=128k")
            .ingressEndpoints(ingressEndpoints)
            .egressChannel("aeron:udp?term-length=128k|endpoint=" + egressHost + ":0")
            .credentialsSupplier(credentials.withProof(signer))
            .errorHandler((ex) -> LOG.warn("{}", ex.toString()))
            .messageTimeoutNs(timeoutNs);
        return new CommandSession((listener) -> DriverConnector.connect(context.egressListener(listener)), signer,
            (what, condition) -> await(what, condition, timeoutNs));
    }

    /** @throws IllegalStateException if the command is rejected. */
    void setFeatureLevel(final int level)
    {
        require("SetFeatureLevel", new SetFeatureLevelEncoder().wrapAndApplyHeader(command, 0, header)
            .correlationId(++correlationId).featureLevel(level).limit());
    }

    /** @throws IllegalStateException if the command is rejected. */
    void closeAsRestored(final String restoreId, final long idFloor)
    {
        require("CloseExchange", encodeClosure(user(), "restore " + restoreId, ClosureReason.RESTORE, idFloor));
    }

    /** @throws IllegalStateException if the command is rejected. */
    void beginEpoch(final RestoreToken token)
    {
        require("BeginEpoch", new BeginEpochEncoder().wrapAndApplyHeader(command, 0, header)
            .correlationId(++correlationId).tokenDigest(token.digest()).limit());
    }

    /**
     * @param fingerprint 0 to lift all bars.
     * @throws IllegalStateException if the command is rejected.
     */
    void setCommandBar(final long fingerprint)
    {
        final int offset =
            attribute(user(), 0 == fingerprint ? "all bars are lifted" : "a command has stopped the nodes");
        require("SetCommandBar", new SetCommandBarEncoder().wrapAndApplyHeader(command, offset, header)
            .correlationId(correlationId).fingerprint(fingerprint).limit());
    }

    /** @throws IllegalStateException if the command is rejected. */
    void setDiskGuard(final boolean isDiskFull)
    {
        final int offset = attribute("leader", isDiskFull ? "the disks are nearly full" : "the disks have room");
        require("SetDiskGuard", new SetDiskGuardEncoder().wrapAndApplyHeader(command, offset, header)
            .correlationId(correlationId).diskFull(isDiskFull ? Bool.TRUE : Bool.FALSE).limit());
    }

    public RejectCode closeAsSuperseded()
    {
        return call("CloseExchange", encodeClosure(STANDBY, "another site was promoted", ClosureReason.SUPERSEDED, 0));
    }

    public RejectCode setPayoutFence()
    {
        return call("SetPayoutFence", new SetPayoutFenceEncoder()
            .wrapAndApplyHeader(command, attribute(STANDBY, "a new standby follows"), header)
            .correlationId(correlationId).fenced(Bool.TRUE).limit());
    }

    /** Does not block. Returns false if it is back pressured. */
    public boolean acknowledge(final long logPosition)
    {
        return offer(new StandbyAckEncoder().wrapAndApplyHeader(command, 0, header)
            .correlationId(++correlationId).logPosition(logPosition).limit());
    }

    /**
     * Keeps the session alive, and returns the log position for whose acknowledgement a result may be waiting, or 0.
     *
     * @throws IllegalStateException if the session has ended.
     */
    public long poll()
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

    private int encodeClosure(final String by, final String reason, final ClosureReason closure, final long idFloor)
    {
        return new CloseExchangeEncoder().wrapAndApplyHeader(command, attribute(by, reason), header)
            .correlationId(correlationId).reason(closure).idFloor(idFloor).limit();
    }

    /** Begins a command with its envelope, and returns the offset of the command itself. */
    private int attribute(final String by, final String reason)
    {
        return new AttributedCommandEncoder().wrapAndApplyHeader(command, 0, header)
            .correlationId(++correlationId).requestedBy(by).reason(reason).limit();
    }

    private static String user()
    {
        final String user = System.getProperty("user.name").replaceAll("[^ -~]", "?");
        return user.substring(0, Math.min(user.length(), AttributedCommandEncoder.requestedByLength()));
    }

    private void require(final String name, final int length)
    {
        if (RejectCode.NONE != call(name, length))
        {
            throw new IllegalStateException(name + " was rejected with " + result);
        }
    }

    private RejectCode call(final String name, final int length)
    {
        waiter.accept("room for " + name, () ->
        {
            // Poll the egress, because it announces a new leader. After a leader change the offer would otherwise never
            // succeed.
            pollEgress(name);
            result = null;
            return offer(length);
        });
        waiter.accept("the result of " + name, () ->
        {
            pollEgress(name);
            return null != result;
        });
        return result;
    }

    private void pollEgress(final String name)
    {
        cluster.pollEgress();
        if (null == result && cluster.isClosed())
        {
            throw new IllegalStateException("the session closed before the result of " + name);
        }
    }

    private boolean offer(final int length)
    {
        final DirectBuffer message =
            signer.hasKey() ? signer.sign(cluster.clusterSessionId(), command, 0, length) : command;
        return cluster.offer(message, 0, (signer.hasKey() ? ProofEnvelope.LENGTH : 0) + length) > 0;
    }

    private static void await(final String what, final BooleanSupplier condition, final long timeoutNs)
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        final IdleStrategy idleStrategy = new SleepingMillisIdleStrategy(1);
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new IllegalStateException(
                    "timed out waiting for " + what + " after " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) + " s");
            }
            idleStrategy.idle();
        }
    }

    @Override
    public void close()
    {
        cluster.close();
    }
}
