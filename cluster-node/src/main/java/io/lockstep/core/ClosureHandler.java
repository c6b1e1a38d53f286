package io.lockstep.core;

import io.lockstep.core.command.Requester;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Closes and opens the exchange. While it is closed, nothing trades and no money leaves an account. */
final class ClosureHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final MatchingEngine engine;
    private final SiteHandler site;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;

    ClosureHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final SiteHandler site,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.site = site;
        this.events = events;
        this.outcome = outcome;
    }

    /** Only a correction may weaken a closure, from RESTORE to OPERATOR. */
    CommandOutcome close(final ClosureReason reason, final long idFloor, final Requester requester)
    {
        final RejectCode code = check(reason, idFloor, requester);
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, 0, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        // Otherwise a closure can only become stronger. RESTORE always takes effect, because the backup may come from a
        // site that was superseded afterwards.
        final boolean isNewReason = ClosureReason.RESTORE == reason || state.recovery.mayWeakenClosure(requester) ?
            reason != state.closure : reason.code() > state.closure.code();
        if (!isNewReason && idFloor <= Math.min(state.nextOrderId, state.nextTradeId))
        {
            return outcome.duplicate();
        }
        state.closure = isNewReason ? reason : state.closure;
        events.onClosureChanged(state.closure, idFloor, state.nextTradeId - 1);
        state.nextOrderId = Math.max(state.nextOrderId, idFloor);
        state.nextTradeId = Math.max(state.nextTradeId, idFloor);
        if (ClosureReason.RESTORE == reason)
        {
            state.retention.onRestore(state.nowNs);
            state.transfers.expire(state.retention.timeNs(state.nowNs));
        }
        site.onClosureChanged();
        return outcome;
    }

    private RejectCode check(final ClosureReason reason, final long idFloor, final Requester requester)
    {
        if (null == reason || ClosureReason.NONE == reason)
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        if (idFloor < 0 || idFloor > ExchangeLimits.MAX_ID_FLOOR)
        {
            return RejectCode.INVALID_REFERENCE_DATA;
        }
        return ClosureReason.RESTORE != reason || state.recovery.mayCloseForRestore(requester) ?
            RejectCode.NONE : RejectCode.UNAUTHORISED;
    }

    CommandOutcome open()
    {
        if (!state.isClosed())
        {
            return outcome.duplicate();
        }
        state.closure = ClosureReason.NONE;
        events.onClosureChanged(ClosureReason.NONE, 0, state.nextTradeId - 1);
        site.onClosureChanged();
        for (int instrumentId = 1; instrumentId < state.referenceData.instrumentIdLimit(); instrumentId++)
        {
            final Instrument instrument = state.referenceData.instrument(instrumentId);
            if (null != instrument)
            {
                engine.triggerReached(instrument);
            }
        }
        return outcome;
    }
}
