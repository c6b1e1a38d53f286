package io.lockstep.gateway.fix;

import java.nio.charset.StandardCharsets;

/**
 * The body of a message to send. Fields appear in the order of the calls, so a repeating group is its count followed by
 * its entries. One writer can be sent to many sessions of its profile.
 */
public final class FixWriter
{
    static final char SOH = '\u0001';

    private final FixProfile profile;
    private final String type;
    private final StringBuilder body = new StringBuilder(256);
    private volatile Encoded encoded;

    private record Encoded(int chars, byte[] bytes)
    {
    }

    public FixWriter(final FixProfile profile, final String msgType)
    {
        this.profile = profile;
        this.type = msgType;
    }

    /**
     * Leaves the field out if the value is null or empty, which FIX cannot express. Control characters become question
     * marks: a text from another interface may contain SOH, which would end the field and begin a forged one.
     */
    public FixWriter add(final int tag, final CharSequence value)
    {
        if (null != value && value.length() > 0)
        {
            body.append(tag).append('=');
            for (int i = 0; i < value.length(); i++)
            {
                body.append(printable(value.charAt(i)));
            }
            body.append(SOH);
        }
        return this;
    }

    public FixWriter add(final int tag, final long value)
    {
        body.append(tag).append('=').append(value).append(SOH);
        return this;
    }

    public FixWriter add(final int tag, final char value)
    {
        body.append(tag).append('=').append(printable(value)).append(SOH);
        return this;
    }

    public FixWriter add(final int tag, final boolean value)
    {
        return add(tag, value ? 'Y' : 'N');
    }

    /** Adds a UTCTimestamp with the precision of the profile. */
    public FixWriter addTime(final int tag, final long epochUs)
    {
        UtcTimestamps.append(body.append(tag).append('='), epochUs, profile);
        body.append(SOH);
        return this;
    }

    public String type()
    {
        return type;
    }

    /** The fields in UTF-8. The array is shared, and never changes. */
    byte[] bytes()
    {
        Encoded current = encoded;
        if (null == current || current.chars() != body.length())
        {
            current = new Encoded(body.length(), body.toString().getBytes(StandardCharsets.UTF_8));
            encoded = current;
        }
        return current.bytes();
    }

    /** The type and the fields, with a bar for each SOH. */
    @Override
    public String toString()
    {
        return "35=" + type + '|' + body.toString().replace(SOH, '|');
    }

    private static char printable(final char c)
    {
        return Character.isISOControl(c) ? '?' : c;
    }
}
