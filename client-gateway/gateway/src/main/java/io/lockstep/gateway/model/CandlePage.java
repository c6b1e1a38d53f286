package io.lockstep.gateway.model;

import java.util.List;

/**
 * A run of consecutive candles.
 *
 * @param candles oldest first; only a test market has any before its first trade.
 * @param isWhole false if the page needs evicted candles; it is then empty.
 * @param keptFromMs the epoch time from which the candles are complete.
 */
public record CandlePage(List<Candle> candles, boolean isWhole, long keptFromMs)
{
}
