package io.lockstep.market.file;

import io.lockstep.tools.ToolException;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Validates every row of a user's files, in memory that does not grow with the rows. */
public final class FileScanner
{
    private static final int MAX_SYMBOLS = 50;
    private static final int ROWS_PER_REPORT = 1_000_000;

    private FileScanner()
    {
    }

    /**
     * Returns the history of each symbol, sorted by name.
     *
     * @throws ToolException that names the file, the line and the cause of the first fault.
     */
    public static List<SymbolHistory> scan(
        final List<Path> files, final ReadOptions options, final Consumer<String> progress)
    {
        final Map<Symbol, SymbolHistory> histories = new HashMap<>();
        long total = 0;
        for (final TextSource source : files.stream().flatMap((file) -> TextSource.of(file).stream()).toList())
        {
            final FileFormat format = FileFormat.detect(source, options);
            final long before = total;
            try (MarketRowReader reader = new MarketRowReader(format, options))
            {
                for (MarketRow row = reader.next(); null != row; row = reader.next())
                {
                    histories.computeIfAbsent(row.symbol(), (symbol) -> new SymbolHistory(options)).add(format, row);
                    if (histories.size() > MAX_SYMBOLS)
                    {
                        throw row.failure(row.symbol() + " is one more than the limit of " + MAX_SYMBOLS + " symbols");
                    }
                    if (0 == ++total % ROWS_PER_REPORT)
                    {
                        progress.accept("checked " + total + " rows, now in " + source.name());
                    }
                }
            }
            if (before == total)
            {
                throw new ToolException(source.name() + ": has a header, but no rows");
            }
        }
        histories.values().forEach(SymbolHistory::finish);
        return histories.values().stream()
            .sorted(Comparator.comparing((history) -> history.first().symbol().toString())).toList();
    }
}
