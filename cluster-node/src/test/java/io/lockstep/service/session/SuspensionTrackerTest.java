package io.lockstep.service.session;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SuspensionTrackerTest
{
    private final Principal broker = Principal.of("broker", "TRADER", "501-1000,1-500");
    private final SuspensionTracker tracker = new SuspensionTracker();
    private final Set<Long> suspendedIds = new HashSet<>();
    private long revision;
    private int lookUpCount;

    @Test
    void shouldLookAtAccountsOnlyAfterAChangeAndResumeWhereItStopped()
    {
        for (long accountId = 1; accountId <= 1_000; accountId++)
        {
            assertFalse(areAllSuspended());
            suspendedIds.add(accountId);
            revision++;
        }
        assertTrue(areAllSuspended());
        assertTrue(lookUpCount <= 3_000, lookUpCount + " look-ups");

        lookUpCount = 0;
        assertTrue(areAllSuspended());
        assertEquals(0, lookUpCount);

        suspendedIds.remove(900L);
        revision++;
        assertFalse(areAllSuspended());
        suspendedIds.add(900L);
        suspendedIds.remove(7L);
        revision++;
        assertFalse(areAllSuspended());
    }

    @Test
    void shouldNotTakeAPrincipalWithoutAccountsForSuspended()
    {
        assertFalse(tracker.areAllSuspended(Principal.of("reader", "EVENT_READER", ""), 0, (accountId) -> false));
    }

    private boolean areAllSuspended()
    {
        return tracker.areAllSuspended(broker, revision, (accountId) ->
        {
            lookUpCount++;
            return !suspendedIds.contains(accountId);
        });
    }
}
