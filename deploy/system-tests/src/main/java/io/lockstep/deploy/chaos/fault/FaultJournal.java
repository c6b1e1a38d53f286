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
    private final Progress progress;
    private final Map<ChaosFault, Integer> counts = new EnumMap<>(ChaosFault.class);
    private final Map<String, OutageRecorder> outages = new TreeMap<>();
    private ChaosFault latest;
    private long needlessElectionCount;
    private int unprovokedExitCount;

    public FaultJournal(final Progress progress)
    {
        this.progress = progress;
    }

    Progress progress()
    {
        return progress;
    }

    void onBegin(final ChaosFault fault)
    {
        latest = fault;
    }

    void onUnprovokedExit(final String process)
    {
        unprovokedExitCount++;
        progress.say("FAIL " + process + " has exited during " + latest() + ", which was not aimed at it");
    }

    public int unprovokedExitCount()
    {
        return unprovokedExitCount;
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

    /** @param waitsMs the longest time without a response, for each way in. */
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

    public List<String> summary()
    {
        final List<String> lines = new ArrayList<>();
        outages.entrySet().stream().filter((entry) -> entry.getValue().count() > 0)
            .forEach((entry) -> lines.add(entry.getKey() + " (p50, p99, max): " + entry.getValue()));
        if (counts.containsKey(ChaosFault.CPU_STARVED))
        {
            lines.add("needless elections beside two busy loops: " + needlessElectionCount);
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
