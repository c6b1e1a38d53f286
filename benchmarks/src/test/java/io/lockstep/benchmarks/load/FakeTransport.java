package io.lockstep.benchmarks.load;

import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** A transport that responds after a fixed delay, with hooks for injecting stalls and failures. */
final class FakeTransport implements OrderTransport
{
    private record Waiting(ScheduledCommand command, long answerNs)
    {
    }

    private final NanoClock clock;
    private final long latencyNs;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private CommandOutcomeListener listener;
    private long eventSeq;
    /** Is the exchange standing still at this time? Then it neither takes commands nor answers. */
    LongPredicate stalled = (nowNs) -> false;
    /** Is there back pressure at this time? */
    LongPredicate full = (nowNs) -> false;
    /** Is an order with this sequence lost? */
    LongPredicate lost = (sequence) -> false;
    /** How commands are answered. */
    BiConsumer<CommandOutcomeListener, ScheduledCommand> answer = this::accept;
    /** Looks at what is sent. */
    Consumer<ScheduledCommand> sending = (command) ->
    {
    };
    /** Commands taken. */
    long sent;

    FakeTransport(final NanoClock clock, final long latencyNs)
    {
        this.clock = clock;
        this.latencyNs = latencyNs;
    }

    private void accept(final CommandOutcomeListener target, final ScheduledCommand command)
    {
        target.onAccepted(command);
        if (OrderKind.TAKER == command.kind)
        {
            target.onTrade(command);
        }
        target.onAnswered(command, ++eventSeq, null);
    }

    @Override
    public void begin(final String runId, final CommandOutcomeListener newListener)
    {
        listener = newListener;
    }

    @Override
    public boolean send(final ScheduledCommand command)
    {
        if (stalled.test(clock.nanoTime()) || full.test(clock.nanoTime()))
        {
            return false;
        }
        sent++;
        sending.accept(command);
        if (OrderKind.CANCEL == command.kind || !lost.test(command.sequence))
        {
            waiting.add(new Waiting(command, clock.nanoTime() + latencyNs));
        }
        return true;
    }

    @Override
    public int poll()
    {
        int count = 0;
        while (!waiting.isEmpty() && clock.nanoTime() - waiting.peek().answerNs() >= 0 &&
            !stalled.test(clock.nanoTime()))
        {
            answer.accept(listener, waiting.remove().command());
            count++;
        }
        return count;
    }

    @Override
    public long resendCount()
    {
        return 0;
    }

    @Override
    public void close()
    {
        // Nothing is open.
    }
}
