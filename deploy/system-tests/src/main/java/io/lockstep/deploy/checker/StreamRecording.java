package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.List;

/**
 * The messages received on one subscription to a user data stream, or on one FIX session. One thread writes it;
 * others read it after the subscription ends.
 */
final class StreamRecording
{
    /** An execution report. {@code fill} is null unless it reports a trade. */
    record Report(long eventSeq, String executionType, OrderSnapshot facts, Fill fill)
    {
    }

    record BalanceUpdate(int assetId, long delta)
    {
    }

    record ListStatus(long listId, boolean isDone)
    {
    }

    final long accountId;
    /** A FIX session has only execution reports, in the form of {@link FixMapper#expected}. */
    final boolean isFix;
    final List<Report> reports = new ArrayList<>();
    final List<Balance> positions = new ArrayList<>();
    final List<BalanceUpdate> updates = new ArrayList<>();
    final List<ListStatus> lists = new ArrayList<>();
    /** When the subscription was confirmed. */
    volatile long subscribedNs = Long.MAX_VALUE;
    /** True if the connection stayed open until the end of the run, so that no report may be missing. */
    volatile boolean isUnbroken;

    StreamRecording(final long accountId)
    {
        this(accountId, false);
    }

    StreamRecording(final long accountId, final boolean isFix)
    {
        this.accountId = accountId;
        this.isFix = isFix;
    }
}
