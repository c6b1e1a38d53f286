package io.lockstep.gateway.model.candle;

import java.util.List;

/**
 * A run of consecutive candles.
 *
 * @param candles oldest first; only a test market has any before its first trade.
 * @param keptFromMs the epoch time from which the candles are complete.
 * @param evicted null unless the page needs evicted candles; {@code candles} is then empty.
 */
public record CandlePage(List<Candle> candles, long keptFromMs, EvictedCandlePage evicted)
{
    public boolean isWhole()
    {
        return null == evicted;
    }
}
