package io.lockstep.benchmarks.settlement;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.lockstep.benchmarks.settlement.ProcessorTimeMeter.Usage;
import io.lockstep.cql.PagedRowReader;
import io.lockstep.settlement.cql.CqlSessions;
import io.lockstep.settlement.cql.CqlSink;
import io.lockstep.settlement.cql.DdlRunner;
import io.lockstep.settlement.cql.KeyRange;
import io.lockstep.settlement.kafka.KafkaSink;
import io.lockstep.settlement.sink.EventSink;
import io.lockstep.settlement.sink.SettlementConfiguration;
import io.lockstep.settlement.sink.SinkStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Measures the processor time per trade as shards and store nodes are added. One machine cannot show the throughput of
 * many, so the shards are written one after another. Each shard is charged the processor time that a dedicated bridge
 * would use.
 */
final class ScalingBench
{
    private static final double NS_PER_US = 1_000;

    private final SettlementConfiguration configuration;
    private final StoreEraser eraser;
    private final TradeGenerator made;
    private final int trades;
    private final int rounds;

    /** @param made the generator, whose journal holds {@code trades} trades. */
    ScalingBench(
        final SettlementConfiguration configuration, final TradeGenerator made, final int trades, final int rounds)
    {
        this.configuration = configuration;
        this.eraser = new StoreEraser(configuration);
        this.made = made;
        this.trades = trades;
        this.rounds = rounds;
    }

    /** @param kafkaPids empty to leave Kafka out. */
    void run(final int[] shardCounts, final List<Long> cqlPids, final List<Long> kafkaPids) throws Exception
    {
        System.out.printf("Processor time for a trade and its two orders, in microseconds:%n%n" +
            "| store | nodes | replicas | bridges | busiest bridge | busiest thread | busiest node | all nodes |%n" +
            "|---|---|---|---|---|---|---|---|%n");
        if (!kafkaPids.isEmpty())
        {
            measure("Kafka", 1, SettlementBench.WARM_UP_ROUNDS, () ->
            {
                eraser.emptyKafka();
                return List.of(
                    write((status) -> new KafkaSink(configuration, status, SettlementBench.WRITER), kafkaPids));
            });
        }
        final String product = createTables();
        int warmUpRounds = SettlementBench.WARM_UP_ROUNDS;
        for (final int replicas : IntStream.of(1, cqlPids.size()).distinct().toArray())
        {
            replicate(replicas);
            for (final int shards : shardCounts)
            {
                measure(product, replicas, warmUpRounds, () -> writeShards(shards, cqlPids));
                warmUpRounds = 0;
            }
        }
    }

    /** The runner retries until the nodes have formed their ring. Returns the store's name and version. */
    private String createTables()
    {
        final SinkStatus status = new SinkStatus();
        try (SinkDriver driver = drive(new CqlSink(configuration, status, SettlementBench.WRITER), status))
        {
            driver.await(0);
            return status.product();
        }
    }

    private void replicate(final int replicas)
    {
        eraser.emptyCql();
        try (CqlSession session = CqlSessions.open(configuration);
            DdlRunner changes = new DdlRunner(session))
        {
            changes.run("ALTER KEYSPACE " + configuration.cqlKeyspace() + " WITH replication = {'class':" +
                "'NetworkTopologyStrategy','" + configuration.cqlDatacenter() + "':" + replicas + "}");
        }
    }

    private List<Usage> writeShards(final int shards, final List<Long> pids)
    {
        eraser.emptyCql();
        final List<Usage> usages = IntStream.rangeClosed(1, shards).mapToObj((number) -> write((status) ->
            new CqlSink(configuration, status, SettlementBench.WRITER, new KeyRange(number, shards), (point) -> {}),
            pids)).toList();
        try (CqlSession session = CqlSessions.open(configuration))
        {
            final int stored = PagedRowReader.all(session, SimpleStatement.newInstance(
                "SELECT trade_id FROM " + configuration.cqlKeyspace() + ".settled_trades")).size();
            if (stored != trades)
            {
                throw new IllegalStateException(shards + " shards stored " + stored + " of " + trades + " trades");
            }
        }
        return usages;
    }

    private Usage write(final Function<SinkStatus, EventSink> sinks, final List<Long> pids)
    {
        final SinkStatus status = new SinkStatus();
        try (SinkDriver driver = drive(sinks.apply(status), status))
        {
            driver.await(0);
            final ProcessorTimeMeter meter = new ProcessorTimeMeter(pids);
            driver.await(made.journal().lastEventSeq());
            return meter.read();
        }
    }

    private SinkDriver drive(final EventSink sink, final SinkStatus status)
    {
        return new SinkDriver(sink, status, made.journal(), configuration.journalDir(), configuration.batchMaxEvents());
    }

    /** @param round returns the usage of each bridge. */
    private void measure(
        final String store, final int replicas, final int warmUpRounds, final Callable<List<Usage>> round)
        throws Exception
    {
        final List<List<Usage>> results = new ArrayList<>();
        for (int i = -warmUpRounds; i < rounds; i++)
        {
            final List<Usage> bridges = round.call();
            if (i >= 0)
            {
                results.add(bridges);
            }
        }
        System.out.printf(Locale.ROOT, "| %s | %d | %d | %d | %,.0f | %,.0f | %,.0f | %,.0f |%n",
            store, results.get(0).get(0).serversNs().length, replicas, results.get(0).size(),
            medianUs(results, (bridges) -> bridges.stream().mapToLong(Usage::bridgeNs).max().orElseThrow()),
            medianUs(results, (bridges) -> bridges.stream().mapToLong(Usage::threadNs).max().orElseThrow()),
            medianUs(results, (bridges) -> serversNs(bridges).max().orElseThrow()),
            medianUs(results, (bridges) -> serversNs(bridges).sum()));
    }

    private static LongStream serversNs(final List<Usage> bridges)
    {
        return IntStream.range(0, bridges.get(0).serversNs().length)
            .mapToLong((server) -> bridges.stream().mapToLong((usage) -> usage.serversNs()[server]).sum());
    }

    private double medianUs(final List<List<Usage>> results, final ToLongFunction<List<Usage>> timeNs)
    {
        return results.stream().mapToLong(timeNs).sorted().toArray()[rounds / 2] / NS_PER_US / trades;
    }
}
