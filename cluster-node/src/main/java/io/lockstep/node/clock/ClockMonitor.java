package io.lockstep.node.clock;

import io.lockstep.aeronpatch.ConsensusInternals;
import io.lockstep.util.StoppableLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/** Logs what the {@link MajorityClock} finds, and makes a leader resign whose system clock is outvoted. */
public final class ClockMonitor extends StoppableLoop
{
    private static final Logger LOG = LoggerFactory.getLogger(ClockMonitor.class);
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    /** The clocks of several hosts do not step at the same instant, and that must not cost an election. */
    private static final int CONFIRMING_SAMPLES = 3;

    private final MajorityClock clock;
    private final ConsensusInternals consensus;
    private ClockVerdict verdict = ClockVerdict.AGREED;
    private int sampleCount;
    private boolean hasWarned;
    private long steppedNs;

    public ClockMonitor(final MajorityClock clock, final ConsensusInternals consensus)
    {
        super("clock-watch");
        this.clock = clock;
        this.consensus = consensus;
    }

    @Override
    public void run()
    {
        while (!isStopped())
        {
            final long stepNs = clock.steppedNs() - steppedNs;
            steppedNs += stepNs;
            if (0 != stepNs)
            {
                LOG.warn("stepped the cluster clock {} by {}", stepNs > 0 ? "forward" : "back", length(stepNs));
            }
            final ClockVerdict current = clock.verdict();
            sampleCount = current == verdict ? Math.min(sampleCount + 1, CONFIRMING_SAMPLES + 1) : 1;
            verdict = current;
            if (CONFIRMING_SAMPLES == sampleCount)
            {
                report();
            }
            if (ClockVerdict.OUTVOTED == verdict && sampleCount >= CONFIRMING_SAMPLES)
            {
                resign();
            }
            pause(INTERVAL_NS);
        }
    }

    private void report()
    {
        final long offsetNs = clock.systemOffsetNs();
        final String offset = length(offsetNs) + (offsetNs > 0 ? " ahead of" : " behind");
        switch (verdict)
        {
            case OUTVOTED -> LOG.error("the system clock is {} the majority's, and the limit is {}; this node does " +
                "not lead until its clock is set", offset, length(ClockArbiter.TOLERANCE_NS));
            case SUSPECT -> LOG.error("the system clock is {} the cluster clock, which does not follow it: no " +
                "majority agrees, or the step is recent or exceeds {}; check the clocks of all nodes",
                offset, length(ClockArbiter.MAX_LEAP_NS));
            case SAFEST -> LOG.error("the nodes' system clocks differ by more than {}, and no majority agrees; " +
                "check the clocks of all nodes", length(ClockArbiter.TOLERANCE_NS));
            default ->
            {
                if (hasWarned && ClockVerdict.AGREED == verdict)
                {
                    LOG.info("the system clock agrees with the majority's again");
                }
            }
        }
        hasWarned = ClockVerdict.AGREED != verdict && ClockVerdict.UNCHECKED != verdict;
    }

    private void resign()
    {
        try
        {
            consensus.resign("resigning, because the system clock differs from the majority's");
        }
        catch (final InterruptedException ex)
        {
            stop();
        }
        catch (final IllegalStateException ex)
        {
            LOG.warn("cannot resign: {}", ex.getMessage());
        }
    }

    private static String length(final long durationNs)
    {
        final Duration length = Duration.ofNanos(durationNs).abs().plusMillis(500).truncatedTo(ChronoUnit.SECONDS);
        return length.toDays() > 1 ? length.toDays() + " days" : length.toSeconds() + " s";
    }
}
