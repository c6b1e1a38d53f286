package io.lockstep.service.egress;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.ubs.Account;
import io.lockstep.sbe.client.LogonReportEncoder;
import io.lockstep.sbe.client.RevocationReportEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import io.lockstep.service.session.Principal;
import io.lockstep.service.session.Role;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongArrayList;

/**
 * Tells a trader's session where its accounts' reports begin, and that its key has ended. Every node notes the numbers
 * at logon, because the leader may fail before it has sent them.
 */
public final class SessionReportPublisher
{
    /** A key with more accounts gets no LogonReport. */
    public static final int MAX_ACCOUNTS = 1_000;

    private static final int ACCOUNTS_PER_PART = 32;
    /** Below this feature level no client can fetch a report. */
    private static final int REPLAY_LEVEL = 8;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final LogonReportEncoder logon = new LogonReportEncoder();
    private final RevocationReportEncoder revocation = new RevocationReportEncoder();
    private final ConnectedSessions sessions;
    private final Egress egress;
    private final ExchangeStateMachine core;

    public SessionReportPublisher(
        final ConnectedSessions sessions, final Egress egress, final ExchangeStateMachine core)
    {
        this.sessions = sessions;
        this.egress = egress;
        this.core = core;
    }

    public void onOpen(final ConnectedSession session)
    {
        final Principal principal = session.principal();
        if (core.featureLevel() >= REPLAY_LEVEL && principal.has(Role.TRADER) && !principal.has(Role.GATEWAY) &&
            principal.hasAtMost(MAX_ACCOUNTS))
        {
            final LongArrayList positions = new LongArrayList();
            principal.forEachAccount((accountId) ->
            {
                final Account account = core.balances().account(accountId);
                positions.addLong(accountId);
                positions.addLong(null == account ? 0 : account.accountSeq());
            });
            session.logonPositions(positions.toLongArray());
            sendLogon(session);
        }
    }

    public void onNewTerm()
    {
        sessions.traders().forEach(this::sendLogon);
    }

    private void sendLogon(final ConnectedSession session)
    {
        final long[] positions = session.logonPositions();
        final int accountCount = positions.length / 2;
        for (int from = 0; from < accountCount && egress.isSending(); from += ACCOUNTS_PER_PART)
        {
            final int to = Math.min(accountCount, from + ACCOUNTS_PER_PART);
            final LogonReportEncoder.AccountsEncoder accounts = logon.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(LogonReportEncoder.correlationIdNullValue())
                .accountCount(accountCount)
                .serverCount(sessions.reportServers().size())
                .accountsCount(to - from);
            for (int i = from; i < to; i++)
            {
                accounts.next().accountId(positions[2 * i]).accountSeq(positions[2 * i + 1]);
            }
            egress.sendAlone(session, buffer, logon.limit());
        }
    }

    /**
     * Sends a RevocationReport. The venue's own processes get none, because they must keep retrying while an operator
     * repairs their keys.
     */
    public void onRevoked(final long clusterSessionId)
    {
        final ConnectedSession session = sessions.get(clusterSessionId);
        if (null != session && session.principal().isMetered())
        {
            revocation.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(RevocationReportEncoder.correlationIdNullValue());
            egress.sendAlone(session, buffer, revocation.limit());
        }
    }
}
