package io.lockstep.settlement.loss;

import io.aeron.archive.client.AeronArchive;
import io.lockstep.client.Checkpoint;
import io.lockstep.client.SnapshotRecording;
import io.lockstep.settlement.export.EventReplayer;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.verify.NodeArchiveReader;

import java.util.ArrayList;
import java.util.List;

/** The snapshots and events of the running nodes. Calls block. Single-threaded. */
final class ClusterHistorySource implements RestoredHistory.Source, AutoCloseable
{
    private final EventReplayer replayer;
    private final String egressHost;
    private List<HistoryStart> snapshots;

    ClusterHistorySource(final SettlementConfiguration configuration)
    {
        replayer = new EventReplayer(configuration);
        egressHost = configuration.clusterEgressHost();
    }

    @Override
    public List<HistoryStart> snapshots()
    {
        if (null == snapshots)
        {
            snapshots = fetchSnapshots();
        }
        return snapshots;
    }

    /** A restore gives all nodes the same snapshots, so one node is enough. */
    private List<HistoryStart> fetchSnapshots()
    {
        final List<HistoryStart> whole = new ArrayList<>();
        for (final NodeArchiveReader node : replayer.nodes())
        {
            try (AeronArchive archive = node.connect())
            {
                for (final SnapshotRecording recording : SnapshotRecording.newestFirst(archive))
                {
                    final HistoryStart snapshot = new HistoryStart();
                    recording.replay(egressHost, snapshot::onRecord, snapshot::isWhole);
                    if (snapshot.isWhole())
                    {
                        whole.add(snapshot);
                    }
                }
                break;
            }
            catch (final RuntimeException ex)
            {
                System.err.println("passing over a node's snapshots: " + ex.getMessage());
            }
        }
        return whole;
    }

    @Override
    public void readAfter(final Checkpoint last, final EventReplayer.Reader reader) throws Exception
    {
        System.err.println("reading the cluster's events from event " + (last.eventSeq() + 1));
        replayer.readAfter(last, reader);
    }

    @Override
    public boolean continues(final Checkpoint last)
    {
        return replayer.continues(last);
    }

    @Override
    public void close()
    {
        replayer.close();
    }
}
