package io.lockstep.market.file;

import io.lockstep.market.file.SpillFile.Run;
import io.lockstep.tools.ToolException;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Validates every row of a user's files, in memory that does not grow with the rows. It keeps a sorted copy of each
 * file that is not oldest first in the temporary directory, until it is closed. Single-threaded.
 */
public final class FileScanner implements AutoCloseable
{
    private static final int MAX_SYMBOLS = 50;
    private static final int ROWS_PER_REPORT = 1_000_000;
    /** A candle takes about 500 bytes of heap, so a run fills at most a quarter of it. */
    private static final int ROWS_PER_RUN = (int)Math.min(200_000, Runtime.getRuntime().maxMemory() / 2_048);
    private static final int MAX_FAN_IN = 128;

    private final Path temporaryDirectory = Path.of(System.getProperty("java.io.tmpdir"));
    private final SpillFile sortedRows = new SpillFile(temporaryDirectory);
    private final Map<Symbol, SymbolHistory> histories = new HashMap<>();
    private final Set<Symbol> symbols = new HashSet<>();
    private final List<String> readings = new ArrayList<>();
    private final ReadOptions options;
    private final Consumer<String> progress;
    private List<String> lastReading = List.of();
    private long checkedCount;

    private FileScanner(final ReadOptions options, final Consumer<String> progress)
    {
        this.options = options;
        this.progress = progress;
    }

    /** @throws ToolException that names the file, the line and the cause of the first fault. */
    public static FileScanner scan(final List<Path> files, final ReadOptions options, final Consumer<String> progress)
    {
        final FileScanner scanner = new FileScanner(options, progress);
        try
        {
            files.stream().flatMap((file) -> TextSource.of(file).stream()).toList()
                .forEach((source) -> scanner.scan(FormatDetector.detect(source, options)));
            scanner.histories().forEach((history) -> history.finish(scanner.readings::add));
            return scanner;
        }
        catch (final RuntimeException ex)
        {
            scanner.close();
            throw ex;
        }
    }

    /** The history of each symbol, sorted by name. */
    public List<SymbolHistory> histories()
    {
        return histories.values().stream()
            .sorted(Comparator.comparing((history) -> history.first().symbol().toString())).toList();
    }

    /** Lines that say how each file was understood, and which of its rows were skipped. */
    public List<String> readings()
    {
        return List.copyOf(readings);
    }

    private void scan(final FileFormat format)
    {
        final long countBefore = checkedCount;
        if (!scanInOrder(format))
        {
            checkedCount = countBefore;
            scanAndSort(format);
        }
    }

    /** Returns false, and keeps nothing, at the first row that is older than the one before it. */
    private boolean scanInOrder(final FileFormat format)
    {
        final FileReport report = new FileReport(format, options);
        final Map<Symbol, Segment> segments = new LinkedHashMap<>();
        try (RowStream rows = new MarketRowReader(format, options, report))
        {
            for (MarketRow row = rows.next(); null != row; row = rows.next())
            {
                count(row);
                final Segment segment = segment(segments, format, row);
                if (!segment.isNext(row))
                {
                    return false;
                }
                segment.add(row, report);
            }
        }
        segments.values().forEach((segment) ->
            segment.readFrom(() -> new MarketRowReader(format, options, new FileReport(format, options))));
        keep(segments.values(), report, "oldest first");
        return true;
    }

    private void scanAndSort(final FileFormat format)
    {
        final FileReport report = new FileReport(format, options);
        final Map<Symbol, Segment> segments = new LinkedHashMap<>();
        final Map<Symbol, Long> starts = new HashMap<>();
        final long countBefore = checkedCount;
        try (RowSorter sorter = new RowSorter(format.source(), temporaryDirectory, ROWS_PER_RUN, MAX_FAN_IN);
            RowStream rows = new MarketRowReader(format, options, report))
        {
            for (MarketRow row = rows.next(); null != row; row = rows.next())
            {
                count(row);
                sorter.add(row);
            }
            final long[] sortedCount = {0};
            sorter.drain(progress, (row) ->
            {
                starts.computeIfAbsent(row.symbol(), (symbol) -> sortedRows.position());
                segment(segments, format, row).add(row, report);
                sortedRows.append(row);
                if (0 == ++sortedCount[0] % ROWS_PER_REPORT)
                {
                    progress.accept("sorted " + sortedCount[0] + " of " + (checkedCount - countBefore) + " rows of " +
                        format.source().name());
                }
            });
            final long end = sortedRows.position();
            segments.forEach((symbol, segment) ->
                segment.readFrom(() -> sortedRows.read(new Run(starts.get(symbol), end), format.source())));
            keep(segments.values(), report,
                sorter.isNewestFirst() ? "newest first, so reversed" : "unsorted, so sorted");
        }
    }

    private void count(final MarketRow row)
    {
        if (symbols.add(row.symbol()) && symbols.size() > MAX_SYMBOLS)
        {
            throw row.failure(row.symbol() + " is one more than the limit of " + MAX_SYMBOLS + " symbols; name " +
                "fewer files, or play one symbol of a file with --select");
        }
        if (0 == ++checkedCount % ROWS_PER_REPORT)
        {
            progress.accept("checked " + checkedCount + " rows, now in " + row.source().name());
        }
    }

    private Segment segment(final Map<Symbol, Segment> segments, final FileFormat format, final MarketRow row)
    {
        return segments.computeIfAbsent(row.symbol(), (symbol) -> new Segment(format.layout(), options, row));
    }

    private void keep(final Collection<Segment> segments, final FileReport report, final String order)
    {
        if (segments.isEmpty())
        {
            throw report.noRowsFailure();
        }
        segments.forEach((segment) -> segment.reportIntervals(report));
        segments.forEach((segment) ->
            histories.computeIfAbsent(segment.first().symbol(), (symbol) -> new SymbolHistory()).add(segment));
        final List<String> reading = report.reading(segments);
        final boolean isRepeated = reading.equals(lastReading);
        readings.add(report.headline(segments, order) + (isRepeated ? "; read as the file before" : ""));
        readings.addAll(isRepeated ? List.of() : reading);
        readings.addAll(report.exceptions());
        lastReading = reading;
    }

    /** Frees the sorted copies. The histories cannot be read afterwards. */
    @Override
    public void close()
    {
        sortedRows.close();
    }
}
