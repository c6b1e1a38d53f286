package io.lockstep.settings;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the {@link Properties} format and records each key's line number for error messages. Escapes, separators and
 * continuation lines work as they do in {@link Properties}.
 */
public final class PropertiesParser
{
    private static final String BLANKS = " \t\f";
    private static final Pattern UNESCAPED_ENTRY =
        Pattern.compile("[ \t\f]*+(?![#!])([^=: \t\f\r\n\\\\]++)[ \t\f]*+[=:]?+([^\\\\]*+)");
    private static final Pattern LINE = Pattern.compile("[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+");

    /**
     * One key with its value.
     *
     * @param key as typed.
     * @param value without surrounding whitespace.
     * @param place file and line, or empty for a value that is not from a file.
     * @param isRemarked whether an unescaped {@code #} follows whitespace, which looks like a trailing comment.
     */
    public record Entry(String key, String value, String place, boolean isRemarked)
    {
        /** Whether the value has quotes, invisible characters or a trailing comment that may be unintended. */
        public boolean isDecorated()
        {
            return isRemarked && !ValueSanitizer.withoutComment(value).equals(value) ||
                !ValueSanitizer.unquoted(ValueSanitizer.trimmed(value)).equals(value);
        }

        /** Returns an exception whose message names this entry's key, file and line. */
        public SettingsException error(final String message)
        {
            final String where = place.isEmpty() ? "" : " (" + place + ")";
            return new SettingsException(ValueSanitizer.shown(key) + ": " + message + where);
        }
    }

    private PropertiesParser()
    {
    }

    /**
     * Returns the entries in file order. Of two with the same key, the later one wins.
     *
     * @throws SettingsException when a line is malformed.
     */
    public static List<Entry> parse(final TextFile file)
    {
        final List<Entry> entries = new ArrayList<>();
        final List<String> lines = file.lines();
        for (int i = 0; i < lines.size(); i++)
        {
            final int number = i + 1;
            if (!isComment(lines.get(i)))
            {
                final StringBuilder text = new StringBuilder(lines.get(i));
                while (isContinued(lines.get(i)) && i + 1 < lines.size())
                {
                    i++;
                    text.append('\n').append(lines.get(i));
                }
                file.require(number, text.toString());
                add(entries, text.toString(), file.place(number));
            }
        }
        return entries;
    }

    private static void add(final List<Entry> entries, final String text, final String place)
    {
        final boolean isRemarked = text.contains(" #") || text.contains("\t#");
        // Fast path: Properties.load allocates 18 KB per call, and a key file has several entries per key.
        final Matcher unescaped = UNESCAPED_ENTRY.matcher(text);
        if (unescaped.matches())
        {
            entries.add(new Entry(unescaped.group(1), unescaped.group(2).strip(), place, isRemarked));
            return;
        }
        final Properties properties = new Properties();
        try
        {
            properties.load(new StringReader(text));
        }
        catch (final IllegalArgumentException ex)
        {
            throw new SettingsException(place + ": \\u needs four hexadecimal digits; write \\\\ for a backslash");
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        // Properties reads a lone backslash at the end of a file as an empty key, but only with some line endings.
        properties.remove("", "");
        for (final String key : properties.stringPropertyNames())
        {
            entries.add(new Entry(key, properties.getProperty(key).strip(), place, isRemarked));
        }
    }

    /** Removes the entries whose key matches, and leaves all other characters of the text unchanged. */
    public static String without(final String text, final Predicate<String> isUnwanted)
    {
        final StringBuilder rest = new StringBuilder(text.length());
        final List<String> lines = LINE.matcher(text).results().map(MatchResult::group).toList();
        for (int i = 0; i < lines.size(); i++)
        {
            final StringBuilder entry = new StringBuilder(lines.get(i));
            if (!isComment(withoutEnd(lines.get(i))))
            {
                while (isContinued(withoutEnd(lines.get(i))) && i + 1 < lines.size())
                {
                    i++;
                    entry.append(lines.get(i));
                }
            }
            if (!hasKey(entry.toString(), isUnwanted))
            {
                rest.append(entry);
            }
        }
        return rest.toString();
    }

    private static String withoutEnd(final String line)
    {
        int end = line.length();
        while (end > 0 && ('\n' == line.charAt(end - 1) || '\r' == line.charAt(end - 1)))
        {
            end--;
        }
        return line.substring(0, end);
    }

    private static boolean hasKey(final String entry, final Predicate<String> isUnwanted)
    {
        final List<Entry> entries = new ArrayList<>();
        add(entries, entry, "");
        return entries.stream().map(Entry::key).anyMatch(isUnwanted);
    }

    private static boolean isComment(final String line)
    {
        int start = 0;
        while (start < line.length() && BLANKS.indexOf(line.charAt(start)) >= 0)
        {
            start++;
        }
        return start == line.length() || '#' == line.charAt(start) || '!' == line.charAt(start);
    }

    private static boolean isContinued(final String line)
    {
        int end = line.length();
        while (end > 0 && '\\' == line.charAt(end - 1))
        {
            end--;
        }
        return 0 != (line.length() - end) % 2;
    }

    /** Escapes a value so that it is read back unchanged after {@code =}. */
    public static String escape(final String value)
    {
        final StringBuilder text = new StringBuilder(value.length());
        for (final int character : value.codePoints().toArray())
        {
            switch (character)
            {
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case '\f' -> text.append("\\f");
                case '#' -> text.append("\\#");
                case ' ' -> text.append(text.isEmpty() ? "\\ " : " ");
                // A text file can hold neither a zero byte nor an unpaired surrogate.
                default -> text.append(0 == character || Character.SURROGATE == Character.getType(character) ?
                    String.format("\\u%04x", character) : Character.toString(character));
            }
        }
        return text.toString();
    }
}
