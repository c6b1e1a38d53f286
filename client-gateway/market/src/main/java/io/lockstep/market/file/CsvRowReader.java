package io.lockstep.market.file;

import de.siegmar.fastcsv.reader.CloseableIterator;
import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the records and comments of a CSV text. Single-threaded. */
final class CsvRowReader implements TextRowReader
{
    /** What a spreadsheet writes for a lost value, in any language: #VALUE!, #NAME?, #N/A, #NV. */
    private static final Pattern SPREADSHEET_ERROR = Pattern.compile("#\\S+[!?]|#\\p{Lu}/\\p{Lu}|#NV");
    private static final Pattern TOO_NARROW_CELL = Pattern.compile("##+");

    private final TextSource source;
    private final Pattern separator;
    private final CloseableIterator<CsvRecord> records;
    private long line;

    CsvRowReader(final TextSource source, final char separator)
    {
        this.source = source;
        this.separator = Pattern.compile(String.valueOf(separator), Pattern.LITERAL);
        try
        {
            records = CsvReader.builder()
                .fieldSeparator(separator)
                .commentStrategy(CommentStrategy.READ)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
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

    @Override
    public TextRow next()
    {
        try
        {
            while (records.hasNext())
            {
                final CsvRecord record = records.next();
                line = record.getStartingLineNumber();
                final TextRow row = record.isComment() ? commentOrLostValue(record.getField(0)) : row(record);
                if (!row.cells().isEmpty())
                {
                    return row;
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
            throw source.failure(
                line + 1, "is not valid CSV, or longer than " + MAX_RECORD_CHARS + " characters; check its quotes");
        }
    }

    private TextRow commentOrLostValue(final String text)
    {
        final List<String> fields = List.of(separator.split("#" + text, -1));
        final TextRow row = TextRow.of(line, fields, false);
        final boolean isLostValue = SPREADSHEET_ERROR.matcher(row.cell(0)).matches() ||
            row.cells().size() > 1 && TOO_NARROW_CELL.matcher(row.cell(0)).matches();
        return isLostValue ? row : TextRow.of(line, fields, true);
    }

    private TextRow row(final CsvRecord record)
    {
        final TextRow row = TextRow.of(line, record.getFields(), false);
        for (final String cell : row.cells())
        {
            if (cell.indexOf('\n') >= 0 && cell.lines().skip(1).anyMatch(CsvRowReader::looksLikeRow))
            {
                throw source.failure(line, "a quote is not closed, so the following rows would be lost");
            }
        }
        return row;
    }

    private static boolean looksLikeRow(final String text)
    {
        return TextRow.of(0, List.of(text.split("[,;\t|]")), false).looksLikeData();
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(records);
    }
}
