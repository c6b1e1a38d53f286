/** Candles and rolling statistics, aggregated from the trades of one instrument. */
package io.lockstep.gateway.model.candle;
