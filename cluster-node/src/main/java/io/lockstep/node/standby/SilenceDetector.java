package io.lockstep.node.standby;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tells a promotion when to stop waiting for an old cluster that does not answer. */
final class SilenceDetector
{
    /** A bad link loses single polls of a leader whose log still arrives. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(3);

    private final int nodeCount;
    private long deadlineNs;

    SilenceDetector(final int nodeCount, final long startNs)
    {
        this.nodeCount = nodeCount;
        deadlineNs = startNs;
    }

    /** @param polledNs {@link SiteMonitor#polledNs()}, read before the reports. */
    boolean isSilent(final long polledNs, final List<NodeReport> reports)
    {
        final NodeReport leader = NodeReport.leader(reports);
        if (null != leader && leader.receivedNs() + GRACE_NS - deadlineNs > 0)
        {
            deadlineNs = leader.receivedNs() + GRACE_NS;
        }
        // A majority that answers is about to elect a leader.
        return polledNs - deadlineNs > 0 && 2 * reports.size() <= nodeCount;
    }
}
