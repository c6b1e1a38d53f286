package io.lockstep.gateway.store;

import com.datastax.oss.driver.api.core.cql.Row;
import io.lockstep.gateway.model.candle.Candle;
import io.lockstep.gateway.model.history.HistoryQuery;

import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Reads one market's candles from the store, which has a partition for each length and month. Single use. */
final class StoredCandleReader
{
    private static final Map<Long, String> LENGTHS = Map.of(
        TimeUnit.MINUTES.toMillis(1), "1m", TimeUnit.MINUTES.toMillis(15), "15m",
        TimeUnit.HOURS.toMillis(1), "1h", TimeUnit.DAYS.toMillis(1), "1d");

    private final StoreSession store;
    private final QueryTimeout timeout;

    StoredCandleReader(final StoreSession store, final QueryTimeout timeout)
    {
        this.store = store;
        this.timeout = timeout;
    }

    static boolean has(final long lengthMs)
    {
        return LENGTHS.containsKey(lengthMs);
    }

    /** Passes on the candles that open in the query's time range. They must include the event {@code eventSeq}. */
    void read(final HistoryQuery query, final long lengthMs, final long eventSeq, final Consumer<Candle> reader)
    {
        final Instant from = Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(query.startNs()));
        final Instant to = Instant.ofEpochMilli(TimeUnit.NANOSECONDS.toMillis(query.endNs()));
        HistoryCoverage.requireCandles(store, from, eventSeq);
        for (YearMonth month = monthOf(from); !month.isAfter(monthOf(to)); month = month.plusMonths(1))
        {
            store.select(
                "* FROM KS.candles WHERE instrument_id = ? AND length = ? AND month = ? AND open_at >= ? AND " +
                "open_at <= ?",
                query.instrumentId(), LENGTHS.get(lengthMs), 100 * month.getYear() + month.getMonthValue(), from, to)
                .forEachRemaining((row) ->
                {
                    timeout.check();
                    reader.accept(candleOf(row, lengthMs));
                });
        }
    }

    private static YearMonth monthOf(final Instant time)
    {
        return YearMonth.from(time.atOffset(ZoneOffset.UTC));
    }

    private static Candle candleOf(final Row row, final long lengthMs)
    {
        final long openMs = row.getInstant("open_at").toEpochMilli();
        return new Candle(
            openMs, openMs + lengthMs - 1, row.getLong("open"), row.getLong("high"), row.getLong("low"),
            row.getLong("close"), row.getBigInteger("quantity"), row.getBigInteger("quote_amount"),
            row.getBigInteger("taker_buy_quantity"), row.getBigInteger("taker_buy_quote_amount"),
            row.getLong("trades"), row.getLong("first_trade_id"), row.getLong("last_trade_id"));
    }
}
