package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Decides whether a run held its rate. */
final class HoldJudge
{
    /** A lag of this length, of the gateway or of a trade's database row, counts as abnormal. */
    static final long LAG_LIMIT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long GROWTH_LIMIT_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int PERCENT = 100;
    private static final int P99 = 99;

    private HoldJudge()
    {
    }

    /** Whether the run has already failed, however well the rest of it goes. */
    static boolean cannotHold(final LoadPlan plan, final RunProgress progress, final Map<String, LagSeries> lags)
    {
        return progress.failures > 0 || lags.get(LagSampler.GATEWAY).maxNs() >= LAG_LIMIT_NS ||
            progress.slowOrders * PERCENT > (plan.orders() - plan.warmUpOrders()) * (PERCENT - P99);
    }

    /** Returns every reason why the rate was not held; none if it was. */
    static List<String> reasons(
        final LoadSession.Outcome outcome,
        final Map<String, LagSeries> lags,
        final boolean lacksSnapshot,
        final boolean hasStopped)
    {
        final List<String> reasons = new ArrayList<>(outcome.voidReasons());
        if (outcome.rejectCount() > 0)
        {
            reasons.add(outcome.rejectCount() + " rejected");
        }
        addLatency(reasons, "orders", outcome.answers());
        addLatency(reasons, "cancels", outcome.cancels());
        final long tradeRowsNs = null == outcome.tradeRows() ? 0 : outcome.tradeRows().getValueAtPercentile(P99);
        if (tradeRowsNs >= LAG_LIMIT_NS)
        {
            reasons.add(format("p99 of the trade rows is %.1f s, not under 1 s", tradeRowsNs / 1e9));
        }
        lags.forEach((name, series) ->
        {
            if (LagSampler.GATEWAY.equals(name) && series.maxNs() >= LAG_LIMIT_NS)
            {
                reasons.add(format("the gateway lagged %.1f s, not under 1 s", series.maxNs() / 1e9));
            }
            else if (series.growthNs() > GROWTH_LIMIT_NS)
            {
                reasons.add(format("the " + name + " lag grew by %.1f s, over 0.5 s", series.growthNs() / 1e9));
            }
        });
        if (lacksSnapshot)
        {
            reasons.add("no node completed a snapshot within the run");
        }
        if (hasStopped)
        {
            reasons.add("stopped early");
        }
        return reasons;
    }

    private static void addLatency(final List<String> reasons, final String name, final Histogram latenciesNs)
    {
        final long p99Ns = latenciesNs.getValueAtPercentile(P99);
        if (p99Ns >= RunProgress.LATENCY_LIMIT_NS)
        {
            reasons.add(format("p99 of the " + name + " is %.0f ms, not under 100 ms", p99Ns / 1e6));
        }
    }

    private static String format(final String pattern, final double value)
    {
        return String.format(Locale.ROOT, pattern, value);
    }
}
