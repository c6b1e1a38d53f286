package io.lockstep.sbe.archive;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an archive file. The events determine it, so writers of the same history choose the same name, and
 * writers of different histories never do.
 *
 * @param term the term of the event stream in which the first event lies.
 * @param firstSeq the eventSeq of the first event.
 * @param firstHash the chain hash of the first event.
 * @param lastHash the chain hash of the last event, which is the first event of the next file.
 */
public record EventFileName(long term, long firstSeq, long firstHash, long lastHash)
{
    private static final Pattern NAME =
        Pattern.compile("(\\d{9})-([1-9]\\d{0,17})-([0-9a-f]{16})-([0-9a-f]{16})\\.events");

    /** Returns null if the text is not such a name. */
    public static EventFileName parse(final String text)
    {
        final Matcher name = NAME.matcher(text);
        return !name.matches() ? null : new EventFileName(
            Long.parseLong(name.group(1)), Long.parseLong(name.group(2)),
            Long.parseUnsignedLong(name.group(3), 16), Long.parseUnsignedLong(name.group(4), 16));
    }

    /** The glob that matches the names of a term's files which end with this hash. */
    static String glob(final long term, final long lastHash)
    {
        return digits(term, 9) + "-*-" + String.format("%016x", lastHash) + ".events";
    }

    /** Pads with zeros. A format string would use the digits of the default locale. */
    static String digits(final long number, final int count)
    {
        final String text = Long.toString(number);
        return "0".repeat(Math.max(0, count - text.length())) + text;
    }

    @Override
    public String toString()
    {
        return digits(term, 9) + '-' + firstSeq + String.format("-%016x-%016x.events", firstHash, lastHash);
    }
}
