package io.lockstep.core.reference;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/**
 * The core agrees with the reference model on every event field, every outcome and the whole state. Seeds and sizes are
 * system properties; the long run is
 * <pre>
 * mvn -pl cluster-node -am test -Dtest=OracleTest -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dlockstep.seed=1000 -Dlockstep.seeds=500 -Dlockstep.commands=20000 -Dlockstep.audit=1
 * </pre>
 * A mismatch is reported with its seed, the last commands, and a minimised command list that reproduces it.
 */
class OracleTest
{
    private static final long FIRST_SEED = Long.getLong("lockstep.seed", 1);
    private static final long SEEDS = Long.getLong("lockstep.seeds", 6);
    private static final int COMMANDS = Integer.getInteger("lockstep.commands", 12_000);
    /** So many commands the core's state is compared and audited; its events, and the reference's state, always. */
    private static final int AUDIT_EVERY = Integer.getInteger("lockstep.audit", 10);
    private static final long ENOUGH_COMMANDS = 72_000;
    private static final int LEAST_ACCEPTED_PERCENT = 30;

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void shouldSayWhatTheReferenceSays()
    {
        final Coverage coverage = new Coverage();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
        {
            final OracleRun run = new OracleRun(seed, COMMANDS, AUDIT_EVERY);
            final Mismatch mismatch = run.run(coverage);
            if (null != mismatch)
            {
                fail(run.report(mismatch), mismatch);
            }
        }
        System.out.println("oracle: seeds " + FIRST_SEED + " to " + (FIRST_SEED + SEEDS - 1) + ", " + COMMANDS +
            " commands each, the core's state compared every " + AUDIT_EVERY + ", " + coverage.acceptedPercent() +
            " % of orders accepted; long run: -Dlockstep.seeds=500 -Dlockstep.commands=20000 -Dlockstep.audit=1");
        System.out.println("oracle: applied " + Stream.of(
            "UPDATE_INSTRUMENT", "REFERENCE_PRICE", "PLACE", "PLACE_TRAILING", "PLACE_LIST", "QUOTES")
            .map(kind -> coverage.of(kind + " done") + " " + kind).toList());
        // The goals include the rules of several levels.
        if (SEEDS * COMMANDS >= ENOUGH_COMMANDS && null == Integer.getInteger("lockstep.level"))
        {
            final List<String> missed = CoverageGoals.missed(coverage);
            assertEquals(List.of(), missed, () -> "not reached: " + missed + "; reached:\n" + coverage);
        }
        assertTrue(coverage.acceptedPercent() >= LEAST_ACCEPTED_PERCENT, coverage::toString);
    }
}
