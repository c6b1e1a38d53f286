package io.lockstep.gateway.model.order;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EvictedIdSetTest
{
    @Test
    void shouldErrTowardsAChainOnlyBeyondItsCapacity()
    {
        final EvictedIdSet chains = new EvictedIdSet();
        for (long i = 1; i <= EvictedIdSet.CAPACITY; i++)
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
