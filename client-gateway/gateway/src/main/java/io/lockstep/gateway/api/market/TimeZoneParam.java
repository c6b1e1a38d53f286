package io.lockstep.gateway.api.market;

import io.lockstep.gateway.api.Params;
import io.lockstep.gateway.error.ApiErrors;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the parameter {@code timeZone}: an offset from UTC in hours, or in hours and minutes. Stateless. */
final class TimeZoneParam
{
    /** A plus sign that is not percent-encoded arrives as a space. */
    private static final Pattern OFFSET = Pattern.compile("([ +-]?)([0-9]{1,2})(?::([0-5][0-9]))?");
    private static final int MIN_MINUTES = -12 * 60;
    private static final int MAX_MINUTES = 14 * 60;

    private TimeZoneParam()
    {
    }

    /** The offset from UTC; 0 if the parameter is absent. */
    static long offsetMs(final Params params)
    {
        final String text = params.optional("timeZone");
        if (null == text)
        {
            return 0;
        }
        final Matcher offset = OFFSET.matcher(text);
        if (offset.matches())
        {
            final int minutes = 60 * Integer.parseInt(offset.group(2)) +
                (null == offset.group(3) ? 0 : Integer.parseInt(offset.group(3)));
            final int ahead = "-".equals(offset.group(1)) ? -minutes : minutes;
            if (ahead >= MIN_MINUTES && ahead <= MAX_MINUTES)
            {
                return TimeUnit.MINUTES.toMillis(ahead);
            }
        }
        throw ApiErrors.invalid("timeZone", "must be -12:00 to +14:00, such as 8 or 05:45, not " + text);
    }
}
