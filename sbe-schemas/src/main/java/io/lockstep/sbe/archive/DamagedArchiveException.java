package io.lockstep.sbe.archive;

import java.io.IOException;

/** A file of the event archive is missing, truncated, changed or foreign. The message names it. */
public final class DamagedArchiveException extends IOException
{
    private static final long serialVersionUID = 1L;

    public DamagedArchiveException(final String message)
    {
        super(message);
    }
}
