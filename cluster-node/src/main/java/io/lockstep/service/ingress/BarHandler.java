package io.lockstep.service.ingress;

import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Hashing64;
import io.lockstep.core.types.Quantities;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.sbe.client.NewOrderDecoder;
import io.lockstep.sbe.client.PayoutState;
import io.lockstep.service.codec.AsciiFields;
import io.lockstep.service.egress.ResultPublisher;
import io.lockstep.service.ingress.DeduplicationRule.Scope;
import io.lockstep.service.session.CommandContext;
import io.lockstep.service.session.Role;
import io.lockstep.service.verdict.CommandBars;

/** Keeps the commands that have stopped the nodes away from the core. Allocates nothing. */
final class BarHandler
{
    private static final int ID_LENGTH = NewOrderDecoder.clientOrderIdLength();

    private final RequestId transferId = new RequestId();
    private final CommandContext command;
    private final ExchangeStateMachine core;
    private final ResultPublisher replies;
    private final CommandBars bars;

    BarHandler(
        final CommandContext command,
        final ExchangeStateMachine core,
        final ResultPublisher replies,
        final CommandBars bars)
    {
        this.command = command;
        this.core = core;
        this.replies = replies;
        this.bars = bars;
    }

    /**
     * Hashes a command without what a resend may change: its envelopes, correlation id and request time, and a new
     * order's id. Snapshots hold the result, so it must never change.
     *
     * @return 0 for the commands that close the exchange and lift a bar, which must always get through.
     */
    static long fingerprint(final CommandDecoder decoder)
    {
        final CommandKind kind = CommandKind.NEW_ORDER_AGAIN == decoder.kind() ? CommandKind.NEW_ORDER : decoder.kind();
        if (CommandKind.CLOSE_EXCHANGE == kind || CommandKind.SET_COMMAND_BAR == kind)
        {
            return 0;
        }
        final DeduplicationRule rule = kind.deduplication;
        final int idOffset = Scope.ORDER == rule.scope() ? rule.requestIdOffset() : DeduplicationRule.ABSENT;
        final int length = Scope.QUOTES == rule.scope() ? decoder.bodyLength() : kind.blockLength;
        long hash = Hashing64.mix(1, kind.templateId);
        int at = Long.BYTES;
        while (at < length)
        {
            if (rule.requestTimeOffset() == at || idOffset == at)
            {
                at += idOffset == at ? ID_LENGTH : Long.BYTES;
            }
            else
            {
                hash = Hashing64.mix(hash, decoder.byteAt(at++));
            }
        }
        return hash | 1;
    }

    /** Replies with a reject if the current command is barred. */
    boolean rejects(final CommandDecoder decoder)
    {
        final int bar = bars.indexOf(fingerprint(decoder));
        if (bar >= 0 && decoder.kind().deduplication.isMoney())
        {
            rejectMoney(decoder);
        }
        else if (bar >= 0 && CommandKind.SETTLEMENT_ACK != decoder.kind())
        {
            // A request from before the bar may be a resend of an order that was placed. STALE_REQUEST tells the client
            // that the outcome is unknown.
            final DeduplicationRule rule = decoder.kind().deduplication;
            final boolean mayBePlaced =
                Scope.ORDER == rule.scope() && decoder.longAt(rule.requestTimeOffset()) < bars.sinceNs(bar);
            answer(mayBePlaced ? RejectCode.STALE_REQUEST : RejectCode.INVALID_COMBINATION, decoder.accountId());
        }
        return bar >= 0;
    }

    /**
     * Rejects a barred money command. If its transfer id is known, the money may have moved already. No verdict is
     * stored then, because a stored reject would deny that.
     */
    private void rejectMoney(final CommandDecoder decoder)
    {
        AsciiFields.get(decoder.buffer(), decoder.body() + decoder.kind().deduplication.requestIdOffset(), transferId);
        final boolean isKnown = core.knownIds().hasTransfer(decoder.accountId(), transferId);
        command.verdict.code = isKnown ? RejectCode.NONE : RejectCode.INVALID_COMBINATION;
        replies.rejectMoney(RejectCode.INVALID_COMBINATION, decoder.accountId(), transferId,
            isKnown ? PayoutState.UNCONFIRMED : PayoutState.NONE, core.nowNs());
    }

    /**
     * Only the node that prepares a restore may set a bar. Otherwise an administrator could bar the revocation of a
     * key.
     */
    void set(final long fingerprint, final SettingIngress settings)
    {
        RejectCode code = RejectCode.NONE;
        if (core.recovery().phase().isClosedForRestore() && command.session.principal().has(Role.GATEWAY))
        {
            code = RejectCode.EXCHANGE_CLOSED;
        }
        else if (0 == fingerprint)
        {
            bars.clear();
        }
        else if (!command.session.principal().has(Role.NODE))
        {
            code = RejectCode.UNAUTHORISED;
        }
        else if (!bars.add(fingerprint, core.nowNs()))
        {
            code = RejectCode.BUSY;
        }
        if (RejectCode.NONE == code)
        {
            settings.onBarSet(fingerprint);
        }
        answer(code, Quantities.NULL_VALUE);
    }

    private void answer(final RejectCode code, final long accountId)
    {
        command.verdict.code = code;
        replies.reject(code, accountId, core.nowNs());
    }
}
