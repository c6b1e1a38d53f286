package io.lockstep.service.egress;

import io.lockstep.feature.Feature;
import io.lockstep.sbe.client.ProofOfferReportEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Role;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.Consumer;

/**
 * Reports to the sessions from below feature level 7 that they can now log on with proof of sender. Otherwise a
 * gateway that connected before genesis would stay unprotected until its next restart. Each leader reports it once.
 * <p>
 * Traders get no report, because a change of session could lose or repeat their unsolicited reports.
 */
public final class ProofOfferPublisher
{
    private final UnsafeBuffer report =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ProofOfferReportEncoder.BLOCK_LENGTH]);
    private final ConnectedSessions sessions;
    private final Egress egress;
    private final Consumer<ConnectedSession> offer = this::offer;

    public ProofOfferPublisher(final ConnectedSessions sessions, final Egress egress)
    {
        this.sessions = sessions;
        this.egress = egress;
        new ProofOfferReportEncoder().wrapAndApplyHeader(report, 0, new MessageHeaderEncoder())
            .correlationId(ProofOfferReportEncoder.correlationIdNullValue());
    }

    public void onTick(final int featureLevel)
    {
        if (Feature.PROOF_OF_SENDER.isOn(featureLevel) && egress.isSending())
        {
            sessions.forEach(offer);
        }
    }

    private void offer(final ConnectedSession session)
    {
        if (!session.principal().has(Role.TRADER) && session.markProofOffered())
        {
            egress.sendNow(session, report, report.capacity());
        }
    }
}
