package io.lockstep.node;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.lockstep.sbe.client.AttributedCommandEncoder;
import io.lockstep.sbe.client.CommandResultDecoder;
import io.lockstep.sbe.client.SetCommandBarEncoder;
import io.lockstep.sbe.common.MessageHeaderDecoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.sbe.proof.ProofSigner;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sends one SetCommandBar in a session of its own, in the name of the user. */
final class BarSender
{
    private static final long TIMEOUT_S = 60;

    private BarSender()
    {
    }

    /**
     * @param signer has a key once the session is open, if that has proof of sender.
     * @param fingerprint 0 to lift all bars.
     * @throws IllegalStateException unless the cluster applies the command.
     */
    static void send(
        final Function<EgressListener, AeronCluster> connector, final ProofSigner signer, final long fingerprint)
    {
        final RejectCode[] result = new RejectCode[1];
        try (AeronCluster cluster = connector.apply((sessionId, timestamp, reply, offset, length, frame) ->
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, offset);
            if (CommandResultDecoder.TEMPLATE_ID == header.templateId())
            {
                result[0] = new CommandResultDecoder().wrapAndApplyHeader(reply, offset, header).code();
            }
        }))
        {
            final DirectBuffer command = encode(fingerprint);
            final DirectBuffer message =
                signer.hasKey() ? signer.sign(cluster.clusterSessionId(), command, 0, command.capacity()) : command;
            final int length = (signer.hasKey() ? ProofEnvelope.LENGTH : 0) + command.capacity();
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
            final IdleStrategy idleStrategy = new SleepingMillisIdleStrategy(1);
            for (boolean isSent = false; null == result[0]; idleStrategy.idle(cluster.pollEgress()))
            {
                isSent = isSent || cluster.offer(message, 0, length) > 0;
                if (System.nanoTime() - deadlineNs > 0)
                {
                    throw new IllegalStateException("SetCommandBar got no reply within " + TIMEOUT_S + " s");
                }
            }
        }
        if (RejectCode.NONE != result[0])
        {
            throw new IllegalStateException("SetCommandBar was rejected with " + result[0]);
        }
    }

    private static DirectBuffer encode(final long fingerprint)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final String user = System.getProperty("user.name").replaceAll("[^ -~]", "?");
        final int offset = new AttributedCommandEncoder().wrapAndApplyHeader(buffer, 0, header).correlationId(1)
            .requestedBy(user.substring(0, Math.min(user.length(), AttributedCommandEncoder.requestedByLength())))
            .reason(0 == fingerprint ? "all bars are lifted" : "a command has stopped the nodes").limit();
        return new UnsafeBuffer(buffer, 0, new SetCommandBarEncoder().wrapAndApplyHeader(buffer, offset, header)
            .correlationId(1).fingerprint(fingerprint).limit());
    }
}
