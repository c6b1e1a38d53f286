package io.lockstep.market.file;

import de.siegmar.fastcsv.reader.CloseableIterator;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.lockstep.tools.ToolException;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the records of a CSV text as trimmed cells. It skips blank records and comments. Single-threaded. */
final class CellReader implements AutoCloseable
{
    private static final int MAX_RECORD_CHARS = 1 << 16;

    private final TextSource source;
    private final CloseableIterator<CsvRecord> records;
    private long line;

    CellReader(final TextSource source, final char separator)
    {
        this.source = source;
        try
        {
            records = CsvReader.builder()
                .fieldSeparator(separator)
                .commentStrategy(CommentStrategy.SKIP)
                .allowExtraFields(true)
                .allowMissingFields(true)
                .trimWhitespacesAroundQuotes(true)
                .maxBufferSize(MAX_RECORD_CHARS)
                .ofCsvRecord(source.open())
                .iterator();
        }
        catch (final IOException ex)
        {
            throw TextSource.unreadable(source.name(), ex);
        }
    }

    /** Returns the next record without its trailing empty cells, or null at the end. */
    List<String> next()
    {
        try
        {
            while (records.hasNext())
            {
                final CsvRecord record = records.next();
                line = record.getStartingLineNumber();
                final List<String> cells = trim(record.getFields());
                if (!cells.isEmpty())
                {
                    return cells;
                }
            }
            return null;
        }
        catch (final UncheckedIOException ex)
        {
            throw TextSource.unreadable(source.name(), ex.getCause());
        }
        catch (final CsvParseException ex)
        {
            line++;
            throw failure("is not valid CSV, or longer than " + MAX_RECORD_CHARS + " characters; check its quotes");
        }
    }

    private List<String> trim(final List<String> fields)
    {
        final List<String> cells = new ArrayList<>(fields.size());
        for (final String field : fields)
        {
            // A no-break space is U+00A0 or U+202F, or malformed UTF-8 if the file has a single-byte code page.
            final String cell = field.replace('\u00A0', ' ').replace('\u202F', ' ').replace('\uFFFD', ' ')
                .replace('\uFEFF', ' ').trim();
            if (cell.indexOf('\n') >= 0 && cell.lines().skip(1).anyMatch(CellReader::looksLikeRow))
            {
                throw failure("a quote is not closed, so the following rows would be lost");
            }
            cells.add(cell);
        }
        while (!cells.isEmpty() && cells.get(cells.size() - 1).isEmpty())
        {
            cells.remove(cells.size() - 1);
        }
        return cells;
    }

    private static boolean looksLikeRow(final String text)
    {
        return ColumnLayout.looksLikeData(List.of(text.split("[,;\t|]")));
    }

    /** The line on which the latest record starts. */
    long line()
    {
        return line;
    }

    ToolException failure(final String cause)
    {
        return TextSource.failure(source.name(), line, cause);
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(records);
    }
}
