package io.lockstep.service.status;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ServiceStatusTest
{
    private final ServiceStatus status = new ServiceStatus();

    @Test
    void shouldKeepEventsSinceTheSecondNewestSnapshotInWhateverOrderTheyCome()
    {
        status.onEventsStored(1_000);
        status.onSnapshot(300);
        assertEquals(0, status.unneededEventPosition());
        status.onSnapshot(100);
        assertEquals(100, status.unneededEventPosition());
        status.onSnapshot(200);
        assertEquals(200, status.unneededEventPosition());
        status.onSnapshot(400);
        assertEquals(300, status.unneededEventPosition());
    }

    @Test
    void shouldMarkWhereTheServiceIsOncePerRequest()
    {
        final LogCheckpoint mark = new LogCheckpoint(64, 1, 0, 5, 320, 7);
        assertEquals(false, status.isMarkWanted());
        status.requestMark();
        assertEquals(true, status.isMarkWanted());
        status.onMark(mark);
        assertEquals(false, status.isMarkWanted());
        assertEquals(mark, status.mark());
    }
}
