package io.lockstep.deploy.monitoring;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The alert rules with every duration divided by one factor, so that tests need not wait for hours. Thresholds are
 * unchanged: counts, ratios, rates and latencies.
 */
final class ShortRules
{
    /** Scrapes must come as much faster as the rules look back shorter. */
    static final int FACTOR = 15;

    private static final Pattern DURATION = Pattern.compile("(?<=\\[|\\boffset |\\bfor: )(\\d+)([smhd])\\b");
    /** The rules write days as so many seconds. */
    private static final int DAY_SECONDS = 86_400;

    private ShortRules()
    {
    }

    static String of(final String rules)
    {
        return DURATION.matcher(rules).replaceAll((duration) -> milliseconds(duration) / FACTOR + "ms")
            .replaceAll("\\b" + DAY_SECONDS + "\\b", Integer.toString(DAY_SECONDS / FACTOR));
    }

    private static long milliseconds(final MatchResult duration)
    {
        final long seconds = switch (duration.group(2))
        {
            case "s" -> 1;
            case "m" -> 60;
            case "h" -> 3_600;
            default -> DAY_SECONDS;
        };
        return 1_000 * seconds * Long.parseLong(duration.group(1));
    }
}
