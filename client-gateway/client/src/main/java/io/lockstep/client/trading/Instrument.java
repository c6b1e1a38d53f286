package io.lockstep.client.trading;

import io.lockstep.client.OrderRequest;
import io.lockstep.sbe.common.InstrumentStatus;
import io.lockstep.sbe.common.OrderType;
import io.lockstep.sbe.common.Side;
import io.lockstep.sbe.common.TimeInForce;

import java.math.BigDecimal;

/**
 * A market, with its rules as of the look-up. It converts between decimals and the protocol's mantissas, and never
 * rounds.
 *
 * @param tickSize the step of a price, with all the decimals that a price has.
 * @param lotSize the step of a quantity, with all the decimals that a quantity has.
 * @param minNotional the smallest price × quantity of an order.
 */
public record Instrument(
    int instrumentId,
    String symbol,
    Asset base,
    Asset quote,
    InstrumentStatus status,
    BigDecimal tickSize,
    BigDecimal lotSize,
    BigDecimal minQuantity,
    BigDecimal minNotional)
{
    /** Returns an order that rests until it is filled or cancelled. Its setters take further terms. */
    public OrderRequest limitOrder(final Side side, final String quantity, final String price)
    {
        return order(side, quantity).price(priceMantissa(parse("price", price)));
    }

    /** Returns an order that takes what the book offers, and whose rest expires. */
    public OrderRequest marketOrder(final Side side, final String quantity)
    {
        return order(side, quantity).orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC);
    }

    private OrderRequest order(final Side side, final String quantity)
    {
        return new OrderRequest().instrumentId(instrumentId).side(side)
            .quantity(quantityMantissa(parse("quantity", quantity)));
    }

    /** @throws IllegalArgumentException unless the price is a positive multiple of the tick size. */
    public long priceMantissa(final BigDecimal price)
    {
        return mantissa("price", price, tickSize);
    }

    /** @throws IllegalArgumentException unless the quantity is a positive multiple of the lot size. */
    public long quantityMantissa(final BigDecimal quantity)
    {
        return mantissa("quantity", quantity, lotSize);
    }

    /** Converts a price of the protocol to a decimal. */
    public BigDecimal price(final long mantissa)
    {
        return BigDecimal.valueOf(mantissa, tickSize.scale());
    }

    /** Converts a quantity of the protocol to a decimal. */
    public BigDecimal quantity(final long mantissa)
    {
        return BigDecimal.valueOf(mantissa, lotSize.scale());
    }

    private static BigDecimal parse(final String field, final String text)
    {
        try
        {
            return new BigDecimal(String.valueOf(text));
        }
        catch (final NumberFormatException ex)
        {
            throw new IllegalArgumentException(field + " must be a decimal such as 0.25, not " + text, ex);
        }
    }

    private long mantissa(final String field, final BigDecimal value, final BigDecimal step)
    {
        final BigDecimal max = BigDecimal.valueOf(Long.MAX_VALUE, step.scale());
        // Check the bounds first, because dividing a value with a huge exponent would take minutes.
        if (value.compareTo(step) < 0 || value.compareTo(max) > 0 || 0 != value.remainder(step).signum())
        {
            throw new IllegalArgumentException(field + " in " + symbol + " must be a positive multiple of " +
                step.toPlainString() + ", up to " + max.toPlainString() + ", not " + value);
        }
        return value.movePointRight(step.scale()).longValueExact();
    }
}
