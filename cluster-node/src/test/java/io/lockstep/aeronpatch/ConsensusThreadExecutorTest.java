package io.lockstep.aeronpatch;

import io.aeron.cluster.ElectionState;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import static io.aeron.cluster.ElectionState.CANVASS;
import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.NOMINATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ConsensusThreadExecutorTest
{
    private final AtomicCounter state =
        new AtomicCounter(new UnsafeBuffer(ByteBuffer.allocateDirect(CountersReader.COUNTER_LENGTH)), 0);
    private final ConsensusThreadExecutor executor = new ConsensusThreadExecutor();
    private final IdleStrategy idleStrategy = executor.runWith(NoOpIdleStrategy.INSTANCE);

    @Test
    void shouldShowAnElectionTaskEveryOpenStateAndTheFirstClosedOne()
    {
        final List<ElectionState> early = watch();
        runCycles(CANVASS, CANVASS, CLOSED, CLOSED, CLOSED, NOMINATE, CLOSED, CLOSED);
        assertEquals(List.of(CANVASS, CANVASS, CLOSED, NOMINATE, CLOSED), early);

        final List<ElectionState> late = watch();
        runCycles(CLOSED, CLOSED);
        assertEquals(List.of(CLOSED), late);
    }

    private List<ElectionState> watch()
    {
        final List<ElectionState> seen = new ArrayList<>();
        executor.runDuringElections(state, () -> seen.add(ElectionState.get(state)));
        return seen;
    }

    private void runCycles(final ElectionState... states)
    {
        for (final ElectionState each : states)
        {
            state.set(each.code());
            idleStrategy.idle(0);
        }
    }
}
