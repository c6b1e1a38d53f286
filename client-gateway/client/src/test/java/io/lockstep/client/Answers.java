package io.lockstep.client;

import io.lockstep.sbe.client.BalanceReportEncoder;
import io.lockstep.sbe.client.CommandResultEncoder;
import io.lockstep.sbe.client.ExecutionReportEncoder;
import io.lockstep.sbe.client.MessageLimitReportEncoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.sbe.client.QuoteReportEncoder;
import io.lockstep.sbe.client.SiteReportEncoder;
import io.lockstep.sbe.client.StateHashReportEncoder;
import io.lockstep.sbe.common.Bool;
import io.lockstep.sbe.common.ExecType;
import io.lockstep.sbe.common.MessageHeaderEncoder;
import io.lockstep.sbe.common.RejectCode;
import org.agrona.ExpandableArrayBuffer;

import java.util.Arrays;

/** Encodes the responses that an exchange would send. */
final class Answers
{
    private Answers()
    {
    }

    static byte[] result(final long correlationId, final RejectCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final CommandResultEncoder encoder = new CommandResultEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).correlationId(correlationId).code(code);
        return bytes(buffer, encoder.encodedLength());
    }

    static byte[] messageLimit(final int messagesPerSecond, final int sessionCount, final long usedNs)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return bytes(buffer, new MessageLimitReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .messagesPerSecond(messagesPerSecond).sessionCount(sessionCount).usedNs(usedNs).encodedLength());
    }

    static byte[] site(final long correlationId, final PayoutState state)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        return bytes(buffer, new SiteReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId).siteEpoch(7).payoutState(state).encodedLength());
    }

    static byte[] refusal(final long correlationId, final int refTemplateId, final RejectCode code)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final CommandResultEncoder encoder = new CommandResultEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId).refTemplateId(refTemplateId).code(code);
        return bytes(buffer, encoder.encodedLength());
    }

    static byte[] report(final long correlationId, final ExecType execType, final Bool isLast)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ExecutionReportEncoder encoder = new ExecutionReportEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId).execType(execType).lastOfCommand(isLast);
        return bytes(buffer, encoder.encodedLength());
    }

    static byte[] balances(final long correlationId, final Bool isLast)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final BalanceReportEncoder encoder = new BalanceReportEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId).lastOfCommand(isLast);
        encoder.balancesCount(1).next().available(5).held(0).version(1).assetId(1);
        return bytes(buffer, encoder.encodedLength());
    }

    static byte[] quotes(final long correlationId, final long orderId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final QuoteReportEncoder report =
            new QuoteReportEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        report.correlationId(correlationId).levelsCount(1).next().orderId(orderId);
        return bytes(buffer, report.encodedLength());
    }

    static byte[] stateHash(final long correlationId, final long stateHash)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final StateHashReportEncoder encoder = new StateHashReportEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .correlationId(correlationId).stateHash(stateHash);
        return bytes(buffer, encoder.encodedLength());
    }

    private static byte[] bytes(final ExpandableArrayBuffer buffer, final int bodyLength)
    {
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + bodyLength);
    }
}
