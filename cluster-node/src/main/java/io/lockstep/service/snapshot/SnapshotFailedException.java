package io.lockstep.service.snapshot;

/**
 * Thrown when a snapshot cannot be written. The state is unchanged, so the node continues, and a restart uses an older
 * snapshot.
 */
public final class SnapshotFailedException extends RuntimeException
{
    private static final long serialVersionUID = 1;

    public SnapshotFailedException(final String message)
    {
        super(message);
    }
}
