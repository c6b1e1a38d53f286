package io.lockstep.settings.testing;

import com.sun.management.ThreadMXBean;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

/**
 * Feeds a parser its samples and then mutations of them, under a cap on allocation and a timeout.
 * <p>
 * The seed is fixed, so that CI is repeatable. {@code -Dfuzz.scale=N} runs N times as many inputs from a new seed, and
 * {@code -Dfuzz.seed=N} repeats a run.
 */
public final class Fuzzer
{
    private static final int BATCH_INPUTS = 1_000;
    private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_SHOWN_BYTES = 600;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private final String name;
    private final int scale = Integer.getInteger("fuzz.scale", 1);
    private final long seed = Long.getLong("lockstep.seed", 1);
    private final List<byte[]> samples = new ArrayList<>();
    private final List<byte[]> tokens = new ArrayList<>();
    private int maxInputBytes = 4_096;
    private long baseAllocationBytes = 64 * 1024;
    private long allocationPerInputByte = 64;
    private volatile byte[] current;

    /**
     * The code under test. It catches its documented errors; any other exception fails the run.
     *
     * @param <T> the result or the documented error.
     */
    public interface Parser<T>
    {
        T parse(byte[] input) throws Exception;
    }

    /**
     * Asserts that a result is right. Its allocation is not counted.
     *
     * @param <T> the parser's result.
     */
    public interface Oracle<T>
    {
        void check(byte[] input, T result) throws Exception;
    }

    public Fuzzer(final String name)
    {
        this.name = name;
    }

    /** Valid inputs, as UTF-8. */
    public Fuzzer samples(final String... texts)
    {
        List.of(texts).forEach((text) -> samples.add(text.getBytes(StandardCharsets.UTF_8)));
        return this;
    }

    public Fuzzer samples(final List<byte[]> inputs)
    {
        samples.addAll(inputs);
        return this;
    }

    /** Words of the grammar and boundary values, which mutations insert. */
    public Fuzzer tokens(final String... texts)
    {
        List.of(texts).forEach((text) -> tokens.add(text.getBytes(StandardCharsets.UTF_8)));
        return this;
    }

    public Fuzzer maxInputBytes(final int bytes)
    {
        maxInputBytes = bytes;
        return this;
    }

    /** The heap that the parser may allocate for one input: a base, and an amount for each byte of the input. */
    public Fuzzer maxAllocation(final long baseBytes, final long bytesPerInputByte)
    {
        baseAllocationBytes = baseBytes;
        allocationPerInputByte = bytesPerInputByte;
        return this;
    }

    /** Runs on threads of its own, one at a time. A failure names the seed and the input. */
    public <T> void run(final int inputs, final Parser<T> parser, final Oracle<T> oracle)
    {
        final long total = samples.size() + (long)inputs * scale;
        System.out.println("fuzzing " + name + " with " + total + " inputs, -Dfuzz.seed=" + seed);
        final Mutator mutator = new Mutator(seed, samples, tokens, maxInputBytes);
        for (long done = 0; done < total; done += BATCH_INPUTS)
        {
            final long first = done;
            assertTimeoutPreemptively(BATCH_TIMEOUT, () ->
            {
                for (long i = first; i < Math.min(first + BATCH_INPUTS, total); i++)
                {
                    current = i < samples.size() ? samples.get((int)i) : mutator.next();
                    check(current, parser, oracle);
                }
            }, this::describe);
        }
    }

    private <T> void check(final byte[] input, final Parser<T> parser, final Oracle<T> oracle)
    {
        final long capBytes = baseAllocationBytes + allocationPerInputByte * input.length;
        try
        {
            // The first pass through a branch loads classes, so only a second excess counts.
            if (allocatedBytes(input, parser, oracle) > capBytes)
            {
                final long bytes = allocatedBytes(input, parser, oracle);
                if (bytes > capBytes)
                {
                    throw new AssertionError("allocated " + bytes + " bytes, and the cap is " + capBytes);
                }
            }
        }
        catch (final Exception | AssertionError | StackOverflowError ex)
        {
            throw new AssertionError(describe() + ": " + ex, ex);
        }
    }

    private static <T> long allocatedBytes(final byte[] input, final Parser<T> parser, final Oracle<T> oracle)
        throws Exception
    {
        final byte[] copy = input.clone();
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        final T result = parser.parse(copy);
        final long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
        oracle.check(input, result);
        return bytes;
    }

    private String describe()
    {
        final byte[] input = current;
        final StringBuilder text = new StringBuilder(
            name + ", -Dfuzz.seed=" + seed + " -Dfuzz.scale=" + scale + ", input of " + input.length + " bytes <");
        for (int i = 0; i < Math.min(input.length, MAX_SHOWN_BYTES); i++)
        {
            final int c = input[i] & 0xFF;
            text.append(c >= ' ' && c <= '~' && '\\' != c ? Character.toString(c) : String.format("\\x%02x", c));
        }
        return text.append('>').toString();
    }
}
