package io.lockstep.gateway.stream;

import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.json.ExecutionIds;
import io.lockstep.gateway.model.history.AccountTrade;
import io.lockstep.gateway.model.order.ExpiryReasonMapper;
import io.lockstep.gateway.model.order.PreventedMatch;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.gateway.stream.Outbox.Times;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderExtras;
import io.lockstep.projection.OrderInfo;
import io.lockstep.projection.ReferenceData;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.PegPriceType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.TimeInForce;
import io.lockstep.sbe.order.OrderField;
import io.lockstep.sbe.order.OrderFieldValues;
import tools.jackson.core.JsonGenerator;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Writes a report as an {@code executionReport} message of the user data stream. Immutable. */
final class ExecutionReportWriter
{
    private static final int NO_TRADE = -1;

    private final ChangeReport report;
    private final OrderInfo order;
    private final OrderChange change;
    private final AccountTrade fill;
    private final OrderStatus status;
    private final OrderExtras extras;

    ExecutionReportWriter(final ChangeReport report)
    {
        this.report = report;
        order = report.order();
        change = report.change();
        fill = report.fill();
        status = report.status();
        extras = order.extras();
    }

    private long executionId(final ExecutionIds ids)
    {
        final boolean isSecond = null == fill ? OrderChange.ACCEPTED == change : !fill.isBuyer();
        return isSecond ? ids.second(report.eventSeq()) : ids.first(report.eventSeq());
    }

    private boolean isCancel()
    {
        return OrderChange.ENDED == change && OrderStatus.CANCELED == status;
    }

    /**
     * The base quantity to report. An order by quote quantity has none, but all its reports must show the same value. A
     * market order closes within its command, so it reports the executed quantity. A stop order is reported before its
     * executed quantity is known, so it reports no quantity.
     */
    private long reportedQuantity(final boolean includesPrevented)
    {
        if (OrderInfo.NONE != order.quantity())
        {
            return order.quantity() + (includesPrevented ? extras.decrementedQuantity() : 0);
        }

        return order.isConditional() ? order.quantity() : report.finalCumQuantity();
    }

    private String executionType()
    {
        if (null != fill)
        {
            return "TRADE";
        }
        return switch (change)
        {
            case ACCEPTED, TRIGGERED -> "NEW";
            case AMENDED -> "REPLACED";
            case DECREMENTED -> "TRADE_PREVENTION";
            default -> CloseReason.SELF_TRADE == order.closeReason() ? "TRADE_PREVENTION" : "CANCELED";
        };
    }

    void write(final JsonGenerator json, final Times times, final ReferenceData data, final ExecutionIds ids)
    {
        final Instrument instrument = data.instrument(order.instrumentId());
        final Asset feeAsset = null == fill ? null : data.asset(fill.feeAssetId());
        final String cancelId = order.cancelClientOrderId();
        final int priceScale = instrument.priceScale();
        final int quantityScale = instrument.quantityScale();
        final int quoteScale = instrument.quote().scale();

        final boolean isExpired =
            OrderChange.ENDED == change && ExpiryReasonMapper.isExpired(order, times.dialect().expiresOnStatusChange());
        json.writeStringProperty("e", "executionReport");
        json.writeNumberProperty("E", times.of(report.timeNs()));
        json.writeStringProperty("s", instrument.compactSymbol());
        json.writeStringProperty(
            "c", !cancelId.isEmpty() && times.dialect().reportsIdOfCancel() ? cancelId : order.clientOrderId());
        json.writeStringProperty("S", order.side().name());
        json.writeStringProperty("o", order.orderType().name());
        json.writeStringProperty("f", order.timeInForce().name());
        decimal(json, "q", reportedQuantity(times.dialect().countsPreventedQuantity()), quantityScale);
        decimal(json, "p", isPegged() ? 0 : order.price(), priceScale);
        decimal(json, "P", order.stopPrice(), priceScale);
        if (0 != order.trailingDelta())
        {
            json.writeNumberProperty("d", order.trailingDelta());
        }
        if (OrderInfo.NONE != order.trailingTimeNs())
        {
            json.writeNumberProperty("D", times.of(order.trailingTimeNs()));
        }
        decimal(json, "F", order.displayQuantity(), quantityScale);
        json.writeNumberProperty("g", order.orderListId());
        json.writeStringProperty("C", isCancel() && !isExpired ? order.clientOrderId() : order.oldClientOrderId());
        json.writeStringProperty("x", isExpired ? "EXPIRED" : executionType());
        json.writeStringProperty("X", isExpired ? "EXPIRED" : OrderInfo.statusName(status, order.closeReason()));
        json.writeStringProperty(
            "r", isExpired ? ExpiryReasonMapper.rejectReason(order) : ExpiryReasonMapper.NO_REJECT);
        json.writeNumberProperty("i", order.orderId());
        decimal(json, "l", null == fill ? 0 : fill.trade().quantity(), quantityScale);
        decimal(json, "z", order.cumQuantity(), quantityScale);
        decimal(json, "L", null == fill ? 0 : fill.trade().price(), priceScale);
        decimal(json, "n", null == fill ? 0 : fill.fee(), null == feeAsset ? 0 : feeAsset.scale());
        json.writeStringProperty("N", null == feeAsset ? null : feeAsset.code());
        json.writeNumberProperty("T", times.of(report.timeNs()));
        json.writeNumberProperty("t", null == fill ? NO_TRADE : fill.trade().tradeId());
        json.writeNumberProperty("I", executionId(ids));
        json.writeBooleanProperty("w", isInBook());
        json.writeBooleanProperty("m", null != fill && fill.isMaker());
        json.writeBooleanProperty("M", false);
        json.writeNumberProperty("O", times.of(order.createTimeNs()));
        decimal(json, "Z", order.cumQuoteAmount(), quoteScale);
        decimal(json, "Y", null == fill ? 0 : fill.trade().quoteAmount(), quoteScale);
        decimal(json, "Q", order.quoteQuantity(), quoteScale);
        if (OrderInfo.NONE != order.workingTimeNs())
        {
            json.writeNumberProperty("W", times.of(order.workingTimeNs()));
        }
        if (null != order.selfTradePrevention() && SelfTradePrevention.NULL_VAL != order.selfTradePrevention())
        {
            json.writeStringProperty("V", order.selfTradePrevention().name());
        }
        writeOptions(json, instrument);
        writeExpiry(json, instrument, isExpired);
    }

