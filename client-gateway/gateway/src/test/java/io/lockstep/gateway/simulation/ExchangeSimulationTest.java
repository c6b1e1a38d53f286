package io.lockstep.gateway.simulation;

import io.lockstep.core.simulation.PatchedBuild;
import io.lockstep.core.simulation.PatchedBuild.Patch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code -Dlockstep.seed} is the first seed of the simulation, and {@code -Dlockstep.seeds} their number. */
class ExchangeSimulationTest
{
    private static final long DEFAULT_SEEDS = 100;
    private static final long FIRST_SEED = Long.getLong("lockstep.seed", 1);
    private static final long SEEDS = Long.getLong("lockstep.seeds", DEFAULT_SEEDS);
    private static final long SEEDS_PER_BUG = 2_000;
    private static final Path ROOT = Path.of(System.getProperty("basedir", ""), "../..");
    /** A seed has a few hundred commands, which must be enough to evict closed orders and verdicts. */
    private static final List<Patch> SMALL = List.of(
        new Patch(PlantedBug.NODE + "core/order/ClosedOrders.java", "= ExchangeLimits.MAX_CLOSED_ORDERS", "= 16"),
        new Patch(PlantedBug.NODE + "service/verdict/VerdictStore.java", "CAPACITY = 1 << 19", "CAPACITY = 64"));
    private static final PatchedBuild SHIPPED = PatchedBuild.of("simulation", ROOT, SMALL);

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldDeliverEachReportOnceAndApplyNothingTwice()
    {
        final Set<String> reached = new TreeSet<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
        {
            run(SHIPPED, seed).forEach((line) -> reached.add(line.toString().split(" ")[0]));
            if (0 == seed % 1_000)
            {
                System.out.println("seed " + seed + " has passed");
            }
        }

        assertTrue(SEEDS < DEFAULT_SEEDS || reached.containsAll(Set.of("TRADE", "REPLACED", "unknown", "hold", "late",
            "snapshot", "UNAVAILABLE", "UNKNOWN_SEQUENCE", "DUPLICATE_CLIENT_ORDER_ID", "STALE_REQUEST", "paid")),
            reached::toString);
    }

    @Test
    void shouldRepeatTheTraceOfASeed()
    {
        assertEquals(run(SHIPPED, FIRST_SEED), run(SHIPPED, FIRST_SEED));
    }

    @Test
    void shouldFindThePlaceOfEveryBug()
    {
        assertEquals(
            List.of(), Stream.of(PlantedBug.values()).filter((bug) -> !PatchedBuild.applies(ROOT, bug.patch)).toList());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("system")
    @Tag("slow")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldFindAPlantedBug(final PlantedBug bug)
    {
        final PatchedBuild build =
            PatchedBuild.of(bug.name(), ROOT, Stream.concat(SMALL.stream(), Stream.of(bug.patch)).toList());

        final String finding = assertThrows(AssertionError.class,
            () -> LongStream.rangeClosed(1, SEEDS_PER_BUG).forEach((seed) -> run(build, seed))).getMessage();

        System.out.println(bug + ": " + finding.split(";")[0]);
        assertTrue(finding.contains("AssertionFailedError"), "a broken promise, and no crash: " + finding);
    }

    private List<?> run(final PatchedBuild build, final long seed)
    {
        return (List<?>)build.call(SimulationRunner.class.getName(), "run", seed, directory);
    }
}
