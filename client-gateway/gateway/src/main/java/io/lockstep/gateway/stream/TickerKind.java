package io.lockstep.gateway.stream;

import java.util.concurrent.TimeUnit;

/** The ticker streams, and the time window that each summarizes. */
enum TickerKind
{
    /** The last 24 hours, prices and totals only. */
    SHORT("miniTicker", "24hrMiniTicker", 0),
    /** The last 24 hours and the best prices. */
    FULL("ticker", "24hrTicker", 0),
    /** The average price of the last five minutes. */
    AVERAGE("avgPrice", "avgPrice", 0),
    /** The last hour, from the beginning of a minute. */
    HOUR("ticker_1h", "1hTicker", TimeUnit.HOURS.toMillis(1)),
    /** The last four hours. */
    FOUR_HOURS("ticker_4h", "4hTicker", TimeUnit.HOURS.toMillis(4)),
    /** The last day. */
    DAY("ticker_1d", "1dTicker", TimeUnit.DAYS.toMillis(1));

    private final String code;
    private final String event;
    private final long windowMs;

    TickerKind(final String code, final String event, final long windowMs)
    {
        this.code = code;
        this.event = event;
        this.windowMs = windowMs;
    }

    /** The part of the stream name after the symbol. */
    String code()
    {
        return code;
    }

    /** The event type, sent in the field {@code e}. */
    String event()
    {
        return event;
    }

    /** The window length of a ticker that is computed from candles; 0 for the others. */
    long windowMs()
    {
        return windowMs;
    }

    /** The name of the all-markets stream of this ticker. */
    String ofAllMarkets()
    {
        return '!' + code + "@arr";
    }
}
