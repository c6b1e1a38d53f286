package io.lockstep.benchmarks.cluster;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.lockstep.benchmarks.compare.RoundValues;
import io.lockstep.benchmarks.count.InstructionCounter;
import io.lockstep.benchmarks.count.InstructionProfile;
import io.lockstep.benchmarks.load.ClosedLoopRun;
import io.lockstep.benchmarks.load.SbeTransport;
import io.lockstep.benchmarks.replay.EngineRequestLoop;
import io.lockstep.client.ExchangeClient;
import io.lockstep.node.ExchangeNode;
import io.lockstep.node.NodeConfiguration;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.CountersReader;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The process that counts one {@link CountCase}: a cluster of one real node, and a real client with proof of sender.
 * It uses only released methods of both, so it also runs on a baseline's classes. After the ready line it prints
 * {@code name=value} pairs, and then the instructions by method.
 */
final class CountWorker
{
    /** The client sends this many orders, and then waits for their reports. */
    static final int TURN_ORDERS = 64;
    /**
     * With the fast profile, the counted thread never fsyncs. The datagram size lets a turn's batch fit into one
     * datagram, so the budgets include no fragment headers.
     */
    static final Map<String, String> OVERRIDES = Map.of("profile", "fast", "datagram.bytes", "8192");

    private static final int WARM_UP_TURNS = 2_048;
    /** The last turns of the warm-up, whose bytes are counted. */
    private static final int BYTE_TURNS = 256;
    private static final int COUNT_ATTEMPTS = 5;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(30);
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final String EGRESS_ALIAS = "alias=counted";

    private final CountCase counted;
    private final ClusterFolder folder;
    private final ExchangeNode node;
    private CountedService service;

    private CountWorker(final CountCase counted, final ClusterFolder folder) throws IOException
    {
        this.counted = counted;
        this.folder = folder;
        node = ExchangeNode.launchWrapped(
            NodeConfiguration.read(folder.configure(0, OVERRIDES)),
            (exchange) -> service = new CountedService(exchange));
    }

    /** The arguments are the flow and the number of gathered orders. */
    public static void main(final String[] args) throws IOException
    {
        final ClusterFolder folder = new ClusterFolder(1);
        Runtime.getRuntime().addShutdownHook(new Thread(folder::close));
        int exitCode = 1;
        try
        {
            InstructionCounter.load();
            new CountWorker(new CountCase(OrderFlow.valueOf(args[0]), Integer.parseInt(args[1])), folder).run();
            exitCode = 0;
        }
        catch (final IOException ex)
        {
            System.err.println(ex.getMessage());
        }
        catch (final ReflectiveOperationException | RuntimeException | LinkageError ex)
        {
            ex.printStackTrace(System.err);
        }
        // The node's data is thrown away, so it needs no orderly end.
        folder.close();
        Runtime.getRuntime().halt(exitCode);
    }

    private ExchangeClient.Context context()
    {
        return folder.address().newContext().aeronDirectoryName(folder.nodeDriver(0).toString())
            .epochNanoClock(service).replyTimeoutNs(TIMEOUT_NS).resendIntervalNs(TIMEOUT_NS);
    }

    private void run() throws IOException, ReflectiveOperationException
    {
        OrderFlow.setUp(List.of(counted.flow()), this::context);
        final SbeTransport transport = new SbeTransport(measuredContext(), counted.flow().newSender(service));
        if (!transport.hasProofOfSender())
        {
            throw new IOException("the node did not offer proof of sender");
        }
        final ClosedLoopRun orders = new ClosedLoopRun(TURN_ORDERS, counted.flow().accounts, transport,
            SystemNanoClock.INSTANCE, new SleepingIdleStrategy(PARK_NS));
        transport.begin("count", orders);
        for (int turn = 0; turn < WARM_UP_TURNS - BYTE_TURNS; turn++)
        {
            runTurn(orders, false);
        }
        final Map<CountFigure, Double> values = countBytes(orders);
        countInstructions(orders, values.get(CountFigure.ENTRY_ORDERS));
        final InstructionProfile profile = new InstructionProfile();
        values.put(CountFigure.INSTRUCTIONS, InstructionCounter.count() / (double)TURN_ORDERS);
        values.put(CountFigure.OPTIMISED_PERCENT, profile.optimisedPercent());
        System.out.println(EngineRequestLoop.READY);
        System.out.println(values.entrySet().stream().map((value) -> value.getKey().key() + '=' + value.getValue())
            .collect(Collectors.joining(" ")));
        profile.lines(TURN_ORDERS).forEach(System.out::println);
    }

