package io.lockstep.node.clock;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.ClusterClock;
import io.lockstep.aeronpatch.CandidacyGuard;
import io.lockstep.aeronpatch.ClockProber;
import io.lockstep.aeronpatch.ConsensusThreadExecutor;
import io.lockstep.aeronpatch.TimeoutShifter;
import io.lockstep.clock.SlewedClock;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A node's cluster clock, with which it stamps the log while it leads. It advances with the monotonic clock, and
 * follows the time that the {@link ClockArbiter} chooses. Followers keep it right too, so that a new leader's first
 * entry has the majority's time.
 * <p>
 * Any thread may read the time and the verdict. Everything else runs on the consensus module's thread.
 */
public final class MajorityClock implements ClusterClock
{
    private static final long PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long ELECTION_PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** The time in which the clock of a node that has just appeared is read. */
    private static final long LISTEN_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The time for two ballots among the other nodes, after their canvass. */
    private static final long BALLOTS_NS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier systemNs;
    private final LongSupplier logTimeNs;
    private final long judgeIntervalNs;
    private final SlewedClock clock;
    private final long startedNs = System.nanoTime();
    private final PeerClockTable peers;
    private final ClockArbiter arbiter;
    private final long[] readingsNs;
    private ConsensusModule.Context context;
    private TimeoutShifter timeouts;
    private volatile ClockProber prober;
    private volatile long targetOffsetNs;
    private volatile long steppedNs;
    private volatile ClockVerdict verdict = ClockVerdict.UNCHECKED;
    private long nextJudgementNs = Long.MIN_VALUE;
    private long probedNs = startedNs;
    private boolean isStandingBack;
    private long standsBackSinceNs;

    /** @param logTimeNs supplies the timestamp of the last tick that this node has applied, or 0. */
    public MajorityClock(final int memberCount, final ClockSettings settings, final LongSupplier logTimeNs)
    {
        systemNs = settings.systemNs();
        judgeIntervalNs = settings.judgeIntervalNs();
        this.logTimeNs = logTimeNs;
        targetOffsetNs = systemNs.getAsLong() - System.nanoTime();
        clock = new SlewedClock(() -> System.nanoTime() + targetOffsetNs, System::nanoTime);
        peers = new PeerClockTable(memberCount, targetOffsetNs, startedNs);
        arbiter = new ClockArbiter(memberCount, settings.minHoldNs());
        readingsNs = new long[memberCount];
    }

    /** Makes this the context's cluster clock, and returns the context. */
    public ConsensusModule.Context configure(final ConsensusModule.Context moduleContext)
    {
        // Hook in through the time consumer. Unlike the idle strategy, it is never called inside a duty cycle, during
        // which Aeron holds a copy of the time.
        return moduleContext.clusterClock(this).clusterTimeConsumerSupplier((concluded) -> this::afterDutyCycle);
    }

    /** Call it before the service container is launched, because the first election starts then. */
    public void attach(final ConsensusModule consensusModule, final ConsensusThreadExecutor executor)
    {
        context = consensusModule.context();
        timeouts = new TimeoutShifter(consensusModule);
        CandidacyGuard.install(consensusModule, executor, this::mayStand);
        prober = new ClockProber(consensusModule, systemNs, new ClockProber.Listener()
        {
            @Override
            public void onResponse(final int memberId, final long sentNs, final long timeNs)
            {
                peers.onResponse(memberId, sentNs, timeNs, System.nanoTime());
            }

            @Override
            public void onLeaderTime(final int memberId, final long timeNs)
            {
                peers.onLeaderTime(memberId, timeNs, System.nanoTime());
            }
        });
    }

    @Override
    public long time()
    {
        return clock.timeNs();
    }

    @Override
    public TimeUnit timeUnit()
    {
        return TimeUnit.NANOSECONDS;
    }

    /** The time by which files may be aged; empty unless a majority confirms this node's system clock. */
    public Optional<Instant> confirmedTime()
    {
        final long timeNs = systemNs.getAsLong();
        // The verdict may predate a step.
        return ClockVerdict.AGREED == verdict && Math.abs(timeNs - time()) <= ClockArbiter.TOLERANCE_NS ?
            Optional.of(Instant.EPOCH.plusNanos(timeNs)) : Optional.empty();
    }

    ClockVerdict verdict()
    {
        return verdict;
    }

    /** The system clock minus this clock. */
    long systemOffsetNs()
    {
        return systemNs.getAsLong() - time();
    }

    /** The sum of all steps. */
    long steppedNs()
    {
        return steppedNs;
    }

    private void afterDutyCycle(final long timeNs)
    {
        if (null != prober)
        {
            final boolean isElection = ElectionState.CLOSED.code() != context.electionStateCounter().getPlain();
            if (isElection || timeNs >= nextJudgementNs)
            {
                isStandingBack = isStandingBack && isElection;
                judge(isElection ? ELECTION_PROBE_INTERVAL_NS : PROBE_INTERVAL_NS);
                nextJudgementNs = time() + judgeIntervalNs;
            }
        }
    }

    private void judge(final long probeIntervalNs)
    {
        final long nowNs = System.nanoTime();
        final long ownOffsetNs = systemNs.getAsLong() - nowNs;
        final long clockOffsetNs = time() - nowNs;
        if (System.nanoTime() - nowNs > ClockSettings.JUDGE_INTERVAL_NS)
        {
            // The thread was paused between the readings, which would look like a step.
            return;
        }
        if (peers.onOwnClock(ownOffsetNs, nowNs) || nowNs - probedNs >= probeIntervalNs)
        {
            probedNs = nowNs;
            prober.probe(nowNs);
        }
        final ClockVerdict judged = arbiter.judge(
            readingsNs, peers.read(readingsNs, nowNs), clockOffsetNs, logTimeNs.getAsLong() - nowNs, nowNs - startedNs);
        final long differenceNs = arbiter.targetNs() - clockOffsetNs;
        if (Math.abs(differenceNs) > ClockArbiter.STEP_NS)
        {
            if (!timeouts.shift(differenceNs))
            {
                return;
            }
            clock.step(differenceNs);
            steppedNs += differenceNs;
        }
        // If the arbiter holds the clock where it is, set no new target. The clock would otherwise drift by the time
        // between the two readings.
        if (0 != differenceNs)
        {
            targetOffsetNs = arbiter.targetNs();
        }
        verdict = judged;
    }

    /**
     * Whether this node may stand for election. A node whose clock is in doubt but not outvoted only waits for the
     * others to go first. It may be the only one whose log is complete, and its cluster clock does not follow a suspect
     * system clock.
     */
    private boolean mayStand()
    {
        if (ClockVerdict.AGREED == verdict || ClockVerdict.OUTVOTED == verdict)
        {
            isStandingBack = false;
            return ClockVerdict.AGREED == verdict;
        }
        if (ClockVerdict.UNCHECKED != verdict && null == context.recordingLog().findLastTerm())
        {
            // Without a log, no timestamp shows which clock is too slow. Waiting costs nothing, because no exchange is
            // running yet.
            return false;
        }
        if (!isStandingBack)
        {
            isStandingBack = true;
            standsBackSinceNs = System.nanoTime();
        }
        return System.nanoTime() - standsBackSinceNs >=
            (ClockVerdict.SAFEST == verdict ? LISTEN_NS : context.startupCanvassTimeoutNs() + BALLOTS_NS);
    }
}
