package io.lockstep.node.tuning;

import io.lockstep.testing.Await;
import io.lockstep.util.StoppableLoop;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class AgentThreadTrackerTest
{
    @ParameterizedTest
    @CsvSource({"false, guard", "true,"})
    void shouldFindAGuardThatHasEndedWithoutBeingStopped(final boolean isStopped, final String ended)
    {
        final AgentThreadTracker tracker = new AgentThreadTracker();
        final StoppableLoop guard = new StoppableLoop("guard")
        {
            @Override
            public void run()
            {
                Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {});
                if (isStopped)
                {
                    stop();
                }
            }
        };
        tracker.track(guard);

        guard.start();
        Await.until("the loop ends", () -> !guard.isAlive());

        assertEquals(ended, tracker.findEnded());
    }
}
