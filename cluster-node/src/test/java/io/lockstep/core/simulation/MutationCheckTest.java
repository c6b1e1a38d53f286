package io.lockstep.core.simulation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Plants each mutant, expects the reference model or a scenario table to catch it, and reports which did.
 * {@code -Dlockstep.mutant=NAME} plants only one.
 */
class MutationCheckTest
{
    private static final String ORACLE = "io.lockstep.core.reference.OracleRun";
    private static final String SCENARIOS = "io.lockstep.core.simulation.ScenarioSuite";
    private static final int SEEDS = 6;
    private static final int COMMANDS = 4_000;

    private static String caughtByOracle(final PatchedBuild core)
    {
        for (long seed = 1; seed <= SEEDS; seed++)
        {
            final Object difference = core.call(ORACLE, "firstDifference", seed, COMMANDS);
            if (null != difference)
            {
                return difference.toString();
            }
        }
        return null;
    }

    private static String caughtByScenarios(final PatchedBuild core)
    {
        return (String)core.call(SCENARIOS, "firstFailure");
    }

    /** A change to a patched line must update the patch. */
    @Test
    void shouldFindThePlaceOfEveryBug()
    {
        assertEquals(List.of(), Mutants.ALL.values().stream().flatMap(List::stream)
            .filter(patch -> !PatchedBuild.applies(patch)).toList(), "patches that no longer apply");
    }

    @Test
    @Tag("system")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldFindNothingInTheCoreThatShips()
    {
        final PatchedBuild core = PatchedBuild.ofCore("none", List.of(), false);
        assertNull(caughtByScenarios(core));
        assertNull(core.call(ORACLE, "firstDifference", 1L, COMMANDS));
    }

    @Test
    @Tag("system")
    @Tag("slow")
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldCatchEveryPlantedBug()
    {
        final String only = System.getProperty("lockstep.mutant");
        final List<String> missed = new ArrayList<>();
        int caught = 0;
        for (final var mutant : Mutants.ALL.entrySet())
        {
            if (null == only || only.equals(mutant.getKey()))
            {
                final PatchedBuild core =
                    PatchedBuild.ofCore(mutant.getKey().replace(' ', '-'), mutant.getValue(), false);
                final String oracle = caughtByOracle(core);
                final String finding = null == oracle ? caughtByScenarios(core) : oracle;
                System.out.println("planted: " + mutant.getKey() + "\n  caught by: " + finding);
                if (null == finding)
                {
                    missed.add(mutant.getKey());
                }
                caught++;
            }
        }
        System.out.println("planted bugs caught: " + (caught - missed.size()) + " of " + caught);
        assertTrue(caught > 0, () -> "no planted bug is called " + only);
        assertEquals(List.of(), missed, "planted bugs that nothing caught");
    }
}
