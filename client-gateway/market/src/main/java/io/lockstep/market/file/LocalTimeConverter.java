package io.lockstep.market.file;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.concurrent.TimeUnit;

/**
 * Converts the local times of one symbol's rows to UTC. An hour repeats when daylight saving time ends, and the order
 * of the rows tells its two passes apart. Not thread-safe.
 */
final class LocalTimeConverter
{
    private static final long NONE = Long.MIN_VALUE;

    private final ZoneRules rules;
    private final long minStepUs;
    private long previousLine = NONE;
    private long previousUs = NONE;
    private boolean isNewestFirst;

    /** @param hasCandles two candles never have the same time, but two trades may. */
    LocalTimeConverter(final ZoneId zone, final boolean hasCandles)
    {
        rules = zone.getRules();
        minStepUs = hasCandles ? 1 : 0;
    }

    /** Takes the rows in the file's order. A row may be converted again. */
    long timeUs(final long line, final long localUs)
    {
        if (line != previousLine)
        {
            final long timeUs = NONE == previousUs ? firstUs(localUs) : nextUs(localUs);
            isNewestFirst = NONE == previousUs || timeUs == previousUs ? isNewestFirst : timeUs < previousUs;
            previousLine = line;
            previousUs = timeUs;
        }
        return previousUs;
    }

    /**
     * Converts a local time that may occur twice. Returns its first occurrence, or the second if the first is before
     * the bound.
     */
    long notBeforeUs(final long localUs, final long boundUs)
    {
        return firstUs(localUs) >= boundUs ? firstUs(localUs) : secondUs(localUs);
    }

    private long nextUs(final long localUs)
    {
        final boolean isSecondEarlier = secondUs(localUs) <= previousUs - minStepUs;
        if (isNewestFirst)
        {
            return isSecondEarlier ? secondUs(localUs) : firstUs(localUs);
        }
        return notBeforeUs(localUs, previousUs + minStepUs);
    }

    private long firstUs(final long localUs)
    {
        return minus(localUs, rules.getOffset(local(localUs)));
    }

    private long secondUs(final long localUs)
    {
        final ZoneOffsetTransition transition = rules.getTransition(local(localUs));
        return null != transition && transition.isOverlap() ?
            minus(localUs, transition.getOffsetAfter()) : firstUs(localUs);
    }

    private static LocalDateTime local(final long localUs)
    {
        return LocalDateTime.ofInstant(Segment.instant(localUs), ZoneOffset.UTC);
    }

    private static long minus(final long localUs, final ZoneOffset offset)
    {
        return localUs - TimeUnit.SECONDS.toMicros(offset.getTotalSeconds());
    }
}