    private boolean isPegged()
    {
        return PegPriceType.NONE != extras.pegPriceType();
    }

    private void writeOptions(final JsonGenerator json, final Instrument instrument)
    {
        final OrderFieldValues fields = extras.shownFields();
        for (final OrderField field : OrderField.IN_STREAM)
        {
            if (fields.has(field))
            {
                json.writeNumberProperty(field.streamKey, fields.get(field));
            }
        }
        if (isPegged())
        {
            json.writeStringProperty("gP", extras.pegPriceType().name());
        }
        if (0 != extras.pegOffset())
        {
            json.writeStringProperty("gOT", "PRICE_LEVEL");
            json.writeNumberProperty("gOV", extras.pegOffset());
        }
        if (isPegged() && OrderInfo.NONE != order.price())
        {
            decimal(json, "gp", order.price(), instrument.priceScale());
        }
    }

    private void writeExpiry(final JsonGenerator json, final Instrument instrument, final boolean isExpired)
    {
        if (isExpired)
        {
            json.writeStringProperty("eR", ExpiryReasonMapper.expiryReason(order));
        }
        if (0 != order.preventedQuantity())
        {
            decimal(json, "A", order.preventedQuantity(), instrument.quantityScale());
        }
        if (null != report.preventedMatch())
        {
            final PreventedMatch match = report.preventedMatch();
            final boolean isTaker = match.takerOrderId() == order.orderId();
            json.writeNumberProperty("v", match.matchId());
            decimal(json, "B", isTaker ? match.takerQuantity() : match.makerQuantity(), instrument.quantityScale());
            json.writeNumberProperty("u", PreventedMatch.NO_TRADE_GROUP);
            json.writeNumberProperty("U", isTaker ? match.makerOrderId() : match.takerOrderId());
            json.writeStringProperty("Cs", instrument.compactSymbol());
            decimal(json, "pl", match.quantity(), instrument.quantityScale());
            decimal(json, "pL", match.price(), instrument.priceScale());
            json.writeStringProperty("pY", BigDecimal.valueOf(match.price(), instrument.priceScale())
                .multiply(BigDecimal.valueOf(match.quantity(), instrument.quantityScale()))
                .setScale(instrument.quote().scale(), RoundingMode.DOWN).toPlainString());
        }
    }

    private boolean isInBook()
    {
        final boolean isOpen = OrderStatus.NEW == status || OrderStatus.PARTIALLY_FILLED == status;
        final boolean canRest = TimeInForce.GTC == order.timeInForce() || TimeInForce.GTD == order.timeInForce();
        return isOpen && canRest && OrderType.MARKET != order.orderType() && OrderInfo.NONE != order.price();
    }

    private static void decimal(
        final JsonGenerator json, final String name, final long mantissa, final int scale)
    {
        json.writeStringProperty(name, Decimals.toText(OrderInfo.NONE == mantissa ? 0 : mantissa, scale));
    }
}
