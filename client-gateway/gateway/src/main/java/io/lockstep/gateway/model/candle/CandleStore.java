package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.history.HistoryQuery;
import io.lockstep.gateway.model.history.TradeView;

import java.util.List;
import java.util.function.Consumer;

/** Queries the trades and candles that the read model has evicted. Every call may block. Thread-safe. */
public interface CandleStore
{
    /** Returns a page of a market's public trades up to {@code lastTradeId}, oldest first. */
    List<TradeView> marketTrades(HistoryQuery query, long chainId, long lastTradeId);

    /**
     * Passes on the candles with trades that open in the query's time range, oldest first. They are {@code lengthMs}
     * long or shorter.
     *
     * @param lengthMs a second, a minute, 15 minutes, an hour or a day.
     * @param lastTradeId the store must have the trades up to this one.
     */
    void candles(HistoryQuery query, long lengthMs, long chainId, long lastTradeId, Consumer<Candle> reader);
}
