package io.lockstep.benchmarks.settlement;

import io.lockstep.benchmarks.load.Polling;
import io.lockstep.benchmarks.load.StoreLatencyTracker;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;
import org.HdrHistogram.Histogram;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Benchmarks the bridge's two sinks against dedicated stores: throughput, rows and bytes per trade, latency until a
 * trade can be queried, and catch-up on a backlog.
 */
@Command(
    name = "bench settlement",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Start a temporary Kafka and Cassandra. Measure the bridge's throughput to each, and the rows, requests and " +
        "bytes per trade, including its two orders. Then generate trades at fixed rates, and measure the latency " +
        "until each store holds them. Leaves nothing behind."},
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:all trades were stored", "1:trades are missing, or the run failed", "2:usage error"})
public final class SettlementBench implements Callable<Integer>
{
    static final String WRITER = "bench";
    /** The bridge and the stores need several rounds of JIT compilation to reach their steady state. */
    static final int WARM_UP_ROUNDS = 3;

    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** A rate is sustained if the stores catch up within this time after the last trade. */
    private static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(3);
    private static final double SLOWER = 0.7;
    /** A table with fewer than one row per this many trades is omitted from the report. */
    private static final int LEAST_SHARE = 20;
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MIB = 1 << 20;

    @Option(names = "--trades", defaultValue = "50000", paramLabel = "N",
        description = "Trades per round and store (default: ${DEFAULT-VALUE}).")
    private int trades;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
        description = "Measured rounds per store, after " + WARM_UP_ROUNDS + " to warm up (default: " +
        "${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--rates", defaultValue = "1000,5000", split = ",", paramLabel = "N",
        description = "Trades per second for the latency runs. The first rate that is not sustained is lowered " +
            "until it is, and higher rates are skipped (default: ${DEFAULT-VALUE}).")
    private int[] rates;

    @Option(names = "--duration", defaultValue = "30", paramLabel = "S",
        description = "Duration of each rate, in seconds (default: ${DEFAULT-VALUE}).")
    private int durationS;

    @Option(names = "--backlog", defaultValue = "0", paramLabel = "N",
        description = "Instead, measure the catch-up on a backlog of this many orders, and the heap in use.")
    private int backlogOrders;

    @Option(names = "--shards", split = ",", paramLabel = "N",
        description = "Instead, measure the processor time of a trade in the bridges and the stores, with each of " +
            "these numbers of sharded writers.")
    private int[] shardCounts;

    @Option(names = "--cql-nodes", defaultValue = "1", paramLabel = "N",
        description = "CQL nodes for --shards, 1 or 3. Three are measured with one replica and with three, and " +
            "without Kafka (default: ${DEFAULT-VALUE}).")
    private int cqlNodes;

    @Option(names = "--cql-pid", hidden = true)
    private List<Long> cqlPids = new ArrayList<>();

    @Option(names = "--kafka-pid", hidden = true)
    private List<Long> kafkaPids = new ArrayList<>();

    @Parameters(arity = "1", hidden = true)
    private Path configurationFile;

    @Spec
    private CommandSpec spec;

    private SettlementConfiguration configuration;
    private StoreEraser eraser;
    private KafkaSink kafkaSink;
    /** The lowest rate that was not sustained. */
    private int tooMuch = Integer.MAX_VALUE;

    private SettlementBench()
    {
    }

    /** Runs the benchmark; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.setProperty(StatementCounter.PROPERTY, StatementCounter.class.getName());
        System.exit(new CommandLine(new SettlementBench())
            .setExecutionExceptionHandler((ex, commandLine, parsed) ->
            {
                System.err.println("bench: " + ex);
                return 1;
            })
            .execute(args));
    }

    @Override
    public Integer call() throws Exception
    {
        requireAtLeast("--trades", trades, 1);
        requireAtLeast("--rounds", rounds, 1);
        requireAtLeast("--duration", durationS, 1);
        requireAtLeast("--backlog", backlogOrders, 0);
        Arrays.stream(rates).forEach((rate) -> requireAtLeast("--rates", rate, 1));
        configuration = SettlementConfiguration.load(configurationFile);
        eraser = new StoreEraser(configuration);
        if (null != shardCounts)
        {
            scale();
            return 0;
        }
        if (cqlNodes > 1)
        {
            throw new ParameterException(spec.commandLine(), "--cql-nodes: " + cqlNodes + " needs --shards");
        }
        if (backlogOrders > 0)
        {
            catchUp();
            return 0;
        }
        throughput();
        System.out.println();
        System.out.println("| trades/s | Kafka record: p50 / p99 | row in settled_trades | rows of all tables |");
        System.out.println("|---|---|---|---|");
        for (final int rate : rates)
        {
            ages(rate);
        }
        return 0;
    }

    private void scale() throws Exception
    {
        for (final int shards : shardCounts)
        {
            if (shards < 1 || shards > configuration.cqlRanges())
            {
                throw new ParameterException(spec.commandLine(),
                    "--shards: must be from 1 to " + configuration.cqlRanges() + ", not " + shards);
            }
        }
        try (TradeGenerator made = new TradeGenerator(configuration.journalDir().resolve("scaling")))
        {
            made.add(trades);
            new ScalingBench(configuration, made, trades, rounds).run(shardCounts, cqlPids, kafkaPids);
        }
    }

    private void requireAtLeast(final String option, final int value, final int least)
    {
        if (value < least)
        {
            throw new ParameterException(
                spec.commandLine(), option + ": must be at least " + least + ", not " + value);
        }
    }

    private SinkDriver kafka(final TradeGenerator made)
    {
        final SinkStatus status = new SinkStatus();
        kafkaSink = new KafkaSink(configuration, status, WRITER);
        return run(kafkaSink, status, made);
    }

    private SinkDriver cql(final TradeGenerator made)
    {
        final SinkStatus status = new SinkStatus();
        return run(new CqlSink(configuration, status, WRITER), status, made);
    }

    private SinkDriver run(final EventSink sink, final SinkStatus status, final TradeGenerator made)
    {
        return new SinkDriver(
            sink, status, made.journal(), configuration.journalDir(), configuration.batchMaxEvents());
    }

    private void throughput() throws Exception
    {
        System.out.println("| store | trades/s | rows or records a trade | requests a trade | bytes sent a trade |");
        System.out.println("|---|---|---|---|---|");
        try (TradeGenerator made = new TradeGenerator(configuration.journalDir().resolve("throughput")))
        {
            made.add(trades);
            final long events = made.journal().lastEventSeq();
            measure("Kafka", events, () -> StoreTraffic.of(kafkaSink), () ->
            {
                eraser.emptyKafka();
                return kafka(made);
            });
            measure("Cassandra", events, StatementCounter::total, () ->
            {
                eraser.emptyCql();
                return cql(made);
            });
        }
        System.out.printf("%n| table | rows a trade | bytes of their values |%n|---|---|---|%n");
        StatementCounter.byTable().forEach((table, sent) ->
        {
            // Skip tables that only the one-time account set-up writes.
            if (sent.rows() * LEAST_SHARE >= trades)
            {
                System.out.printf(Locale.ROOT, "| %s | %.2f | %,d |%n",
                    table, (double)sent.rows() / trades, sent.bytes() / trades);
            }
        });
    }

    /** @param start empties a store, and starts its sink. */
    private void measure(
        final String name, final long events, final Supplier<StoreTraffic> totals, final Callable<SinkDriver> start)
        throws Exception
    {
        final List<Double> perSecond = new ArrayList<>();
        StoreTraffic sent = StoreTraffic.NONE;
        for (int round = 1 - WARM_UP_ROUNDS; round <= rounds; round++)
        {
            try (SinkDriver sink = start.call())
            {
                StatementCounter.count(0 == round);
                sink.await(0);
                final StoreTraffic before = totals.get();
                final long beginNs = System.nanoTime();
                sink.await(events);
                final double rate = trades * 1e9 / (System.nanoTime() - beginNs);
                StatementCounter.count(false);
                System.err.printf(Locale.ROOT, "%s, %s: %,.0f trades/s%n", name,
                    round > 0 ? "round " + round + " of " + rounds : "warming up", rate);
                sent = 0 == round ? totals.get().minus(before) : sent;
                if (round > 0)
                {
                    perSecond.add(rate);
                }
            }
        }
        if (sent.rows() < trades)
        {
            throw new IllegalStateException(name + ": counted " + sent.rows() + " rows for " + trades + " trades");
        }
        perSecond.sort(null);
        System.out.printf(Locale.ROOT, "| %s | %,.0f (%,.0f–%,.0f) | %.1f | %.3f | %,d |%n", name,
            perSecond.get(rounds / 2), perSecond.get(0), perSecond.get(rounds - 1), (double)sent.rows() / trades,
            (double)sent.requests() / trades, sent.bytes() / trades);
    }

    private void ages(final int wantedRate) throws Exception
    {
        if (wantedRate >= tooMuch)
        {
            return;
        }
        int rate = wantedRate;
        while (!isSustained(rate))
        {
            tooMuch = rate;
            rate = (int)(rate * SLOWER);
            if (0 == rate)
            {
                throw new IllegalStateException("the stores cannot sustain one trade per second");
            }
        }
    }

    private boolean isSustained(final int rate) throws Exception
    {
        eraser.emptyKafka();
        eraser.emptyCql();
        final long startNs = System.nanoTime();
        final StoreLatencyTracker kafkaAges = new StoreLatencyTracker(startNs);
        final StoreLatencyTracker tradeAges = new StoreLatencyTracker(startNs);
        final StoreLatencyTracker cqlAges = new StoreLatencyTracker(startNs);
        try (TradeGenerator made = new TradeGenerator(configuration.journalDir().resolve("rate-" + rate));
            SinkDriver kafka = kafka(made);
            SinkDriver cql = cql(made))
        {
            kafka.await(made.journal().lastEventSeq());
            cql.await(made.journal().lastEventSeq());
            // The journal is confined to this thread, so another thread polls the sinks' positions.
            final AtomicBoolean isOver = new AtomicBoolean();
            final CompletableFuture<Void> looks = CompletableFuture.runAsync(() ->
            {
                while (!isOver.get())
                {
                    final long nowNs = System.nanoTime();
                    kafkaAges.onProgress(kafka.storedSeq(), nowNs);
                    tradeAges.onProgress(cql.tradesSeq(), nowNs);
                    cqlAges.onProgress(cql.storedSeq(), nowNs);
                    LockSupport.parkNanos(LOOK_NS);
                }
            });
            feed(made, rate, List.of(kafkaAges, tradeAges, cqlAges));
            Polling.until(CATCH_UP_NS, () -> 0 == kafkaAges.missing() + cqlAges.missing());
            isOver.set(true);
            looks.join();
            final boolean isSustained = 0 == kafkaAges.missing() && 0 == cqlAges.missing();
            System.out.printf(Locale.ROOT, "| %,d%s | %s | %s | %s |%n",
                rate, isSustained ? "" : ": too much", inMs(kafkaAges), inMs(tradeAges), inMs(cqlAges));
            return isSustained;
        }
    }

    private static String inMs(final StoreLatencyTracker ages)
    {
        final Histogram agesNs = ages.rows();
        return String.format(Locale.ROOT, "%,d / %,d ms",
            TimeUnit.NANOSECONDS.toMillis(agesNs.getValueAtPercentile(50)),
            TimeUnit.NANOSECONDS.toMillis(agesNs.getValueAtPercentile(99)));
    }

    private void feed(final TradeGenerator made, final int rate, final List<StoreLatencyTracker> stores)
    {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / rate;
        long dueNs = System.nanoTime();
        for (int i = 0; i < rate * durationS; i++)
        {
            while (System.nanoTime() - dueNs < 0)
            {
                LockSupport.parkNanos(LOOK_NS);
            }
            made.add();
            for (final StoreLatencyTracker ages : stores)
            {
                ages.onOrder(made.journal().lastEventSeq(), dueNs);
            }
            dueNs += intervalNs;
        }
    }

    private void catchUp() throws Exception
    {
        try (TradeGenerator made = new TradeGenerator(configuration.journalDir()))
        {
            made.add(backlogOrders / 2);
            final long events = made.journal().lastEventSeq();
            System.out.printf(Locale.ROOT, "%,d orders, %,d events%n", backlogOrders, events);
            System.out.println("| after | Kafka: events | Cassandra: events | heap in use |");
            System.out.println("|---|---|---|---|");
            try (SinkDriver kafka = kafka(made);
                SinkDriver cql = cql(made))
            {
                kafka.await(0);
                cql.await(0);
                final long beginNs = System.nanoTime();
                long toldNs = beginNs;
                while (kafka.storedSeq() < events || cql.storedSeq() < events)
                {
                    if (System.nanoTime() - toldNs > REPORT_NS)
                    {
                        toldNs = System.nanoTime();
                        tell(toldNs - beginNs, kafka, cql);
                    }
                    LockSupport.parkNanos(LOOK_NS);
                }
                final long tookNs = System.nanoTime() - beginNs;
                tell(tookNs, kafka, cql);
                System.out.printf(Locale.ROOT, "caught up with %,.0f events/s%n", events * 1e9 / tookNs);
            }
        }
    }

    private static void tell(final long tookNs, final SinkDriver kafka, final SinkDriver cql)
    {
        System.gc();
        System.out.printf(Locale.ROOT, "| %d s | %,d | %,d | %d MiB |%n", TimeUnit.NANOSECONDS.toSeconds(tookNs),
            kafka.storedSeq(), cql.storedSeq(),
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MIB);
    }
}
