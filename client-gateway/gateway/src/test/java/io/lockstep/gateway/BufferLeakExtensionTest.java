package io.lockstep.gateway;

import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BufferLeakExtensionTest
{
    @Test
    void shouldReportASingleLeakedBuffer() throws InterruptedException
    {
        // Read before this class touches the extension: JUnit must have loaded it.
        assertEquals(ResourceLeakDetector.Level.PARANOID, ResourceLeakDetector.getLevel());
        ByteBufAllocator.DEFAULT.directBuffer(1);

        final List<String> leaks = BufferLeakExtension.takeLeaks();

        assertEquals(1, leaks.size());
        assertTrue(leaks.get(0).contains("shouldReportASingleLeakedBuffer"), leaks.get(0));
    }
}
