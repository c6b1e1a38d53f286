package io.lockstep.node;

import io.aeron.AeronCounters;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusterCounters;
import io.aeron.driver.MediaDriver;
import io.lockstep.metrics.AeronMetrics;
import io.lockstep.metrics.Scrape;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;

/**
 * Reads the consensus module's counters from the media driver. They stay readable while the driver is open, even after
 * the consensus module has stopped. Thread-safe.
 */
final class NodeCounters
{
    private static final int CLUSTER_ID = 0;

    private final CountersReader counters;

    NodeCounters(final MediaDriver mediaDriver)
    {
        counters = new CountersReader(
            mediaDriver.context().countersMetaDataBuffer(), mediaDriver.context().countersValuesBuffer());
    }

    private long value(final int typeId, final long byDefault)
    {
        final int counterId = ClusterCounters.find(counters, typeId, CLUSTER_ID);
        return CountersReader.NULL_COUNTER_ID == counterId ? byDefault : counters.getCounterValue(counterId);
    }

    void addTo(final Scrape scrape)
    {
        AeronMetrics.add(counters, scrape);
    }

    /** The node's Raft role; CANDIDATE during an election. */
    Cluster.Role role()
    {
        return isElectionClosed() ?
            Cluster.Role.get((int)value(AeronCounters.CLUSTER_NODE_ROLE_TYPE_ID, Cluster.Role.FOLLOWER.code())) :
            Cluster.Role.CANDIDATE;
    }

    boolean isElectionClosed()
    {
        return ElectionState.CLOSED == electionState();
    }

    ElectionState electionState()
    {
        return ElectionState.get(value(AeronCounters.CLUSTER_ELECTION_STATE_TYPE_ID, ElectionState.INIT.code()));
    }

    /** Reads through the driver's mapping, because an agent unmaps its own when it terminates. */
    long valueOf(final AtomicCounter counter)
    {
        return counters.getCounterValue(counter.id());
    }

    /** Whether the node has been a follower or the leader since it started. */
    boolean hasTakenPart()
    {
        return isElectionClosed() || value(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID, 0) > 1;
    }

    long leadershipTermId()
    {
        return value(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID, -1);
    }

    long commitPosition()
    {
        return value(AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, 0);
    }

    long snapshotCount()
    {
        return value(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID, 0);
    }

    /**
     * Requests a cluster-wide snapshot. Returns false if this node is not the leader or the consensus module is busy.
     */
    boolean requestSnapshot()
    {
        final AtomicCounter toggle = ClusterControl.findControlToggle(counters, CLUSTER_ID);
        return null != toggle && ClusterControl.ToggleState.SNAPSHOT.toggle(toggle);
    }
}
