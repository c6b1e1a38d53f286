package io.lockstep.settlement.export;

import io.lockstep.sbe.event.GenesisRecordedDecoder;
import io.lockstep.settlement.checkpoint.CheckpointFolder;
import io.lockstep.util.UncheckedIo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;

/** Exports the records of a range of days, one file per day. Single-threaded. */
final class DailyExporter implements EventReplayer.ResumableReader, AutoCloseable
{
    /** The kinds of export. */
    enum Kind
    {
        /** Trades, as CSV. */
        TRADES("trades", ".csv"),
        /** Order events, as one JSON record per line. */
        ORDER_RECORDS("order-records", ".jsonl"),
        /** Order events, as one auth.118 JSON document. */
        ORDER_BOOK("order-book", ".json"),
        /** Administrator and cashier commands, as one JSON record per line. */
        CHANGES("changes", ".jsonl");

        final String word;
        final String ending;

        Kind(final String word, final String ending)
        {
            this.word = word;
            this.ending = ending;
        }
    }

    private final RecordMapper records;
    // A checkpoint holds what the events determine, and not the arguments of one run.
    private final transient Kind kind;
    private final transient DailyFileWriter files;
    private final transient LocalDate from;
    private final transient LocalDate to;
    private final transient long lastSeq;
    private DailyFileWriter.Place last = new DailyFileWriter.Place(0, 0, 0);
    private LocalDate today = LocalDate.MIN;
    private transient boolean isComplete;

    /**
     * @param from first day, inclusive.
     * @param to last day, inclusive.
     * @param lastSeq last event to include.
     */
    DailyExporter(
        final Kind kind,
        final Path directory,
        final ExportOptions options,
        final LocalDate from,
        final LocalDate to,
        final long lastSeq) throws IOException
    {
        this.records = switch (kind)
        {
            case TRADES -> new TradeRecordMapper();
            case ORDER_RECORDS -> new OrderRecordMapper((markets) -> new Auth113Encoder(options, markets));
            case ORDER_BOOK -> new OrderRecordMapper((markets) -> new Auth118Encoder(options, markets));
            case CHANGES -> new AuditRecordMapper();
        };
        this.kind = kind;
        this.files = new DailyFileWriter(directory, kind, options);
        this.from = from;
        this.to = to;
        this.lastSeq = lastSeq;
    }

    @Override
    public String kind()
    {
        return kind.word;
    }

    @Override
    public Object state()
    {
        return this;
    }

    @Override
    public long eventSeq()
    {
        return last.eventSeq();
    }

    @Override
    public boolean canBeginAfter(final CheckpointFolder.Mark mark)
    {
        return DailyFileWriter.dayOf(mark.timeNs()).isBefore(from) && mark.last().eventSeq() < lastSeq;
    }

    @Override
    public boolean onEvent(final RecordedEvent event, final long endPosition)
    {
        try
        {
            final long timeNs = event.view().requireKnownOrSkippable().header().clusterTimeNs();
            final LocalDate day = DailyFileWriter.dayOf(timeNs);
            if (day.isAfter(today))
            {
                files.end(last);
                quietDays(today, day);
                if (day.isAfter(to))
                {
                    isComplete = true;
                    return false;
                }
                today = day;
                if (!today.isBefore(from))
                {
                    files.begin(today, last);
                }
            }
            records.onEvent(event, null == files.day() ? (line) ->
            {
            } : this::write);
            final long eventSeq = event.view().header().eventSeq();
            last = new DailyFileWriter.Place(GenesisRecordedDecoder.TEMPLATE_ID == event.view().templateId() ?
                event.view().genesis().chainId() : last.chainId(), eventSeq, event.chainHash());
            return eventSeq < lastSeq;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void write(final String line)
    {
        UncheckedIo.run(() -> files.line(line));
    }

    /** Writes empty files for days without events, because a missing file would look lost. */
    private void quietDays(final LocalDate after, final LocalDate until) throws IOException
    {
        if (LocalDate.MIN.equals(after))
        {
            // The exchange did not exist yet.
            return;
        }
        final LocalDate next = after.plusDays(1);
        for (LocalDate day = next.isBefore(from) ? from : next; day.isBefore(until) && !day.isAfter(to);
            day = day.plusDays(1))
        {
            files.begin(day, last);
            files.end(last);
        }
    }

    /**
     * Completes the export after the last event.
     *
     * @param now the current UTC date.
     */
    void finish(final LocalDate now) throws IOException
    {
        files.end(last);
        if (!isComplete)
        {
            quietDays(today, now.plusDays(1));
        }
    }

    @Override
    public void close() throws IOException
    {
        files.close();
    }
}
