package io.lockstep.market.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** The validated rows of one symbol in all files. It keeps their statistics, and reads them again on demand. */
public final class SymbolHistory
{
    private final List<Segment> segments = new ArrayList<>();
    private final RowStatistics statistics = new RowStatistics();

    SymbolHistory()
    {
    }

    void add(final Segment segment)
    {
        segments.add(segment);
        statistics.addAll(segment.statistics());
    }

    /** Sorts the files by time, rejects an overlap, and reports a candle that the next file shortens. */
    void finish(final Consumer<String> report)
    {
        segments.sort(Comparator.comparingLong((segment) -> segment.first().timeUs()));
        for (int i = 1; i < segments.size(); i++)
        {
            segments.get(i).requireAfter(segments.get(i - 1), report);
        }
    }

    public MarketRow first()
    {
        return segments.get(0).first();
    }

    /** The epoch time of the last trade, or the end of the last candle. */
    public long endUs()
    {
        return segments.getLast().endUs();
    }

    public RowStatistics statistics()
    {
        return statistics;
    }

    public String describe()
    {
        return first().symbol() + ": " + Segment.instant(first().timeUs()) + " to " + Segment.instant(endUs()) + ", " +
            statistics.describe();
    }

    public Cursor rows()
    {
        return new Cursor();
    }

    /** Streams the rows, oldest first, with one file open at a time. Single-threaded. */
    public final class Cursor implements AutoCloseable
    {
        private int opened;
        private RowStream reader;

        private Cursor()
        {
        }

        /** Returns the next row, or null at the end. */
        public MarketRow next()
        {
            MarketRow row = null == reader ? null : reader.next();
            if (null == row)
            {
                close();
                if (opened < segments.size())
                {
                    reader = segments.get(opened++).open();
                    row = reader.next();
                }
            }
            if (null == row || opened == segments.size())
            {
                return row;
            }
            // Shorten the file's last candle. A month that began on a late business day would otherwise overlap the
            // next file.
            final long gapUs = segments.get(opened).first().timeUs() - row.timeUs();
            return gapUs < row.lengthUs() ? row.withLength(gapUs) : row;
        }

        @Override
        public void close()
        {
            if (null != reader)
            {
                reader.close();
                reader = null;
            }
        }
    }
}
