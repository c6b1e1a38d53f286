package io.lockstep.market.file;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One record of a CSV or JSON text.
 *
 * @param line on which a CSV record starts, or the number of a JSON row.
 * @param cells trimmed, and without the trailing empty ones.
 * @param fieldCount includes the trailing empty cells, which tells an empty value from a truncated row.
 */
record TextRow(long line, List<String> cells, int fieldCount, boolean isComment)
{
    private static final Pattern NUMERIC = Pattern.compile("[-+]?[.,]?[0-9][-+0-9.,:/ 'eETZ]*");
    private static final int MIN_NUMBERS = 3;
    private static final int MAX_SHOWN_CHARS = 40;

    static TextRow of(final long line, final List<String> fields, final boolean isComment)
    {
        final List<String> cells = new ArrayList<>(fields.size());
        for (final String field : fields)
        {
            cells.add(clean(field));
        }
        while (!cells.isEmpty() && cells.getLast().isEmpty())
        {
            cells.removeLast();
        }
        return new TextRow(line, cells, fields.size(), isComment);
    }

    private static String clean(final String field)
    {
        for (int i = 0; i < field.length(); i++)
        {
            if (field.charAt(i) > '~')
            {
                // A no-break space is U+00A0 or U+202F, or malformed UTF-8 if the file has a single-byte code page.
                return field.replace('\u00A0', ' ').replace('\u202F', ' ').replace('\uFFFD', ' ')
                    .replace('\uFEFF', ' ').trim();
            }
        }
        return field.trim();
    }

    /** Shortens a file's text for a message. Control characters would act on the user's terminal. */
    static String printable(final String text)
    {
        final String shown = text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text;
        return shown.replaceAll("\\p{Cc}", "?");
    }

    static String quote(final String text)
    {
        return '"' + printable(text) + '"';
    }

    /** Returns an empty string for a cell that the row lacks. */
    String cell(final int index)
    {
        return index < cells.size() ? cells.get(index) : "";
    }

    long numberCount()
    {
        return cells.stream().filter((cell) -> NUMERIC.matcher(cell).matches()).count();
    }

    /** Tells a row of data from a title or a header. */
    boolean looksLikeData()
    {
        return !isComment && numberCount() >= MIN_NUMBERS;
    }
}
