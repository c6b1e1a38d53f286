package io.lockstep.gateway.report;

import io.lockstep.gateway.model.file.ModelSerializer;
import io.lockstep.gateway.model.report.ChangeReport;
import io.lockstep.sbe.client.ReplayStatus;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.MutableLong;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The reports of all accounts, in the order of their events. Each account's reports form a skip list: a report whose
 * accountSeq is a multiple of 16^k links to the one that is 16^k earlier. So a read touches no other account's record.
 * <p>
 * A mark is a record that states the event up to which the journal is complete. Each segment begins with the heads of
 * all lists and a mark, so recovery reads only the last segment, up to its last mark. Not thread-safe.
 */
final class ReportJournal implements AutoCloseable
{
    static final int PAGE_LENGTH = 256;

    private static final short REPORT = 1;
    private static final short HEAD = 2;
    private static final short MARK = 3;
    private static final int LEVEL_BITS = 4;
    private static final byte[] NO_BYTES = {};

    private final Long2ObjectHashMap<Head> heads = new Long2ObjectHashMap<>();
    private final ModelSerializer record = ModelSerializer.empty();
    private final SegmentLog log;
    /** The event after which the journal began. It has recorded every report since. */
    private long originEventSeq;
    private long eventSeq;
    private long chainHash;
    private long headsBytes;

    private static final class Head
    {
        private long accountSeq;
        private long eventSeq;
        /** For each skip list level, the position of the latest report on that level; 0 for none. */
        private long[] positions = new long[1];
    }

    /** @param previousEventSeq the account has no report between that event and this report. */
    private record Entry(long accountSeq, long eventSeq, long previousEventSeq, long[] links, byte[] payload)
    {
        ChangeReport report()
        {
            return ReportCodec.read(accountSeq, eventSeq, payload);
        }
    }

    ReportJournal(final SegmentLog log) throws IOException
    {
        this.log = log;
        while (!log.isEmpty() && !recover())
        {
            log.deleteLast();
        }
    }

    private boolean recover() throws IOException
    {
        final MutableLong markEnd = new MutableLong();
        log.scanLast((found, position, end) -> markEnd.set(MARK == found.code(MARK) ? end : markEnd.get()));
        if (0 != markEnd.get())
        {
            log.resumeAt(markEnd.get());
            log.scanLast((found, position, end) -> restore(found, position));
        }
        return 0 != markEnd.get();
    }

    private void restore(final ModelSerializer found, final long position)
    {
        switch (found.code(MARK))
        {
            case REPORT -> link(headOf(found.value(0L)), found.value(0L), found.value(0L), position);
            case HEAD -> image(found, headOf(found.value(0L)));
            default -> imageMark(found);
        }
    }

    private Head headOf(final long accountId)
    {
        return heads.computeIfAbsent(accountId, (final long id) -> new Head());
    }

    private static void image(final ModelSerializer image, final Head head)
    {
        head.accountSeq = image.value(head.accountSeq);
        head.eventSeq = image.value(head.eventSeq);
        head.positions = Arrays.copyOf(head.positions, image.value(head.positions.length));
        Arrays.setAll(head.positions, (level) -> image.value(head.positions[level]));
    }

    private void imageMark(final ModelSerializer image)
    {
        originEventSeq = image.value(originEventSeq);
        eventSeq = image.value(eventSeq);
        chainHash = image.value(chainHash);
    }

    private static int levelCount(final long accountSeq)
    {
        return 1 + Long.numberOfTrailingZeros(accountSeq) / LEVEL_BITS;
    }

    private static void link(final Head head, final long accountSeq, final long reportEventSeq, final long position)
    {
        if (head.positions.length < levelCount(accountSeq))
        {
            head.positions = Arrays.copyOf(head.positions, levelCount(accountSeq));
        }
        Arrays.fill(head.positions, 0, levelCount(accountSeq), position);
        head.accountSeq = accountSeq;
        head.eventSeq = reportEventSeq;
    }

    long eventSeq()
    {
        return eventSeq;
    }

    /**
     * The journal's epoch id, which is negative. It changes when the journal starts afresh, for example after a
     * restore, which reuses event numbers.
     */
    long epochId()
    {
        return epochIdOf(originEventSeq);
    }

    static long epochIdOf(final long originEventSeq)
    {
        return ~originEventSeq;
    }

    long chainHash()
    {
        return chainHash;
    }

    /** The bytes of the last segment, without its heads. */
    long segmentBytes()
    {
        return log.lastSegmentBytes() - headsBytes;
    }

    long headsBytes()
    {
        return headsBytes;
    }

    /** Deletes all reports, and starts after an event. */
    void reset(final long lastEventSeq, final long lastChainHash) throws IOException
    {
        while (!log.isEmpty())
        {
            log.deleteLast();
        }
        heads.clear();
        originEventSeq = lastEventSeq;
        eventSeq = lastEventSeq;
        chainHash = lastChainHash;
        roll();
    }

    /** Call it only after a mark. */
    void roll() throws IOException
    {
        log.roll();
        for (final Map.Entry<Long, Head> head : heads.entrySet())
        {
            begin(HEAD).value(head.getKey());
            image(record, head.getValue());
            log.append(record);
        }
        mark(eventSeq, chainHash);
        headsBytes = log.lastSegmentBytes();
    }

