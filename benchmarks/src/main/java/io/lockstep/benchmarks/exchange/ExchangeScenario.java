package io.lockstep.benchmarks.exchange;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What {@link ExchangeComparison} runs on each exchange in turn. */
enum ExchangeScenario
{
    /** Cassandra's compilers need the longest warm-up. */
    STORES("up --free-ports", 90)
    {
        @Override
        Map<Figure, Double> measure(final LaunchedExchange exchange, final Path launcher, final Run run)
            throws IOException
        {
            final LaunchedExchange.Load load =
                exchange.load("--transport sbe --rows --rate " + run.ordersPerSecond, 4, run.seconds);
            final String lines = load.lines();
            final SettlementUsage usage = load.usage();
            final double trades = value(lines, "trades");
            final String name = String.format(Locale.ROOT, "up with stores, %,d orders/s: ", run.ordersPerSecond);
            return Map.of(
                new Figure(name + "report p50, µs", Bound.ABOVE), value(lines, "ack_p50_us"),
                new Figure(name + "report p99, µs", Bound.ABOVE), value(lines, "ack_p99_us"),
                new Figure(name + "rows p99, ms", Bound.ABOVE), value(lines, "row_p99_ms"),
                new Figure("a trade: bridge, µs", Bound.NONE), usage.bridgeNs() / 1e3 / trades,
                new Figure("a trade: Cassandra, µs", Bound.NONE), usage.cassandraNs() / 1e3 / trades,
                new Figure("a trade: bridge and Cassandra, µs", Bound.ABOVE),
                (usage.bridgeNs() + usage.cassandraNs()) / 1e3 / trades,
                new Figure("a trade: Kafka, µs", Bound.NONE), usage.kafkaNs() / 1e3 / trades,
                new Figure("a trade: Kafka, bytes", Bound.ABOVE), usage.kafkaBytes() / trades);
        }
    },

    GATEWAY("up --free-ports --no-stores --fix", 20)
    {
        @Override
        Map<Figure, Double> measure(final LaunchedExchange exchange, final Path launcher, final Run run)
            throws IOException
        {
            final Map<Figure, Double> rates = new HashMap<>();
            for (final String transport : List.of("http", "fix"))
            {
                final String lines = exchange.run(launcher,
                    "load --in-flight 64 --warm-up 1 --transport " + transport + " --duration " + run.seconds);
                rates.put(new Figure("64 orders in flight over " + transport + ": orders/s", Bound.BELOW),
                    value(lines, "rate_per_s"));
            }
            return rates;
        }
    },

    ISOLATION("up --free-ports --no-stores", 8)
    {
        @Override
        Map<Figure, Double> measure(final LaunchedExchange exchange, final Path launcher, final Run run)
            throws IOException
        {
            // Use new accounts for each run, because a large order exhausts its account's fill rate limit for minutes.
            final String table = exchange.run(launcher, "bench isolation --running --rounds 1 --duration " +
                run.seconds + " --first-account " + (FIRST_ACCOUNT_ID + ACCOUNTS_PER_RUN * run.number));
            final String[] cells = find(table, "^\\| bad requests and large orders \\|(.*)").split("\\|");
            return Map.of(
                new Figure("beside the largest order: p99, ms", Bound.ABOVE), Double.parseDouble(cells[1]),
                new Figure("beside the largest order: p99 to alone", Bound.NONE), Double.parseDouble(cells[2]));
        }
    };

    private static final long FIRST_ACCOUNT_ID = 400_001;
    private static final long ACCOUNTS_PER_RUN = 10;

    final String upCommand;
    final int warmUpS;

    /** Which change from the baseline is a regression: a figure above it, a figure below it, or neither. */
    enum Bound
    {
        NONE, ABOVE, BELOW
    }

    record Figure(String name, Bound bound)
    {
    }

    /** @param number differs for each run. */
    record Run(int number, int seconds, int ordersPerSecond)
    {
    }

    ExchangeScenario(final String upCommand, final int warmUpS)
    {
        this.upCommand = upCommand;
        this.warmUpS = warmUpS;
    }

    /** @param launcher this checkout's, whose clients drive both gateways. */
    abstract Map<Figure, Double> measure(LaunchedExchange exchange, Path launcher, Run run) throws IOException;

    static double value(final String lines, final String name) throws IOException
    {
        return Double.parseDouble(find(lines, '^' + name + "=(.*)"));
    }

    private static String find(final String output, final String pattern) throws IOException
    {
        final Matcher line = Pattern.compile(pattern, Pattern.MULTILINE).matcher(output);
        if (!line.find())
        {
            throw new IOException("no line matches " + pattern + " in:\n" + output);
        }
        return line.group(1);
    }
}
