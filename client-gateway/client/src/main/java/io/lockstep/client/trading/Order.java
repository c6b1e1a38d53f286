package io.lockstep.client.trading;

import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.client.ExecutionReportDecoder;
import io.lockstep.sbe.common.OrderStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;

import java.math.BigDecimal;

/**
 * An order as of one report.
 *
 * @param price null for an order without a limit.
 * @param quantity null for an order that is sized by an amount of the quote asset.
 * @param filledAmount in the quote asset, before fees.
 */
public record Order(
    long orderId,
    String clientOrderId,
    Instrument instrument,
    Side side,
    OrderType type,
    OrderStatus status,
    BigDecimal price,
    BigDecimal quantity,
    BigDecimal filledQuantity,
    BigDecimal filledAmount)
{
    static Order of(final ExecutionReportDecoder report, final Instrument instrument)
    {
        return new Order(report.orderId(), report.clientOrderId(), instrument, report.side(), report.orderType(),
            report.orderStatus(),
            OrderRequest.NULL_VALUE == report.price() ? null : instrument.price(report.price()),
            OrderRequest.NULL_VALUE == report.quantity() ? null : instrument.quantity(report.quantity()),
            instrument.quantity(report.cumQuantity()), instrument.quote().amount(report.cumQuoteAmount()));
    }
}
