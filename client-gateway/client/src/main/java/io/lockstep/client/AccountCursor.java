package io.lockstep.client;

import org.agrona.DirectBuffer;

import java.util.List;

/** The listener's position in one account's sequence of execution reports. */
final class AccountCursor
{
    final long accountId;
    /**
     * The accountSeq of the last report that was delivered or skipped; {@link ExchangeClient#FROM_SNAPSHOT} until one
     * is known.
     */
    long accountSeq;
    /** Reports up to this accountSeq may have been skipped, so one that arrives late is not a duplicate. */
    long skippedSeq;
    /** For reports up to this accountSeq, only the {@link GapRepairer} knows whether they were delivered. */
    long repairableSeq;
    /**
     * Whether the caller has asked to follow this account, and therefore expects a gateway to replay missed reports.
     */
    boolean isFollowed;
    boolean needsSnapshot;
    /** Whether the client still needs the account's last accountSeq from the leader. */
    boolean needsProbe;
    /** Whether the session is new, so that the next message may reveal that a restore has rolled the account back. */
    boolean isNewSession;
    /** A cluster session of the history to which {@link #accountSeq} belongs; 0 if none is known. */
    long sessionId;
    /** A snapshot that waits for the reports up to {@link #snapshotSeq}; usually null. */
    List<DirectBuffer> snapshot;
    long snapshotSeq;

    AccountCursor(final long accountId, final long accountSeq)
    {
        this.accountId = accountId;
        this.accountSeq = accountSeq;
    }
}
