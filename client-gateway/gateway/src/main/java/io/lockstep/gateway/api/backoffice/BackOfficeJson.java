package io.lockstep.gateway.api.backoffice;

import io.lockstep.gateway.api.HttpCall;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.JsonWriter;
import io.lockstep.gateway.model.WaitingWithdrawal;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.history.MoneyMovement;
import io.lockstep.gateway.model.history.RejectedCommand;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;

import java.util.Map;

/** Writes the fields of the back office's JSON objects. Immutable, so it may run on any thread. */
record BackOfficeJson(HttpCall call, ReferenceData names)
{
    /**
     * Writes an order. The core gives a cancel by staff the same close reason as one by the owner, so the caller must
     * take {@code isClosedByStaff} from the audit trail.
     */
    void order(final JsonWriter json, final OrderInfo order, final boolean isClosedByStaff)
    {
        final String closeReason = CloseReason.NONE == order.closeReason() ? null :
            isClosedByStaff && CloseReason.USER_REQUEST == order.closeReason() ? "STAFF_REQUEST" :
            order.closeReason().name();
        final Instrument market = names.instrument(order.instrumentId());
        json.field("orderId", order.orderId())
            .field("clientOrderId", order.clientOrderId())
            .field("accountId", order.accountId())
            .field("symbol", market.symbol())
            .field("side", order.side().name())
            .field("type", order.orderType().name())
            .field("timeInForce", order.timeInForce().name())
            .field("price", decimal(order.price(), market.priceScale()))
            .field("stopPrice", decimal(order.stopPrice(), market.priceScale()))
            .field("quantity", decimal(order.quantity(), market.quantityScale()))
            .field("quoteQuantity", decimal(order.quoteQuantity(), market.quote().scale()))
            .field("filledQuantity", order.cumQuantity(), market.quantityScale())
            .field("filledAmount", order.cumQuoteAmount(), market.quote().scale())
            .field("status", order.status().name())
            .field("closeReason", closeReason)
            .field("open", isOpen(order))
            .field("time", call.time(order.createTimeNs()))
            .field("updateTime", call.time(order.updateTimeNs()));
    }

    static boolean isOpen(final OrderInfo order)
    {
        final OrderStatus status = order.status();

        return OrderStatus.FILLED != status && OrderStatus.CANCELED != status && OrderStatus.EXPIRED != status;
    }

    void fill(final JsonWriter json, final AccountTrade fill)
    {
        final Instrument market = names.instrument(fill.instrumentId());
        final Asset feeAsset = names.asset(fill.feeAssetId());
        json.field("tradeId", fill.trade().tradeId())
            .field("orderId", fill.orderId())
            .field("symbol", market.symbol())
            .field("side", fill.isBuyer() ? "BUY" : "SELL")
            .field("price", fill.trade().price(), market.priceScale())
            .field("quantity", fill.trade().quantity(), market.quantityScale())
            .field("amount", fill.trade().quoteAmount(), market.quote().scale())
            .field("fee", fill.fee(), feeAsset.scale())
            .field("feeAsset", feeAsset.code())
            .field("maker", fill.isMaker())
            .field("time", call.time(fill.timeNs()));
    }

    void reject(final JsonWriter json, final RejectedCommand reject)
    {
        final Instrument market = names.instrument(reject.instrumentId());
        final Asset asset = names.asset(reject.assetId());
        json.field("eventSeq", reject.eventSeq())
            .field("time", call.time(reject.timeNs()))
            .field("command", reject.command())
            .field("reject", reject.code())
            .field("symbol", null == market ? null : market.symbol())
            .field("asset", null == asset ? null : asset.code())
            .field("requestId", reject.requestId().isEmpty() ? null : reject.requestId());
        optional(json, "orderId", reject.orderId());
        // Without a known market, the numbers have no scale.
        json.field("side", reject.side())
            .field("type", reject.orderType())
            .field("price", null == market ? null : decimal(reject.price(), market.priceScale()))
            .field("stopPrice", null == market ? null : decimal(reject.stopPrice(), market.priceScale()))
            .field("quantity", null == market ? null : decimal(reject.quantity(), market.quantityScale()))
            .field("quoteQuantity", null == market ? null : decimal(reject.quoteQuantity(), market.quote().scale()));
    }

    void movement(final JsonWriter json, final MoneyMovement movement)
    {
        final Asset asset = names.asset(movement.assetId());
        final boolean isInternal = movement.isInternal();
        json.field("eventSeq", movement.eventSeq())
            .field("time", call.time(movement.timeNs()))
            .field("kind", isInternal ? movement.state().name() : movement.isDeposit() ? "DEPOSIT" : "WITHDRAWAL")
            .field("asset", asset.code())
            .field("amount", movement.isDeposit() ? movement.amount() : -movement.amount(), asset.scale())
            .field("status", (isInternal ? MoneyMovement.State.DONE : movement.state()).name())
            .field("transferId", movement.transferId());
        optional(json, "completeTime", call.time(movement.completeTimeNs()));
    }

    void withdrawal(final JsonWriter json, final WaitingWithdrawal withdrawal)
    {
        final Asset asset = names.asset(withdrawal.assetId());
        json.field("accountId", withdrawal.accountId())
            .field("transferId", withdrawal.transferId())
            .field("asset", asset.code())
            .field("amount", withdrawal.amount(), asset.scale())
            .field("unconfirmed", withdrawal.isUnconfirmed());
        optional(json, "time", call.time(withdrawal.timeNs()));
    }

    void auditEntry(final JsonWriter json, final AuditEntry entry)
    {
        json.field("eventSeq", entry.eventSeq())
            .field("time", call.time(entry.timeNs()))
            .field("requestedBy", call.shownKey(entry.requestedBy()))
            .field("reason", entry.reason())
            .field("principal", entry.principal())
            .field("command", entry.command());
        optional(json, "accountId", entry.accountId());
        json.field("reject", entry.reject()).beginArray("changes");
        for (final Map<String, Object> change : entry.changes())
        {
            json.beginObject();
            change.forEach((name, value) -> changeField(json, name, value));
            json.endObject();
        }
        json.endArray().field("chainHash", Long.toUnsignedString(entry.chainHash()));
    }

    private void changeField(final JsonWriter json, final String name, final Object value)
    {
        if (value instanceof String text)
        {
            final boolean isKey = "apiKey".equals(name) || name.endsWith("By");
            json.field(name, isKey ? call.shownKey(text) : text);
        }
        else
        {
            json.name(name).json(String.valueOf(value));
        }
    }

    /** Writes an id or a time, and null for 0. */
    static void optional(final JsonWriter json, final String name, final long value)
    {
        json.name(name).json(0 == value ? "null" : Long.toString(value));
    }

    /** Returns null for {@link OrderInfo#NONE}. */
    static String decimal(final long mantissa, final int scale)
    {
        return OrderInfo.NONE == mantissa ? null : Decimals.toText(mantissa, scale);
    }
}
