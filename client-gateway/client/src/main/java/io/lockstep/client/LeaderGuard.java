package io.lockstep.client;

import io.aeron.exceptions.AeronException;
import org.agrona.CloseHelper;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps a client from sending anything, resends included, to a leader that lacks events which this process has seen.
 * Such a leader has lost acknowledged commands, and would pay a withdrawal again.
 * <p>
 * For each new session or leader, the guard reads the last event of its {@link HistoryMark} from that leader's archive.
 * This needs no command, so it works with nodes of any release. The guard keeps trying until the leader has the event.
 * <p>
 * An ordinary failover needs no replay. The new leader reports the last term and event in its log at its election. If
 * that is the term of the previously confirmed leader, Raft's log matching makes one log a prefix of the other. The new
 * leader then has the marked event if its log reaches that far.
 * <p>
 * A guard serves one client at a time, on that client's thread. Only {@link #refusal()} is thread-safe.
 */
public final class LeaderGuard
{
    /** A new leader may record its last events a moment after its election. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long NO_TERM = Long.MIN_VALUE;

    private final HistoryMark mark;
    private final EventTail.Context archives;
    private final Consumer<String> listener;
    private final Deque<SeenHistory> unconfirmed = new ArrayDeque<>();
    private Supplier<List<SeenHistory>> others = List::of;
    private HistoryReplayer replayer;
    private boolean isHolding = true;
    private boolean hasNewClaims;
    private int doubtCount;
    private int leaderId;
    private long termId = NO_TERM;
    /** The leadership term of the previous leader, if that leader was confirmed in this session. */
    private long confirmedTermId = NO_TERM;
    /** The last event that was checked against the previous leader. */
    private long confirmedEventSeq;
    /** The mark's last event that the latest replay attempt or TermReport has covered. */
    private long checkedEventSeq;
    /** The latest TermReport. It is kept because it may arrive before or after the notification of the new leader. */
    private TermStart reported;
    private int attemptCount;
    private long begunNs;
    private long retryAtNs;
    private long backoffNs;
    private NodeFailureReason toldReason;
    private volatile String refusal;

    /**
     * @param archives names the nodes' archives in the order of their ids, the response host, and a key that may read
     *     events.
     * @param listener gets each new {@link #refusal()}, and null when it ends.
     */
    public LeaderGuard(final HistoryMark mark, final EventTail.Context archives, final Consumer<String> listener)
    {
        this.mark = mark;
        // Disable the event archive: only the leader's own recording shows which events the leader has.
        this.archives = archives.eventArchive(null);
        this.listener = listener;
    }

    /**
     * Returns why commands to the leader are held back; null if they are not, or while a check takes its usual time.
     */
    public String refusal()
    {
        return refusal;
    }

    /** Returns whether commands are held back, during a check or after a refusal. */
    public boolean isHolding()
    {
        return isHolding;
    }

    /**
     * Holds commands back until one leader has also confirmed these histories. Each attempt calls the supplier again.
     */
    public void alsoRequire(final Supplier<List<SeenHistory>> histories)
    {
        others = histories;
        hasNewClaims = true;
        isHolding = true;
    }

    HistoryMark mark()
    {
        return mark;
    }

    /** Whether the current leader must be checked again. */
    boolean isStale()
    {
        return hasNewClaims || doubtCount != mark.doubtCount();
    }

    /** Begins to check the leader that follows another within one session. */
    void onNextLeader(final int leaderMemberId, final long leadershipTermId, final long nowNs)
    {
        confirmedTermId = isHolding || isStale() ? NO_TERM : termId;
        confirmedEventSeq = checkedEventSeq;
        begin(leaderMemberId, leadershipTermId, nowNs);
        releaseIfContinued();
    }

    void onTermReport(final TermStart start)
    {
        reported = start;
        releaseIfContinued();
    }

    /** Begins to check a leader from its archive alone. */
    void onLeader(final int leaderMemberId, final long leadershipTermId, final long nowNs)
    {
        confirmedTermId = NO_TERM;
        reported = null;
        begin(leaderMemberId, leadershipTermId, nowNs);
    }

    private void begin(final int leaderMemberId, final long leadershipTermId, final long nowNs)
    {
        stop();
        termId = leadershipTermId;
        leaderId = leaderMemberId;
        hasNewClaims = false;
        doubtCount = mark.doubtCount();
        mark.isConfirmed(false);
        begunNs = nowNs;
        retryAtNs = nowNs;
        backoffNs = MIN_BACKOFF_NS;
    }

