package io.lockstep.benchmarks.load;

import io.lockstep.tools.ClientTls;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Owns the resources that successive load runs share: the transport, the account set-up and the bridge probe.
 * Single-threaded.
 */
public final class LoadSession implements AutoCloseable
{
    /** A rate is sustained only if the bridge catches up within this time after the run. */
    static final long CATCH_UP_LIMIT_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long START_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long BRIDGE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long TAIL_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long CATCH_UP_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long ROW_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int BASE_36 = 36;
    private static final int OPEN_ORDERS_PER_STEP = 100_000;
    /** The orders a second for which a closed loop is funded. */
    private static final long HIGHEST_RATE = 1_000_000;

    /**
     * The outcome of one run.
     *
     * @param voidReasons why the results are invalid; empty for a valid run.
     * @param rejectCount number of rejected orders and cancels.
     * @param catchUpNs from the last response until the bridge caught up; -1 on timeout, 0 if not measured.
     * @param answers latency from an order's scheduled time to its first response, in nanoseconds.
     * @param cancels latency from a cancel's scheduled time to its response, in nanoseconds.
     * @param fills latency from a taker's scheduled time to the report of its first fill, in nanoseconds.
     * @param ages latency from a trade to its delivery to a subscriber, in nanoseconds; null without subscribers.
     * @param tradeRows latency from an order to the row of its trade, in nanoseconds; null without {@code --rows}.
     */
    public record Outcome(
        ResultCollector lines,
        List<String> voidReasons,
        long rejectCount,
        long catchUpNs,
        Histogram answers,
        Histogram cancels,
        Histogram fills,
        Histogram ages,
        Histogram tradeRows)
    {
        /** Returns the reason why the rate was not sustained, or null if it was. */
        String failure()
        {
            if (!voidReasons.isEmpty())
            {
                return String.join("; ", voidReasons);
            }
            if (rejectCount > 0)
            {
                return rejectCount + " refused";
            }
            if (catchUpNs < 0 || catchUpNs > CATCH_UP_LIMIT_NS)
            {
                return "the bridge was not done within 10 s";
            }
            return null;
        }
    }

    private final LoadOptions options;
    private final FlowOptions flow;
    private final PrintStream progress;
    private final long startMs = System.currentTimeMillis();
    private AccountSetup setup;
    private OrderTransport transport;
    private BridgeProbe probe;
    private OrderEventTracker tail;
    private TradeStreamSubscribers readers;
    private int runCount;
    private Runnable cleanUp;

    /** @param options must have been validated. */
    public LoadSession(final LoadOptions options, final PrintStream progress)
    {
        this(options, new FlowOptions(), progress);
    }

    LoadSession(final LoadOptions options, final FlowOptions flow, final PrintStream progress)
    {
        this.options = options;
        this.flow = flow;
        this.progress = progress;
    }

    /**
     * Connects, and creates the load's market and accounts.
     *
     * @throws IOException if the bridge does not respond.
     */
    public void open() throws IOException
    {
        progress.println("creating " + options.accounts + " accounts");
        if (LoadOptions.Transport.sbe == options.transport)
        {
            final SbeSetup sbe = new SbeSetup(options.clientContext(), options.firstAccountId, options.accounts);
            setup = sbe;
            setup.create();
            final OrderSender sender =
                flow.isRealistic() ? createRealisticFlow(sbe) : new PlainOrderSender(options.firstAccountId);
            transport = new SbeTransport(options.clientContext(), sender);
        }
        else
        {
            final URI url = options.gatewayUrl;
            final GatewaySetup gateway = options.gatewaySetup();
            setup = gateway;
            setup.create();
            transport = switch (options.transport)
            {
                case ws -> new WebSocketTransport(url, gateway.keys(), options.connections, options.answerTimeoutNs());
                case fix -> new FixTransport(
                    url.getHost(), options.fixPort,
                    null == options.fixCertificateFile ? null : ClientTls.trusting(options.fixCertificateFile),
                    gateway.keys(), options.answerTimeoutNs());
                default -> new HttpTransport(url, gateway.keys(), options.connections, options.answerTimeoutNs());
            };
        }
        if (options.readers > 0)
        {
            progress.println("connecting " + options.readers + " readers");
            readers = new TradeStreamSubscribers(options.gatewayUrl, options.readers);
        }
        if (options.isUsingBridge())
        {
            probe = new BridgeProbe(
                options.bridgeUrl, TimeUnit.MILLISECONDS.toNanos(options.rowPollMs), SystemNanoClock.INSTANCE);
            probe.start(BRIDGE_TIMEOUT_NS);
        }
        if (options.isTimingRows && LoadOptions.Transport.sbe != options.transport)
        {
            progress.println("following the event stream");
            tail = new OrderEventTracker(options.tailContext());
            tail.start(probe.sample().bridge().tailEventSeq(), TAIL_TIMEOUT_NS);
        }
    }

