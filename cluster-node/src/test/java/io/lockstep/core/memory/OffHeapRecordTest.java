package io.lockstep.core.memory;

import io.lockstep.core.types.InvariantViolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class OffHeapRecordTest
{
    private static final int LENGTH = 1024;

    private final OffHeapMemory memory = new OffHeapMemory(LENGTH);

    private static final class Word extends OffHeapRecord
    {
        Word(final OffHeapMemory memory)
        {
            super(memory, Long.BYTES);
        }

        Word at(final long offset)
        {
            moveTo(offset);
            return this;
        }
    }

    /** The C library moves a block that grows from its heap into a mapping of its own. */
    @Test
    void shouldShowTheSameRecordAfterTheMemoryHasMoved()
    {
        final Word[] views = new Word[9];
        for (int i = 0; i < views.length; i++)
        {
            views[i] = new Word(memory).at(8L * i);
        }
        for (long length = 2 * LENGTH; length <= 1 << 28; length *= 8)
        {
            memory.ensure(length);
            for (int i = 0; i < views.length; i++)
            {
                memory.putLong(8L * i, length + i);
                assertEquals(length + i, views[i].getLong(0), "view " + i + " of " + length + " bytes");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "7, 896", "8, 0", "9, 128", "-1, 896", "2147483647, 896", "-2147483648, 0"})
    void shouldStayInsideTheMemoryWhenPrefetchingWrongIndexes(final int index, final long offset)
    {
        assertEquals(offset, OffHeapMemory.wrappedOffset(index, 128, LENGTH));
    }

    @Test
    void shouldRefuseARecordOutsideUntilTheMemoryHasIt()
    {
        final Word view = new Word(memory).at(LENGTH - Long.BYTES);
        assertThrows(InvariantViolation.class, () -> view.at(LENGTH));
        assertThrows(InvariantViolation.class, () -> view.at(-Long.BYTES));
        memory.ensure(LENGTH + 1);
        view.at(LENGTH).putLong(0, 7);
        assertEquals(7, memory.getLong(LENGTH));
    }
}
