package io.lockstep.deploy.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.process.CommandFailure;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TroublesTest
{
    private static final int STEP_MS = 150;
    private static final int MAX_STEPS = 1_000_000;

    private final SimulatedExchange exchange = new SimulatedExchange(StoreLayout.SINGLE);
    private final FaultCounts done = new FaultCounts();
    private long nowMs;

    private Troubles troubles(final FaultNumbers numbers, final long seed)
    {
        return new Troubles(exchange, Replication.none(), numbers, new Random(seed), done::add);
    }

    private boolean step(final Troubles troubles)
    {
        exchange.step();
        nowMs += STEP_MS;
        return troubles.step(nowMs);
    }

    private void runToEnd(final Troubles troubles)
    {
        int steps = 0;
        while (step(troubles))
        {
            assertTrue(++steps < MAX_STEPS, () -> "no end in sight after: " + done);
        }
    }

    @Test
    void shouldCauseAllFaultsSeveralAtATimeAndLeaveAllWell()
    {
        for (long seed = 1; seed <= 20; seed++)
        {
            final int before = done.total();
            runToEnd(troubles(FaultNumbers.ofRounds(3), seed));
            assertEquals(60 + 9 + 9 + 3 + 3, done.total() - before, "seed " + seed + ": " + done);
            assertTrue(exchange.isWhole(), "seed " + seed);
        }
        assertEquals(3, exchange.mostAway(), "bridge and both stores at once");
    }

    @Test
    void shouldHealAllWhenTimeIsUp()
    {
        final Troubles troubles = troubles(FaultNumbers.ofRounds(100), 5);
        for (int i = 0; i < 500; i++)
        {
            step(troubles);
        }
        troubles.calmDown();
        final int before = done.total();
        runToEnd(troubles);
        assertTrue(exchange.isWhole());
        assertTrue(done.total() - before <= 6, "only what had begun: " + done);
    }

    @Test
    void shouldNotTakeABridgeThatCannotStartForOneThatWasKilled()
    {
        exchange.breakBridge();
        final Troubles troubles = troubles(new FaultNumbers(10, 0, 0, 0, 0), 1);
        final CommandFailure failure = assertThrows(CommandFailure.class, () -> runToEnd(troubles));
        assertTrue(failure.getMessage().contains("exit code 1"), failure.getMessage());
    }
}
