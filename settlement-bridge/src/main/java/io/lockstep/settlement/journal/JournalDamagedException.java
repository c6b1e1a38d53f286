package io.lockstep.settlement.journal;

/** The journal is corrupt. It is discarded and fetched again from the cluster's recording. */
public final class JournalDamagedException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    public JournalDamagedException(final String message)
    {
        super(message);
    }
}
