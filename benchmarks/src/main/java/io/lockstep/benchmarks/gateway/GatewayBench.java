package io.lockstep.benchmarks.gateway;

import io.lockstep.benchmarks.load.GatewaySetup;
import io.lockstep.benchmarks.load.LoadClient;
import io.lockstep.benchmarks.load.LoadOptions;
import io.lockstep.benchmarks.load.LoadSession;
import io.lockstep.benchmarks.load.SbeSetup;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Benchmarks the gateway in interleaved rounds: depth requests against a bare Netty server, orders over HTTP,
 * WebSocket and FIX against SBE, and trade fan-out to many subscribers. At the end, the gateway's balances must equal
 * the cluster's.
 */
@Command(
    name = "bench gateway",
    sortOptions = false,
    description = {
        "Measure the gateway in interleaved rounds: GET depth against a bare Netty server, orders over HTTP, " +
        "WebSocket and FIX against SBE, and trade fan-out to many subscribers. Then compare all balances with the " +
        "cluster's."},
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:all requests were answered, and the balances agree", "1:the run is void or failed",
        "2:usage error"})
public final class GatewayBench implements Callable<Integer>
{
    /** Overrides the load client's defaults, so that the benchmark ends within a few minutes on two cores. */
    private static final Map<String, String> DEFAULTS = Map.of(
        "--rate", "250", "--duration", "5", "--warm-up", "3", "--readers", "1000");
    private static final double MILLI_NS = 1_000_000;