    private OrderSender createRealisticFlow(final SbeSetup sbe)
    {
        final RealisticMarkets markets = new RealisticMarkets(options.firstAccountId, options.accounts, flow.markets);
        progress.println("creating " + flow.markets + " markets");
        sbe.create(markets);
        if (flow.openOrders > 0)
        {
            cleanUp = () ->
            {
                progress.println("cancelling the open orders");
                sbe.cancelStandingOrders(markets);
            };
            final String idPrefix = nextRunId();
            for (int first = 0; first < flow.openOrders; first += OPEN_ORDERS_PER_STEP)
            {
                final int end = Math.min(flow.openOrders, first + OPEN_ORDERS_PER_STEP);
                sbe.placeStandingOrders(markets, idPrefix, first, end);
                progress.println("placed " + end + " of " + flow.openOrders + " open orders");
            }
        }
        return new RealisticOrderSender(markets);
    }

    /** The realistic flow's accounts are funded once. */
    private void fund(final String transferId, final long orders)
    {
        if (!flow.isRealistic())
        {
            setup.fund(transferId, orders);
        }
    }

    /**
     * Funds the accounts, and runs one load at this rate of new orders.
     *
     * @throws IOException if the histograms or the plot cannot be written.
     */
    public Outcome run(final long ratePerSecond) throws IOException
    {
        return run(ratePerSecond, options.durationS, null);
    }

    /** @param watcher null for none. */
    Outcome run(final long ratePerSecond, final long durationS, final RunWatcher watcher) throws IOException
    {
        final String runId = nextRunId();
        final LoadPlan plan = options.plan(runId, ratePerSecond, durationS);
        fund(runId, plan.orders());
        if (null != watcher)
        {
            watcher.awaitCalm(transport);
        }
        progress.println("running " + runId + ": " + ratePerSecond + " orders/s over " + options.transport + " for " +
            options.warmUpS + " + " + durationS + " s");

        final long startedMs = System.currentTimeMillis();
        final long startNs = System.nanoTime() + START_DELAY_NS;
        final SettlementLatencyTracker ages = options.isTimingRows ? new SettlementLatencyTracker(startNs) : null;
        final StoreLatencyTracker rows = null == ages ? null : ages.rows();
        if (null != ages)
        {
            probe.tracker(ages);
        }
        if (null != tail)
        {
            tail.watch(runId, new SendSchedule(startNs, ratePerSecond), plan.warmUpOrders(), ages);
        }
        if (null != readers)
        {
            readers.begin(START_DELAY_NS + plan.warmUpNs());
        }
        final LoadRun run = new LoadRun(
            plan, startNs, transport, SystemNanoClock.INSTANCE, options.idleStrategy(),
            null == ages || null != tail ? OrderEventListener.NONE : ages);
        if (null != watcher)
        {
            watcher.begin(plan, startNs, run.withoutBacklog());
        }
        final LoadResult result = run.run();
        final long endedNs = System.nanoTime();
        final long endedMs = System.currentTimeMillis();

        result.errorMessages.forEach((message) -> progress.println("error: " + message));
        final ResultCollector lines = new ResultCollector()
            .add("transport", options.transport.name())
            .add("java", Runtime.version().toString())
            .add("idle", options.idle.name());
        if (flow.isRealistic())
        {
            lines.add("flow", flow.flow.name()).add("markets", flow.markets).add("open_orders", flow.openOrders);
        }
        result.addTo(lines);
        final List<String> voidReasons = new ArrayList<>(result.voidReasons());
        if (null != readers)
        {
            readers.end(result.trades, durationS, lines, voidReasons);
        }
        final long catchUpNs = null == probe ? 0 : settle(result, ages, endedNs, lines, voidReasons);
        if (null != watcher)
        {
            watcher.end(transport, lines);
        }
        if (null != options.histogramFile)
        {
            HistogramLogFile.write(
                options.histogramFile, runId + ", " + ratePerSecond + " orders/s over " + options.transport,
                startedMs, endedMs, histograms(result, rows, readers));
            lines.add("histogram", options.histogramFile.toString());
        }
        return conclude(plan, result, ages, lines, voidReasons, catchUpNs);
    }

