package io.lockstep.service;

import io.lockstep.restore.LogPoint;

/** The service has thrown while it applied a log entry. Every replay of that entry is likely to throw too. */
public final class FatalEntryException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    private final transient LogPoint point;
    private final String details;

    FatalEntryException(final LogPoint point, final String details, final Throwable cause)
    {
        super("the entry at log position " + point + " has stopped the node: " + cause, cause);
        this.point = point;
        this.details = details;
    }

    public LogPoint point()
    {
        return point;
    }

    /** Lines that describe the entry and the service's state, without secrets. */
    public String details()
    {
        return details;
    }
}
