package io.lockstep.benchmarks.jmh;

import io.lockstep.benchmarks.CoreFixture;
import io.lockstep.benchmarks.ForkOptions;
import io.lockstep.core.ExchangeStateMachine;
import io.lockstep.core.types.Side;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import java.util.concurrent.TimeUnit;

/**
 * Measures the whole state machine per command: balances, books, fees and idempotency tables, with events discarded. It
 * has a thousand accounts and a book with 500 levels per side. Each invocation applies two commands.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 2, jvmArgsPrepend = {ForkOptions.OPEN_UNSAFE, ForkOptions.OPEN_CHECKSUMS})
@Warmup(iterations = 5, time = 2)
@Measurement(iterations = 5, time = 2)
public class ExchangeStateMachineBenchmark
{
    private static final int COMMANDS = 2;
    private static final int LEVELS = 500;
    /** At a much higher rate of cluster time, the ids of the traded orders would reach their capacity. */
    private static final long COMMAND_INTERVAL_NS = 100_000;

    private final CountingEventSink events = new CountingEventSink();
    private final ExchangeStateMachine machine = new ExchangeStateMachine(events);
    private long nowNs = 1_700_000_000_000_000_000L;
    private final CoreFixture core = new CoreFixture(
        machine,
        (timeNs) ->
        {
        },
        () ->
        {
        },
        nowNs);
    private long sequence;
    private long expectedTrades;

    /** Fills both sides of the book. */
    @Setup
    public void setUp()
    {
        for (int i = 1; i <= LEVELS; i++)
        {
            place(i, Side.BUY, CoreFixture.MIDDLE - i);
            place(i, Side.SELL, CoreFixture.MIDDLE + i);
        }
    }

    /**
     * One account sells inside the spread and the next buys, which yields one settled trade. Accounts rotate through
     * both roles.
     */
    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public long placeAndMatch()
    {
        place(expectedTrades, Side.SELL, CoreFixture.MIDDLE);
        expectedTrades++;
        place(expectedTrades, Side.BUY, CoreFixture.MIDDLE);
        return events.tradeCount;
    }

    /** Places an order that rests in the book, and cancels it by client order id. */
    @Benchmark
    @OperationsPerInvocation(COMMANDS)
    public long placeAndCancel()
    {
        place(sequence, Side.BUY, CoreFixture.MIDDLE - 1 - sequence % LEVELS);
        core.cancelLast(nowNs += COMMAND_INTERVAL_NS);
        return events.closedCount;
    }

    /** Fails if a command was rejected, a trade is missing or the book has changed its size. */
    @TearDown(Level.Iteration)
    public void checkWork()
    {
        if (0 != events.rejectedCount || expectedTrades != events.tradeCount || 2 * LEVELS != machine.openOrderCount())
        {
            throw new IllegalStateException("rejected " + events.rejectedCount + ", filled " + events.tradeCount +
                " of " + expectedTrades + ", open " + machine.openOrderCount() + " of " + 2 * LEVELS);
        }
    }

    private void place(final long accountIndex, final Side side, final long price)
    {
        sequence++;
        core.place(accountIndex, side, price, nowNs += COMMAND_INTERVAL_NS);
    }
}
