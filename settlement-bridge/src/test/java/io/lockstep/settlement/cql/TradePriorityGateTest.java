package io.lockstep.settlement.cql;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.FutureTask;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

class TradePriorityGateTest
{
    private final CachedNanoClock clock = new CachedNanoClock();
    private final TradePriorityGate gate = new TradePriorityGate(clock);

    @ParameterizedTest
    @CsvSource({
        // An earlier batch, whether it had rows; the age of the current batch; how long the gate stays closed.
        "5,   true,  49,   0",
        "5,   true,  50,   1000",
        "5,   true,  1049, 1",
        "5,   true,  1050, 0",
        // A distant store.
        "80,  true,  159,  0",
        "80,  true,  160,  1000",
        "80,  false, 50,   1000"})
    void shouldCloseOnlyWhileABatchOfTradesIsSlow(
        final long earlierMs, final boolean hadRows, final long ageMs, final long closedMs)
    {
        gate.onTradesBegun();
        clock.advance(MILLISECONDS.toNanos(earlierMs));
        gate.onEnded(hadRows);

        gate.onTradesBegun();
        clock.advance(MILLISECONDS.toNanos(ageMs));
        assertEquals(MILLISECONDS.toNanos(closedMs), gate.closedForNs());
    }

    @Test
    void shouldAllowACheckItsRoundTripsAndIgnoreItWithoutTrades()
    {
        gate.onTradesBegun();
        clock.advance(MILLISECONDS.toNanos(80));
        gate.onEnded(true);

        gate.onCheckBegun();
        clock.advance(MILLISECONDS.toNanos(479));
        assertEquals(0, gate.closedForNs());
        clock.advance(MILLISECONDS.toNanos(1));
        assertEquals(TradePriorityGate.MAX_CLOSED_NS, gate.closedForNs());
        gate.onEnded(false);

        gate.onCheckBegun();
        clock.advance(MILLISECONDS.toNanos(480));
        assertEquals(0, gate.closedForNs());
    }

    @Test
    void shouldLetATablePassWhenTheTradesAreStored() throws Exception
    {
        gate.onTradesBegun();
        clock.advance(TradePriorityGate.MIN_GRACE_NS);
        final FutureTask<Void> table = new FutureTask<>(() ->
        {
            gate.awaitTurn();
            return null;
        });
        final Thread thread = new Thread(table);
        thread.start();
        await().until(() -> Thread.State.TIMED_WAITING == thread.getState());
        assertFalse(table.isDone());

        gate.onEnded(true);
        table.get();
    }
}