    /** Ends the current attempt, and holds commands back. */
    void stop()
    {
        isHolding = true;
        unconfirmed.clear();
        closeReplayer();
    }

    int poll(final AeronConnection connection, final long nowNs)
    {
        if (!isHolding || nowNs - retryAtNs < 0)
        {
            return 0;
        }
        if (unconfirmed.isEmpty())
        {
            unconfirmed.add(mark.seen());
            checkedEventSeq = unconfirmed.peek().eventSeq();
            unconfirmed.addAll(others.get());
        }
        final SeenHistory seen = unconfirmed.peek();
        try
        {
            final int workCount = 0 == seen.lastEventSeq() ? 1 : replay(connection, seen, nowNs);
            if (null == replayer || replayer.isFound())
            {
                onConfirmed();
            }
            return workCount;
        }
        catch (final NodeFailoverException ex)
        {
            onFailure(seen, ex.failureReason(), ex.getMessage(), nowNs);
        }
        catch (final AeronException | IllegalArgumentException | IllegalStateException ex)
        {
            onFailure(seen, NodeFailureReason.UNREACHABLE, ex.toString(), nowNs);
        }
        return 1;
    }

    private void releaseIfContinued()
    {
        if (null == reported || isStale() || null != refusal || termId != reported.termId() ||
            confirmedTermId != reported.previousTermId())
        {
            return;
        }

        final SeenHistory seen = mark.seen();
        // The tail may read from any node, so an event of another term may not be in the confirmed leader's log.
        final boolean isOfConfirmedLeader =
            seen.eventSeq() <= confirmedEventSeq || mark.eventTermId() == confirmedTermId;
        if (isOfConfirmedLeader && seen.lastEventSeq() <= reported.eventSeq() &&
            (seen.eventSeq() < reported.eventSeq() || seen.chainHash() == reported.chainHash()))
        {
            checkedEventSeq = seen.eventSeq();
            stop();
            mark.isConfirmed(true);
            release();
        }
    }

    private int replay(final AeronConnection connection, final SeenHistory seen, final long nowNs)
    {
        connection.onHandshake();
        if (null == replayer)
        {
            final String[] endpoints = archives.archives().split(",");
            // If the configured archives do not include the leader's, try the other nodes in turn.
            final String endpoint = endpoints[leaderId < endpoints.length ? leaderId : attemptCount % endpoints.length];
            replayer = new HistoryReplayer(archives, connection.aeron(), archives.concludeKey(), endpoint, seen, nowNs);
        }
        return replayer.poll(nowNs);
    }

    private void onConfirmed()
    {
        closeReplayer();
        unconfirmed.remove();
        // Each attempt checks the mark before any other history, so the mark is confirmed by now.
        mark.isConfirmed(true);
        if (unconfirmed.isEmpty())
        {
            release();
        }
    }

    private void release()
    {
        isHolding = false;
        others = List::of;
        toldReason = null;
        if (null != refusal)
        {
            refusal = null;
            listener.accept(null);
        }
    }

    private void onFailure(
        final SeenHistory seen, final NodeFailureReason reason, final String detail, final long nowNs)
    {
        stop();
        attemptCount++;
        retryAtNs = nowNs + backoffNs;
        backoffNs = Math.min(2 * backoffNs, MAX_BACKOFF_NS);
        if (NodeFailureReason.BROKEN == reason || nowNs - begunNs >= GRACE_NS || null != refusal)
        {
            final String event = "event " + seen.lastEventSeq() + ", which this process has seen";
            refusal = "no command is sent: the leader, node " + leaderId + ", " + switch (reason)
            {
                case BEHIND -> "lacks " + event;
                case BROKEN -> "has another history than that of " + event;
                case REJECTED -> "has another history, or no free replay, for " + event;
                default -> "cannot be asked for " + event;
            } + " (" + detail + ")";
            if (reason != toldReason)
            {
                toldReason = reason;
                listener.accept(refusal);
            }
        }
    }

    private void closeReplayer()
    {
        CloseHelper.quietClose(replayer);
        replayer = null;
    }

    /** Where a leader's log stood when its term began. */
    record TermStart(long termId, long previousTermId, long eventSeq, long chainHash)
    {
    }
}
