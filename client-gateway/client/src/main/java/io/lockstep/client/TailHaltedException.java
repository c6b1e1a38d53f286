package io.lockstep.client;

/**
 * Thrown when no node can continue the event stream after the checkpoint: all recordings fail verification at the same
 * position, or all end before the checkpoint. Either committed data was lost or corrupted, or the checkpoint belongs to
 * another chain. No event may be skipped, so an operator must investigate.
 */
public final class TailHaltedException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    /** Creates the exception with a message that lists each node's failure. */
    public TailHaltedException(final String message)
    {
        super(message);
    }
}
