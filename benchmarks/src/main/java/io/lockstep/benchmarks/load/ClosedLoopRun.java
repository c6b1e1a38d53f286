package io.lockstep.benchmarks.load;

import org.HdrHistogram.Histogram;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;

/**
 * A closed-loop run: keeps a fixed number of orders in flight, and sends the next when one is answered. It measures the
 * latency of a single order, or peak throughput. Single-threaded; use one instance per run.
 */
public final class ClosedLoopRun implements CommandOutcomeListener
{
    private final Histogram latencies = new Histogram(3);
    private final ArrayDeque<ScheduledCommand> free = new ArrayDeque<>();
    private final OrderTransport transport;
    private final NanoClock clock;
    private final IdleStrategy idle;
    private final OrderMixGenerator mix;
    private final int limit;
    private long sequence;
    private long inFlight;
    private long answered;
    private long lost;

    /**
     * @param limit number of orders in flight.
     * @param accounts number of accounts that trade.
     */
    public ClosedLoopRun(
        final int limit,
        final int accounts,
        final OrderTransport transport,
        final NanoClock clock,
        final IdleStrategy idle)
    {
        this.limit = limit;
        this.mix = new OrderMixGenerator(accounts, 0);
        this.transport = transport;
        this.clock = clock;
        this.idle = idle;
    }

    /**
     * Sends orders for {@code durationNs}, then waits for the last responses.
     *
     * @param runId prefix of the client order ids.
     * @param answerTimeoutNs after which unanswered orders count as lost.
     */
    public BenchResult run(final String runId, final long durationNs, final long answerTimeoutNs)
    {
        final long resendsBefore = transport.resendCount();
        transport.begin(runId, this);
        final long startNs = clock.nanoTime();
        long nowNs = startNs;
        while ((isSending(nowNs - startNs, durationNs) || inFlight > 0) &&
            nowNs - startNs < durationNs + answerTimeoutNs)
        {
            int workCount = 0;
            while (inFlight < limit && isSending(nowNs - startNs, durationNs))
            {
                nowNs = send(nowNs);
                workCount++;
            }
            idle.idle(workCount + transport.poll());
            nowNs = clock.nanoTime();
        }
        return new BenchResult(
            latencies, answered * 1e9 / (nowNs - startNs), lost + inFlight + transport.resendCount() - resendsBefore);
    }

    /** A run ends with a whole pair, so that the next one finds an empty book. */
    private boolean isSending(final long elapsedNs, final long durationNs)
    {
        return elapsedNs < durationNs || 1 == (sequence & 1);
    }

    /**
     * Sends the limit of orders, and waits for their last responses. The transport must have begun a run with this
     * listener.
     *
     * @param gathered the orders between two polls.
     */
    public void roundTrip(final int gathered)
    {
        for (int sent = 1; sent <= limit; sent++)
        {
            send(clock.nanoTime());
            if (0 == sent % gathered)
            {
                transport.poll();
            }
        }
        while (inFlight > 0)
        {
            idle.idle(transport.poll());
        }
        if (lost > 0)
        {
            throw new IllegalStateException("an order was rejected or not answered");
        }
    }

    /**
     * Sends one order, and returns the current time. It reads the clock again after back pressure, so that a loop which
     * never reaches its limit of orders in flight still sees its deadline.
     */
    private long send(final long nowNs)
    {
        long sentNs = nowNs;
        final ScheduledCommand command = free.isEmpty() ? new ScheduledCommand() : free.pop();
        command.isAccepted = false;
        command.intendedNs = nowNs;
        mix.next(sequence, command);
        if (!transport.send(command))
        {
            // The order generator has already advanced, so this order must be retried until the transport accepts it.
            do
            {
                idle.idle(transport.poll());
            }
            while (!transport.send(command));
            sentNs = clock.nanoTime();
        }
        sequence++;
        inFlight++;
        return sentNs;
    }

    @Override
    public void onAccepted(final ScheduledCommand command)
    {
        if (!command.isAccepted)
        {
            command.isAccepted = true;
            latencies.recordValue(clock.nanoTime() - command.intendedNs);
        }
    }

    @Override
    public void onTrade(final ScheduledCommand command)
    {
        // Only the first report is timed.
    }

    @Override
    public void onAnswered(final ScheduledCommand command, final long eventSeq, final String rejectCode)
    {
        inFlight--;
        answered++;
        if (null != rejectCode)
        {
            onLost(rejectCode);
        }
        free.push(command);
    }

    @Override
    public void onUnknown(final ScheduledCommand command)
    {
        onError(command, "the outcome is unknown");
    }

    @Override
    public void onError(final ScheduledCommand command, final String message)
    {
        inFlight--;
        onLost(message);
    }

    private void onLost(final String reason)
    {
        if (0 == lost++)
        {
            System.err.println("the first lost order: " + reason);
        }
    }
}