    private Outcome conclude(
        final LoadPlan plan,
        final LoadResult result,
        final SettlementLatencyTracker ages,
        final ResultCollector lines,
        final List<String> voidReasons,
        final long catchUpNs) throws IOException
    {
        if (null != options.plotFile && !(options.isHolding && options.isFindingMax))
        {
            plot(plan, result, ages, voidReasons.isEmpty()).write(options.plotFile);
            lines.add("plot", options.plotFile.toString());
        }
        lines.add("result", voidReasons.isEmpty() ? "valid" : "void");
        if (!voidReasons.isEmpty())
        {
            lines.add("void_reason", String.join("; ", voidReasons));
        }
        return new Outcome(
            lines, voidReasons, result.rejectCount(), catchUpNs, result.ack, result.cancel, result.trade,
            null == readers ? null : readers.ages(), null == ages ? null : ages.tradeRowsNs());
    }

    /** Funds the accounts, and keeps a number of orders in flight through the warm-up and the measured time. */
    BenchResult runClosedLoop(final int inFlight)
    {
        fund(nextRunId(), HIGHEST_RATE * (options.warmUpS + options.durationS));
        BenchResult result = null;
        for (final long seconds : List.of(options.warmUpS, options.durationS))
        {
            result = new ClosedLoopRun(
                inFlight, options.accounts, transport, SystemNanoClock.INSTANCE, options.idleStrategy())
                .run(nextRunId(), TimeUnit.SECONDS.toNanos(seconds), options.answerTimeoutNs());
        }
        return result;
    }

    String nextRunId()
    {
        return "ld" + Long.toString(startMs, BASE_36) + '.' + ++runCount;
    }

    /**
     * Waits until the bridge has caught up, and then until every order's database rows are stored. Missing rows void
     * the run. Returns the catch-up time, or -1 on timeout.
     */
    private long settle(
        final LoadResult result,
        final SettlementLatencyTracker ages,
        final long endedNs,
        final ResultCollector lines,
        final List<String> voidReasons)
    {
        final boolean isTailDone =
            null == tail || Polling.until(ROW_TIMEOUT_NS, () -> seen(ages.rows()) >= result.accepted);
        final long lastEventSeq = null == tail ? result.maxEventSeq : tail.eventSeq();
        final long doneNs = probe.awaitCaughtUp(lastEventSeq, CATCH_UP_TIMEOUT_NS);
        final long catchUpNs = doneNs < 0 ? -1 : Math.max(0, doneNs - endedNs);
        lines.add("bridge_event_seq", probe.sample().bridge().cqlEventSeq());
        if (catchUpNs < 0)
        {
            voidReasons.add("the bridge did not catch up");
        }
        else
        {
            lines.addSeconds("bridge_catch_up_seconds", catchUpNs);
        }
        if (null != ages)
        {
            final boolean isComplete = isTailDone && Polling.until(ROW_TIMEOUT_NS, ages::isComplete);
            final Histogram times = ages.rows().rows();
            if (result.ackByMinute.count() > 1)
            {
                ages.printMinutes(progress, result.ackByMinute);
            }
            ages.addTo(lines, result.ackByMinute);
            lines.add("row_poll_ms", options.rowPollMs)
                .add("row_resolution_p99_ms", probe.intervalAtPercentile(99) / NANOS_PER_MILLI);
            if (!isComplete || times.getTotalCount() != result.accepted)
            {
                voidReasons.add("rows of " + times.getTotalCount() + " orders for " + result.accepted + " accepted");
            }
            probe.tracker(null);
        }
        return catchUpNs;
    }

    private static long seen(final StoreLatencyTracker rows)
    {
        return rows.missing() + rows.rows().getTotalCount();
    }

    private static Map<String, Histogram> histograms(
        final LoadResult result, final StoreLatencyTracker rows, final TradeStreamSubscribers readers)
    {
        final Map<String, Histogram> histograms = new LinkedHashMap<>();
        histograms.put("ack", result.ack);
        histograms.put("trade", result.trade);
        histograms.put("cancel", result.cancel);
        histograms.put("send_delay", result.sendDelay);
        if (null != rows)
        {
            histograms.put("row", rows.rows());
        }
        if (null != readers)
        {
            histograms.put("read_age", readers.ages());
        }
        return histograms;
    }

    private LatencyPlot plot(
        final LoadPlan plan, final LoadResult result, final SettlementLatencyTracker ages, final boolean isValid)
    {
        final LatencyPlot plot = new LatencyPlot(
            plan.ratePerSecond() + " orders/s over " + options.transport + " for " +
            TimeUnit.NANOSECONDS.toSeconds(result.measuredNs) + " s" + (isValid ? "" : ", void"));
        // Fills are not plotted. A taker's fill arrives with its first report, so their line would hide this one.
        plot.add("an order's report", result.ack);
        if (null != ages)
        {
            ages.addTo(plot);
        }
        return plot;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(readers, tail, probe, transport, null == cleanUp ? null : cleanUp::run, setup);
    }
}
