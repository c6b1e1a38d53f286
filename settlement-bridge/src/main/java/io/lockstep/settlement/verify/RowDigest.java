package io.lockstep.settlement.verify;

import io.lockstep.settlement.cql.Table;

import java.util.Arrays;
import java.util.Set;

/**
 * Summarises the closed rows of one table in constant space, so that a scan can detect surplus rows without their
 * events. The eventSeqs are divided into spans, and a row belongs to the span of its eventSeq. Each span has a row
 * count and a sum of key hashes. Spans double in length as the history grows. Single-threaded.
 */
final class RowDigest
{
    /** The rows of filled_buckets have no eventSeq, so they are counted under this one. */
    static final long NO_SEQ = 1;
    static final String UNDECIDED = "only counted";

    private static final int SPANS = 256;
    private static final Set<Table> OVERWRITTEN =
        Set.of(Table.ORDERS_BY_CLIENT_ID, Table.EVENT_BLOCKS, Table.ORDER_UPDATES, Table.PAGE_BUCKETS);

    private final Span[] spans = new Span[SPANS];
    private int shift;
    /** The rows of these events were compared without a gap. */
    private long firstSeq = 1;
    private long lastSeq;

    private static final class Span
    {
        private long rows;
        private long hashSum;
        /** Expected rows that the store lacked. A fill or a rebuild may add them later. */
        private long absentRows;
        private long oldestSeq = Long.MAX_VALUE;
        private long oldestMs = Long.MAX_VALUE;

        private void add(final Span other)
        {
            rows += other.rows;
            hashSum += other.hashSum;
            absentRows += other.absentRows;
            oldestSeq = Math.min(oldestSeq, other.oldestSeq);
            oldestMs = Math.min(oldestMs, other.oldestMs);
        }
    }

    /** Admits the rows of a range of events. Unless it follows the previous range, all earlier rows are forgotten. */
    void extend(final long fromSeq, final long toSeq)
    {
        if (fromSeq != lastSeq + 1)
        {
            Arrays.fill(spans, null);
            firstSeq = fromSeq;
        }
        lastSeq = toSeq;
        while (lastSeq >> shift >= SPANS)
        {
            final Span[] halves = spans.clone();
            Arrays.fill(spans, null);
            shift++;
            for (int i = 0; i < SPANS; i++)
            {
                if (null != halves[i])
                {
                    span(i / 2).add(halves[i]);
                }
            }
        }
    }

    /** Returns a digest of the same events without rows, for a scan to fill. */
    RowDigest emptyCopy()
    {
        final RowDigest copy = new RowDigest();
        copy.shift = shift;
        copy.firstSeq = firstSeq;
        copy.lastSeq = lastSeq;
        return copy;
    }

    private Span span(final int index)
    {
        if (null == spans[index])
        {
            spans[index] = new Span();
        }
        return spans[index];
    }

    boolean covers(final long rowSeq)
    {
        return rowSeq >= firstSeq && rowSeq <= lastSeq;
    }

    /** Counts a row that a scan has found. */
    void add(final long rowSeq, final long keyHash)
    {
        add(rowSeq, keyHash, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Counts a row that matches its events, of which the first has {@code oldestSeq} and {@code oldestMs}. */
    void add(final long rowSeq, final long keyHash, final long oldestSeq, final long oldestMs)
    {
        if (covers(rowSeq))
        {
            final Span span = span((int)(rowSeq >> shift));
            span.rows++;
            span.hashSum += keyHash;
            span.oldestSeq = Math.min(span.oldestSeq, oldestSeq);
            span.oldestMs = Math.min(span.oldestMs, oldestMs);
        }
    }

    void addAbsent(final long rowSeq)
    {
        if (covers(rowSeq))
        {
            span((int)(rowSeq >> shift)).absentRows++;
        }
    }

    /**
     * @param mayBeFilled whether the store may since have gained the rows that it lacked.
     * @return how many of the found rows are undecided. Their span has lost or gained rows, so its hash proves nothing.
     */
    long reportSurplus(final RowDigest found, final Table table, final boolean mayBeFilled, final Check check)
    {
        long undecidedRows = 0;
        for (int i = 0; i < SPANS; i++)
        {
            final Span wanted = null == spans[i] ? new Span() : spans[i];
            final Span actual = found.span(i);
            final long allowed = wanted.rows + (mayBeFilled ? wanted.absentRows : 0);
            if (actual.rows > allowed ||
                allowed == wanted.rows && actual.rows == allowed && actual.hashSum != wanted.hashSum)
            {
                final long surplus = Math.max(1, actual.rows - allowed);
                check.tally("surplus", surplus);
                check.fail("at least " + surplus + " of " + rowsOf(table, i) + " match no event");
            }
            else if (actual.rows != wanted.rows || actual.hashSum != wanted.hashSum)
            {
                undecidedRows += actual.rows;
            }
        }
        if (undecidedRows > 0)
        {
            check.tally(UNDECIDED, undecidedRows);
        }
        return undecidedRows;
    }

    /** Reports rows that have vanished, unless they may have expired or been overwritten. */
    void reportMissing(final RowDigest found, final Table table, final RowPresencePolicy scope, final Check check)
    {
        if (OVERWRITTEN.contains(table) || Table.CLIENT_IDS == table && scope.expires(table))
        {
            return;
        }
        for (int i = 0; i < SPANS; i++)
        {
            final long missing = null == spans[i] ? 0 : spans[i].rows - found.span(i).rows;
            if (missing > 0)
            {
                final ExpectedRow oldest = new ExpectedRow(table, new Object[0]);
                oldest.writtenBy(spans[i].oldestSeq, spans[i].oldestMs);
                if (scope.isRequired(oldest))
                {
                    check.tally(Check.MISSING, missing);
                    check.fail(missing + " of " + rowsOf(table, i) + " are missing");
                }
            }
        }
    }

    private String rowsOf(final Table table, final long index)
    {
        return Table.FILLED_BUCKETS == table ? "the rows" : "the rows of events " +
            Math.max(firstSeq, index << shift) + " to " + Math.min(lastSeq, (index + 1 << shift) - 1);
    }
}
