package io.lockstep.benchmarks.replay;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import org.HdrHistogram.Histogram;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Times an engine, each run over fresh state. The request is {@value #RUN}, {@value #LATENCY} or {@value #COUNT},
 * and the response is a line of space-separated {@code name=value} pairs. Single-threaded.
 */
public final class RunTimer implements UnaryOperator<String>
{
    /** Requests the time and allocation per command over the whole timed part. */
    public static final String RUN = "run";
    /** Requests service times by kind of command. Each includes the overhead of two clock reads. */
    public static final String LATENCY = "latency";
    /**
     * Requests the instructions per command, for the whole command mix and for each kind of command. Timed runs must
     * have warmed up the engine first.
     */
    public static final String COUNT = "count";

    /** Allocation is measured over the last fifth of a run, when the tables have stopped growing. */
    private static final int STEADY_SHARE = 5;
    private static final long HIGHEST_NS = 10_000_000_000L;
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int CLOCK_READINGS = 100_000;
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private static final OperatingSystemMXBean PROCESS =
        (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();

    private final TimedRun timed;
    private final Histogram[] histograms = new Histogram[CommandLabel.values().length];
    private final StringBuilder answer = new StringBuilder();
    private long fingerprint;

    public RunTimer(final TimedRun timed)
    {
        this.timed = timed;
        Arrays.setAll(histograms, (ignore) -> new Histogram(HIGHEST_NS, SIGNIFICANT_DIGITS));
    }

    @Override
    public String apply(final String what)
    {
        timed.prepare();
        System.gc();
        answer.setLength(0);
        if (LATENCY.equals(what))
        {
            latency();
        }
        else if (COUNT.equals(what))
        {
            new RunCounter(timed).count().forEach((name, value) -> add(name, decimal(value)));
        }
        else
        {
            run();
        }
        if (0 != fingerprint && fingerprint != timed.fingerprint())
        {
            throw new IllegalStateException("the fingerprint differs from the previous run's");
        }
        fingerprint = timed.fingerprint();
        return answer.toString().trim();
    }

    /** Parses a response into its values by name, in order. */
    public static Map<String, String> parse(final String answer)
    {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String word : answer.split(" "))
        {
            values.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
        }
        return values;
    }

    private void run()
    {
        final int begin = timed.begin();
        final int end = timed.end();
        final int steady = end - (end - begin) / STEADY_SHARE;
        final long startProcessNs = PROCESS.getProcessCpuTime();
        final long startCpuNs = THREADS.getCurrentThreadCpuTime();
        final long startNs = System.nanoTime();
        timed.execute(begin, steady);
        final long steadyBytes = THREADS.getCurrentThreadAllocatedBytes();
        timed.execute(steady, end);
        final long endBytes = THREADS.getCurrentThreadAllocatedBytes();
        final long wallNs = System.nanoTime() - startNs;
        final long cpuNs = THREADS.getCurrentThreadCpuTime() - startCpuNs;
        final long processNs = PROCESS.getProcessCpuTime() - startProcessNs;
        final double count = Math.max(1, end - begin);
        add("commands", Integer.toString(end - begin));
        add("wall_ns", decimal(wallNs / count));
        add("cpu_ns", decimal(cpuNs / count));
        add("process_cpu_ns", decimal(processNs / count));
        add("steady_bytes", decimal((endBytes - steadyBytes) / (double)Math.max(1, end - steady)));
        add("not_applied", Long.toString(timed.notAppliedCount()));
    }

    private void latency()
    {
        for (final Histogram histogram : histograms)
        {
            histogram.reset();
        }
        final int end = timed.end();
        for (int index = timed.begin(); index < end; index++)
        {
            record(index);
        }
        add("clock_ns", Long.toString(clockNs()));
        for (final CommandLabel label : CommandLabel.values())
        {
            final Histogram histogram = histograms[label.ordinal()];
            if (histogram.getTotalCount() > 0)
            {
                final String name = label.name().toLowerCase(Locale.ROOT);
                add(name + ".count", Long.toString(histogram.getTotalCount()));
                add(name + ".p50_ns", Long.toString(histogram.getValueAtPercentile(50)));
                add(name + ".p99_ns", Long.toString(histogram.getValueAtPercentile(99)));
                add(name + ".p99.9_ns", Long.toString(histogram.getValueAtPercentile(99.9)));
            }
        }
    }

    private void record(final int index)
    {
        final long startNs = System.nanoTime();
        timed.execute(index);
        histograms[timed.label(index).ordinal()].recordValue(Math.min(System.nanoTime() - startNs, HIGHEST_NS));
    }

    private static long clockNs()
    {
        final Histogram histogram = new Histogram(HIGHEST_NS, SIGNIFICANT_DIGITS);
        for (int i = 0; i < CLOCK_READINGS; i++)
        {
            final long startNs = System.nanoTime();
            histogram.recordValue(Math.min(System.nanoTime() - startNs, HIGHEST_NS));
        }
        return histogram.getValueAtPercentile(50);
    }

    private void add(final String name, final String value)
    {
        answer.append(name).append('=').append(value).append(' ');
    }

    private static String decimal(final double value)
    {
        return String.format(Locale.ROOT, "%.2f", value);
    }
}
