package io.lockstep.core.reference;

import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/**
 * For any field values, the core never throws, agrees with the reference model, and leaves its state unchanged on a
 * reject. {@code -Dlockstep.seed}, {@code -Dlockstep.seeds} and {@code -Dlockstep.commands} work as in
 * {@link OracleTest}.
 */
class PoisonTest
{
    private static final long FIRST_SEED = Long.getLong("lockstep.seed", 1);
    private static final long SEEDS = Long.getLong("lockstep.seeds", 3);
    private static final int COMMANDS = Integer.getInteger("lockstep.commands", 6_000);
    private static final int SHOWN = 12;
    private static final int HASHED_ONE_IN = 4;

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void shouldSurviveAnyValueInAnyField()
    {
        long refused = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
        {
            refused += run(seed);
        }
        System.out.println("poison: " + SEEDS + " seeds from " + FIRST_SEED + ", " + COMMANDS + " commands each, " +
            refused + " refused with the state hash compared");
        assertTrue(refused > SEEDS * COMMANDS / (4 * HASHED_ONE_IN), "enough was refused: " + refused);
    }

    private static long run(final long seed)
    {
        final Differential differential = new Differential(new Coverage(), 500, 1, FeatureLevel.LATEST);
        WorkloadSetUp.commands(WorkloadIds.of(seed)).forEach(differential::apply);
        final Workload workload = new Workload(seed, differential.reference());
        final Chance chance = new Chance(~seed);
        final Poison poison = new Poison(chance);
        final List<Command> given = new ArrayList<>();
        long refused = 0;
        for (int i = 0; i < COMMANDS; i++)
        {
            final Command command = poison.of(workload.next());
            given.add(command);
            try
            {
                refused += give(differential, command, chance.oneIn(HASHED_ONE_IN));
            }
            catch (final Mismatch | AssertionError broken)
            {
                fail("seed " + seed + " command " + i + ": " + broken.getMessage() + "\nthe last commands:\n" +
                    CommandText.of(given.subList(Math.max(0, given.size() - SHOWN), given.size())), broken);
            }
        }
        return refused;
    }

    /** Returns 1 if the command was rejected and the state hash was compared. */
    private static int give(final Differential differential, final Command command, final boolean isHashed)
    {
        if (!isHashed)
        {
            differential.apply(command);
            return 0;
        }
        // Time may end orders first: that is no part of the command.
        differential.apply(new Command(command.timestampNs(), Command.Kind.TICK, ""));
        final long before = differential.core().stateHash();
        if (!differential.apply(command))
        {
            assertEquals(before, differential.core().stateHash(), "refused, and the state is another");
            return 1;
        }
        return 0;
    }
}
