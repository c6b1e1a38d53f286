package io.lockstep.gateway.model;

/** Maker and taker fee rates in parts per million. A negative maker rate is a rebate. */
public record FeeRates(int makerPpm, int takerPpm)
{
}
