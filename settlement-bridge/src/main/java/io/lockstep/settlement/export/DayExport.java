package io.lockstep.settlement.export;

import io.lockstep.sbe.event.GenesisRecordedDecoder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;

/**
 * Puts the records of some days into files, a file a day. Single-threaded.
 */
final class DayExport implements EventHistory.Reader, AutoCloseable
{
    /** What can be exported. */
    enum Kind
    {
        /** Trades, CSV. */
        TRADES("trades", ".csv"),
        /** What happened to orders, JSON, a record a line. */
        ORDER_RECORDS("order-records", ".jsonl"),
        /** The same as one JSON document of auth.118. */
        ORDER_BOOK("order-book", ".json"),
        /** What administrators and cashiers did, JSON, a command a line. */
        CHANGES("changes", ".jsonl");

        final String word;
        final String ending;

        Kind(final String word, final String ending)
        {
            this.word = word;
            this.ending = ending;
        }
    }

    private final DayRecords records;
    private final DayFiles files;
    private final LocalDate from;
    private final LocalDate to;
    private final long lastSeq;
    private DayFiles.Place last = new DayFiles.Place(0, 0, 0);
    private LocalDate today = LocalDate.MIN;

    /**
     * @param kind      of records.
     * @param directory of the files.
     * @param options   that the records depend on.
     * @param from      first day.
     * @param to        last day.
     * @param lastSeq   last event that counts.
     */
    DayExport(
        final Kind kind,
        final Path directory,
        final ExportOptions options,
        final LocalDate from,
        final LocalDate to,
        final long lastSeq) throws IOException
    {
        this.records = switch (kind)
        {
            case TRADES -> new TradeRecords();
            case ORDER_RECORDS -> new OrderRecords((markets) -> new OrderRecordJson(options, markets));
            case ORDER_BOOK -> new OrderRecords((markets) -> new Auth118Encoder(options, markets));
            case CHANGES -> new ChangeRecords();
        };
        this.files = new DayFiles(directory, kind, options);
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
            final LocalDate day = DayFiles.dayOf(timeNs);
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
            last = new DayFiles.Place(GenesisRecordedDecoder.TEMPLATE_ID == event.view().templateId() ?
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

    /** A day on which nothing happened has a file too: a missing one would look like a lost one. */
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
     * After the last event.
     *
     * @param now today in UTC.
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
