package io.lockstep.client.trading;

import java.math.BigDecimal;

/** @param scale the decimals of its minor unit. */
public record Asset(int assetId, String code, int scale)
{
    /** Converts minor units to a decimal. */
    public BigDecimal amount(final long minorUnits)
    {
        return BigDecimal.valueOf(minorUnits, scale);
    }
}
