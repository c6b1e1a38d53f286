package io.lockstep.client.trading;

import java.math.BigDecimal;

/** @param held by open orders and pending withdrawals. */
public record Balance(Asset asset, BigDecimal available, BigDecimal held)
{
}
