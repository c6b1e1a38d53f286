package io.lockstep.market.file;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;

/** The validated rows of one symbol in all files. It keeps their statistics, and reads them again on demand. */
public final class SymbolHistory
{
    private final ReadOptions options;
    private final List<Segment> segments = new ArrayList<>();
    private final RowStatistics statistics = new RowStatistics();

    SymbolHistory(final ReadOptions options)
    {
        this.options = options;
    }

    void add(final FileFormat format, final MarketRow row)
    {
        if (segments.isEmpty() || lastSegment().format() != format)
        {
            segments.add(new Segment(format, row));
        }
        lastSegment().add(row);
        statistics.add(row);
    }

    /** Sorts the files by time, and rejects an overlap. */
    void finish()
    {
        segments.sort(Comparator.comparingLong((segment) -> segment.first().timeUs()));
        for (int i = 1; i < segments.size(); i++)
        {
            segments.get(i).requireAfter(segments.get(i - 1));
        }
    }

    private Segment lastSegment()
    {
        return segments.get(segments.size() - 1);
    }

    public MarketRow first()
    {
        return segments.get(0).first();
    }

    /** The epoch time of the last trade, or the end of the last candle. */
    public long endUs()
    {
        return lastSegment().endUs();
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
        private final Iterator<Segment> remaining = segments.iterator();
        private Segment segment;
        private MarketRowReader reader;

        private Cursor()
        {
        }

        /** Returns the next row, or null at the end. */
        public MarketRow next()
        {
            if (null == reader)
            {
                if (!remaining.hasNext())
                {
                    return null;
                }
                segment = remaining.next();
                reader = new MarketRowReader(segment.format(), options);
            }
            MarketRow row;
            do
            {
                row = reader.next();
                if (null == row)
                {
                    throw segment.first().failure("the file has changed since it was checked");
                }
            }
            while (!row.symbol().equals(segment.first().symbol()));
            if (row.line() >= segment.lastLine())
            {
                close();
            }
            return row.withLength(segment.candleUs());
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
