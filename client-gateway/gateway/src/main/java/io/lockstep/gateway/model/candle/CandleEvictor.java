package io.lockstep.gateway.model.candle;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.history.TradeView;

import java.util.ArrayList;
import java.util.List;

/**
 * Bounds the total number of candles of all instruments by evicting from the longest series. Confined to the read
 * model's thread.
 */
public final class CandleEvictor
{
    private static final int EVICTED_PART = 256;

    private final int maxCandles;
    private final List<CandleSeries> all = new ArrayList<>();
    private int count;

    public CandleEvictor(final int maxCandles)
    {
        this.maxCandles = maxCandles;
    }

    public int count()
    {
        return count;
    }

    CandleSeries open(final long lengthMs, final int maxOfSeries)
    {
        final CandleSeries series = new CandleSeries(lengthMs, maxOfSeries);
        all.add(series);
        return series;
    }

    public void add(final CandleSeries series, final long timeMs, final TradeView trade)
    {
        if (series.add(timeMs, trade))
        {
            count++;
            if (series.isFull())
            {
                count -= series.dropOldest();
            }
            else if (count > maxCandles)
            {
                evictFromLongest();
            }
        }
    }

    /** Evicts from several series per scan: with thousands of markets, one series may free only a single candle. */
    private void evictFromLongest()
    {
        final int longest = all.stream().mapToInt(CandleSeries::size).max().orElseThrow();
        int evicted = 0;
        for (final CandleSeries series : all)
        {
            if (longest == series.size() && evicted <= maxCandles / EVICTED_PART)
            {
                evicted += series.dropOldest();
            }
        }
        count -= evicted;
    }

    void take(final CandleSeries series, final CandleSeries other)
    {
        count += other.size() - series.size();
        series.take(other);
    }

    public void image(final ModelSerializer image, final CandleSeries series)
    {
        count -= series.size();
        series.image(image);
        count += series.size();
    }
}
