package io.lockstep.gateway.model.order;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EvictedChainSetTest
{
    @Test
    void shouldErrTowardsAChainOnlyBeyondItsCapacity()
    {
        final EvictedChainSet chains = new EvictedChainSet();
        for (long i = 1; i <= EvictedChainSet.CAPACITY; i++)
        {
            chains.add(2 * i);
            chains.add(2 * i);
        }
        assertFalse(chains.mayContain(1));

        chains.add(1_000_000);

        assertTrue(chains.mayContain(1));
        assertTrue(chains.mayContain(2));
        assertFalse(chains.mayContain(3));
        assertTrue(chains.mayContain(4));
    }
}
