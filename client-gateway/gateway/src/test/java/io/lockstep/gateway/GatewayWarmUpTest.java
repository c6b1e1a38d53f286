package io.lockstep.gateway;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The warm-up must succeed, because an error would exercise other code than real orders do. */
class GatewayWarmUpTest
{
    @Test
    void shouldPlaceAndCancelEveryOrder()
    {
        assertEquals(200, GatewayWarmUp.run(100, false, 1, () -> 0));
    }

    /** Only the event stream reports a cancel over FIX. */
    @Test
    void shouldPlaceEveryFifthOrderOverFix()
    {
        assertEquals(80 * 2 + 20, GatewayWarmUp.run(100, true, 1, () -> 0));
    }

    @Test
    void shouldEndWhenItTakesTooLong()
    {
        final long[] nowNs = {0};
        assertEquals(4, GatewayWarmUp.run(100, false, 3, () -> nowNs[0]++));
    }
}
