package io.lockstep.deploy.chaos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The fault plan of a cluster chaos run.
 *
 * @param numbers how often each fault is injected.
 */
public record ClusterFaultPlan(Map<Fault, Integer> numbers)
{
    /**
     * The default plan: 100 kills, 50 pauses, 60 partitions, 20 power cuts and more.
     *
     * @param isShort reduces it to a run of a few minutes.
     */
    public static ClusterFaultPlan of(final boolean isShort)
    {
        final Map<Fault, Integer> numbers = new EnumMap<>(Fault.class);
        numbers.put(Fault.LEADER_KILLED, isShort ? 2 : 50);
        numbers.put(Fault.FOLLOWER_KILLED, isShort ? 1 : 20);
        numbers.put(Fault.TWO_NODES_KILLED, isShort ? 1 : 15);
        numbers.put(Fault.ALL_NODES_KILLED, isShort ? 1 : 15);
        numbers.put(Fault.LEADER_STOPPED, isShort ? 1 : 20);
        numbers.put(Fault.LEADER_ASLEEP, isShort ? 1 : 30);
        numbers.put(Fault.FOLLOWER_ASLEEP, isShort ? 1 : 20);
        numbers.put(Fault.SNAPSHOT_KILLED, isShort ? 1 : 10);
        numbers.put(Fault.LEADER_CUT_OFF, isShort ? 1 : 20);
        numbers.put(Fault.FOLLOWER_CUT_OFF, isShort ? 1 : 10);
        numbers.put(Fault.LEADER_UNHEARD, isShort ? 0 : 10);
        numbers.put(Fault.LEADER_DEAF, isShort ? 0 : 10);
        numbers.put(Fault.DATAGRAMS_LOST, isShort ? 0 : 10);
        numbers.put(Fault.DISK_FULL, isShort ? 1 : 5);
        numbers.put(Fault.CLOCK_SET, isShort ? 0 : 20);
        numbers.put(Fault.FILE_DAMAGED, isShort ? 1 : 30);
        numbers.put(Fault.POWER_CUT, isShort ? 1 : 20);
        return new ClusterFaultPlan(numbers);
    }

    /**
     * A plan with only the named faults.
     *
     * @param wanted counts by fault name, which is hyphenated and case-insensitive.
     * @throws IllegalArgumentException if a name is not a cluster fault, or a count is below 1.
     */
    public static ClusterFaultPlan only(final Map<String, Integer> wanted)
    {
        final Set<Fault> known = of(false).numbers.keySet();
        final Map<Fault, Integer> numbers = new EnumMap<>(Fault.class);
        wanted.forEach((name, number) ->
        {
            final Fault fault = known.stream().filter((each) -> word(each).equalsIgnoreCase(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("must be one of " +
                    known.stream().map(ClusterFaultPlan::word).collect(Collectors.joining(", ")) + ", not " + name));
            if (number < 1)
            {
                throw new IllegalArgumentException(name + " must be at least 1, not " + number);
            }
            numbers.put(fault, number);
        });
        return new ClusterFaultPlan(numbers);
    }

    /** Whether the plan has power cuts, which need a control run. */
    public boolean cutPower()
    {
        return numbers.getOrDefault(Fault.POWER_CUT, 0) > 0;
    }

    private static String word(final Fault fault)
    {
        return fault.words().replace(' ', '-');
    }

    ClusterFaultPlan without(final Set<Fault> others)
    {
        final Map<Fault, Integer> left = new EnumMap<>(numbers);
        left.keySet().removeAll(others);
        return new ClusterFaultPlan(left);
    }

    List<Fault> shuffled(final Random random)
    {
        final List<Fault> faults = new ArrayList<>();
        numbers.forEach((fault, number) -> faults.addAll(Collections.nCopies(number, fault)));
        Collections.shuffle(faults, random);
        return faults;
    }
}
