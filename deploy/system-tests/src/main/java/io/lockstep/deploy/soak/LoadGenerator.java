package io.lockstep.deploy.soak;

import io.lockstep.deploy.parts.ExchangeParts;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Foreground;
import io.lockstep.deploy.process.Progress;
import io.lockstep.util.UncheckedIo;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Generates the soak test's orders at a rate that varies like a trading day, alternating between SBE and HTTP. A low
 * HTTP load runs throughout, because alerts fire only on sustained conditions. Not thread-safe.
 */
public final class LoadGenerator
{
    /** Fractions of the peak rate, one per phase. */
    private static final double[] DAY = {0.1, 0.2, 0.4, 0.8, 1.0, 0.6, 0.4, 0.7, 0.9, 0.5, 0.3, 0.2};
    /** Fraction of the peak rate that the continuous background load uses. */
    private static final double STEADY = 0.1;
    /** Concurrent load clients use disjoint account ranges. */
    private static final long FIRST_ACCOUNT = 400_001;
    private static final long FIRST_STEADY_ACCOUNT = 500_001;
    private static final int REST_PERCENT = 20;
    private static final long LONGEST_PART_S = 300;
    /** The load client's maximum duration. */
    private static final long LONGEST_CLIENT_S = TimeUnit.DAYS.toSeconds(1);
    private static final long LEAST_PART_S = 10;
    /**
     * Enough orders to fill the gateway's bounded history of orders and trades, so that the gateway's heap stops
     * growing.
     */
    private static final int FILL_ORDERS = 1_000_000;
    private static final int FILL_RATE = 1_000;
    /**
     * Filling the gateway's history takes at most a fifth of the run. It thus ends within the first quarter, which the
     * soak report ignores.
     */
    private static final int FILL_SHARE = 5;
    /** Added to a client's timeout, for creating accounts and awaiting the last responses. */
    private static final long SPARE_MS = TimeUnit.MINUTES.toMillis(5);

    /**
     * The parameters of one run of the load client.
     *
     * @param rate in orders per second.
     * @param restPercent percentage of orders that rest in the book.
     */
    private record Part(String transport, long firstAccountId, long rate, long durationS, int restPercent)
    {
        private List<String> options()
        {
            return List.of(
                "--transport", transport, "--first-account", Long.toString(firstAccountId),
                "--rate", Long.toString(rate), "--duration", Long.toString(durationS), "--warm-up", "0",
                "--connections", "16", "--rest-percent", Integer.toString(restPercent));
        }
    }

    private final ExchangeParts parts;
    private final Progress progress;
    private final Path output;
    private final long highestRate;
    private boolean hasFaults;

    /**
     * @param output file to which the load clients' standard error is appended.
     * @param highestRate in orders per second.
     */
    public LoadGenerator(final ExchangeParts parts, final Progress progress, final Path output, final long highestRate)
    {
        this.parts = parts;
        this.progress = progress;
        this.output = output;
        this.highestRate = highestRate;
    }

    /**
     * Sends orders for the given duration.
     *
     * @param isFilling whether the gateway's history is filled first.
     * @return the number of phases with an unanswered order; the background load counts as one phase.
     */
    public int run(final long durationS, final boolean isFilling)
    {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(durationS);
        final long partS = Math.max(LEAST_PART_S, Math.min(LONGEST_PART_S, durationS / (2L * DAY.length)));
        int failed = !isFilling || fill(durationS) ? 0 : 1;
        CompletableFuture<Boolean> steady = startSteady(endNs);
        for (int i = 0; endNs - System.nanoTime() > 0; i++)
        {
            if (steady.isDone())
            {
                failed += steady.join() ? 0 : 1;
                steady = startSteady(endNs);
            }
            final Part part = new Part(0 == i % 2 ? "sbe" : "http", FIRST_ACCOUNT, rate(DAY[i % DAY.length]),
                Math.min(partS, leftS(endNs)), REST_PERCENT);
            failed += run("load", part, client(part)) ? 0 : 1;
        }
        return failed + (steady.join() ? 0 : 1);
    }

    private CompletableFuture<Boolean> startSteady(final long endNs)
    {
        final Part part = new Part("http", FIRST_STEADY_ACCOUNT, rate(STEADY),
            Math.min(LONGEST_CLIENT_S, leftS(endNs)), REST_PERCENT);
        final ProcessBuilder client = client(part);
        return CompletableFuture.supplyAsync(() ->
        {
            try
            {
                return run("steady", part, client);
            }
            catch (final CommandFailure ex)
            {
                progress.say(ex.getMessage());
                return false;
            }
        });
    }

    private long rate(final double share)
    {
        return Math.max(1, Math.round(highestRate * share));
    }

    private static long leftS(final long endNs)
    {
        return Math.max(1, TimeUnit.NANOSECONDS.toSeconds(endNs - System.nanoTime()));
    }

    private boolean fill(final long durationS)
    {
        progress.say("filling the gateway's history of orders and trades");
        final Part part = new Part("sbe", FIRST_ACCOUNT, FILL_RATE,
            Math.max(1, Math.min(FILL_ORDERS / FILL_RATE, durationS / FILL_SHARE)), 0);
        return run("load", part, client(part));
    }

    private ProcessBuilder client(final Part part)
    {
        return new ProcessBuilder(parts.loadCommand(part.options()));
    }

    private boolean run(final String name, final Part part, final ProcessBuilder client)
    {
        final Path result = output.resolveSibling(name + ".properties");
        final int code = Foreground.run(name,
            client.redirectOutput(result.toFile()).redirectError(ProcessBuilder.Redirect.appendTo(output.toFile())),
            TimeUnit.SECONDS.toMillis(part.durationS) + SPARE_MS);
        final Properties figures = UncheckedIo.properties(result);
        progress.say(part.rate + " orders/s over " + part.transport + " for " + part.durationS + " s: p50 " +
            ms(figures, "ack_p50_us") + ", p99 " + ms(figures, "ack_p99_us") +
            (0 == code ? "" : "; void: " + figures.getProperty("void_reason", "see " + output)));
        return 0 == code || hasFaults && isOnlyRejected(figures);
    }

    /** Lets a phase pass with rejects, which the gateway sends while it has no leader. */
    LoadGenerator expectingFaults(final boolean isExpected)
    {
        hasFaults = isExpected;
        return this;
    }

    static boolean isOnlyRejected(final Properties figures)
    {
        return figures.getProperty("void_reason", "").matches("\\d+ failed") &&
            "0".equals(figures.getProperty("unknown")) && "0".equals(figures.getProperty("unanswered"));
    }

    private static String ms(final Properties figures, final String name)
    {
        final String micros = figures.getProperty(name);
        if (null == micros)
        {
            return "?";
        }
        try
        {
            return Math.round(Double.parseDouble(micros) / 100) / 10.0 + " ms";
        }
        catch (final NumberFormatException ex)
        {
            throw new CommandFailure("the load client printed " + name + "=" + micros, ex);
        }
    }
}
