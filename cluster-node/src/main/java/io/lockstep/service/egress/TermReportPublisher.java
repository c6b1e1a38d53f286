package io.lockstep.service.egress;

import io.lockstep.sbe.client.TermReportEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.function.Consumer;

/**
 * Reports to gateways and bridges where a new leader's log stood when its term began. They send no command to a leader
 * that lacks what they have seen, and without this report they would first have to read its archive.
 */
public final class TermReportPublisher
{
    private final UnsafeBuffer report =
        new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + TermReportEncoder.BLOCK_LENGTH]);
    private final TermReportEncoder encoder = new TermReportEncoder();
    private final ConnectedSessions sessions;
    private final Egress egress;
    private final Consumer<ConnectedSession> send = this::send;

    public TermReportPublisher(final ConnectedSessions sessions, final Egress egress)
    {
        this.sessions = sessions;
        this.egress = egress;
        encoder.wrapAndApplyHeader(report, 0, new MessageHeaderEncoder())
            .correlationId(TermReportEncoder.correlationIdNullValue());
    }

    public void onNewTerm(
        final long leadershipTermId, final long previousTermId, final long eventSeq, final long chainHash)
    {
        if (egress.isSending())
        {
            encoder.leadershipTermId(leadershipTermId).previousTermId(previousTermId).eventSeq(eventSeq)
                .chainHash(chainHash);
            sessions.forEach(send);
        }
    }

    private void send(final ConnectedSession session)
    {
        final Principal principal = session.principal();
        if (principal.has(Role.GATEWAY) || principal.has(Role.CASHIER) || principal.has(Role.BRIDGE))
        {
            egress.sendNow(session, report, report.capacity());
        }
    }
}
