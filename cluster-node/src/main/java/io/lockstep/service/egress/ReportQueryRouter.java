package io.lockstep.service.egress;

import io.lockstep.core.types.RejectCode;
import io.lockstep.sbe.client.AccountSeqReportEncoder;
import io.lockstep.sbe.client.ForwardedReportQueryEncoder;
import io.lockstep.sbe.client.ReportQueryDecoder;
import io.lockstep.sbe.client.ReportQueryKind;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Role;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * Answers a ReportQuery, and forwards a replay or a snapshot to a gateway. That gateway sends the reports straight to
 * the client, so they pass neither the log nor the service thread. It changes no replicated state.
 */
public final class ReportQueryRouter
{
    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer buffer =
        new UnsafeBuffer(new byte[HEADER_LENGTH + ForwardedReportQueryEncoder.BLOCK_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AccountSeqReportEncoder answer = new AccountSeqReportEncoder();
    private final ForwardedReportQueryEncoder forwarded = new ForwardedReportQueryEncoder();
    private final CommandContext command;
    private final ConnectedSessions sessions;
    private final Egress egress;

    ReportQueryRouter(final CommandContext command, final ConnectedSessions sessions, final Egress egress)
    {
        this.command = command;
        this.sessions = sessions;
        this.egress = egress;
    }

    /** Returns NONE if it has replied. The sender's right to the account has been checked. */
    public RejectCode route(final ReportQueryDecoder query, final long accountSeq, final long eventSeq)
    {
        final ConnectedSession session = command.session;
        final boolean isGateway = session.principal().has(Role.GATEWAY);
        if (query.kindRaw() > ReportQueryKind.PUBLIC_ID.value())
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        if (ReportQueryKind.SERVE == query.kind())
        {
            if (!isGateway)
            {
                return RejectCode.UNAUTHORISED;
            }
            sessions.addReportServer(session);
        }
        if (egress.isSending())
        {
            final List<ConnectedSession> servers = sessions.reportServers();
            answer.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(command.correlationId)
                .accountId(query.accountId())
                .accountSeq(accountSeq)
                .serverCount(servers.size())
                .isTrader(isGateway ? Bool.FALSE : Bool.TRUE);
            egress.send(session, buffer, HEADER_LENGTH + AccountSeqReportEncoder.BLOCK_LENGTH);
            if (!isGateway && ReportQueryKind.SEQUENCE != query.kind() && !servers.isEmpty())
            {
                forward(query, accountSeq, eventSeq, servers.get(query.server() % servers.size()));
            }
        }
        return RejectCode.NONE;
    }

    private void forward(
        final ReportQueryDecoder query, final long accountSeq, final long eventSeq, final ConnectedSession server)
    {
        final String channel = command.session.clientSession().responseChannel();
        // A flood of queries must not fill a gateway's backlog, which would close its session. The client asks again.
        if (!server.isBehind() && channel.length() <= ForwardedReportQueryEncoder.responseChannelLength())
        {
            forwarded.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(command.correlationId)
                .accountId(query.accountId())
                .afterAccountSeq(query.afterAccountSeq())
                .lastAccountSeq(query.lastAccountSeq())
                .accountSeq(accountSeq)
                .eventSeq(eventSeq)
                .clusterSessionId(command.session.id())
                .kind(query.kind())
                .responseChannel(channel);
            egress.send(server, buffer, buffer.capacity());
        }
    }
}
