package io.lockstep.node;

import io.lockstep.node.integrity.CatchUpMarker;
import io.lockstep.node.integrity.Finding;
import io.lockstep.node.integrity.Finding.State;
import io.lockstep.node.integrity.SetAsideStore;
import io.lockstep.node.integrity.TruncationGuard;
import io.lockstep.node.integrity.Watermark;
import io.lockstep.node.storage.HistoryMarker;
import io.lockstep.node.storage.NodeRebuilder;
import io.lockstep.node.storage.RestoreGuard;
import io.lockstep.restore.CreationMarker;
import io.lockstep.restore.NodeDataCopier;
import io.lockstep.status.NodeStatus;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a node may start on its data. Intact data may, and so may an empty folder if no peer has a log. A
 * node that has lost data waits until the others have elected a leader without it, because that leader has every
 * committed entry. It then sets its data aside, and {@linkplain CatchUpMarker catches up} before it votes. So
 * does a node whose log ends before the leader's begins.
 * <p>
 * One thread polls; any thread may read the standing.
 */
final class DataGate
{
    private static final long REPAIR_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String DAMAGE_KEY = "data.dir";

    private final NodeConfiguration configuration;
    private final NodeStorage storage;
    private final Path dataDir;
    private final CatchUpMarker marker;
    private final CreationMarker creation;
    /** The peers that had a log when they last answered, by their index among the peers. */
    private final Set<Integer> peersWithLog = new HashSet<>();
    private long nextRepairNs;
    private long seenPosition;
    private volatile Finding finding;

    DataGate(final NodeConfiguration configuration, final NodeStorage storage)
    {
        this.configuration = configuration;
        this.storage = storage;
        dataDir = configuration.dataDir();
        marker = new CatchUpMarker(dataDir);
        creation = new CreationMarker(dataDir);
    }

    /**
     * The state that the node reports to its peers. It is DAMAGED until the data is verified, so that the node is not
     * mistaken for an empty one.
     */
    String standing()
    {
        final Finding current = finding;
        if (null == current || marker.isOfLoss())
        {
            return ElectionJoinGate.DAMAGED;
        }
        if (State.EMPTY == current.state() || State.INTACT == current.state() && 0 == current.logEnd())
        {
            return ElectionJoinGate.EMPTY;
        }
        return State.INTACT == current.state() && !marker.exists() ? ElectionJoinGate.STARTS : ElectionJoinGate.DAMAGED;
    }

    /**
     * Call it before the peers can ask whether this node has a log. An unverified node reports DAMAGED, so the
     * peers of a new cluster would assume a log, and wait for this empty node.
     */
    void verifyIfEmpty()
    {
        if (!hasFiles())
        {
            repair();
        }
    }

    private boolean hasFiles()
    {
        return NodeDataCopier.FOLDERS.stream().map(dataDir::resolve).anyMatch(Files::exists) ||
            Files.exists(dataDir.resolve(Watermark.FILE));
    }

    /** Verifies the data, and repairs what the peers allow. It does nothing if that is done, or was just tried. */
    void repair()
    {
        if (null != finding && (State.INTACT == finding.state() || System.nanoTime() - nextRepairNs < 0))
        {
            return;
        }

        final long beginNs = System.nanoTime();
        RestoreGuard.requireInstalled(dataDir);
        NodeRebuilder.discardIncomplete(dataDir);
        finding = storage.newRepairer().repair();
        // Wait at least as long as this attempt took, so that a long log is not read continuously.
        nextRepairNs = System.nanoTime() + Math.max(REPAIR_INTERVAL_NS, System.nanoTime() - beginNs);
    }

    /**
     * Prepares the data for a start, if it can.
     *
     * @param others the standing of each peer; empty for one that does not answer.
     * @param mayWait false if an empty node must start without a leader. It then waits inside the election.
     * @return why the node must not start; null if it may.
     */
    String poll(final List<String> others, final boolean mayWait)
    {
        repair();
        final String obstacle = switch (finding.state())
        {
            case INTACT -> pollIntact();
            case EMPTY -> pollEmpty(others, mayWait);
            case TAIL_LOST, LOST -> pollLost(finding);
            case HISTORY_LOST -> "has stopped, because " + finding.description();
        };
        if (null == obstacle)
        {
            storage.status().onIntact(DAMAGE_KEY);
        }
        return obstacle;
    }

    /**
     * Compares intact data with the peers. An outdated copy of the whole folder is consistent in itself, so no local
     * check can detect it.
     */
    private String pollIntact()
    {
        final NodeStatus leader = leaderStatus();
        if (isAheadOf(leader))
        {
            final String conflict = TruncationGuard.describeConflict(dataDir, finding.committedPosition());
            storage.status().onDamage(DAMAGE_KEY, conflict);
            return "does not join, because " + conflict;
        }

        final String gap = PurgedLogDetector.findGap(configuration, leader, finding::logEnd);
        if (null != gap)
        {
            return pollBehind(leader, gap);
        }

        seenPosition = Math.max(seenPosition, storage.positionSeenByPeers());
        if (seenPosition <= finding.logEnd() || marker.exists())
        {
            return null;
        }
        return pollLost(Finding.lost("the log ends at position " + finding.logEnd() + ", but a peer has seen this " +
            "node at " + seenPosition + ", so the folder is an old one", finding.committedPosition()));
    }

