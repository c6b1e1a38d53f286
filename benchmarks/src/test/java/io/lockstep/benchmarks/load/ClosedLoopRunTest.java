package io.lockstep.benchmarks.load;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicBoolean;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ClosedLoopRunTest
{
    private static final long DURATION_NS = 100;

    /** As HTTP does with fewer connections than orders in flight. */
    @Test
    void shouldEndIfBackPressureKeepsItBelowItsLimit()
    {
        final FakeClock clock = new FakeClock(1);
        final FakeTransport transport = new FakeTransport(clock, 0);
        final AtomicBoolean isFull = new AtomicBoolean();
        transport.stalled = (nowNs) -> isFull.getAndSet(false);
        transport.sending = (command) ->
        {
            assertTrue(transport.sent < 2 * DURATION_NS, "it sends after its end");
            isFull.set(true);
        };

        final BenchResult result = new ClosedLoopRun(8, 2, transport, clock, clock).run("run", DURATION_NS, 10);

        assertEquals(0, result.lost());
        assertEquals(transport.sent, result.orders());
    }
}
