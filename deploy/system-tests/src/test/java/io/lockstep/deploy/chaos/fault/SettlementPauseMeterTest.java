package io.lockstep.deploy.chaos.fault;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SettlementPauseMeterTest
{
    private final SettlementPauseMeter meter = new SettlementPauseMeter();

    @BeforeEach
    void writeOneBatch()
    {
        meter.onSample(0, 9, 9);
        meter.onSample(100, 10, 10);
    }

    @Test
    void shouldNotCountTimeWithoutEvents()
    {
        meter.onSample(5_000, 11, 10);
        meter.onSample(5_300, 11, 11);
        assertEquals(300, meter.takeLongestMs());
        assertEquals(0, meter.takeLongestMs());
    }

    @Test
    void shouldCountARewriteAndASilentBridgeAsOnePause()
    {
        meter.onSample(1_000, 20, 10);
        meter.onSample(2_000, 20, 4);
        meter.onSample(3_000, 0, 0);
        meter.onSample(4_000, 20, 10);
        meter.onSample(5_000, 20, 11);
        assertEquals(4_000, meter.takeLongestMs());
    }

    @Test
    void shouldCountAgainFromTheFirstBatchOfARestartedBridge()
    {
        meter.onSample(1_000, 20, 10);
        meter.onBridgeRestart();
        meter.onSample(9_000, 30, 12);
        meter.onSample(15_000, 30, 13);
        meter.onSample(15_700, 30, 13);
        assertEquals(700, meter.takeLongestMs());
    }
}
