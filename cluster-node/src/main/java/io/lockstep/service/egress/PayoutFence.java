package io.lockstep.service.egress;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.sbe.client.CommandResultEncoder;
import io.lockstep.sbe.client.CompleteWithdrawalEncoder;
import io.lockstep.sbe.client.HoldWithdrawalEncoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.SiteReportEncoder;
import io.lockstep.sbe.client.StandbyAckRequestEncoder;
import io.lockstep.sbe.client.WithdrawEncoder;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.ConnectedSession;
import io.lockstep.service.session.ConnectedSessions;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Holds back the results of withdrawals until the standby has their commands. So no result, not even that of a copy,
 * comes from a site whose standby was promoted. Only the leader holds results, and a client resends to the next one.
 * Allocates nothing.
 */
public final class PayoutFence
{
    /** After this time the client is told that the outcome is unknown. */
    public static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    public static final int MAX_RESULTS = 4_096;

    private static final int HEADER_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int RESULT_LENGTH = HEADER_LENGTH + CommandResultEncoder.BLOCK_LENGTH;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SiteReportEncoder siteReport = new SiteReportEncoder();
    private final StandbyAckRequestEncoder ackRequest = new StandbyAckRequestEncoder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[RESULT_LENGTH]);
    private final UnsafeBuffer results = new UnsafeBuffer(new byte[MAX_RESULTS * RESULT_LENGTH]);
    private final PayoutState[] states = new PayoutState[MAX_RESULTS];
    private final long[] sessionIds = new long[MAX_RESULTS];
    private final long[] logPositions = new long[MAX_RESULTS];
    private final long[] deadlinesNs = new long[MAX_RESULTS];
    private final CommandContext command;
    private final ConnectedSessions sessions;
    private final Egress egress;
    private final ExchangeStateMachine core;
    private int head;
    private int size;
    private long requestedPosition;

    PayoutFence(
        final CommandContext command,
        final ConnectedSessions sessions,
        final Egress egress,
        final ExchangeStateMachine core)
    {
        this.command = command;
        this.sessions = sessions;
        this.egress = egress;
        this.core = core;
    }

    /** Sends or holds the CommandResult of the current money command. */
    void onResult(final DirectBuffer result, final PayoutState state)
    {
        if (core.isCorrection())
        {
            // A correction pays nobody, and a restored site has no standby yet.
            send(command.session, result, 0, PayoutState.NONE);
        }
        else if (!core.site().isFenced || !isWithdrawal(command.templateId) || PayoutState.UNCONFIRMED == state)
        {
            send(command.session, result, 0, state);
        }
        else if (MAX_RESULTS == size)
        {
            send(command.session, result, 0, PayoutState.NO_STANDBY);
        }
        else
        {
            hold(result, state);
        }
    }

    private static boolean isWithdrawal(final int templateId)
    {
        return WithdrawEncoder.TEMPLATE_ID == templateId || HoldWithdrawalEncoder.TEMPLATE_ID == templateId ||
            CompleteWithdrawalEncoder.TEMPLATE_ID == templateId;
    }

    private void hold(final DirectBuffer result, final PayoutState state)
    {
        final int slot = (head + size++) % MAX_RESULTS;
        results.putBytes(slot * RESULT_LENGTH, result, 0, RESULT_LENGTH);
        states[slot] = state;
        sessionIds[slot] = command.session.id();
        logPositions[slot] = command.logPosition;
        deadlinesNs[slot] = core.nowNs() + TIMEOUT_NS;
        if (requestedPosition != command.logPosition)
        {
            requestedPosition = command.logPosition;
            requestAck();
        }
    }

    public void onStandbyAck(final long logPosition)
    {
        while (size > 0 && logPositions[head] <= logPosition)
        {
            release(states[head]);
        }
    }

    /** Also repeats the request, for a standby that has connected since. */
    public void onTick()
    {
        while (size > 0 && (!core.site().isFenced || deadlinesNs[head] <= core.nowNs()))
        {
            release(core.site().isFenced ? PayoutState.NO_STANDBY : states[head]);
        }
        if (size > 0 && egress.isSending())
        {
            requestAck();
        }
    }

    private void requestAck()
    {
        ackRequest.wrapAndApplyHeader(message, 0, header)
            .correlationId(StandbyAckRequestEncoder.correlationIdNullValue())
            .logPosition(requestedPosition);
        final List<ConnectedSession> standbys = sessions.standbys();
        for (int i = 0; i < standbys.size(); i++)
        {
            if (!standbys.get(i).isBehind())
            {
                egress.send(standbys.get(i), message, ackRequest.limit());
            }
        }
    }

    private void release(final PayoutState state)
    {
        final ConnectedSession session = sessions.get(sessionIds[head]);
        if (null != session && egress.isSending())
        {
            send(session, results, head * RESULT_LENGTH, state);
        }
        head = (head + 1) % MAX_RESULTS;
        size--;
    }

    /**
     * Sends the SiteReport, and the result unless it is withheld. A client of an earlier release ignores the report and
     * times out without a result, which is equally safe.
     */
    private void send(
        final ConnectedSession session, final DirectBuffer result, final int offset, final PayoutState state)
    {
        if (0 != core.site().epoch || PayoutState.NONE != state)
        {
            siteReport.wrapAndApplyHeader(message, 0, header)
                .correlationId(result.getLong(offset + HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN))
                .siteEpoch(core.site().epoch)
                .payoutState(state);
            egress.send(session, message, siteReport.limit());
        }
        if (PayoutState.NONE == state || PayoutState.INHERITED == state)
        {
            message.putBytes(0, result, offset, RESULT_LENGTH);
            egress.send(session, message, RESULT_LENGTH);
        }
    }
}
