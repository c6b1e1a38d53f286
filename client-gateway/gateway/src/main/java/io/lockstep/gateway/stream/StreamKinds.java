package io.lockstep.gateway.stream;

import io.lockstep.gateway.model.CandleInterval;
import io.lockstep.projection.Instrument;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Names of all streams there are. Stateless. */
final class StreamKinds
{
    static final String TRADE = "trade";
    static final String AGGREGATE_TRADE = "aggTrade";
    static final String BEST_PRICES = "bookTicker";
    static final String DEPTH = "depth";
    static final String SLOW = "@1000ms";
    static final String FAST = "@100ms";
    static final String CANDLES = "kline_";

    /** The one time zone that the dialect has for candles. */
    private static final String AHEAD = "@+08:00";
    private static final long AHEAD_MS = TimeUnit.HOURS.toMillis(8);
    private static final List<String> BOOKS_AND_TRADES =
        List.of(TRADE, AGGREGATE_TRADE, BEST_PRICES, DEPTH, "depth5", "depth10", "depth20");
    private static final List<String> TICKERS = Arrays.stream(TickerKind.values()).map(TickerKind::code).toList();

    private StreamKinds()
    {
    }

    static String nameOf(final Instrument instrument, final String kind)
    {
        return instrument.compactSymbol().toLowerCase(Locale.ROOT) + '@' + kind;
    }

    static boolean isOfAllMarkets(final String name)
    {
        return Arrays.stream(TickerKind.values())
            .anyMatch((kind) -> TickerKind.AVERAGE != kind && kind.ofAllMarkets().equals(name));
    }

    /** Whether markets have such a stream. */
    static boolean isOfAMarket(final String kind)
    {
        if (kind.startsWith(CANDLES))
        {
            return null != intervalOf(kind);
        }
        return TICKERS.contains(kind) || BOOKS_AND_TRADES.contains(kind.startsWith(DEPTH) ? withoutSpeed(kind) : kind);
    }

    /** Interval of a stream of candles; null when there is no such interval. */
    static CandleInterval intervalOf(final String kind)
    {
        return CandleInterval.of(
            kind.substring(CANDLES.length(), kind.length() - (kind.endsWith(AHEAD) ? AHEAD.length() : 0)));
    }

    /** Time zone of a stream of candles, milliseconds ahead of UTC. */
    static long offsetMs(final String kind)
    {
        return kind.endsWith(AHEAD) ? AHEAD_MS : 0;
    }

    static String withoutSpeed(final String kind)
    {
        return kind.endsWith(FAST) || kind.endsWith(SLOW) ? kind.substring(0, kind.lastIndexOf('@')) : kind;
    }

    static String legal()
    {
        return String.join(", ", BOOKS_AND_TRADES) + ", depth<levels>@100ms, " + String.join(", ", TICKERS) +
            ", kline_<interval>, kline_<interval>" + AHEAD;
    }
}
