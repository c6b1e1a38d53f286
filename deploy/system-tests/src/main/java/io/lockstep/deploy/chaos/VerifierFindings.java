package io.lockstep.deploy.chaos;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts parsed from the verifier's output.
 *
 * @param events recorded by the nodes; 0 if the verifier did not report it.
 * @param lost missing from a store.
 * @param doubled duplicate records.
 * @param differ records and rows with wrong content.
 */
record VerifierFindings(long events, long lost, long doubled, long differ)
{
    /** The value before the first verification. */
    static final VerifierFindings NOT_VERIFIED = new VerifierFindings(0, 0, 0, 0);

    private static final Pattern EVENTS = Pattern.compile("all: \\d+ checks, (\\d+) events");
    private static final Pattern UNREAD = Pattern.compile("^FAIL +(kafka|cql) readable: ");
    private static final Pattern MISSING = Pattern.compile("(\\d+) missing");
    private static final Pattern REPEATS = Pattern.compile("(\\d+) repeats");
    private static final Pattern WRONG = Pattern.compile("(\\d+) wrong");

    static VerifierFindings in(final List<String> verifierLines)
    {
        long events = 0;
        long lost = 0;
        long doubled = 0;
        long differ = 0;
        for (final String line : verifierLines)
        {
            events += number(EVENTS, line);
            lost += number(MISSING, line);
            doubled += number(REPEATS, line);
            differ += number(WRONG, line);
        }
        return new VerifierFindings(events, lost, doubled, differ);
    }

    /** Whether the verifier could not read a store, which makes its result inconclusive. */
    static boolean isUnread(final List<String> verifierLines)
    {
        return verifierLines.stream().anyMatch((line) -> UNREAD.matcher(line).find());
    }

    private static long number(final Pattern pattern, final String line)
    {
        final Matcher matcher = pattern.matcher(line);
        return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
    }

    boolean isNone()
    {
        return events > 0 && 0 == lost && 0 == doubled && 0 == differ;
    }

    @Override
    public String toString()
    {
        return events + " events, lost " + lost + ", doubled " + doubled + ", rows that differ " + differ;
    }
}
