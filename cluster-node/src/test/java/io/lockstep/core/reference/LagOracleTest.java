package io.lockstep.core.reference;

import io.lockstep.sbe.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The core agrees with the reference model under a limit on settlement lag. That has a workload of its own, so that the
 * streams of {@link OracleTest} stay as they are.
 */
class LagOracleTest
{
    private static final long SEED = 1;
    private static final int COMMANDS = 6_000;

    @Test
    void shouldRejectTheSameCommandsWhileSettlementLags()
    {
        final Coverage coverage = new Coverage();
        final Differential differential = new Differential(coverage, 50, 1, FeatureLevel.LATEST);
        final Workload workload = new Workload(SEED, differential.reference());
        final Chance chance = workload.chance;
        WorkloadSetUp.commands(WorkloadIds.of(SEED)).forEach(differential::apply);
        long settledSeq = 0;
        for (int i = 0; i < COMMANDS; i++)
        {
            differential.apply(workload.next());
            final boolean isBridgeDown = 1 == i / 1_000 % 2;
            if (0 == i % 1_000 || !isBridgeDown && chance.oneIn(50))
            {
                differential.apply(workload.command(Command.Kind.LAG_LIMIT,
                    0 == i % 1_000 ? 120 : chance.of(List.of(-1, 0, 119, 120, 121, 600, 86_400, 86_401))));
            }
            if (chance.oneIn(4))
            {
                settledSeq = isBridgeDown ? settledSeq : Math.min(i, settledSeq + chance.below(40));
                workload.jumpTo(workload.nowNs() + chance.between(0, TimeUnit.SECONDS.toNanos(3)));
                differential.apply(workload.command(Command.Kind.SETTLED, new Command.Progress(i, settledSeq)));
            }
        }
        differential.audit();

        assertTrue(coverage.of("LAG_LIMIT duplicate") > 0);
        for (final String goal : List.of("LAG_LIMIT INVALID_REFERENCE_DATA", "PLACE BUSY", "REPLACE BUSY", "MOVE BUSY",
            "QUOTES BUSY", "PLACE_LIST BUSY", "PLACE_TRAILING BUSY"))
        {
            assertTrue(coverage.of("refusal of " + goal) > 0, goal + ", seed " + SEED);
        }
    }
}
