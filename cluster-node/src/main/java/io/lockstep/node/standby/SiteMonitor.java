package io.lockstep.node.standby;

import io.lockstep.node.NodeConfiguration.Member;
import io.lockstep.node.PeerHttpClient;
import io.lockstep.util.Threads;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Polls the status of each node on a thread of its own, so that a silent node delays no other. Thread-safe. */
final class SiteMonitor implements AutoCloseable
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Null for a node that did not answer its last poll. */
    private final AtomicReferenceArray<NodeReport> reports;
    private final AtomicLongArray polledNs;
    private volatile boolean isClosed;

    SiteMonitor(final List<Member> nodes)
    {
        reports = new AtomicReferenceArray<>(nodes.size());
        polledNs = new AtomicLongArray(nodes.size());
        for (int id = 0; id < nodes.size(); id++)
        {
            final int nodeId = id;
            polledNs.set(id, System.nanoTime());
            Threads.daemon("site-monitor-" + id, () -> poll(nodeId, nodes.get(nodeId))).start();
        }
    }

    private void poll(final int nodeId, final Member node)
    {
        while (!isClosed)
        {
            final long requestedNs = System.nanoTime();
            final String status = PeerHttpClient.get(node, "/status");
            reports.set(nodeId, NodeReport.parse(nodeId, status, requestedNs, System.nanoTime(), reports.get(nodeId)));
            polledNs.set(nodeId, requestedNs);
            LockSupport.parkNanos(INTERVAL_NS);
        }
    }

    SitePoll latest()
    {
        // The times are read first, so that no report is older.
        final long oldestNs = IntStream.range(0, polledNs.length()).mapToLong(polledNs::get)
            .reduce((a, b) -> a - b < 0 ? a : b).orElseThrow();
        return new SitePoll(reports.length(), oldestNs,
            IntStream.range(0, reports.length()).mapToObj(reports::get).filter(Objects::nonNull).toList());
    }

    @Override
    public void close()
    {
        isClosed = true;
    }
}
