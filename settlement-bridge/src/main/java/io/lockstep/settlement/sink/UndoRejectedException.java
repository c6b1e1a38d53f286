package io.lockstep.settlement.sink;

/** A store cannot undo a lost history exactly, and must be rebuilt instead. Nothing has been deleted. */
public final class UndoRejectedException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public UndoRejectedException(final String reason)
    {
        super(reason);
    }
}
