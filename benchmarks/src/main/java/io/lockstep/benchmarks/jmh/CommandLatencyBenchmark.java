package io.lockstep.benchmarks.jmh;

import io.lockstep.benchmarks.ForkOptions;
import io.lockstep.service.ScratchExchange;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import java.util.concurrent.TimeUnit;

/**
 * Samples the time of one command on a leader: decoder, deduplication, core, event encoder and reply encoder. A command
 * of every other kind runs between two samples, so the branch predictor does not learn one path.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(value = 1, jvmArgsPrepend = {ForkOptions.OPEN_UNSAFE, ForkOptions.OPEN_CHECKSUMS})
@Warmup(iterations = 1, time = 4)
@Measurement(iterations = 1, time = 1)
public class CommandLatencyBenchmark
{
    /** All of {@link ScratchExchange#commandNames}. */
    @Param({
        "resting order", "order query", "move", "amendment", "renaming amendment", "replace", "cancel",
        "rejected order", "rejected request", "GTD order", "iceberg", "matching order", "IOC order", "FOK order",
        "unfillable FOK order", "market order", "gateway order", "OCO list", "list cancel", "order with options",
        "order with fields", "OTOCO list", "trailing stop", "quotes", "changed quotes", "dead man's switch",
        "mass cancel", "deposit", "withdrawal", "transfer", "withdrawal hold", "withdrawal completion", "adjustment",
        "balance query", "settlement ack"})
    public String command;

    private final ScratchExchange exchange = new ScratchExchange();

    @Setup(Level.Invocation)
    public void encode()
    {
        exchange.advanceTo(command);
    }

    /** Throws on an unexpected reject, which would look deceptively fast. */
    @Benchmark
    public void apply()
    {
        exchange.apply();
    }
}
