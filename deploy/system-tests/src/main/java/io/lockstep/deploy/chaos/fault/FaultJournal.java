package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.process.Progress;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints each fault of a run after its recovery, and keeps the totals. Not thread-safe. */
public final class FaultJournal
{
    private static final String ERROR_LEVEL = "\"level\":\"ERROR\"";
    private static final int ERRORS_SHOWN = 6;
    /** Enough for a log entry's message, its exception and the top of the stack. */
    private static final int ERROR_LENGTH = 900;

    private final Progress progress;
    private final List<String> unprovokedExits = new ArrayList<>();
    private final Map<ChaosFault, Integer> counts = new EnumMap<>(ChaosFault.class);
    private final Map<String, OutageRecorder> outages = new TreeMap<>();
    private final DamageTotals damageTotals = new DamageTotals();
    private ChaosFault latest;
    private long needlessElectionCount;

    public FaultJournal(final Progress progress)
    {
        this.progress = progress;
    }

    Progress progress()
    {
        return progress;
    }

    DamageTotals damageTotals()
    {
        return damageTotals;
    }

    void onBegin(final ChaosFault fault)
    {
        latest = fault;
    }

    void onUnprovokedExit(final String process, final List<String> log)
    {
        final String finding = "FAIL " + process + " has exited during " + latest() + ", which was not aimed at it";
        progress.say(finding);
        final List<String> errors = log.stream().filter((line) -> line.contains(ERROR_LEVEL))
            .map((line) -> line.substring(0, Math.min(line.length(), ERROR_LENGTH))).toList();
        unprovokedExits.add(errors.stream().skip(Math.max(0, errors.size() - ERRORS_SHOWN))
            .map((line) -> "\n    " + line).collect(Collectors.joining("", finding, "")));
    }

    /** The words of the fault that began last. */
    public String latest()
    {
        return null == latest ? "the start" : latest.words();
    }

    public void onRecovered(final ChaosFault fault)
    {
        onRecovered(fault, Map.of(), 0);
    }

    /** @param waitsMs the longest time without a response, for each kind of client connection. */
    void onRecovered(final ChaosFault fault, final Map<String, Long> waitsMs, final long electionCount)
    {
        counts.merge(fault, 1, Integer::sum);
        needlessElectionCount += ChaosFault.CPU_STARVED == fault ? electionCount : 0;
        waitsMs.forEach((way, waitMs) -> outages("ms without a response " + way).add(fault, waitMs));
        progress.say(total() + ": " + fault.words() + (0 == electionCount ? "" : ", elections " + electionCount) +
            waitsMs.entrySet().stream().map((wait) -> ", no response " + wait.getKey() + " for " + wait.getValue() +
            " ms").collect(Collectors.joining()));
    }

    /** The recorder of the durations that the summary lists under this heading. */
    public OutageRecorder outages(final String heading)
    {
        return outages.computeIfAbsent(heading, (ignored) -> new OutageRecorder());
    }

    int total()
    {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The errors that a process logged before an unprovoked exit. Often only the end of a run's output is kept. */
    public List<String> unprovokedExits()
    {
        return List.copyOf(unprovokedExits);
    }

    public List<String> summary()
    {
        final List<String> lines = new ArrayList<>();
        outages.entrySet().stream().filter((entry) -> entry.getValue().count() > 0)
            .forEach((entry) -> lines.add(entry.getKey() + " (p50, p99, max): " + entry.getValue()));
        if (counts.containsKey(ChaosFault.CPU_STARVED))
        {
            lines.add("needless elections beside two busy loops: " + needlessElectionCount);
        }
        if (damageTotals.faultCount > 0)
        {
            lines.add(damageTotals.toString());
        }
        return lines;
    }

    @Override
    public String toString()
    {
        return total() + " faults" + counts.entrySet().stream()
            .map((entry) -> ", " + entry.getValue() + " " + entry.getKey().words()).collect(Collectors.joining());
    }
}
