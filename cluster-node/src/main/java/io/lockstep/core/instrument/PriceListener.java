package io.lockstep.core.instrument;

/**
 * Hears every change of an instrument's last price.
 */
public interface PriceListener
{
    /** @param priceTicks of the trade. */
    void onPrice(long priceTicks);
}
