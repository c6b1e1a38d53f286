package io.lockstep.settlement.verify;

import io.lockstep.client.event.EventView;
import io.lockstep.sbe.event.AccountChangedDecoder;
import io.lockstep.sbe.event.AccountCreatedDecoder;
import io.lockstep.sbe.event.AssetCreatedDecoder;
import io.lockstep.sbe.event.ClosureChangedDecoder;
import io.lockstep.sbe.event.FeesChangedDecoder;
import io.lockstep.sbe.event.InstrumentCreatedDecoder;
import io.lockstep.sbe.event.InstrumentStatusChangedDecoder;
import io.lockstep.sbe.event.InstrumentUpdatedDecoder;
import io.lockstep.settlement.cql.Table;

import java.util.HashMap;
import java.util.Map;

/** Expected rows of assets, instruments, accounts and fees, and records of reference.data. Single-threaded. */
final class ExpectedReference
{
    private final ExpectedTables tables;
    private final Map<String, Long> latestSeqs = new HashMap<>();

    ExpectedReference(final ExpectedTables tables)
    {
        this.tables = tables;
    }

    /** Returns the event's key in reference.data, or null if it is not reference data. */
    static String recordKey(final EventView event)
    {
        final Object id = switch (event.templateId())
        {
            case AssetCreatedDecoder.TEMPLATE_ID -> event.asset().assetId();
            case InstrumentCreatedDecoder.TEMPLATE_ID -> event.instrument().instrumentId();
            case InstrumentUpdatedDecoder.TEMPLATE_ID -> event.instrumentUpdated().instrumentId();
            case InstrumentStatusChangedDecoder.TEMPLATE_ID -> event.instrumentStatus().instrumentId();
            case FeesChangedDecoder.TEMPLATE_ID ->
                event.fees().feeGroupId() + "/" + (isEverywhere(event.fees()) ? "all" : event.fees().instrumentId());
            default -> null;
        };
        return null == id ? null : event.templateId() + "/" + id;
    }

    private static boolean isEverywhere(final FeesChangedDecoder fees)
    {
        return FeesChangedDecoder.instrumentIdNullValue() == fees.instrumentId();
    }

    /** Returns the latest eventSeq per key of reference.data, which compaction must retain. */
    Map<String, Long> latestSeqs()
    {
        return latestSeqs;
    }

    void onEvent(final EventView event)
    {
        final String key = recordKey(event);
        if (null != key)
        {
            latestSeqs.put(key, tables.eventSeq());
        }

        switch (event.templateId())
        {
            case AssetCreatedDecoder.TEMPLATE_ID -> tables.row(Table.ASSETS, event.asset().assetId())
                .set("event_seq", tables.eventSeq())
                .set("scale", event.asset().scale())
                .set("code", event.asset().code());
            case InstrumentCreatedDecoder.TEMPLATE_ID -> instrument(event.instrument());
            case InstrumentUpdatedDecoder.TEMPLATE_ID -> rules(event.instrumentUpdated());
            case InstrumentStatusChangedDecoder.TEMPLATE_ID ->
                tables.updated(Table.INSTRUMENTS, event.instrumentStatus().instrumentId())
                    .set("status", event.instrumentStatus().instrumentStatus());
            case AccountCreatedDecoder.TEMPLATE_ID -> tables.updated(Table.ACCOUNTS, event.account().accountId())
                .set("created_at", tables.timeMs())
                .set("status", event.account().accountStatus())
                .set("fee_group_id", event.account().feeGroupId());
            case AccountChangedDecoder.TEMPLATE_ID -> tables.updated(Table.ACCOUNTS, event.accountChanged().accountId())
                .set("status", event.accountChanged().accountStatus())
                .set("fee_group_id", event.accountChanged().feeGroupId());
            case FeesChangedDecoder.TEMPLATE_ID -> fees(event.fees());
            case ClosureChangedDecoder.TEMPLATE_ID -> closure(event.closure());
            default ->
            {
                // Not reference data.
            }
        }
    }

    private void instrument(final InstrumentCreatedDecoder market)
    {
        tables.updated(Table.INSTRUMENTS, market.instrumentId())
            .set("symbol", market.symbol()).set("status", market.instrumentStatus())
            .set("base_asset_id", market.baseAssetId()).set("quote_asset_id", market.quoteAssetId())
            .set("price_scale", market.priceScale()).set("quantity_scale", market.quantityScale())
            .set("tick_size", market.tickSize()).set("lot_size", market.lotSize())
            .set("min_quantity", market.minQuantity()).set("max_quantity", market.maxQuantity())
            .set("maker_fee_ppm", market.makerFeePpm()).set("taker_fee_ppm", market.takerFeePpm());
    }

    private void rules(final InstrumentUpdatedDecoder market)
    {
        tables.updated(Table.INSTRUMENTS, market.instrumentId())
            .set("tick_size", market.tickSize()).set("lot_size", market.lotSize())
            .set("min_quantity", market.minQuantity()).set("max_quantity", market.maxQuantity());
    }

    /** Fee group 0 means the instrument's own rates, and instrument 0 means all instruments. */
    private void fees(final FeesChangedDecoder fees)
    {
        final int instrumentId = isEverywhere(fees) ? 0 : fees.instrumentId();
        final ExpectedRow row = 0 == fees.feeGroupId() ? tables.updated(Table.INSTRUMENTS, instrumentId) :
            tables.updated(Table.FEES, fees.feeGroupId(), instrumentId);
        row.set("maker_fee_ppm", fees.makerFeePpm()).set("taker_fee_ppm", fees.takerFeePpm());
    }

    private void closure(final ClosureChangedDecoder closure)
    {
        if (closure.idFloor() - closure.lastTradeId() > 1)
        {
            tables.row(Table.TRADE_ID_GAPS, 0, closure.idFloor())
                .set("event_seq", tables.eventSeq())
                .set("last_trade_id", closure.lastTradeId());
        }
    }
}
