package io.lockstep.benchmarks.cluster;

import io.lockstep.benchmarks.cluster.Activity.ThreadName;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Attributes each order above p99 to an address, which is a stage, a cause and a thread. The stage is the order's
 * longest. The cause is the first {@link Cause} on which a single thread spent at least half of that stage. Such an
 * overlap in time is evidence, not proof.
 */
final class SlowOrderAnalyzer
{
    /** The stages between the six times of an order: due, sent, appended, begun, ended, answered. */
    enum Stage
    {
        SEND("client"),
        INGRESS("client", "leader"),
        COMMIT("leader", "follower"),
        APPLY("leader"),
        EGRESS("client", "leader");

        private final List<String> processes;

        Stage(final String... processes)
        {
            this.processes = List.of(processes);
        }
    }

    private static final List<Stage> STAGES = List.of(Stage.values());
    /**
     * The name prefixes of the threads that handle an order. Only their waits and file operations can delay the order.
     */
    private static final List<String> PATH =
        List.of("java", "media-driver", "sender", "receiver", "archive", "consensus", "exchange");
    private static final int MAX_ROWS = 6;

    private final List<Activity> activities;

    record Address(Stage stage, Cause cause, String thread)
    {
    }

    SlowOrderAnalyzer(final List<Activity> activities)
    {
        this.activities = activities;
    }

    /** Returns Markdown rows with the most frequent addresses. Each order has its six times in nanoseconds. */
    List<String> rows(final String load, final List<long[]> orders)
    {
        final List<long[]> slow = orders.stream()
            .sorted(Comparator.comparingLong((order) -> order[0] - order[STAGES.size()]))
            .limit(Math.max(1, orders.size() / 100)).toList();
        final Map<Address, List<long[]>> byAddress = slow.stream().collect(Collectors.groupingBy(this::address));
        return byAddress.entrySet().stream()
            .sorted(Comparator.comparingInt((entry) -> -entry.getValue().size()))
            .limit(MAX_ROWS)
            .map((entry) -> String.format(Locale.ROOT, "| %s | %s | %s | %s | %.0f %% | %,.0f |",
                load, entry.getKey().stage.name().toLowerCase(Locale.ROOT), entry.getKey().cause.text,
                entry.getKey().thread, 100.0 * entry.getValue().size() / slow.size(),
                entry.getValue().stream().mapToLong((order) -> order[STAGES.size()] - order[0]).average()
                .orElseThrow() / 1_000))
            .toList();
    }

    Address address(final long[] times)
    {
        final int stage = IntStream.range(0, STAGES.size()).boxed()
            .max(Comparator.comparingLong((index) -> times[index + 1] - times[index])).orElseThrow();
        final long fromNs = times[stage];
        final long toNs = times[stage + 1];
        final Map<Cause, Map<ThreadName, Long>> overlaps = new EnumMap<>(Cause.class);
        for (final Activity activity : activities)
        {
            final long overlapNs = activity.overlapNs(fromNs, toNs);
            if (overlapNs > 0 && canDelay(activity, STAGES.get(stage)))
            {
                overlaps.computeIfAbsent(activity.cause(), (cause) -> new HashMap<>())
                    .merge(activity.thread(), overlapNs, Long::sum);
            }
        }
        if (!overlaps.containsKey(Cause.SCHEDULER) && Stage.APPLY != STAGES.get(stage))
        {
            // No thread that handles the order waited for a core, so other busy threads cannot have delayed it.
            overlaps.keySet().removeAll(EnumSet.of(Cause.COMPILATION, Cause.RUNNING));
        }
        for (final Map.Entry<Cause, Map<ThreadName, Long>> cause : overlaps.entrySet())
        {
            final Map.Entry<ThreadName, Long> longest =
                Collections.max(cause.getValue().entrySet(), Map.Entry.comparingByValue());
            if (2 * longest.getValue() >= toNs - fromNs)
            {
                return new Address(STAGES.get(stage), cause.getKey(), longest.getKey().toString());
            }
        }
        return new Address(STAGES.get(stage), Cause.OTHER, "");
    }

    private static boolean canDelay(final Activity activity, final Stage stage)
    {
        final boolean isOnPath = PATH.stream().anyMatch(activity.thread().name()::startsWith);
        return switch (activity.cause())
        {
            case FSYNC, FILE_WRITE -> isOnPath && Stage.COMMIT == stage;
            case SAFEPOINT -> stage.processes.contains(activity.thread().process());
            case SCHEDULER -> isOnPath && stage.processes.contains(activity.thread().process());
            // Any thread that occupies a core takes it from the others.
            default -> true;
        };
    }
}
