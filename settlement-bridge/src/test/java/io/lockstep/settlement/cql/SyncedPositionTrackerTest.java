package io.lockstep.settlement.cql;

import io.lockstep.client.Checkpoint;
import io.lockstep.settlement.sink.SinkPosition;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SyncedPositionTrackerTest
{
    private static SinkPosition at(final long eventSeq)
    {
        return new SinkPosition(7, new Checkpoint(eventSeq, eventSeq * 64, eventSeq));
    }

    @Test
    void shouldFollowWhatWasHeldLongEnoughAgo()
    {
        final SyncedPositionTracker synced = new SyncedPositionTracker(at(5), 20);
        assertFalse(synced.advance(at(10), 100, 100));
        assertFalse(synced.advance(at(11), 119, 119));
        assertEquals(at(5), synced.position());
        assertTrue(synced.advance(at(12), 120, 120));
        assertEquals(at(10), synced.position());
        assertTrue(synced.advance(at(12), 141, 141));
        assertEquals(at(12), synced.position());
        assertFalse(synced.advance(at(12), 200, 200), "nothing new");
    }

    @Test
    void shouldFollowAtOnceWhereTheStoreSyncsFirst()
    {
        final SyncedPositionTracker synced = new SyncedPositionTracker(SinkPosition.EMPTY, 0);
        assertTrue(synced.advance(at(10), 100, 100));
        assertEquals(at(10), synced.position());
    }
}
