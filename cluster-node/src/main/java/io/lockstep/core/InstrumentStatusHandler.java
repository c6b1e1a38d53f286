package io.lockstep.core;

import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.InstrumentStatus;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/**
 * Changes the status of an instrument. Leaving PRE_OPEN runs an auction, and delisting cancels all orders. A return to
 * TRADING triggers the stop orders whose prices were reached in the meantime.
 */
final class InstrumentStatusHandler
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    private final ExchangeState state;
    private final MatchingEngine engine;
    private final BulkCancelHandler bulkCancels;
    private final Auction auction;
    private final ExchangeEvents events;
    private final CommandOutcome outcome;

    InstrumentStatusHandler(
        final ExchangeState state,
        final MatchingEngine engine,
        final BulkCancelHandler bulkCancels,
        final ExchangeEvents events,
        final CommandOutcome outcome)
    {
        this.state = state;
        this.engine = engine;
        this.bulkCancels = bulkCancels;
        this.auction = new Auction(engine, state);
        this.events = events;
        this.outcome = outcome;
    }

    /**
     * Setting HALT after a halt of all trading is not a duplicate: the instrument then stays halted when trading
     * resumes.
     */
    CommandOutcome setStatus(final int instrumentId, final InstrumentStatus status)
    {
        final Instrument instrument = state.referenceData.instrument(instrumentId);
        if (null != status && null != instrument && instrument.status() == status &&
            null == instrument.statusBeforeHalt())
        {
            return outcome.duplicate();
        }
        final RejectCode code = checkStatus(instrument, status);
        if (RejectCode.NONE != code)
        {
            events.onCommandRejected(code, NULL_VALUE, NULL_VALUE, instrumentId, 0, NO_REQUEST_ID);
            return outcome.reject(code);
        }
        change(instrument, status);
        return outcome;
    }

    private RejectCode checkStatus(final Instrument instrument, final InstrumentStatus status)
    {
        if (null == status)
        {
            return RejectCode.INVALID_ENUM_VALUE;
        }
        if (null == instrument)
        {
            return RejectCode.UNKNOWN_INSTRUMENT;
        }
        if (InstrumentStatus.DELISTED == instrument.status() && !Feature.RESUMABLE_MARKETS.isOn(state.featureLevel))
        {
            return RejectCode.INVALID_COMBINATION;
        }
        return state.isClosed() && findAuction(instrument, status) ? RejectCode.EXCHANGE_CLOSED : RejectCode.NONE;
    }

    /** Finds the auction that a change of status runs. Returns whether it trades. */
    private boolean findAuction(final Instrument instrument, final InstrumentStatus status)
    {
        auction.clear();
        if (InstrumentStatus.PRE_OPEN == instrument.status() && InstrumentStatus.DELISTED != status)
        {
            auction.find(instrument);
        }
        return auction.lots() > 0;
    }

    /** An instrument in PRE_OPEN is left alone: nothing trades in that state, and leaving it would run the auction. */
    CommandOutcome haltTrading()
    {
        boolean isChange = false;
        for (int instrumentId = 1; instrumentId <= ExchangeLimits.MAX_INSTRUMENTS; instrumentId++)
        {
            final Instrument instrument = state.referenceData.instrument(instrumentId);
            if (null != instrument && (InstrumentStatus.TRADING == instrument.status() ||
                InstrumentStatus.POST_ONLY == instrument.status()))
            {
                final InstrumentStatus before = instrument.status();
                change(instrument, InstrumentStatus.HALT);
                instrument.statusBeforeHalt(Feature.RESUMABLE_MARKETS.isOn(state.featureLevel) ? before : null);
                isChange = true;
            }
        }
        return isChange ? outcome : outcome.duplicate();
    }

    /** The outcome's count of affected orders is the number of resumed instruments. */
    CommandOutcome resumeTrading()
    {
        int resumed = 0;
        for (int instrumentId = 1; instrumentId < state.referenceData.instrumentIdLimit(); instrumentId++)
        {
            final Instrument instrument = state.referenceData.instrument(instrumentId);
            if (null != instrument && null != instrument.statusBeforeHalt())
            {
                change(instrument, instrument.statusBeforeHalt());
                resumed++;
            }
        }
        return 0 == resumed ? outcome.duplicate() : outcome.withResumedInstruments(resumed);
    }

    private void change(final Instrument instrument, final InstrumentStatus status)
    {
        final InstrumentStatus oldStatus = instrument.status();
        findAuction(instrument, status);
        instrument.status(status);
        instrument.statusBeforeHalt(null);
        events.onInstrumentStatusChanged(instrument, oldStatus, auction.priceTicks(), auction.lots());
        auction.uncross(instrument);
        if (InstrumentStatus.DELISTED == status)
        {
            outcome.withCancelledOrders(bulkCancels.cancelAll(instrument.instrumentId()));
        }
        engine.triggerReached(instrument);
    }
}
