package io.lockstep.core.instrument;

/** Notified of every change of an instrument's last trade price, as a mantissa. */
public interface PriceListener
{
    void onPrice(long price);
}
