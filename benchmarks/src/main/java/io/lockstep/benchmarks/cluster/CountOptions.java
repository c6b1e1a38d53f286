package io.lockstep.benchmarks.cluster;

import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

import java.nio.file.Path;
import java.util.List;

/** The options of {@code bench cluster --counts}. */
final class CountOptions
{
    private static final int RENEWAL_ROUNDS = 5;

    @Option(names = "--counts", required = true,
        description = "Instead of timing, count for one order the instructions of a leader's warm service thread, " +
            "and the bytes of log, events and egress. Each round is a new JVM (default: 1). Needs Linux on x86-64, " +
            "and cc.")
    boolean isCounting;

    @Option(names = "--gathered", paramLabel = "N", split = ",",
        description = "Orders between two polls of the client, a divisor of 64 (default: 1,64).")
    List<Integer> gathered = List.of(1, CountWorker.TURN_ORDERS);

    @Option(names = "--methods", description = "Also print the instructions by compiled method.")
    boolean isProfiling;

    @Option(names = "--budgets", paramLabel = "FILE",
        description = "Exit with 1 if bytes are above this file's, or instructions are above it beyond their spread.")
    Path budgets;

    @Option(names = "--renew", description = "Write the budgets instead, from 5 rounds by default.")
    boolean isRenewing;

    void validate(final CommandLine command)
    {
        if (gathered.stream().anyMatch((count) -> count < 1 || 0 != CountWorker.TURN_ORDERS % count))
        {
            throw new ParameterException(
                command, "--gathered: must be divisors of " + CountWorker.TURN_ORDERS + ", not " + gathered);
        }
        if (isRenewing && null == budgets)
        {
            throw new ParameterException(command, "--renew: needs --budgets");
        }
    }

    int defaultRounds()
    {
        return isRenewing ? RENEWAL_ROUNDS : 1;
    }
}
