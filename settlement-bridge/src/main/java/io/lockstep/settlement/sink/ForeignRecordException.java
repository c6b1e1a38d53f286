package io.lockstep.settlement.sink;

/** A topic holds a record that no bridge has written. */
public final class ForeignRecordException extends IllegalArgumentException
{
    private static final long serialVersionUID = 1L;

    public ForeignRecordException(final String message)
    {
        super(message);
    }
}
