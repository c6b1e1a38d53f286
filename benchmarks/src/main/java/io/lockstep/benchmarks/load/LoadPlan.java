package io.lockstep.benchmarks.load;

/**
 * The parameters of one run at one rate.
 *
 * @param runId prefix of the client order ids; unique per run.
 * @param ratePerSecond new orders per second, not counting cancels.
 * @param warmUpNs orders scheduled in this period must be answered, but are not measured.
 * @param durationNs measured period after the warm-up.
 * @param restPercent percentage of orders that rest and are then cancelled.
 * @param cancelAfterNs from an order's scheduled time to its cancel's.
 * @param answerTimeoutNs after which the run abandons a command.
 */
public record LoadPlan(
    String runId,
    long ratePerSecond,
    long warmUpNs,
    long durationNs,
    int accounts,
    int restPercent,
    long cancelAfterNs,
    long answerTimeoutNs)
{
    long warmUpOrders()
    {
        return SendSchedule.count(ratePerSecond, warmUpNs);
    }

    /** The total number of orders, including the warm-up. */
    long orders()
    {
        return SendSchedule.count(ratePerSecond, warmUpNs + durationNs);
    }

    static String clientOrderId(final String runId, final long sequence)
    {
        return runId + '-' + sequence;
    }
}
