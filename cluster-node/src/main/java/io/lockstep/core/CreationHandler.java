package io.lockstep.core;

import io.lockstep.core.command.Requester;
import io.lockstep.core.instrument.Asset;
import io.lockstep.core.instrument.Instrument;
import io.lockstep.core.instrument.InstrumentDefinition;
import io.lockstep.core.types.ExchangeLimits;
import io.lockstep.core.types.RejectCode;
import io.lockstep.core.types.RequestId;
import io.lockstep.core.ubs.Account;
import io.lockstep.feature.Feature;

import static io.lockstep.core.types.Quantities.NULL_VALUE;

/** Creates assets, instruments and accounts. A command for an identical one is a duplicate. */
record CreationHandler(ExchangeState state, ExchangeEvents events, CommandOutcome outcome)
{
    private static final RequestId NO_REQUEST_ID = new RequestId();

    CommandOutcome createAsset(final Asset asset)
    {
        if (asset.equals(state.referenceData.asset(asset.assetId())))
        {
            return outcome.duplicate();
        }
        final RejectCode code = state.referenceData.checkAsset(asset);
        if (RejectCode.NONE != code)
        {
            return reject(code, NULL_VALUE, 0, asset.assetId());
        }
        state.referenceData.add(asset);
        events.onAssetCreated(asset);
        return outcome;
    }

    CommandOutcome createInstrument(final InstrumentDefinition definition)
    {
        final Instrument known = state.referenceData.instrument(definition.instrumentId());
        if (null != known && known.definition().equals(definition))
        {
            return outcome.duplicate();
        }
        RejectCode code =
            state.referenceData.checkInstrument(definition, Feature.DISTINCT_SYMBOLS.isOn(state.featureLevel));
        if (RejectCode.NONE == code && !state.ubs.hasRoomFor(ExchangeState.REVENUE_BALANCES))
        {
            code = RejectCode.BUSY;
        }
        if (RejectCode.NONE != code)
        {
            return reject(code, NULL_VALUE, definition.instrumentId(), 0);
        }
        final Instrument instrument = state.referenceData.add(definition);
        state.open(instrument);
        events.onInstrumentCreated(instrument);
        return outcome;
    }

    CommandOutcome createAccount(final long accountId, final int feeGroupId, final Requester requester)
    {
        final Account known = state.ubs.account(accountId);
        if (null != known)
        {
            return known.feeGroupId() == feeGroupId && state.revenue != known.accountIndex() ?
                outcome.duplicate() : reject(RejectCode.ALREADY_EXISTS, accountId, 0, 0);
        }
        if (accountId < 1 || accountId > ExchangeLimits.MAX_ID || feeGroupId < 0)
        {
            return reject(RejectCode.INVALID_REFERENCE_DATA, accountId, 0, 0);
        }
        if (!state.recovery.mayCreateAccount(requester))
        {
            return reject(RejectCode.EXCHANGE_CLOSED, accountId, 0, 0);
        }
        if (state.ubs.accountCount() >= ExchangeLimits.MAX_ACCOUNTS)
        {
            return reject(RejectCode.BUSY, accountId, 0, 0);
        }
        events.onAccountCreated(state.ubs.createAccount(accountId, feeGroupId));
        return outcome;
    }

    private CommandOutcome reject(
        final RejectCode code, final long accountId, final int instrumentId, final int assetId)
    {
        events.onCommandRejected(code, accountId, NULL_VALUE, instrumentId, assetId, NO_REQUEST_ID);
        return outcome.reject(code);
    }
}
