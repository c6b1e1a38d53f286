package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.file.ModelSerializer;

import java.math.BigInteger;

/** An exact 128-bit sum of mantissas, since quantities of cheap tokens can overflow a {@code long}. Not thread-safe. */
public final class MantissaSum
{
    private long high;
    private long low;

    public void add(final long mantissa)
    {
        add(mantissa >> (Long.SIZE - 1), mantissa);
    }

    public void add(final MantissaSum other)
    {
        add(other.high, other.low);
    }

    void subtract(final MantissaSum other)
    {
        final long borrow = Long.compareUnsigned(low, other.low) < 0 ? 1 : 0;
        low -= other.low;
        high -= other.high + borrow;
    }

    public boolean isZero()
    {
        return 0 == (high | low);
    }

    public BigInteger value()
    {
        final BigInteger lowest = BigInteger.valueOf(low);
        // The low half is unsigned, but BigInteger.valueOf reads its top bit as a sign. The carry corrects that.
        final long carry = low < 0 ? 1 : 0;
        return high + carry == 0 ? lowest : BigInteger.valueOf(high + carry).shiftLeft(Long.SIZE).add(lowest);
    }

    private void add(final long otherHigh, final long otherLow)
    {
        low += otherLow;
        high += otherHigh + (Long.compareUnsigned(low, otherLow) < 0 ? 1 : 0);
    }

    public void image(final ModelSerializer image)
    {
        high = image.value(high);
        low = image.value(low);
    }
}
