package io.lockstep.gateway.fix;

import io.lockstep.gateway.error.ApiException;

/** A message is to be answered with a session-level Reject. It has no stack trace, because it is not a bug. */
public final class FixRejectException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final SessionRejectReason reason;
    private final int tag;

    public FixRejectException(final SessionRejectReason reason, final int tag, final String text)
    {
        super(ApiException.abbreviate(text), null, false, false);
        this.reason = reason;
        this.tag = tag;
    }

    public static FixRejectException invalid(final int tag, final String text)
    {
        return new FixRejectException(SessionRejectReason.VALUE_IS_INCORRECT, tag, text);
    }

    public static FixRejectException missing(final int tag)
    {
        return new FixRejectException(SessionRejectReason.REQUIRED_TAG_MISSING, tag, "tag " + tag + ": is required");
    }

    public SessionRejectReason reason()
    {
        return reason;
    }

    /** Whether the Reject names the tag. It also names an invalid tag number, unless the tag is not numeric at all. */
    boolean namesTag()
    {
        return tag > 0 || SessionRejectReason.INVALID_TAG_NUMBER == reason && Frame.NO_NUMBER != tag;
    }

    public int tag()
    {
        return tag;
    }
}
