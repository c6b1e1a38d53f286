package io.lockstep.settlement.cql;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.common.AccountStatus;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;

/** Builds the rows of assets, instruments, accounts, fees and skipped trade ids. Single-threaded. */
final class ReferenceRowBuilder
{
    private static final int INSTRUMENTS_OWN_GROUP = 0;
    private static final int EVERYWHERE = 0;

    private final RowBatch batch;

    ReferenceRowBuilder(final RowBatch batch)
    {
        this.batch = batch;
    }

    void onEvent(final EventView view)
    {
        switch (view.templateId())
        {
            case AssetCreatedDecoder.TEMPLATE_ID -> asset(view.asset());
            case InstrumentCreatedDecoder.TEMPLATE_ID -> instrument(view.instrument());
            case InstrumentUpdatedDecoder.TEMPLATE_ID -> instrumentRules(view.instrumentUpdated());
            case InstrumentStatusChangedDecoder.TEMPLATE_ID -> instrumentStatus(view.instrumentStatus());
            case AccountCreatedDecoder.TEMPLATE_ID -> account(view.account());
            case AccountChangedDecoder.TEMPLATE_ID -> account(view.accountChanged());
            case FeesChangedDecoder.TEMPLATE_ID -> fees(view.fees());
            case ClosureChangedDecoder.TEMPLATE_ID -> closure(view.closure());
            default ->
            {
                // No other event changes reference data.
            }
        }
    }

    private void asset(final AssetCreatedDecoder asset)
    {
        batch.add(Table.ASSETS, asset.assetId())
            .set("asset_id", asset.assetId())
            .set("code", asset.code())
            .set("scale", asset.scale())
            .set("event_seq", batch.eventSeq());
    }

    private void instrument(final InstrumentCreatedDecoder instrument)
    {
        instrument(instrument.instrumentId())
            .set("symbol", instrument.symbol())
            .set("base_asset_id", instrument.baseAssetId())
            .set("quote_asset_id", instrument.quoteAssetId())
            .set("price_scale", (int)instrument.priceScale())
            .set("quantity_scale", (int)instrument.quantityScale())
            .set("tick_size", instrument.tickSize())
            .set("lot_size", instrument.lotSize())
            .set("min_quantity", instrument.minQuantity())
            .set("max_quantity", instrument.maxQuantity())
            .set("maker_fee_ppm", instrument.makerFeePpm())
            .set("taker_fee_ppm", instrument.takerFeePpm())
            .set("status", batch.word(instrument.instrumentStatus()));
    }

    private void instrumentRules(final InstrumentUpdatedDecoder rules)
    {
        instrument(rules.instrumentId())
            .set("tick_size", rules.tickSize())
            .set("lot_size", rules.lotSize())
            .set("min_quantity", rules.minQuantity())
            .set("max_quantity", rules.maxQuantity());
    }

    private void instrumentStatus(final InstrumentStatusChangedDecoder change)
    {
        instrument(change.instrumentId()).set("status", batch.word(change.instrumentStatus()));
    }

    private void closure(final ClosureChangedDecoder closure)
    {
        if (closure.idFloor() > closure.lastTradeId() + 1)
        {
            batch.add(Table.TRADE_ID_GAPS, 0)
                .set("id", 0)
                .set("next_trade_id", closure.idFloor())
                .set("last_trade_id", closure.lastTradeId())
                .set("event_seq", batch.eventSeq());
        }
    }

    private void account(final AccountCreatedDecoder account)
    {
        account(account.accountId(), account.feeGroupId(), account.accountStatus()).set("created_at", batch.time());
    }

    private void account(final AccountChangedDecoder account)
    {
        account(account.accountId(), account.feeGroupId(), account.accountStatus());
    }

    private void fees(final FeesChangedDecoder fees)
    {
        final boolean isEverywhere = FeesChangedDecoder.instrumentIdNullValue() == fees.instrumentId();
        final int instrumentId = isEverywhere ? EVERYWHERE : fees.instrumentId();
        final Row row = INSTRUMENTS_OWN_GROUP == fees.feeGroupId() ? instrument(instrumentId) :
            batch.mutable(Table.FEES, fees.feeGroupId(), instrumentId)
                .set("fee_group_id", fees.feeGroupId())
                .set("instrument_id", instrumentId);
        row.set("maker_fee_ppm", fees.makerFeePpm()).set("taker_fee_ppm", fees.takerFeePpm());
    }

    private Row instrument(final int instrumentId)
    {
        return batch.mutable(Table.INSTRUMENTS, instrumentId, 0).set("instrument_id", instrumentId);
    }

    private Row account(final long accountId, final int feeGroupId, final AccountStatus status)
    {
        return batch.mutable(Table.ACCOUNTS, accountId, 0)
            .set("user_id", accountId)
            .set("fee_group_id", feeGroupId)
            .set("status", batch.word(status));
    }
}
