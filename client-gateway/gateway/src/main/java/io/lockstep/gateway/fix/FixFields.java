package io.lockstep.gateway.fix;

import org.agrona.collections.Int2ObjectHashMap;

import java.util.List;

/** The top level of a received message, or one entry of a repeating group. Immutable once it has been parsed. */
public class FixFields
{
    private final Int2ObjectHashMap<String> values = new Int2ObjectHashMap<>();
    private Int2ObjectHashMap<List<FixFields>> groups;

    FixFields()
    {
    }

    public final boolean has(final int tag)
    {
        return values.containsKey(tag);
    }

    /** Null if the field is absent. */
    public final String optional(final int tag)
    {
        return values.get(tag);
    }

    public final String required(final int tag)
    {
        final String value = values.get(tag);
        if (null == value)
        {
            throw FixRejectException.missing(tag);
        }
        return value;
    }

    public final long requiredLong(final int tag)
    {
        try
        {
            return Long.parseLong(required(tag));
        }
        catch (final NumberFormatException ex)
        {
            throw malformed(tag, "an integer");
        }
    }

    public final long optionalLong(final int tag, final long absent)
    {
        return has(tag) ? requiredLong(tag) : absent;
    }

    /** Whether a Boolean field is there and Y. */
    public final boolean isSet(final int tag)
    {
        return "Y".equals(values.get(tag));
    }

    /** A required UTCTimestamp, in microseconds since the epoch. */
    public final long timeUs(final int tag)
    {
        final long timeUs = UtcTimestamps.parseUs(required(tag));
        if (UtcTimestamps.MALFORMED == timeUs)
        {
            throw malformed(tag, "a UTCTimestamp");
        }
        return timeUs;
    }

    /** The entries of a repeating group; none if it is absent. */
    public final List<FixFields> group(final int countTag)
    {
        return null == groups ? List.of() : groups.getOrDefault(countTag, List.of());
    }

    final void put(final int tag, final String value)
    {
        values.put(tag, value);
    }

    final void putGroup(final int countTag, final List<FixFields> entries)
    {
        if (null == groups)
        {
            groups = new Int2ObjectHashMap<>();
        }
        groups.put(countTag, List.copyOf(entries));
    }

    private FixRejectException malformed(final int tag, final String format)
    {
        return new FixRejectException(
            SessionRejectReason.INCORRECT_DATA_FORMAT, tag,
            "tag " + tag + ": must be " + format + ", not " + values.get(tag));
    }
}