    @Mixin
    private final LoadOptions options = new LoadOptions();

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N",
        description = "Rounds of each measurement (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--event-loops", defaultValue = "1", paramLabel = "N",
        description = "Event loops of the bare server; set it to the gateway's http.event.loops " +
        "(default: ${DEFAULT-VALUE}).")
    private int eventLoops;

    @Option(names = "--read-rate", defaultValue = "100", paramLabel = "N",
        description = "New orders per second in the fan-out measurement; 100 orders make 40 trades " +
        "(default: ${DEFAULT-VALUE}).")
    private long readRate;

    @Option(names = "--orders-only", split = ",", paramLabel = "TRANSPORT",
        description = "Measure only the order latency, over SBE and these transports, such as ws,fix.")
    private List<LoadOptions.Transport> ordersOnly;

    @Spec
    private CommandSpec spec;

    private final Map<LoadOptions.Transport, Histogram> answers = new EnumMap<>(LoadOptions.Transport.class);
    private final Map<LoadOptions.Transport, Histogram> fills = new EnumMap<>(LoadOptions.Transport.class);
    private final Histogram ages = new Histogram(3);
    private final List<String> faults = new ArrayList<>();
    private double gatewayRate;
    private double bareRate;

    private GatewayBench()
    {
    }

    /** Runs the benchmark; see {@code --help} for the arguments. */
    public static void main(final String[] args)
    {
        System.exit(LoadClient.runPreset(new GatewayBench(), DEFAULTS, args));
    }

    @Override
    public Integer call() throws IOException
    {
        final Set<LoadOptions.Transport> transports = transports();
        for (final LoadOptions.Transport transport : transports)
        {
            // Validate the options for SBE as if for HTTP, because the set-up needs API keys and HTTP's default number
            // of accounts.
            options.transport = LoadOptions.Transport.sbe == transport ? LoadOptions.Transport.http : transport;
            options.validate(spec.commandLine());
        }
        final int readers = options.readers;
        options.readers = 0;
        final GatewaySetup accounts = options.gatewaySetup();
        accounts.create();
        if (null == ordersOnly)
        {
            measureAll(transports, readers);
        }
        else
        {
            for (int round = 1; round <= rounds; round++)
            {
                System.err.println("round " + round + " of " + rounds);
                measureOrders(transports, round);
            }
            printOrders();
        }
        final List<String> differences = BalanceChecker.differences(
            options.clientContext(), options.gatewayUrl, accounts.keys(), options.firstAccountId);
        differences.forEach(System.out::println);
        System.out.println("accounts with other balances than the exchange's: " + differences.size() + " of " +
            options.accounts);
        faults.forEach((fault) -> System.out.println("void: " + fault));
        return differences.isEmpty() && faults.isEmpty() ? 0 : 1;
    }

    /** SBE is the baseline, so it is always measured. */
    private Set<LoadOptions.Transport> transports()
    {
        final Set<LoadOptions.Transport> transports = EnumSet.of(LoadOptions.Transport.sbe);
        transports.addAll(null == ordersOnly ? List.of(LoadOptions.Transport.values()) : ordersOnly);
        if (null == ordersOnly && 0 == options.fixPort)
        {
            System.err.println("no --fix-port, so FIX is left out");
            transports.remove(LoadOptions.Transport.fix);
        }
        return transports;
    }

    private void measureAll(final Set<LoadOptions.Transport> transports, final int readers) throws IOException
    {
        try (SbeSetup book = new SbeSetup(options.clientContext(), options.firstAccountId, options.accounts))
        {
            final String id = "book" + System.currentTimeMillis();
            book.fund(id, 0);
            book.fillBook(id);
        }
        try (DepthBench race = new DepthBench(options.gatewayUrl, options.connections, eventLoops))
        {
            race.gateway(seconds(options.warmUpS));
            race.bare(seconds(options.warmUpS));
            for (int round = 1; round <= rounds; round++)
            {
                System.err.println("round " + round + " of " + rounds + ": depth for 2 * " + options.durationS + " s");
                gatewayRate += race.gateway(seconds(options.durationS)) / rounds;
                bareRate += race.bare(seconds(options.durationS)) / rounds;
                measureOrders(transports, round);
                if (readers > 0)
                {
                    options.readers = readers;
                    ages.add(place(LoadOptions.Transport.sbe, readRate).ages());
                    options.readers = 0;
                }
            }
            print(race.bodyBytes(), readers);
        }
        finally
        {
            try (SbeSetup book = new SbeSetup(options.clientContext(), options.firstAccountId, options.accounts))
            {
                book.clearBook();
            }
        }
    }

    /** Each round starts with another transport, so that none always meets the coldest exchange. */
    private void measureOrders(final Set<LoadOptions.Transport> transports, final int round) throws IOException
    {
        final List<LoadOptions.Transport> turns = new ArrayList<>(transports);
        Collections.rotate(turns, 1 - round);
        for (final LoadOptions.Transport transport : turns)
        {
            final LoadSession.Outcome outcome = place(transport, options.rate);
            final Histogram times = outcome.answers();
            answers.computeIfAbsent(transport, (key) -> new Histogram(3)).add(times);
            fills.computeIfAbsent(transport, (key) -> new Histogram(3)).add(outcome.fills());
            System.err.printf(Locale.ROOT, "round %d, %s: p50 %.2f, p90 %.2f, p99 %.2f, first fill p50 %.2f ms%n",
                round, transport, millis(times, 50), millis(times, 90), millis(times, 99), millis(outcome.fills(), 50));
        }
    }

    private static double millis(final Histogram timesNs, final double percentile)
    {
        return timesNs.getValueAtPercentile(percentile) / MILLI_NS;
    }

    private static long seconds(final long seconds)
    {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    private LoadSession.Outcome place(final LoadOptions.Transport transport, final long rate) throws IOException
    {
        options.transport = transport;
        try (LoadSession session = new LoadSession(options, System.err))
        {
            session.open();
            final LoadSession.Outcome outcome = session.run(rate);
            outcome.voidReasons().forEach((reason) -> faults.add(transport + ": " + reason));
            return outcome;
        }
    }

    private void print(final long bodyBytes, final int readers)
    {
        System.out.printf(Locale.ROOT, "| GET depth, %,d bytes | answers/s |%n|---|---|%n", bodyBytes);
        System.out.printf(Locale.ROOT, "| gateway | %,.0f |%n| bare Netty | %,.0f |%n| ratio | %.2f |%n%n",
            gatewayRate, bareRate, gatewayRate / bareRate);
        printOrders();
        if (readers > 0)
        {
            System.out.println("| readers of every trade | messages/s | age p50, ms | p99, ms |\n|---|---|---|---|");
            System.out.printf(Locale.ROOT, "| %,d | %,d | %.1f | %.1f |%n%n", readers,
                ages.getTotalCount() / (rounds * options.durationS), ages.getValueAtPercentile(50) / MILLI_NS,
                ages.getValueAtPercentile(99) / MILLI_NS);
        }
    }

    private void printOrders()
    {
        System.out.println("| " + options.rate + " orders/s, from due to answered | p50, ms | p99, ms | p50 to SBE |" +
            " first fill p50, ms |");
        System.out.println("|---|---|---|---|---|");
        answers.forEach((transport, times) -> System.out.printf(Locale.ROOT, "| %s | %.2f | %.2f | %.2f | %.2f |%n",
            transport, millis(times, 50), millis(times, 99),
            medianNs(transport) / medianNs(LoadOptions.Transport.sbe), millis(fills.get(transport), 50)));
        System.out.println();
        if (answers.containsKey(LoadOptions.Transport.fix) && answers.containsKey(LoadOptions.Transport.ws))
        {
            System.out.printf(Locale.ROOT, "p50 of FIX to WebSocket, %s: %.2f%n%n",
                null == options.fixCertificateFile ? "both without TLS" : "only FIX with TLS",
                medianNs(LoadOptions.Transport.fix) / medianNs(LoadOptions.Transport.ws));
        }
    }

    private double medianNs(final LoadOptions.Transport transport)
    {
        return answers.get(transport).getValueAtPercentile(50);
    }
}
