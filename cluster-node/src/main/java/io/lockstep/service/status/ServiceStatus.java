package io.lockstep.service.status;

import io.lockstep.core.SiteState;
import io.lockstep.core.types.ClosureReason;
import io.lockstep.core.types.ExchangeLimits;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Publishes the progress of this node's service. The service thread writes it and any thread may read it. Two
 * consecutive reads may reflect different commands.
 */
public final class ServiceStatus
{
    private final AtomicLong eventSeq = new AtomicLong();
    private final AtomicLong eventPosition = new AtomicLong();
    private final AtomicLong chainHash = new AtomicLong();
    private final AtomicLong storedEventPosition = new AtomicLong();
    private final AtomicLong olderSnapshotEventPosition = new AtomicLong();
    private final AtomicLong logPosition = new AtomicLong();
    private final AtomicLong leadershipTermId = new AtomicLong(-1);
    private final AtomicLong featureLevel = new AtomicLong();
    private final AtomicLong stateHash = new AtomicLong();
    private final AtomicLong stateHashLogPosition = new AtomicLong();
    private final AtomicLong stateHashCount = new AtomicLong();
    private final AtomicLong droppedReplyCount = new AtomicLong();
    private final AtomicLong errorCount = new AtomicLong();
    private final AtomicLong differenceCount = new AtomicLong();
    private final AtomicLong failedSnapshotCount = new AtomicLong();
    private final ChainHashHistory chainMarks = new ChainHashHistory();
    private final ChainHashHistory tickMarks = new ChainHashHistory();
    private final IssuedPrincipals issuedPrincipals = new IssuedPrincipals();
    private final SuspectSessions suspectSessions = new SuspectSessions();
    private final ServiceCounters counters = new ServiceCounters();
    private final AtomicLong newestSnapshotEventPosition = new AtomicLong();
    private volatile long siteEpoch;
    private volatile long payoutFloorMs;
    private volatile boolean areKeysLocked;
    private volatile boolean isFenced;
    private volatile int unconfirmedHoldCount;
    private volatile long settlementLagNs;
    private volatile int lagLimitSeconds;
    private volatile int transferCapacity = ExchangeLimits.MAX_TRANSFERS;
    private volatile boolean isDiskFull;
    private volatile ClosureReason closure = ClosureReason.NONE;
    private volatile boolean isStarted;
    private volatile boolean isMarkWanted;
    private volatile LogCheckpoint mark;
    private volatile LogCheckpoint termStart;
    private volatile Integer abortedSnapshot;

    public void onStarted()
    {
        isStarted = true;
    }

    public void onFeatureLevel(final int featureLevel)
    {
        this.featureLevel.lazySet(featureLevel);
    }

    public void onClosure(final ClosureReason reason)
    {
        // This follows every command, and a volatile store costs a fence.
        if (closure != reason)
        {
            closure = reason;
        }
    }

    public void onSite(final SiteState site, final int unconfirmedHolds)
    {
        siteEpoch = site.epoch;
        payoutFloorMs = 0 == site.epoch ? 0 : TimeUnit.NANOSECONDS.toMillis(site.payoutFloorNs()) + 1;
        areKeysLocked = site.areKeysLocked;
        isFenced = site.isFenced;
        unconfirmedHoldCount = unconfirmedHolds;
        issuedPrincipals().areLocked(site.areKeysLocked);
    }

    public long siteEpoch()
    {
        return siteEpoch;
    }

    /** The earliest request time of a new withdrawal; 0 without an epoch. It rises when the keys are unlocked. */
    public long payoutFloorMs()
    {
        return payoutFloorMs;
    }

    public boolean areKeysLocked()
    {
        return areKeysLocked;
    }

    public boolean isFenced()
    {
        return isFenced;
    }

    public int unconfirmedHoldCount()
    {
        return unconfirmedHoldCount;
    }

    public void onSettlementLag(final long lagNs, final int limitSeconds)
    {
        settlementLagNs = lagNs;
        lagLimitSeconds = limitSeconds;
    }

    public void onCapacity(final int maxTransfers, final boolean areDisksFull)
    {
        transferCapacity = maxTransfers;
        isDiskFull = areDisksFull;
    }

    public int transferCapacity()
    {
        return transferCapacity;
    }

    /** Whether the disk guard is set. */
    public boolean isDiskFull()
    {
        return isDiskFull;
    }

    public long settlementLagNs()
    {
        return settlementLagNs;
    }

    public int lagLimitSeconds()
    {
        return lagLimitSeconds;
    }

    public ClosureReason closure()
    {
        return closure;
    }

    public void onCommand(final long logPosition)
    {
        this.logPosition.lazySet(logPosition);
    }

    public void onEvents(final long eventSeq, final long eventPosition, final long chainHash)
    {
        this.eventPosition.lazySet(eventPosition);
        this.chainHash.lazySet(chainHash);
        this.eventSeq.lazySet(eventSeq);
        chainMarks.onEvents(eventSeq, chainHash);
    }

    public void onEventsStored(final long eventPosition)
    {
        storedEventPosition.lazySet(eventPosition);
    }

