package io.lockstep.settlement.verify;

import io.lockstep.settlement.sink.ConfigurationException;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class EventRangeSizerTest
{
    private static final long MIB = 1L << 20;

    @Test
    void shouldTakeAsMuchAtATimeAsFits()
    {
        assertEquals(672 * MIB, EventRangeSizer.rangeBytes(4_096 * MIB));
        assertEquals("a heap of 123 MiB is too small; set LOCKSTEP_VERIFY_HEAP=125m, or -Xmx125m, at least",
            assertThrows(ConfigurationException.class, () -> EventRangeSizer.rangeBytes(123 * MIB)).getMessage());
        assertEquals(10 * MIB, EventRangeSizer.rangeBytes(124 * MIB));
    }
}