    private ModelSerializer begin(final short type)
    {
        record.clear();
        record.code(type);
        return record;
    }

    /** Appends the next report of an image that is being read: its accountId, accountSeq, eventSeq and bytes. */
    void append(final ModelSerializer reports) throws IOException
    {
        final long accountId = reports.value(0L);
        final long accountSeq = reports.value(0L);
        final long reportEventSeq = reports.value(0L);
        final Head head = headOf(accountId);
        if (0 != head.accountSeq && head.accountSeq + 1 != accountSeq)
        {
            throw new IllegalStateException(
                "account " + accountId + " has report " + accountSeq + " after " + head.accountSeq);
        }
        begin(REPORT).value(accountId);
        record.value(accountSeq);
        record.value(reportEventSeq);
        record.value(head.accountSeq + 1 == accountSeq ? head.eventSeq : originEventSeq);
        for (int level = 0; level < levelCount(accountSeq); level++)
        {
            record.value(level < head.positions.length ? head.positions[level] : 0);
        }
        record.copyBytes(reports);
        link(head, accountSeq, reportEventSeq, log.position());
        log.append(record);
    }

    /** States that all reports up to an event have been appended, and makes them readable. */
    void mark(final long lastEventSeq, final long lastChainHash) throws IOException
    {
        eventSeq = lastEventSeq;
        chainHash = lastChainHash;
        imageMark(begin(MARK));
        log.append(record);
        log.flush();
    }

    private Entry entryAt(final long position) throws IOException
    {
        final ModelSerializer found = log.read(position);
        if (null == found)
        {
            return null;
        }
        found.code(REPORT);
        found.value(0L);
        final long accountSeq = found.value(0L);
        return new Entry(accountSeq, found.value(0L), found.value(0L),
            IntStream.range(0, levelCount(accountSeq)).mapToLong((level) -> found.value(0L)).toArray(),
            found.bytes(NO_BYTES));
    }

    /**
     * The oldest retained report whose key is at least {@code min}, or null. The key must be non-decreasing along the
     * account's reports.
     */
    private Entry ceiling(final Head head, final ToLongFunction<Entry> key, final long min) throws IOException
    {
        Entry oldest = null;
        for (int level = head.positions.length - 1; level >= 0; )
        {
            final Entry earlier = entryAt((null == oldest ? head.positions : oldest.links)[level]);
            if (null != earlier && key.applyAsLong(earlier) >= min)
            {
                oldest = earlier;
            }
            else
            {
                level--;
            }
        }
        return oldest;
    }

    /** The page after a report. */
    ReportPage after(final long accountId, final long accountSeq) throws IOException
    {
        final Head head = heads.get(accountId);
        if (null == head || accountSeq >= head.accountSeq)
        {
            return ReportPage.of(null == head ? ReplayStatus.EXPIRED : ReplayStatus.COMPLETE);
        }
        final long lastSeq = Math.min(head.accountSeq, accountSeq + PAGE_LENGTH);
        final ChangeReport[] reports = new ChangeReport[(int)(lastSeq - accountSeq)];
        Entry entry = ceiling(head, Entry::accountSeq, lastSeq);
        for (int i = reports.length - 1; i >= 0; i--)
        {
            if (null == entry || entry.accountSeq != accountSeq + 1 + i)
            {
                return ReportPage.of(ReplayStatus.EXPIRED);
            }
            reports[i] = entry.report();
            entry = 0 == i ? null : entryAt(entry.links[0]);
        }
        return new ReportPage(ReplayStatus.COMPLETE, List.of(reports));
    }

    /** The page after an order's report of an event, or after all reports of that event. */
    ReportPage after(final long accountId, final ReportId id) throws IOException
    {
        final Head head = heads.get(accountId);
        final Entry next = null == head ? null : ceiling(head, Entry::eventSeq, id.eventSeq() + 1);
        final long previousEventSeq =
            null != next ? next.previousEventSeq : null != head ? head.eventSeq : originEventSeq;
        if (previousEventSeq > id.eventSeq() || id.orderId() < 0 && id.orderId() != epochId())
        {
            return ReportPage.of(ReplayStatus.EXPIRED);
        }
        if (id.eventSeq() > eventSeq || id.hasOrder() && previousEventSeq < id.eventSeq())
        {
            return ReportPage.of(ReplayStatus.UNKNOWN_SEQUENCE);
        }
        if (null == head)
        {
            return ReportPage.of(ReplayStatus.COMPLETE);
        }
        // A trade between two orders of one account has two reports.
        Entry last = id.hasOrder() ? entryAt((null == next ? head.positions : next.links)[0]) : null;
        if (null != last && !id.names(last.report()))
        {
            last = entryAt(last.links[0]);
            return null != last && id.names(last.report()) ?
                after(accountId, last.accountSeq) : ReportPage.of(ReplayStatus.UNKNOWN_SEQUENCE);
        }
        return after(accountId, null == next ? head.accountSeq : next.accountSeq - 1);
    }

    @Override
    public void close()
    {
        log.close();
    }
}
