package io.lockstep.core.reference;

import java.util.List;

/** A difference between the core and the reference model. */
final class Mismatch extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final String what;
    private final String sort;

    Mismatch(final String what, final List<String> expected, final List<String> actual, final Throwable cause)
    {
        super(text(what, expected, actual), cause);
        this.what = what + ": " + firstDifference(expected, actual);
        this.sort = what.split(" ")[0] + firstDifference(expected, actual).replaceAll("=[^ ]*|#[0-9]+", "");
    }

    /** Without values: two of one sort are likely to have one cause. */
    String sort()
    {
        return sort;
    }

    /** Whether all that came out was the same, and still the states were not. */
    boolean isOfState()
    {
        return sort.startsWith("states");
    }

    /** In one line. */
    String what()
    {
        return what;
    }

    private static String firstDifference(final List<String> expected, final List<String> actual)
    {
        for (int i = 0; i < Math.max(expected.size(), actual.size()); i++)
        {
            final String wanted = i < expected.size() ? expected.get(i) : "nothing";
            final String found = i < actual.size() ? actual.get(i) : "nothing";
            if (!wanted.equals(found))
            {
                return words(wanted, found);
            }
        }
        return "";
    }

    /** Only what differs of two lines of the same kind. */
    private static String words(final String wanted, final String found)
    {
        final String[] wantedWords = wanted.split(" ");
        final String[] foundWords = found.split(" ");
        if (!wantedWords[0].equals(foundWords[0]) || wantedWords.length != foundWords.length)
        {
            return foundWords[0] + " in place of " + wantedWords[0];
        }
        final StringBuilder text = new StringBuilder(wantedWords[0]);
        for (int i = 1; i < wantedWords.length; i++)
        {
            if (!wantedWords[i].equals(foundWords[i]))
            {
                text.append(' ').append(foundWords[i]).append(" in place of ").append(wantedWords[i]);
            }
        }
        return text.toString();
    }

    private static String text(final String what, final List<String> expected, final List<String> actual)
    {
        int same = 0;
        while (same < expected.size() && same < actual.size() && expected.get(same).equals(actual.get(same)))
        {
            same++;
        }
        final int from = Math.max(0, same - 3);
        return what + ", from line " + (same + 1) + " of " + expected.size() + " and " + actual.size() +
            "\nreference:\n  " + String.join("\n  ", part(expected, from)) +
            "\ncore:\n  " + String.join("\n  ", part(actual, from));
    }

    private static List<String> part(final List<String> lines, final int from)
    {
        return lines.subList(Math.min(from, lines.size()), Math.min(from + 16, lines.size()));
    }
}
