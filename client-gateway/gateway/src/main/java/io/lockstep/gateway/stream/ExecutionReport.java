package io.lockstep.gateway.stream;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.gateway.json.Decimals;
import io.lockstep.gateway.model.AccountTrade;
import io.lockstep.gateway.stream.Outbox.Times;
import io.lockstep.projection.Asset;
import io.lockstep.projection.Instrument;
import io.lockstep.projection.OrderChange;
import io.lockstep.projection.OrderState;
import io.lockstep.sbe.common.CloseReason;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.SelfTradePrevention;
import io.lockstep.sbe.common.TimeInForce;

import java.io.IOException;

/**
 * An {@code executionReport} message of the user data stream. It is encoded after its command or later, so it copies
 * the order's mutable fields.
 */
final class ExecutionReport
{
    private static final int NO_TRADE = -1;

    private final OrderState order;
    private final OrderChange change;
    private final AccountTrade fill;
    private final long eventSeq;
    private final long timeNs;
    private final String clientOrderId;
    private final String oldClientOrderId;
    private final long price;
    private final long quantity;
    private final long cumQuantity;
    private final long cumQuoteAmount;
    private final long workingTimeNs;
    private final CloseReason closeReason;
    private OrderStatus status;
    private long trailingTimeNs = OrderState.NONE;

    /** Captures the order's current state. For a fill, {@code change} is null; otherwise {@code fill} is null. */
    ExecutionReport(
        final OrderState order,
        final OrderChange change,
        final AccountTrade fill,
        final long eventSeq,
        final long timeNs)
    {
        this.order = order;
        this.change = change;
        this.fill = fill;
        this.eventSeq = eventSeq;
        this.timeNs = timeNs;
        this.clientOrderId = order.clientOrderId();
        this.oldClientOrderId = order.oldClientOrderId();
        this.price = order.price();
        this.quantity = order.quantity();
        this.cumQuantity = order.cumQuantity();
        this.cumQuoteAmount = order.cumQuoteAmount();
        this.workingTimeNs = order.workingTimeNs();
        this.closeReason = order.closeReason();
        this.status = order.status();
    }

    OrderState order()
    {
        return order;
    }

    int instrumentId()
    {
        return order.instrumentId();
    }

    /** Returns 0, which is no asset, unless the report is for a fill. */
    int feeAssetId()
    {
        return null == fill ? 0 : fill.feeAssetId();
    }

    /** Marks this fill as the last one of an order by quote quantity. */
    void complete()
    {
        status = OrderStatus.FILLED;
    }

    /** A trailing stop activates in a later event, so its trailing time is known only at the end of the command. */
    void onCommandEnd()
    {
        trailingTimeNs = order.trailingTimeNs();
    }

    /**
     * The base quantity to report. An order by quote quantity has none, but all its reports must show the same value. A
     * market order closes within its command, so it reports the executed quantity. A stop order is reported before its
     * executed quantity is known, so it reports no quantity.
     */
    private long reportedQuantity()
    {
        return OrderState.NONE != quantity || order.isConditional() ? quantity : order.cumQuantity();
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
            default -> CloseReason.SELF_TRADE == closeReason ? "TRADE_PREVENTION" :
                OrderStatus.EXPIRED == status ? "EXPIRED" : "CANCELED";
        };
    }

    /** {@code feeAsset} is null unless the report is for a fill. */
    void write(final JsonGenerator json, final Times times, final Instrument instrument, final Asset feeAsset)
        throws IOException
    {
        final int priceScale = instrument.priceScale();
        final int quantityScale = instrument.quantityScale();
        final int quoteScale = instrument.quote().scale();
        final boolean isCancel = OrderChange.ENDED == change && OrderStatus.CANCELED == status;
        json.writeStringField("e", "executionReport");
        json.writeNumberField("E", times.of(timeNs));
        json.writeStringField("s", instrument.compactSymbol());
        json.writeStringField("c", clientOrderId);
        json.writeStringField("S", order.side().name());
        json.writeStringField("o", order.orderType().name());
        json.writeStringField("f", order.timeInForce().name());
        decimal(json, "q", reportedQuantity(), quantityScale);
        decimal(json, "p", price, priceScale);
        decimal(json, "P", order.stopPrice(), priceScale);
        if (0 != order.trailingDelta())
        {
            json.writeNumberField("d", order.trailingDelta());
        }
        if (OrderState.NONE != trailingTimeNs)
        {
            json.writeNumberField("D", times.of(trailingTimeNs));
        }
        decimal(json, "F", order.displayQuantity(), quantityScale);
        json.writeNumberField("g", order.orderListId());
        json.writeStringField("C", isCancel ? clientOrderId : oldClientOrderId);
        json.writeStringField("x", executionType());
        json.writeStringField("X", OrderState.statusName(status, closeReason));
        json.writeStringField("r", "NONE");
        json.writeNumberField("i", order.orderId());
        decimal(json, "l", null == fill ? 0 : fill.trade().quantity(), quantityScale);
        decimal(json, "z", cumQuantity, quantityScale);
        decimal(json, "L", null == fill ? 0 : fill.trade().price(), priceScale);
        decimal(json, "n", null == fill ? 0 : fill.fee(), null == feeAsset ? 0 : feeAsset.scale());
        json.writeStringField("N", null == feeAsset ? null : feeAsset.code());
        json.writeNumberField("T", times.of(timeNs));
        json.writeNumberField("t", null == fill ? NO_TRADE : fill.trade().tradeId());
        json.writeNumberField("I", eventSeq);
        json.writeBooleanField("w", isInBook());
        json.writeBooleanField("m", null != fill && fill.isMaker());
        json.writeBooleanField("M", false);
        json.writeNumberField("O", times.of(order.createTimeNs()));
        decimal(json, "Z", cumQuoteAmount, quoteScale);
        decimal(json, "Y", null == fill ? 0 : fill.trade().quoteAmount(), quoteScale);
        decimal(json, "Q", order.quoteQuantity(), quoteScale);
        if (OrderState.NONE != workingTimeNs)
        {
            json.writeNumberField("W", times.of(workingTimeNs));
        }
        if (null != order.selfTradePrevention() && SelfTradePrevention.NULL_VAL != order.selfTradePrevention())
        {
            json.writeStringField("V", order.selfTradePrevention().name());
        }
    }

    private boolean isInBook()
    {
        final boolean isOpen = OrderStatus.NEW == status || OrderStatus.PARTIALLY_FILLED == status;
        final boolean canRest = TimeInForce.GTC == order.timeInForce() || TimeInForce.GTD == order.timeInForce();
        return isOpen && canRest && OrderType.MARKET != order.orderType() && OrderState.NONE != price;
    }

    private static void decimal(
        final JsonGenerator json, final String name, final long mantissa, final int scale) throws IOException
    {
        json.writeStringField(name, Decimals.toText(OrderState.NONE == mantissa ? 0 : mantissa, scale));
    }
}
