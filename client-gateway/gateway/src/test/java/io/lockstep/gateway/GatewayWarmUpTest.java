package io.lockstep.gateway;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What is rehearsed must be what clients do: an error's way through the gateway is another. */
class GatewayWarmUpTest
{
    @Test
    void shouldPlaceAndCancelEveryOrder()
    {
        assertEquals(200, GatewayWarmUp.run(100, 1, () -> 0));
    }

    @Test
    void shouldEndWhenItTakesTooLong()
    {
        final long[] nowNs = {0};
        assertEquals(4, GatewayWarmUp.run(100, 3, () -> nowNs[0]++));
    }
}
