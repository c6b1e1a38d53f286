package io.lockstep.node.storage;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class FreeMemoryCheckTest
{
    private static final long MEGABYTE = 1024 * 1024;

    @Test
    void shouldRefuseACopyThatDoesNotFitAndNameBothSizes()
    {
        assertDoesNotThrow(() -> FreeMemoryCheck.requireRoom(300 * MEGABYTE, 300 * MEGABYTE));
        assertEquals("a second copy of the state needs 300 MB of memory, and 299 MB are free", assertThrows(
            IllegalStateException.class,
            () -> FreeMemoryCheck.requireRoom(300 * MEGABYTE, 299 * MEGABYTE)).getMessage());
    }
}
