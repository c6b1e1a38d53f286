package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The counters and latency histograms of one run. Order counts and latencies exclude the warm-up; failure counts
 * include it. Single-threaded.
 */
public final class LoadResult
{
    /** A run is void if it sends less than this percentage of the target rate. */
    static final int MIN_RATE_PERCENT = 99;

    private static final int SIGNIFICANT_DIGITS = 3;

    /** From a new order's scheduled time to its first execution report. */
    public final Histogram ack = histogram();
    /** {@link #ack} per minute; null until the run begins. */
    MinuteHistograms ackByMinute;
    /** From a new order's scheduled time to the report of its first fill. */
    final Histogram trade = histogram();
    /** From a cancel's scheduled time to its response. */
    final Histogram cancel = histogram();
    /** From the scheduled to the actual send time: the load generator's own delay. */
    final Histogram sendDelay = histogram();
    /** Rejected new orders, by reject code. */
    final Map<String, Long> rejects = new TreeMap<>();
    /** Rejected cancels, by reject code. */
    final Map<String, Long> cancelRejects = new TreeMap<>();
    /** The messages of the first few errors. */
    final List<String> errorMessages = new ArrayList<>();
    /** New orders sent. */
    long sent;
    /** New orders sent during the warm-up. */
    long warmUpSent;
    /** New orders accepted. */
    long accepted;
    /** New orders accepted within the measured time, whenever they were scheduled. */
    long done;
    /** The measured time, which is shorter than planned if the run was stopped. */
    long measuredNs;
    /** Fills reported in the responses to the taking orders. */
    long trades;
    long cancelsSent;
    /** Cancels that succeeded. */
    long cancelled;
    /** Commands whose outcome is unknown. */
    public long unknown;
    /** Commands that ended in a connection or protocol error. */
    public long errors;
    /** Commands that were never answered. */
    public long unanswered;
    /** Orders and cancels that were scheduled but never sent. */
    public long unsent;
    /** Send attempts that met back pressure. */
    long backPressured;
    /** Commands that {@code ExchangeClient} resent automatically. */
    public long resends;
    /** The highest event sequence number in any response. */
    long maxEventSeq = CommandOutcomeListener.NO_EVENT_SEQ;
    /** From the first measured order's scheduled time until the last order was sent; at least the measured time. */
    long sendTimeNs;

    private final LoadPlan plan;

    LoadResult(final LoadPlan plan)
    {
        this.plan = plan;
        measuredNs = plan.durationNs();
    }

    private static Histogram histogram()
    {
        return new Histogram(SIGNIFICANT_DIGITS);
    }

    public long rejected()
    {
        return rejects.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Rejected orders and cancels. */
    long rejectCount()
    {
        return rejected() + cancelRejects.values().stream().mapToLong(Long::longValue).sum();
    }

    /** New orders sent per second. */
    public double achievedRatePerSecond()
    {
        return 0 == sendTimeNs ? 0 : sent * (double)TimeUnit.SECONDS.toNanos(1) / sendTimeNs;
    }

    /**
     * Returns the reasons why the results are invalid; empty for a valid run. Rejects count as responses and do not
     * void a run.
     */
    List<String> voidReasons()
    {
        final List<String> reasons = new ArrayList<>();
        add(reasons, unsent, "never sent");
        add(reasons, unanswered, "never answered");
        add(reasons, unknown, "with unknown outcome");
        add(reasons, errors, "failed");
        if (0 == accepted)
        {
            reasons.add("no order was accepted");
        }
        if (achievedRatePerSecond() * 100 < plan.ratePerSecond() * (double)MIN_RATE_PERCENT)
        {
            reasons.add("less than " + MIN_RATE_PERCENT + " % of the rate was sent");
        }
        return reasons;
    }

    private static void add(final List<String> reasons, final long count, final String what)
    {
        if (0 != count)
        {
            reasons.add(count + " " + what);
        }
    }

    void addTo(final ResultCollector lines)
    {
        lines.add("run_id", plan.runId())
            .add("target_rate_per_s", plan.ratePerSecond())
            .add("achieved_rate_per_s", achievedRatePerSecond())
            .add("done_rate_per_s", done * (double)TimeUnit.SECONDS.toNanos(1) / Math.max(1, measuredNs))
            .add("warm_up_s", TimeUnit.NANOSECONDS.toSeconds(plan.warmUpNs()))
            .add("duration_s", TimeUnit.NANOSECONDS.toSeconds(measuredNs))
            .add("accounts", plan.accounts())
            .add("rest_percent", plan.restPercent())
            .add("warm_up_sent", warmUpSent)
            .add("sent", sent)
            .add("accepted", accepted)
            .add("rejected", rejected());
        rejects.forEach((code, count) -> lines.add("rejected." + code, count));
        lines.add("trades", trades)
            .add("cancels_sent", cancelsSent)
            .add("cancelled", cancelled);
        cancelRejects.forEach((code, count) -> lines.add("cancel_rejected." + code, count));
        lines.add("unknown", unknown)
            .add("errors", errors)
            .add("unanswered", unanswered)
            .add("unsent", unsent)
            .add("resends", resends)
            .add("back_pressured", backPressured)
            .addMicros("ack", ack)
            .addMicros("trade", trade)
            .addMicros("cancel", cancel)
            .addMicros("send_delay", sendDelay);
    }
}
