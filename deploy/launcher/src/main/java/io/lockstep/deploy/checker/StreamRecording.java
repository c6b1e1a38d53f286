package io.lockstep.deploy.checker;

import java.util.ArrayList;
import java.util.List;

/** The messages of one subscription to an account's stream. One thread writes it; others read it after its end. */
final class StreamRecording
{
    /** @param fill null unless the report tells a trade. */
    record Report(long eventSeq, String executionType, OrderFacts facts, Fill fill)
    {
    }

    record BalanceUpdate(int assetId, long delta)
    {
    }

    record ListStatus(long listId, boolean isDone)
    {
    }

    final long accountId;
    final List<Report> reports = new ArrayList<>();
    final List<Balance> positions = new ArrayList<>();
    final List<BalanceUpdate> updates = new ArrayList<>();
    final List<ListStatus> lists = new ArrayList<>();
    /** When the subscription was confirmed. */
    volatile long subscribedNs = Long.MAX_VALUE;
    /** True if it lasted until the account's last order was reported, or should have been. */
    volatile boolean isUnbroken;

    StreamRecording(final long accountId)
    {
        this.accountId = accountId;
    }
}