    /** Configures the measured session to batch either from its first order on, or never. */
    private ExchangeClient.Context measuredContext()
    {
        final ExchangeClient.Context context =
            context().egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=1m|" + EGRESS_ALIAS);
        try
        {
            return context.batchThreshold(counted.gathered() > 1 ? 0 : Integer.MAX_VALUE);
        }
        catch (final NoSuchMethodError ex)
        {
            // The baseline's client is from a release without batching.
            return context;
        }
    }

    /** Returns the orders in one log entry. */
    private double runTurn(final ClosedLoopRun orders, final boolean isCounted)
    {
        final long entriesBefore = service.entryCount();
        service.beginTurn(isCounted);
        orders.roundTrip(counted.gathered());
        service.awaitApplied();
        return TURN_ORDERS / (double)(service.entryCount() - entriesBefore);
    }

    /**
     * Returns the bytes of the median turn. The median excludes outliers: the padding at the end of a term, and a batch
     * that a stall has split.
     */
    private Map<CountFigure, Double> countBytes(final ClosedLoopRun orders) throws ReflectiveOperationException
    {
        final CountersReader counters =
            Aeron.connect(new Aeron.Context().aeronDirectoryName(folder.nodeDriver(0).toString())).countersReader();
        final Map<CountFigure, double[]> turns = new EnumMap<>(CountFigure.class);
        for (int turn = 0; turn < BYTE_TURNS; turn++)
        {
            final Map<CountFigure, Long> before = positions(counters);
            turns.computeIfAbsent(CountFigure.ENTRY_ORDERS, (key) -> new double[BYTE_TURNS])[turn] =
                runTurn(orders, false);
            for (final Map.Entry<CountFigure, Long> after : positions(counters).entrySet())
            {
                turns.computeIfAbsent(after.getKey(), (key) -> new double[BYTE_TURNS])[turn] =
                    (after.getValue() - before.get(after.getKey())) / (double)TURN_ORDERS;
            }
        }
        final Map<CountFigure, Double> medians = new EnumMap<>(CountFigure.class);
        turns.forEach((figure, values) -> medians.put(figure, new RoundValues(values).median()));
        return medians;
    }

    private void countInstructions(final ClosedLoopRun orders, final double usualEntryOrders) throws IOException
    {
        for (int attempt = 0; attempt < COUNT_ATTEMPTS; attempt++)
        {
            InstructionCounter.reset();
            if (usualEntryOrders == runTurn(orders, true))
            {
                return;
            }
        }
        throw new IOException("no counted turn had the usual " + usualEntryOrders + " orders in a log entry");
    }

    private Map<CountFigure, Long> positions(final CountersReader counters) throws ReflectiveOperationException
    {
        // By reflection, because the class of the status has another name in earlier releases.
        final Object status = ExchangeNode.class.getMethod("status").invoke(node);
        final Map<CountFigure, Long> positions = new EnumMap<>(Map.of(
            CountFigure.LOG_BYTES, service.logPosition(),
            CountFigure.EVENT_BYTES, (Long)status.getClass().getMethod("eventPosition").invoke(status)));
        counters.forEach((id, typeId, key, label) ->
        {
            if (AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID == typeId && label.contains(EGRESS_ALIAS))
            {
                positions.put(CountFigure.EGRESS_BYTES, counters.getCounterValue(id));
            }
        });
        return positions;
    }
}
