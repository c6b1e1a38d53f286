package io.lockstep.node.security;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.lockstep.sbe.proof.ProofEnvelope;
import io.lockstep.service.status.ProofFailure;
import io.lockstep.service.status.SuspectSessions;
import io.lockstep.service.status.SuspectSessions.Suspect;
import org.agrona.DirectBuffer;

/**
 * Verifies the proofs of {@link SuspectSessions} before their messages enter the log, and drops those that the service
 * would drop for a bad proof. Confined to the consensus module's thread; allocation-free.
 */
public final class ProofFilter implements ControlledFragmentHandler
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder sessionHeader = new SessionMessageHeaderDecoder();
    private final ProofEnvelope envelope = new ProofEnvelope();
    private final SuspectSessions suspects;
    private final ControlledFragmentHandler ingress;

    public ProofFilter(final SuspectSessions suspects, final ControlledFragmentHandler ingress)
    {
        this.suspects = suspects;
        this.ingress = ingress;
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final Suspect suspect = suspects.isEmpty() ? null : suspectOf(buffer, offset, length);
        if (null == suspect)
        {
            return ingress.onFragment(buffer, offset, length, frame);
        }
        final ProofFailure failure = verify(
            suspect, buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH);
        if (null != failure)
        {
            suspects.onDropped(failure);
            return Action.CONTINUE;
        }
        final Action action = ingress.onFragment(buffer, offset, length, frame);
        // Do not record the counter of an aborted message. It is offered again, and must not look like a replay then.
        if (Action.ABORT != action)
        {
            suspect.onLogged(envelope.counter());
        }
        return action;
    }

    private Suspect suspectOf(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < AeronCluster.SESSION_HEADER_LENGTH ||
            SessionMessageHeaderDecoder.TEMPLATE_ID != header.wrap(buffer, offset).templateId())
        {
            return null;
        }
        return suspects.find(sessionHeader.wrapAndApplyHeader(buffer, offset, header).clusterSessionId());
    }

    private ProofFailure verify(final Suspect suspect, final DirectBuffer buffer, final int offset, final int length)
    {
        if (!envelope.wrap(buffer, offset, length))
        {
            return ProofFailure.MISSING;
        }
        if (envelope.tag() != suspect.key().tag(sessionHeader.clusterSessionId(), envelope.counter(), buffer,
            offset + ProofEnvelope.LENGTH, length - ProofEnvelope.LENGTH))
        {
            return ProofFailure.FORGED;
        }
        return envelope.counter() > suspect.lastCounter().get() ? null : ProofFailure.REPLAYED;
    }
}
