package io.lockstep.settlement.verify;

import java.time.Instant;

/** A stored row, accessed by column name. */
@FunctionalInterface
public interface Fields
{
    /** Sentinel that {@link #number} returns for a null column. */
    long MISSING = Long.MIN_VALUE;

    /** Returns the column's value, or null. */
    Object get(String column);

    /** Returns a number as is, a boolean as 0 or 1, and a timestamp in milliseconds. */
    default long number(final String column)
    {
        final Object value = get(column);
        if (value instanceof Number number)
        {
            return number.longValue();
        }
        if (value instanceof Boolean flag)
        {
            return flag ? 1 : 0;
        }
        if (value instanceof Instant time)
        {
            return time.toEpochMilli();
        }
        return MISSING;
    }

    /** Returns the column as text, or an empty string if it is null. */
    default String text(final String column)
    {
        final Object value = get(column);
        return null == value ? "" : value.toString();
    }
}
