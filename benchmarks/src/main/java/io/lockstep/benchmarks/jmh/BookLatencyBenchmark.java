package io.lockstep.benchmarks.jmh;

import io.lockstep.benchmarks.ForkOptions;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

import java.util.concurrent.TimeUnit;

/**
 * Samples the time of one trading command on a leader whose book has a steady size: decoder, deduplication, core, event
 * encoder and reply encoder. Nothing is prefetched, as in a lightly loaded node.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(value = 1, jvmArgsPrepend = {ForkOptions.OPEN_UNSAFE, ForkOptions.OPEN_CHECKSUMS})
@Warmup(iterations = 2, time = 2)
@Measurement(iterations = 3, time = 1)
public class BookLatencyBenchmark
{
    @Param
    public BookCommand kind;

    /** The resting orders of both sides. */
    @Param({"1000", "1000000"})
    public int orders;

    private BookFixture book;

    @Setup
    public void fill()
    {
        book = new BookFixture(kind, orders);
    }

    @Setup(Level.Invocation)
    public void prepare()
    {
        book.prepare();
    }

    @Benchmark
    public void apply()
    {
        book.apply();
    }

    @TearDown(Level.Invocation)
    public void restore()
    {
        book.restore();
    }
}
