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
        return new VerifierFindings(sum(EVENTS, verifierLines), sum(MISSING, verifierLines),
            sum(REPEATS, verifierLines), sum(WRONG, verifierLines));
    }

    /** Whether the verifier could not read a store, which makes its result inconclusive. */
    static boolean isUnread(final List<String> verifierLines)
    {
        return verifierLines.stream().anyMatch((line) -> UNREAD.matcher(line).find());
    }

    private static long sum(final Pattern pattern, final List<String> lines)
    {
        return lines.stream().map(pattern::matcher).filter(Matcher::find)
            .mapToLong((match) -> Long.parseLong(match.group(1))).sum();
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
