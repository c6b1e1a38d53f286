package io.lockstep.client;

import org.agrona.DirectBuffer;

import java.util.List;

/** How far the listener has got in one account's reports. */
final class AccountCursor
{
    final long accountId;
    /** The last report that was delivered or given up; {@link ExchangeClient#FROM_SNAPSHOT} until one is known. */
    long accountSeq;
    /** Reports up to here may have been given up, so a late one is no duplicate. */
    long skippedSeq;
    /** Up to here, only the {@link GapRepairer} knows whether a report was delivered. */
    long repairableSeq;
    /** Whether the caller has named the account, and so expects a gateway. */
    boolean isFollowed;
    boolean needsSnapshot;
    /** Whether the leader has yet to name the account's last report. */
    boolean needsProbe;
    /** Whether the next message may show that a restore has taken the account back. */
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
