package io.lockstep.benchmarks.compare;

import io.lockstep.benchmarks.count.InstructionCounter;
import io.lockstep.benchmarks.replay.CapacityRun;
import io.lockstep.benchmarks.replay.Replay;
import io.lockstep.benchmarks.replay.RunTimer;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs the measurements and stores their results. Compared engines are alive at the same time, but their runs are
 * interleaved, so only one is busy. Single-threaded.
 */
final class MeasurementRunner
{
    /** Enough for more than a million resting orders in either engine. */
    private static final String LARGE_HEAP = "4g";
    private static final String HEAP = "2g";
    private static final int PROFILED_RUNS = 20;
    /**
     * Two JVMs of one engine differ by up to a tenth for their whole life. Against a baseline, that is more than the
     * tolerance, so new JVMs take over after this many rounds.
     */
    private static final int BASELINE_ROUNDS_PER_FORK = 5;

    private final EngineCommandFactory java;
    private final int feature;
    private final WorkloadRepository streams;
    private final Results results;
    private final int warmUpCount;
    private final int roundCount;
    private final PrintStream progress;

    /**
     * @param feature Java feature release, such as 25.
     * @param warmUpCount unmeasured rounds.
     * @param roundCount measured rounds; in each, every engine runs once.
     * @param progress receives progress lines for the user.
     */
    MeasurementRunner(
        final EngineCommandFactory java,
        final int feature,
        final WorkloadRepository streams,
        final Results results,
        final int warmUpCount,
        final int roundCount,
        final PrintStream progress)
    {
        this.java = java;
        this.feature = feature;
        this.streams = streams;
        this.results = results;
        this.warmUpCount = warmUpCount;
        this.roundCount = roundCount;
        this.progress = progress;
    }

    private static String heap(final String stream)
    {
        return stream.endsWith("-1000000") || stream.endsWith("-1m") ? LARGE_HEAP : HEAP;
    }

    /**
     * Times the engines over a stream, in interleaved rounds.
     *
     * @param what {@link RunTimer#RUN} or {@link RunTimer#LATENCY}.
     */
    void interleave(final String part, final String stream, final String what, final Engine... engines)
        throws IOException
    {
        progress.println(part + ": " + stream);
        final List<Results.Row> rows = new ArrayList<>();
        final List<Engine> startOrder = new ArrayList<>(List.of(engines));
        final int forkRounds = startOrder.contains(Engine.BASELINE) ? BASELINE_ROUNDS_PER_FORK : roundCount;
        for (int firstRound = 1; firstRound <= roundCount; firstRound += forkRounds)
        {
            rows.addAll(fork(part, stream, what, startOrder, firstRound, forkRounds));
            Collections.reverse(startOrder);
        }
        Results.add(rows, feature, part, stream, "", 0, Map.of("load_average", String.format(
            Locale.ROOT, "%.1f", ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage())));
        results.replace(rows);
    }

    /** Starts and warms up one JVM for each engine, and measures some rounds in them. */
    private List<Results.Row> fork(
        final String part,
        final String stream,
        final String what,
        final List<Engine> engines,
        final int firstRound,
        final int maxRounds) throws IOException
    {
        final Path file = streams.file(stream);
        progress.println("  starting " + engines.stream().map(Engine::key).toList());
        final int lastRound = Math.min(roundCount, firstRound + maxRounds - 1);
        final List<Results.Row> rows = new ArrayList<>();
        final List<WorkerProcess> processes = new ArrayList<>();
        try
        {
            for (final Engine engine : engines)
            {
                // Start them sequentially, because loading a stream keeps two processor cores busy.
                processes.add(new WorkerProcess(engine.key(), java.worker(engine, heap(stream), file, List.of())));
            }
            for (int round = firstRound - warmUpCount; round <= lastRound; round++)
            {
                for (int turn = 0; turn < processes.size(); turn++)
                {
                    // Reversed in every second round, so that no engine always follows the same one.
                    final WorkerProcess process = processes.get(0 != round % 2 ? turn : processes.size() - 1 - turn);
                    final Map<String, String> values = process.ask(what);
                    if (round >= firstRound)
                    {
                        Results.add(rows, feature, part, stream, process.name(), round, values);
                        progress.println("  " + round + " " + process.name() + " " + values);
                    }
                }
            }
        }
        finally
        {
            processes.forEach(WorkerProcess::close);
        }
        return rows;
    }

    /** Counts the instructions of each engine over a stream. One round is enough, because other load changes none. */
    void count(final String part, final String stream, final Engine... engines) throws IOException
    {
        InstructionCounter.requirePlatform();
        final List<Results.Row> rows = new ArrayList<>();
        for (final Engine engine : engines)
        {
            progress.println(part + ": " + stream + ", " + engine.key());
            try (WorkerProcess process = new WorkerProcess(
                engine.key(), java.worker(engine, heap(stream), streams.file(stream), InstructionCounter.JVM_OPTIONS)))
            {
                for (int round = 0; round < warmUpCount; round++)
                {
                    process.ask(RunTimer.RUN);
                }
                Results.add(rows, feature, part, stream, engine.key(), 1, process.ask(RunTimer.COUNT));
            }
        }
        results.replace(rows);
    }

    /** Stores values that are measured only once. */
    void put(final String part, final String stream, final Map<String, String> values) throws IOException
    {
        progress.println(part + ": " + stream + " " + values);
        final List<Results.Row> rows = new ArrayList<>();
        Results.add(rows, feature, part, stream, "", 0, values);
        results.replace(rows);
    }

    /**
     * Runs a stream without fees through both engines, and compares the final balances.
     *
     * @param balances file that receives exchange-core's balances.
     * @throws IOException if the balances differ or an engine fails.
     */
    void balances(final String part, final String stream, final Path balances) throws IOException
    {
        final String file = streams.file(stream).toString();
        ProcessRunner.run(java.exchangeCore(LARGE_HEAP, List.of("balances", file, balances.toString())));
        ProcessRunner.run(java.ours(LARGE_HEAP, List.of(), Replay.class.getName(),
            List.of(file, "--runs", "0", "--zero-fee-balances", balances.toString())));
        put(part, stream, Map.of("balances", "equal"));
    }

    /**
     * Fills a core with accounts and orders in a 4 GiB heap.
     *
     * @throws IOException if they do not fit.
     */
    void capacity(final String part, final int accounts, final int orders) throws IOException
    {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String line : ProcessRunner.run(java.ours(LARGE_HEAP, List.of(), CapacityRun.class.getName(),
            List.of(Integer.toString(accounts), Integer.toString(orders)))))
        {
            values.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        put(part, "", values);
    }

    /** Profiles Lockstep's core with Flight Recorder, writing the recording to {@code samples}. */
    void profile(final String part, final String stream, final Path samples) throws IOException
    {
        try (WorkerProcess process = new WorkerProcess(Engine.CORE.key(), java.worker(
            Engine.CORE, heap(stream), streams.file(stream), List.of(
                "-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints",
                "-XX:StartFlightRecording=filename=" + samples + ",settings=profile"))))
        {
            for (int run = 0; run < PROFILED_RUNS; run++)
            {
                process.ask(RunTimer.RUN);
            }
        }
        put(part, stream, ProfileReport.read(samples));
    }
}
