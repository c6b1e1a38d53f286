package io.lockstep.settings;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Strips the quotes, invisible characters and comments that people and editors accidentally add to a value, and formats
 * values for error messages.
 */
final class ValueSanitizer
{
    private static final int MAX_SHOWN = 200;
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*$", Pattern.DOTALL);
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern BLANK = Pattern.compile("\\p{Zs}");
    private static final String SPACE = "[\\s\\p{Zs}\\p{Cf}]";
    /** The lookbehind avoids quadratic backtracking: each run of spaces is tried once. */
    private static final Pattern EDGES = Pattern.compile("^" + SPACE + "++|(?<!" + SPACE + ")" + SPACE + "++$");
    private static final Map<Character, String> CLOSING_QUOTES = Map.of(
        '"', "\"", '\'', "'", '`', "`", '\u201C', "\u201D\u201C", '\u2018', "\u2019\u2018", '\u201E', "\u201C\u201D",
        '\u00AB', "\u00BB", '\u00BB', "\u00AB");

    private ValueSanitizer()
    {
    }

    /** Removes invisible characters and replaces Unicode spaces by ASCII spaces. */
    static String visible(final String text)
    {
        return BLANK.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ").strip();
    }

    /** Removes whitespace and invisible characters from both ends. */
    static String trimmed(final String text)
    {
        return EDGES.matcher(text).replaceAll("");
    }

    private static boolean isQuoted(final String text)
    {
        return text.length() > 1 &&
            CLOSING_QUOTES.getOrDefault(text.charAt(0), "").indexOf(text.charAt(text.length() - 1)) >= 0;
    }

    static String unquoted(final String text)
    {
        return isQuoted(text) ? text.substring(1, text.length() - 1).strip() : text;
    }

    static String withoutComment(final String text)
    {
        return COMMENT.matcher(text).replaceFirst("").strip();
    }

    /** Formats a value for an error message: truncated, with invisible characters escaped. */
    static String shown(final String text)
    {
        final StringBuilder shown = new StringBuilder();
        text.codePoints().limit(MAX_SHOWN).forEach((codePoint) ->
        {
            final int type = Character.getType(codePoint);
            final boolean isInvisible = Character.CONTROL == type || Character.FORMAT == type ||
                Character.SURROGATE == type || Character.UNASSIGNED == type || Character.LINE_SEPARATOR == type ||
                Character.PARAGRAPH_SEPARATOR == type || Character.SPACE_SEPARATOR == type && ' ' != codePoint;
            if (isInvisible)
            {
                shown.append("\\u{").append(Integer.toHexString(codePoint)).append('}');
            }
            else
            {
                shown.appendCodePoint(codePoint);
            }
        });
        return text.codePointCount(0, text.length()) > MAX_SHOWN ? shown + "..." : shown.toString();
    }
}
