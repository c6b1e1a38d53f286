package io.lockstep.deploy.chaos.fault;

import io.lockstep.deploy.instance.StoreLayout;
import io.lockstep.deploy.process.CommandFailure;
import io.lockstep.deploy.process.Progress;
import org.junit.jupiter.api.Test;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FaultSchedulerTest
{
    private static final int STEP_MS = 150;
    private static final int MAX_STEPS = 1_000_000;

    private final SimulatedExchange exchange = new SimulatedExchange(StoreLayout.SINGLE);
    private final FaultJournal done = new FaultJournal(new Progress(new PrintStream(OutputStream.nullOutputStream())));
    private long nowMs;

    private FaultScheduler scheduler(final SettlementFaultPlan numbers, final long seed)
    {
        final SettlementPauseSampler pauses = new SettlementPauseSampler(null, new OutageRecorder());
        return new FaultScheduler(exchange, new ReplicatedStores(null, null, new OutageRecorder(), pauses), numbers,
            new Random(seed), done::onRecovered);
    }

    private boolean step(final FaultScheduler scheduler)
    {
        exchange.step();
        nowMs += STEP_MS;
        return scheduler.step(nowMs);
    }

    private void runToEnd(final FaultScheduler scheduler)
    {
        int steps = 0;
        while (step(scheduler))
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
            runToEnd(scheduler(SettlementFaultPlan.ofRounds(3), seed));
            assertEquals(60 + 9 + 9 + 3 + 3, done.total() - before, "seed " + seed + ": " + done);
            assertTrue(exchange.isWhole(), "seed " + seed);
        }
        assertEquals(3, exchange.mostAway(), "bridge and both stores at once");
    }

    @Test
    void shouldHealAllWhenTimeIsUp()
    {
        final FaultScheduler scheduler = scheduler(SettlementFaultPlan.ofRounds(100), 5);
        for (int i = 0; i < 500; i++)
        {
            step(scheduler);
        }
        scheduler.cancelPending();
        final int before = done.total();
        runToEnd(scheduler);
        assertTrue(exchange.isWhole());
        assertTrue(done.total() - before <= 6, "only what had begun: " + done);
    }

    @Test
    void shouldNotTakeABridgeThatCannotStartForOneThatWasKilled()
    {
        exchange.breakBridge();
        final FaultScheduler scheduler = scheduler(new SettlementFaultPlan(10, 0, 0, 0, 0), 1);
        final CommandFailure failure = assertThrows(CommandFailure.class, () -> runToEnd(scheduler));
        assertTrue(failure.getMessage().contains("exit code 1"), failure.getMessage());
    }
}