    /**
     * Rebuilds a node whose log ends before the leader's begins. Nothing is damaged, but the node discards entries that
     * it has acknowledged, so it is marked as having lost them.
     */
    private String pollBehind(final NodeStatus leader, final String gap)
    {
        final String obstacle = obstacleToCopy(leader, finding);
        if (null != obstacle)
        {
            return "cannot catch up: " + gap + ". " + obstacle;
        }

        NodeLog.LOG.warn("node {} rebuilds itself, because {}", configuration.nodeId(), gap);
        new VoteKeeper(dataDir).keep();
        marker.markLoss(gap);
        setAside();
        finding = Finding.EMPTY;
        return null;
    }

    private boolean isAheadOf(final NodeStatus leader)
    {
        // Skip a leader of another restore: RestoreGuard reports that case with the right advice.
        return null != leader && !RestoreGuard.isOfOtherRestore(dataDir, leader.raft().restoreId()) &&
            (committedPosition(leader) < finding.committedPosition() ||
            null != finding.lastCommitted() &&
            finding.lastCommitted().isContradictedBy(NodeStorage.peersOf(configuration), RestoreGuard.id(dataDir)));
    }

    private String pollEmpty(final List<String> others, final boolean mayWait)
    {
        for (int peer = 0; peer < others.size(); peer++)
        {
            if (ElectionJoinGate.EMPTY.equals(others.get(peer)))
            {
                peersWithLog.remove(peer);
            }
            else if (ElectionJoinGate.hasLog(others.get(peer)))
            {
                peersWithLog.add(peer);
            }
        }

        final boolean mayCreate = configuration.peers().createsCluster() || creation.exists();
        if (peersWithLog.isEmpty() && !marker.isOfLoss() && mayCreate)
        {
            return null;
        }
        if (mayWait && null == leaderStatus())
        {
            return peersWithLog.isEmpty() && !marker.isOfLoss() ?
                "has no data, and start.creates.cluster is false. Mount its disk, or run: lockstep restore BACKUP. " +
                "Only for a new exchange, run: touch " + dataDir.resolve(CreationMarker.FILE) :
                "has no data, but the cluster has a log. Mount its disk, if that is missing. " + advice();
        }
        setAside();
        marker.markLoss("the node had no data");
        return null;
    }

    private String pollLost(final Finding loss)
    {
        storage.status().onDamage(DAMAGE_KEY, loss.description());
        final NodeStatus leader = leaderStatus();
        final String obstacle = null == leader ? advice() : obstacleToCopy(leader, loss);
        if (null != obstacle)
        {
            return "cannot prove its data: " + loss.description() + ". " + obstacle;
        }

        marker.markLoss(loss.description());
        if (State.TAIL_LOST == loss.state())
        {
            finding = storage.newRepairer().endingLogAt(loss.logEnd()).repair();
        }
        if (State.TAIL_LOST != loss.state() || State.INTACT != finding.state())
        {
            setAside();
            finding = Finding.EMPTY;
        }
        storage.status().onRepair(loss.description() + "; copying from the leader");
        return null;
    }

    private String advice()
    {
        final String restore = "stop all nodes, and run lockstep restore with a backup, or with the data.dir of " +
            "a node that does not report this" +
            (finding.logEnd() > 0 && State.INTACT != finding.state() ?
            ", or with " + dataDir + " --before " + BackupVerifier.pointOfDamage(finding) : "");
        return 1 == configuration.members().size() ? "There is no other node, so " + restore :
            "It does not vote, and waits until the other nodes have a leader. If they cannot elect one, " + restore;
    }

    private String obstacleToCopy(final NodeStatus leader, final Finding loss)
    {
        final String restoreId = leader.raft().restoreId();
        if (RestoreGuard.isOfOtherRestore(dataDir, restoreId) ||
            committedPosition(leader) < loss.committedPosition())
        {
            return "The leader lacks entries of this node's history, so the data stays. To give it up, run: " +
                "lockstep cluster replace";
        }

        final long neededBytes = State.TAIL_LOST == loss.state() ? 0 : sizeOfCopy(leader);
        if (dataDir.toFile().getUsableSpace() < neededBytes)
        {
            return "A new copy needs " + (neededBytes >> 20) + " MB beside the present one. Free that much, or move " +
                "the content of " + dataDir + " to another disk";
        }
        return null;
    }

    private long sizeOfCopy(final NodeStatus leader)
    {
        final boolean isMember = leader.nodeId() >= 0 && leader.nodeId() < configuration.members().size();
        return NodeRebuilder.sizeOfCopy(dataDir, leader,
            isMember ? PeerHttpClient.get(configuration.members().get((int)leader.nodeId()), HistoryMarker.PAGE) : "");
    }

    private NodeStatus leaderStatus()
    {
        return PeerHttpClient.leaderOfPeers(configuration);
    }

    /**
     * A leader of an earlier release reports only its applied position. That serves as well, because it has applied the
     * start of its term.
     */
    private static long committedPosition(final NodeStatus leader)
    {
        return Math.max(leader.commitPosition(), leader.logPosition());
    }

    private void setAside()
    {
        if (hasFiles())
        {
            NodeLog.LOG.warn("the node's data is set aside in {}", new SetAsideStore(dataDir).moveAll());
        }
    }

    /**
     * Notes the decision to start. An empty node that finds every peer empty creates the cluster, and has lost nothing.
     * If a peer did not answer, that peer may have a log.
     */
    void onStart(final List<String> others)
    {
        if (finding.logEnd() > 0 || marker.isOfLoss())
        {
            creation.clear();
        }
        if (State.EMPTY == finding.state() && !marker.isOfLoss())
        {
            if (others.stream().allMatch(ElectionJoinGate.EMPTY::equals))
            {
                marker.clear();
            }
            else
            {
                marker.markDoubt();
            }
        }
    }
}