    /** Records a new snapshot, taken at the given event stream position. Thread-safe. */
    public void onSnapshot(final long eventPosition)
    {
        // A background snapshot may be older than the last one that the service took.
        final long newest = newestSnapshotEventPosition.getAndAccumulate(eventPosition, Math::max);
        olderSnapshotEventPosition.accumulateAndGet(Math.min(newest, eventPosition), Math::max);
    }

    public void onLeadershipTerm(final long leadershipTermId)
    {
        this.leadershipTermId.lazySet(leadershipTermId);
    }

    public void onTermStart(final LogCheckpoint termStart)
    {
        this.termStart = termStart;
        tickMarks.onEntry(termStart.logPosition(), termStart.chainHash());
    }

    /** Where the latest leadership term that the service has applied began; null before the first. */
    public LogCheckpoint termStart()
    {
        return termStart;
    }

    public void onStateHash(final long stateHash, final long logPosition)
    {
        this.stateHash.lazySet(stateHash);
        this.stateHashLogPosition.lazySet(logPosition);
        this.stateHashCount.lazySet(stateHashCount.get() + 1);
    }

    /** Asks the service to publish a {@link LogCheckpoint} at its next tick, within about 100 ms. Thread-safe. */
    public void requestMark()
    {
        mark = null;
        isMarkWanted = true;
    }

    public boolean isMarkWanted()
    {
        return isMarkWanted;
    }

    public void onMark(final LogCheckpoint mark)
    {
        isMarkWanted = false;
        this.mark = mark;
    }

    /**
     * Returns the log checkpoint that {@link #requestMark} asked for, at which a background snapshot is taken. Returns
     * null until the service has published the checkpoint.
     */
    public LogCheckpoint mark()
    {
        return mark;
    }

    public void onReplyDropped()
    {
        droppedReplyCount.lazySet(droppedReplyCount.get() + 1);
    }

    /** Counts an error. Thread-safe. */
    public void onError()
    {
        errorCount.incrementAndGet();
    }

    /** Counts a failed snapshot. Thread-safe. */
    public void onSnapshotFailed()
    {
        failedSnapshotCount.incrementAndGet();
    }

    public void onSnapshotAborted(final int sessionId)
    {
        abortedSnapshot = sessionId;
    }

    /** The session id of an aborted, partly recorded snapshot; null if there is none. */
    public Integer abortedSnapshot()
    {
        return abortedSnapshot;
    }

    /** Called once the aborted snapshot's recording is deleted. */
    public void onAbortedSnapshotDeleted()
    {
        abortedSnapshot = null;
    }

    public long failedSnapshotCount()
    {
        return failedSnapshotCount.get();
    }

    /** Counts a chain hash that differs from a peer's. Only one thread may call this. */
    public void onDifference()
    {
        differenceCount.lazySet(differenceCount.get() + 1);
    }

    public ChainHashHistory chainMarks()
    {
        return chainMarks;
    }

    /** The chain hash at the recent ticks and starts of terms, by log position. */
    public ChainHashHistory tickMarks()
    {
        return tickMarks;
    }

    public ServiceCounters counters()
    {
        return counters;
    }

    /** Whether the state is recovered and the event stream is being recorded. */
    public boolean isStarted()
    {
        return isStarted;
    }

    /** The cluster's feature level, which determines the commands that it accepts. */
    public long featureLevel()
    {
        return featureLevel.get();
    }

    /** The sequence number of the last event. */
    public long eventSeq()
    {
        return eventSeq.get();
    }

    /** The event stream's position after the last event. */
    public long eventPosition()
    {
        return eventPosition.get();
    }

    /** The chain hash of the last event, unsigned. */
    public long chainHash()
    {
        return chainHash.get();
    }

    /**
     * The stream position below which events may be purged: all sinks of the bridge have stored them, and they precede
     * the two newest snapshots. It is 0 until there are two snapshots.
     */
    public long unneededEventPosition()
    {
        return Math.min(storedEventPosition.get(), olderSnapshotEventPosition.get());
    }

    /** The log position after the last applied entry. */
    public long logPosition()
    {
        return logPosition.get();
    }

    /** The leadership term of the last applied entry; -1 before the first. */
    public long leadershipTermId()
    {
        return leadershipTermId.get();
    }

    /** The last state hash, unsigned. */
    public long stateHash()
    {
        return stateHash.get();
    }

    /** The log position at which the last state hash was taken. */
    public long stateHashLogPosition()
    {
        return stateHashLogPosition.get();
    }

    /** The number of state hashes since this process started, including replayed ones. */
    public long stateHashCount()
    {
        return stateHashCount.get();
    }

    /** The number of replies dropped because their session was closing or its backlog was full. */
    public long droppedReplyCount()
    {
        return droppedReplyCount.get();
    }

    /** The number of errors on all threads of the node. */
    public long errorCount()
    {
        return errorCount.get();
    }

    /** How often a peer's chain hash has differed from this node's. */
    public long differenceCount()
    {
        return differenceCount.get();
    }

    public IssuedPrincipals issuedPrincipals()
    {
        return issuedPrincipals;
    }

    public SuspectSessions suspectSessions()
    {
        return suspectSessions;
    }
}
