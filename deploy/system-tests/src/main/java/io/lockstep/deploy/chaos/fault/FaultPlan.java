package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.chaos.topology.Facility;
import io.lockstep.deploy.chaos.topology.Topology;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The faults of a run that injects one at a time.
 *
 * @param numbers how often each fault is injected.
 */
public record FaultPlan(Map<ChaosFault, Integer> numbers)
{
    /** One line for each fault, with its number in the long and the short run of each {@link Column}. */
    private static final String TABLE = """
        leader-killed          50 2   1 1   14 0
        follower-killed        20 1   0 0    8 0
        two-nodes-killed       15 1   0 0    3 0
        all-nodes-killed       15 1   0 0    2 0
        leader-stopped         20 1   0 0    4 0
        leader-asleep          30 1   0 0   16 0
        follower-asleep        20 1   0 0   14 0
        snapshot-killed        10 1   0 0    3 0
        leader-cut-off         20 1   1 1   22 0
        follower-cut-off       10 1   1 0   16 0
        leader-unheard         10 0   1 1   16 0
        leader-deaf            10 0   1 0   16 0
        datagrams-lost         10 0   1 0   14 0
        disk-full               5 1   1 1    3 0
        disk-emptied            5 0   0 0    3 1
        clock-set              20 0   0 0    0 0
        clock-ahead             8 0   0 0    0 0
        clock-corrected         8 0   0 0    0 0
        file-damaged            2 0   0 0    0 0
        damage-peer-lags        7 1   0 0    0 0
        damage-peer-absent      7 0   0 0    0 0
        damage-on-all-nodes     5 1   0 0    0 0
        damage-while-running    5 1   0 0    0 0
        log-type-flipped        1 0   0 0    0 0
        log-length-flipped      1 0   0 0    0 0
        old-event-flipped       1 0   0 0    0 0
        two-disks-emptied       1 0   0 0    0 0
        power-cut              20 1   1 1    3 0
        leader-host-lost       10 0   1 0    8 1
        follower-host-lost      5 0   0 0    3 0
        follower-lags          10 0   1 1    8 1
        cpu-starved             0 0   0 0    0 0
        overload                2 0   0 0    0 0
        followers-paused        0 0   2 1    0 0
        leader-paused           0 0   2 1    0 0
        gateway-killed          0 0   1 1    2 0
        second-gateway-killed   0 0   1 1    2 0
        connections-cut         0 0   4 1    5 0
        feed-killed             0 0   1 1    2 0
        both-feeds-killed       0 0   1 1    1 0
        leader-moved            0 0   0 0    5 1
        node-replaced           0 0   0 0    2 0
        setting-changed         0 0   0 0    1 0
        customer-admitted       0 0   0 0    1 0
        certificate-renewed     0 0   0 0    1 0
        secrets-rotated         0 0   0 0    1 0
        change-rejected         0 0   0 0    1 0
        rolled-back             0 0   0 0    0 0
        fatal-command           0 0   0 0    0 0
        upgraded                0 0   0 0    0 0
        """;

    /** The presets of the chaos command. Each has a column in the table above, with its numbers of faults. */
    public enum Column
    {
        CLUSTER, CLIENTS, INSTALLED
    }

    public static FaultPlan of(final Column preset, final boolean isShort)
    {
        final Map<ChaosFault, Integer> numbers = new EnumMap<>(ChaosFault.class);
        rows().forEach((name, cells) ->
            numbers.put(fault(name), Integer.valueOf(cells[1 + 2 * preset.ordinal() + (isShort ? 1 : 0)])));
        numbers.values().removeIf((number) -> 0 == number);
        return new FaultPlan(numbers);
    }

    /** Only the faults that combine a random damage with another fault: 200, or one of each kind in a short run. */
    public static FaultPlan ofDisks(final boolean isShort)
    {
        return only(Map.of(
            "damage-peer-lags", isShort ? 1 : 70, "damage-peer-absent", isShort ? 1 : 50,
            "damage-on-all-nodes", isShort ? 1 : 40, "damage-while-running", isShort ? 1 : 40));
    }

    private static Map<String, String[]> rows()
    {
        final Map<String, String[]> rows = new LinkedHashMap<>();
        TABLE.lines().map((line) -> line.split(" +")).forEach((cells) -> rows.put(cells[0], cells));
        return rows;
    }

    private static ChaosFault fault(final String name)
    {
        return ChaosFault.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /**
     * A plan with only the named faults.
     *
     * @param wanted counts by fault name, which is hyphenated and case-insensitive.
     * @throws IllegalArgumentException if a name is unknown, or a count is below 1.
     */
    public static FaultPlan only(final Map<String, Integer> wanted)
    {
        final Map<ChaosFault, Integer> numbers = new EnumMap<>(ChaosFault.class);
        wanted.forEach((name, number) ->
        {
            if (!rows().containsKey(name.toLowerCase(Locale.ROOT)))
            {
                throw new IllegalArgumentException(
                    "must be one of " + String.join(", ", rows().keySet()) + ", not " + name);
            }
            if (number < 1)
            {
                throw new IllegalArgumentException(name + " must be at least 1, not " + number);
            }
            numbers.put(fault(name), number);
        });
        return new FaultPlan(numbers);
    }

    public boolean has(final ChaosFault fault)
    {
        return numbers.containsKey(fault);
    }

    public FaultPlan with(final ChaosFault fault)
    {
        final Map<ChaosFault, Integer> more = new EnumMap<>(numbers);
        more.put(fault, 1);
        return new FaultPlan(more);
    }

    public FaultPlan without(final Predicate<ChaosFault> kind)
    {
        final Map<ChaosFault, Integer> fewer = new EnumMap<>(numbers);
        fewer.keySet().removeIf(kind);
        return new FaultPlan(fewer);
    }

    /**
     * The faults that the topology allows, in random order. An upgrade comes first. Faults for which the nodes must be
     * started in a special way stay together, at either end.
     */
    public List<ChaosFault> shuffled(final Topology topology, final Random random)
    {
        final List<ChaosFault> faults = new ArrayList<>();
        numbers.forEach((fault, number) -> faults.addAll(Collections.nCopies(number, fault)));
        faults.removeIf((fault) -> !topology.reasonLacking(fault.facility()).isEmpty());
        Collections.shuffle(faults, random);
        faults.sort(Comparator.comparingInt((fault) -> Facility.CLOCKS == fault.facility() ? 1 :
            ChaosFault.UPGRADED == fault || ChaosFault.ROLLED_BACK == fault ||
            Facility.LONG_LEADER_TIMEOUT == fault.facility() ? -1 : 0));
        return faults;
    }

    /** Names the faults that the topology does not allow, with the reason; empty if there are none. */
    public String leftOut(final Topology topology)
    {
        final Map<String, String> byReason = numbers.keySet().stream().collect(Collectors.groupingBy(
            (fault) -> topology.reasonLacking(fault.facility()), TreeMap::new,
            Collectors.mapping(ChaosFault::words, Collectors.joining(", "))));
        byReason.remove("");
        return byReason.entrySet().stream().map((entry) -> ". Left out: " + entry.getValue() + "; that " +
            entry.getKey()).collect(Collectors.joining());
    }
}
