package io.lockstep.projection.compact;

/** A block or page is missing, fails its checksum, or has a format that this release does not know. */
public final class DamagedRowException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public DamagedRowException(final String message)
    {
        super(message);
    }
}
