package io.lockstep.node.standby;

import io.lockstep.node.storage.HistoryProbe;
import io.lockstep.restore.DurableFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decides whether a leader continues the history of a copy. A leader that no majority confirms may be left over from
 * another cluster. It cannot start a copy. It is followed if it holds the copy's last entry, or if that cannot be told
 * and it still commits. Single-threaded.
 */
final class HistoryGuard
{
    private static final Logger LOG = LoggerFactory.getLogger(HistoryGuard.class);
    /** Holds the restore id of the cluster that the copy comes from. */
    private static final String HISTORY_FILE = "history";
    private static final String ENDED_HISTORY = "ended";
    /** Exists if the last confirmed leader had another restore id. */
    private static final String REPLACED_FILE = "replaced";

    private final Path folder;
    private final Probe probe;
    private final LogLossDetector lossDetector;
    private String restoreId;
    /** The leader that needs no comparison in its current term, or null. */
    private NodeReport accepted;
    private boolean isReplaced;

    /** How a leader relates to the copy. */
    enum Verdict
    {
        CONTINUES,
        /** There is no leader, or it cannot be compared yet. */
        PENDING,
        /** The leader is stale or the cluster has another history, and only a majority can tell which. */
        DOUBTED,
        DIVERGED
    }

    /** Compares the end of the copy with a node's log. */
    interface Probe
    {
        HistoryProbe.Verdict compare(int nodeId) throws IOException;
    }

    HistoryGuard(final Path folder, final LogLossDetector lossDetector, final Probe probe) throws IOException
    {
        this.folder = folder;
        this.lossDetector = lossDetector;
        this.probe = probe;
        restoreId = StandbyFolder.read(folder.resolve(HISTORY_FILE));
        isReplaced = Files.exists(folder.resolve(REPLACED_FILE));
    }

    /** Call it while no log arrives, because a cluster that is wiped meanwhile may overtake the copy. */
    void compareAgain()
    {
        accepted = null;
    }

    Verdict judge(final SitePoll poll, final long logPosition) throws IOException
    {
        final NodeReport leader = poll.leader();
        if (null != leader && poll.confirms(leader))
        {
            onConfirmed(leader);
        }
        if (isReplaced || ENDED_HISTORY.equals(restoreId))
        {
            return Verdict.DIVERGED;
        }
        if (null == leader)
        {
            return Verdict.PENDING;
        }
        if (!leader.restoreId().equals(restoreId))
        {
            return Verdict.DOUBTED;
        }
        if (lossDetector.isBehind(leader))
        {
            final String loss = lossDetector.check(leader, poll);
            return null == loss ? Verdict.DOUBTED : end(loss);
        }
        final Verdict verdict = isAccepted(leader) ? Verdict.CONTINUES : compare(leader, poll, logPosition);
        if (Verdict.CONTINUES == verdict)
        {
            accepted = leader;
            lossDetector.onFollowed(leader);
        }
        return verdict;
    }

    private void onConfirmed(final NodeReport leader) throws IOException
    {
        if (null == restoreId)
        {
            setHistory(leader.restoreId());
        }
        final boolean isOther = !leader.restoreId().equals(restoreId);
        if (isOther && !isReplaced)
        {
            DurableFiles.write(folder.resolve(REPLACED_FILE), "");
        }
        else if (!isOther && isReplaced)
        {
            Files.deleteIfExists(folder.resolve(REPLACED_FILE));
        }
        isReplaced = isOther;
    }

    private boolean isAccepted(final NodeReport leader)
    {
        return null != accepted && accepted.nodeId() == leader.nodeId() && accepted.raft().equals(leader.raft());
    }

    private Verdict compare(final NodeReport leader, final SitePoll poll, final long logPosition) throws IOException
    {
        if (leader.commitPosition() < logPosition)
        {
            return Verdict.PENDING;
        }
        final HistoryProbe.Verdict answer;
        try
        {
            answer = probe.compare(leader.nodeId());
        }
        catch (final IOException ex)
        {
            LOG.warn("cannot compare the copy with node {}: {}", leader.nodeId(), ex.toString());
            return Verdict.PENDING;
        }
        if (HistoryProbe.Verdict.OTHER == answer && !poll.confirms(leader) ||
            HistoryProbe.Verdict.UNKNOWN == answer && !poll.hasQuorum(leader))
        {
            return Verdict.DOUBTED;
        }
        StandbyFolder.markContinued(folder, HistoryProbe.Verdict.SAME == answer);
        return HistoryProbe.Verdict.OTHER != answer ? Verdict.CONTINUES :
            end("the cluster has another history than the copy, which ends at log position " + logPosition);
    }

    /**
     * Records the divergence on disk. The evidence will disappear, because a cluster that has lost committed entries
     * soon writes others at their positions.
     */
    private Verdict end(final String evidence) throws IOException
    {
        LOG.error("{}", evidence);
        setHistory(ENDED_HISTORY);
        return Verdict.DIVERGED;
    }

    private void setHistory(final String id) throws IOException
    {
        DurableFiles.write(folder.resolve(HISTORY_FILE), id);
        restoreId = id;
    }
}
