package io.lockstep.tools;

import java.math.BigDecimal;

/** A FIX message from the gateway. A tag that repeats has its first value. */
public record FixReply(String text)
{
    /** Returns null if the message lacks the tag. */
    public String get(final int tag)
    {
        final String opening = "\u0001" + tag + '=';
        final int at = text.indexOf(opening);
        return at < 0 ? null : text.substring(at + opening.length(), text.indexOf('\u0001', at + 1));
    }

    /** Returns 0 if the message lacks the tag. */
    public BigDecimal decimal(final int tag)
    {
        final String value = get(tag);
        return null == value ? BigDecimal.ZERO : new BigDecimal(value);
    }

    /** Returns 0 if the message lacks the tag. */
    public long number(final int tag)
    {
        return decimal(tag).longValueExact();
    }

    public String type()
    {
        return get(35);
    }

    /** The API's error code, with which the Text (58) of a reject starts; 0 for none. */
    public int errorCode()
    {
        final String reason = get(58);
        return null == reason || !reason.matches("(?s)-\\d{4}\\b.*") ? 0 : Integer.parseInt(reason.substring(0, 5));
    }

    @Override
    public String toString()
    {
        return text.replace('\u0001', '|');
    }
}
