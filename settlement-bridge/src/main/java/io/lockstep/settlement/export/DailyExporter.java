package io.lockstep.settlement.export;

import io.lockstep.sbe.event.GenesisRecordedDecoder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;

/** Exports the records of a range of days, one file per day. Single-threaded. */
final class DailyExporter implements EventReplayer.Reader, AutoCloseable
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
    private final DailyFileWriter files;
    private final LocalDate from;
    private final LocalDate to;
    private final long lastSeq;
    private DailyFileWriter.Place last = new DailyFileWriter.Place(0, 0, 0);
    private LocalDate today = LocalDate.MIN;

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
        this.files = new DailyFileWriter(directory, kind, options);
        this.from = from;
        this.to = to;
        this.lastSeq = lastSeq;
    }

    @Override
    public boolean onEvent(final RecordedEvent event, final long endPosition)
    {
        try
        {
            final long timeNs = event.view().requireKnown().header().clusterTimeNs();
            final LocalDate day = DailyFileWriter.dayOf(timeNs);
            if (day.isAfter(today))
            {
                final LocalDate before = today;
                today = day;
                files.end(last);
                quietDays(before, day);
                if (today.isAfter(to))
                {
                    return false;
                }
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
        try
        {
            files.line(line);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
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
        quietDays(today, now.plusDays(1));
    }

    @Override
    public void close() throws IOException
    {
        files.close();
    }
}
